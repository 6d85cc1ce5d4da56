#!/bin/sh
# Pushes the OCI artifact from which the Cluster API Operator installs the providers, and prints REPOSITORY@DIGEST.
#
#     artifact.sh RELEASE_DIR REPOSITORY:VERSION
set -eu

oras=${ORAS:-oras}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

cp "$1/metadata.yaml" "$1"/*-components.yaml "$work"
cd "$work"
# Rancher Turtles derives this name from its provider type controlPlane.
cp control-plane-components.yaml controlplane-components.yaml

# The order of the files and the time are fixed, so that the same files have the same digest.
LC_ALL=C
"$oras" push "$2" --no-tty --format 'go-template={{.reference}}' \
	--artifact-type application/vnd.capk3s.components.v1 \
	--annotation org.opencontainers.image.created=1970-01-01T00:00:00Z \
	--annotation org.opencontainers.image.source=https://github.com/capk3s/capk3s \
	-- *.yaml
