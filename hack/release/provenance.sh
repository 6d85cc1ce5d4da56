#!/bin/sh
# Prints the provenance of a release: the commit that its image was built from, and the workflow run that built it.
# The format is https://slsa.dev/spec/v1.0/provenance.
set -eu

version=$1
commit=$(git rev-parse "$version^{commit}")
repository=${GITHUB_SERVER_URL:-https://github.com}/${GITHUB_REPOSITORY:-capk3s/capk3s}
how=$repository/blob/$version/hack/release/README.md
cat <<EOF
{
  "buildDefinition": {
    "buildType": "$how",
    "externalParameters": {"version": "$version"},
    "resolvedDependencies": [{"uri": "git+$repository@refs/tags/$version", "digest": {"gitCommit": "$commit"}}]
  },
  "runDetails": {
    "builder": {"id": "${GITHUB_RUN_ID:+$repository/actions/runs/}${GITHUB_RUN_ID:-$how}"}
  }
}
EOF
