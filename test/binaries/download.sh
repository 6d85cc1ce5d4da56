#!/usr/bin/env bash
# Installs official release binaries, and pins the checksums of their archives. download.mk calls it.
#
#     download.sh install CHECKSUMS TIMEOUT PROJECT VERSION DIRECTORY BINARY...
#     download.sh pin     CHECKSUMS TIMEOUT [PROJECT VERSION]...
#
# install exits with 3 if the download is unavailable, and the caller then builds from source. Any other failure is an
# error. The base URLs come from the environment and are never printed, because a mirror's URL may contain a password.
set -euo pipefail

action=$1 checksums=$2 timeout=$3
shift 3

work=
trap '[ -z "$work" ] || rm -rf "$work"' EXIT

# describe PROJECT VERSION PLATFORM sets these variables. archive and published are relative to the base URL.
#   archive    the release archive
#   inside     the directory of the binaries in the archive
#   published  the project's checksum file for the archive
#   bits       the SHA-2 variant in that file
#   variable   the environment variable with the base URL
describe() {
	case $1 in
	Kubernetes)
		inside=kubernetes/server/bin archive=$2/kubernetes-server-$3.tar.gz
		published=$archive.sha512 bits=512 variable=KUBERNETES_RELEASES
		;;
	golangci-lint)
		inside=golangci-lint-${2#v}-$3 archive=$2/$inside.tar.gz
		published=$2/golangci-lint-${2#v}-checksums.txt bits=256 variable=GOLANGCI_LINT_RELEASES
		;;
	*) fail "Unknown project $1." ;;
	esac
}

fail() {
	printf '%s\n' "$@" >&2
	exit 1
}

# fetch URL FILE downloads a file. On failure it sets problem to one line. It does not retry, so that a machine without
# a network starts to build at once.
fetch() {
	problem="curl is not installed"
	command -v curl >/dev/null || return 1
	problem=$(curl --fail --silent --show-error --location --connect-timeout "$timeout" \
		--speed-limit 1024 --speed-time "$timeout" --output "$2" "$1" 2>&1) && return
	problem=${problem%%$'\n'*}
	return 1
}

host_platform() {
	case $(uname -sm) in
	'Linux x86_64') echo linux-amd64 ;;
	'Linux aarch64') echo linux-arm64 ;;
	*) uname -sm | tr 'A-Z ' 'a-z-' ;;
	esac
}

unavailable() {
	echo "cannot download $project $version ($1); trying a different source"
	exit 3
}

install_binaries() {
	project=$1 version=$2
	local directory=$3 platform expected actual binary
	shift 3
	platform=$(host_platform)
	describe "$project" "$version" "$platform"
	expected=$(awk -v archive="$archive" '$2 == archive { print $1 }' "$checksums")
	[ -n "$expected" ] || unavailable "no checksum is pinned for this version on $platform"

	# The work directory is beside the destination, so that each binary is installed by one rename.
	mkdir -p "$directory"
	work=$(mktemp -d "$directory.download.XXXXXX")
	echo "downloading $project $version"
	fetch "${!variable}/$archive" "$work/archive" || unavailable "$problem"

	actual=$("sha${bits}sum" <"$work/archive")
	actual=${actual%% *}
	[ "$actual" = "$expected" ] || fail \
		"$project $version was not installed: the checksum of $archive differs from the one in $checksums." \
		"  pinned:     $expected" \
		"  downloaded: $actual" \
		"The download is damaged, or the server or a proxy sent a different file." \
		"Check $variable and try again, or run make with BUILD_FROM_SOURCE=1."

	tar -xzf "$work/archive" -C "$work" --no-same-owner "${@/#/$inside/}" || fail \
		"$project $version was not installed: cannot extract $* from $archive." \
		"Correct the cause that tar reports above, or run make with BUILD_FROM_SOURCE=1."
	for binary; do
		mv -f "$work/$inside/$binary" "$directory/$binary"
	done
}

pin_checksums() {
	local platform sum unchanged="$checksums was not changed"
	work=$(mktemp -d "$checksums.XXXXXX")
	echo '# Checksums of the release archives that download.sh installs. "make pin-downloads" writes this file.' >"$work/pins"
	while [ $# -gt 0 ]; do
		for platform in linux-amd64 linux-arm64; do
			describe "$1" "$2" "$platform"
			fetch "${!variable}/$published" "$work/published" ||
				fail "$unchanged: cannot download $published ($problem)." "Check $variable and that $1 $2 is released."
			# Kubernetes publishes one file per archive, with only the checksum. golangci-lint lists checksums and names.
			sum=$(awk -v name="${archive##*/}" 'NF == 1 || $2 == name { print $1 }' "$work/published")
			[[ $sum =~ ^[0-9a-f]+$ && ${#sum} = $((bits / 4)) ]] ||
				fail "$unchanged: $published has no SHA-$bits checksum of ${archive##*/}." "Check $variable and the files of that release."
			echo "$sum  $archive" >>"$work/pins"
		done
		shift 2
	done
	mv -f "$work/pins" "$checksums"
}

case $action in
install) install_binaries "$@" ;;
pin) pin_checksums "$@" ;;
*) fail "Unknown action $action: use install or pin." ;;
esac
