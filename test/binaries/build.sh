#!/usr/bin/env bash
# Builds Go binaries and prints the progress, because the largest take 20 minutes.
#
#     build.sh NAME OUTPUT [FLAG...] PACKAGE...
set -euo pipefail

name=$1 output=$2
shift 2

# The race detector enables cgo. These binaries must stay static, because they are cached, and some run in images without a C library.
export CGO_ENABLED=0

# Do not count packages that are already in the build cache and only need linking.
linked='not installed but available in build cache'
total=$(go list -deps -f "{{if and .Stale (ne .StaleReason \"$linked\")}}{{.ImportPath}}{{end}}" "$@" | wc -l)
[ "$total" = 0 ] || echo "building $name: $total packages to compile"

# go build -v prints one package name per line. Lines that contain a space are compiler messages.
go build -v -o "$output" "$@" 2>&1 | {
	compiled=0 reported=0
	while IFS= read -r line; do
		if [[ $line == *' '* ]]; then
			echo "$line" >&2
			continue
		fi
		compiled=$((compiled + 1))
		percent=$((100 * compiled / (total + 1)))
		if [ $percent -ge $((reported + 5)) ]; then
			reported=$percent
			echo "building $name: $percent %"
		fi
	done
}
