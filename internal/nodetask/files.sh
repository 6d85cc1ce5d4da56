# These functions change files so that a power cut leaves either the previous or the new state. If a change fails, they call
# "fail REASON MESSAGE", which the including script defines.
set -eu
umask 077
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

# Neither K3s nor systemd reads a file with these suffixes.
new=.capk3s-new
old=.capk3s-old

# In GNU coreutils and BusyBox, "sync FILE" flushes that file and reports its write errors, which BusyBox ignores with -f. Without -f,
# uutils flushes every file system, including network volumes that may hang.
case $(sync --version 2>&1) in
*GNU* | *BusyBox*) sync_option=-- ;;
*) sync_option=-f ;;
esac

# flush PATH... writes files or directories to their disks.
flush() {
	sync "$sync_option" "$@"
}

# flush_trees DIRECTORY... also flushes everything below the directories.
flush_trees() {
	find "$@" ! -type l -exec sync "$sync_option" {} +
}

cannot_write() {
	rm -rf "$1$new" || true
	fail WriteFailed "Cannot write $1. Make sure that its file system is writable and has free space."
}

# commit PATH renames the temporary file or directory PATH$new to PATH.
commit() {
	{ flush "$1$new" && mv -f "$1$new" "$1" && flush "${1%/*}"; } || cannot_write "$1"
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
	{ mkdir -p "$1" && flush "${1%/*}"; } || cannot_write "$1"
}

# remove PATH removes a file or a directory, if it exists. A directory is renamed first, so it is never seen half empty.
remove() {
	[ -d "${1%/*}" ] || return 0
	if [ -d "$1" ]; then
		{ rm -rf "$1$old" && mv "$1" "$1$old" && flush "${1%/*}"; } || cannot_write "$1"
	fi
	{ rm -rf "$1" "$1$old" && flush "${1%/*}"; } || cannot_write "$1"
}
