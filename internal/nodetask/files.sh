# These functions change files so that a power cut leaves either the previous or the new state. If a change fails, they call
# "fail REASON MESSAGE", which the including script defines.
set -eu
umask 077
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

# Neither K3s nor systemd reads a file with these suffixes.
new=.capk3s-new
old=.capk3s-old

cannot_write() {
	rm -rf "$1$new" || true
	fail WriteFailed "Cannot write $1. Make sure that its file system is writable and has free space."
}

# commit PATH renames the temporary file or directory PATH$new to PATH.
commit() {
	{ sync "$1$new" && mv -f "$1$new" "$1" && sync "${1%/*}"; } || cannot_write "$1"
}

# write PATH TEXT replaces a file with TEXT and a newline. TEXT may be secret, because printf is built into the shell.
write() {
	printf '%s\n' "$2" >"$1$new" || cannot_write "$1"
	commit "$1"
}

# write_unit PATH TEXT writes a unit or a drop-in. systemd warns about such files unless everyone can read them.
write_unit() {
	(umask 022 && make_directory "${1%/*}" && write "$1" "$2")
}

# make_directory PATH creates a directory whose parent exists.
make_directory() {
	{ mkdir -p "$1" && sync "${1%/*}"; } || cannot_write "$1"
}

# remove PATH removes a file or a directory, if it exists. A directory is renamed first, so it is never seen half empty.
remove() {
	[ -d "${1%/*}" ] || return 0
	if [ -d "$1" ]; then
		{ rm -rf "$1$old" && mv "$1" "$1$old" && sync "${1%/*}"; } || cannot_write "$1"
	fi
	{ rm -rf "$1" "$1$old" && sync "${1%/*}"; } || cannot_write "$1"
}
