# These functions examine the data directory of a server whose API is silent. They change nothing.

# recorded_mounts prints the mount points that the host had before its claim or that of a server that is set aside, and those in /etc/fstab.
recorded_mounts() {
	cat "$state/mounts" "$previous"/copies/*/content/mounts || true
	awk '$1 !~ /^#/ { sub("/$", "", $2); print $2 }' /etc/fstab || true
} 2>/dev/null

# is_mounted ESCAPED-PATH is false for an automount point whose disk is absent.
is_mounted() {
	awk '$3 != "autofs" { print $2 }' /proc/self/mounts | grep -qxF "$1"
}

# examine_mounts PATH reports the recorded mount points on the way to a path that are not mounted, and the target of a dangling link.
examine_mounts() {
	nearest=$1
	until [ -e "$nearest/" ] || [ -L "$nearest" ]; do nearest=${nearest%/*}; done
	if [ ! -e "$nearest/" ]; then
		report unmounted "$(readlink "$nearest")"
		return
	fi
	resolved=$(readlink -f "$nearest/")
	resolved=${resolved%/}${1#"$nearest"}
	recorded_mounts | while read -r point; do
		case $resolved/ in
		"$(unescape "$point")"/*) [ -z "${point#/}" ] || is_mounted "$point" || report unmounted "$(unescape "$point")" ;;
		esac
	done
}

# examine_space reports the free KiB of the data directory. A file system that allocates its inodes on demand has a total of zero.
examine_space() {
	[ -d "$data/" ] || return 0
	if df -Pi "$data/" 2>/dev/null | awk 'END { exit !(NF > 4 && $(NF - 4) > 0 && $(NF - 2) == 0) }'; then
		report free 0
	else
		df -Pk "$data/" | awk 'END { print $(NF - 2) }' | report_each free
	fi
}

# examine_data DEFAULT-DIRECTORY reports no key, even if a certificate's file has one.
examine_data() {
	data=$1
	read_settings
	[ ! -d "$data/server/db/etcd/member" ] || report database
	for file in "$data"/server/tls/*.crt "$data"/server/tls/etcd/*.crt "$data"/agent/*.crt; do
		[ -f "$file" ] || continue
		encoded=$(sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$file" | base64 | tr -d '\n')
		report certificates "$encoded"
		[ "$file" != "$data/server/tls/server-ca.crt" ] || report ca "$encoded"
	done
	examine_mounts "$data/server/db"
	examine_space
	report time "$(date +%s)"
}
