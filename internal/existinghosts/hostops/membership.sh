# "clusterctl k3s up" gives each host to one cluster, from before its first claim until it leaves. No cleanup removes these files:
#
#   $own/cluster           the ID and the name of that cluster
#   $own/keys              a cluster's ID and a public key on each line, from before the key is authorized until it is revoked
#   $reservation/holder    the command that is changing the host: its token, the uptime at which it expires, and its cluster's name
reservation=/run/cluster-api-k3s-up

read_membership() {
	[ ! -e "$own/cluster" ] || report cluster "$(cat "$own/cluster")"
	[ ! -e "$own/keys" ] || report_each key <"$own/keys"
}

# read_authorized runs as the login's user. It also finds the keys of v0.9.0, which has no record.
read_authorized() {
	sed -n 's/^[^#]* \(ssh-ed25519 [^ ]*\) capk3s:\([a-z0-9-]*\)$/\2 \1/p' ~/.ssh/authorized_keys 2>/dev/null | report_each authorized
}

lock_membership() {
	(umask 077 && mkdir -p "$reservation")
	exec 9<"$reservation"
	flock 9
	# The clock of a host can jump.
	now=$(cut -d . -f 1 /proc/uptime)
	holder='' expiry=0 holder_name=''
	[ ! -s "$reservation/holder" ] || read -r holder expiry holder_name <"$reservation/holder"
}

# reserve TOKEN SECONDS CLUSTER-NAME also extends a reservation.
reserve() {
	lock_membership
	[ "$holder" = "$1" ] || [ "$expiry" -le "$now" ] ||
		fail "a different command is changing it for cluster $holder_name. Wait for that command. If it was killed, run it again, or" \
			"wait $(((expiry - now + 59) / 60)) minutes for its reservation to expire"
	echo "$1 $((now + $2)) $3" >"$reservation/holder"
	read_membership
}

# end_reservation TOKEN
end_reservation() {
	lock_membership
	[ "$holder" != "$1" ] || rm "$reservation/holder"
}

# assign TOKEN SECONDS CLUSTER-ID CLUSTER-NAME
assign() {
	lock_membership
	[ "$holder" = "$1" ] || fail "its reservation has ended, because the host has restarted or a different command has taken it over. Run the command again"
	echo "$1 $((now + $2)) $4" >"$reservation/holder"
	(umask 077 && mkdir -p "$own")
	[ "$(cat "$own/cluster" 2>/dev/null)" = "$3 $4" ] || write_durably cluster "$3 $4" "$own"
}

# record_key CLUSTER-ID KEY
record_key() {
	lock_membership
	(umask 077 && mkdir -p "$own")
	add_durably keys "$1 $2" "$own"
}

# forget_keys KEY...
forget_keys() {
	[ -e "$own/keys" ] || return 0
	lock_membership
	kept=$(cat "$own/keys")
	for key; do
		kept=$(printf '%s\n' "$kept" | grep -vF " $key" || true)
	done
	if [ -n "$kept" ]; then write_durably keys "$kept" "$own"; else rm "$own/keys"; fi
}

# leave CLUSTER-ID OTHER-KEYS KEY... keeps the files that a different cluster, a claim or a recovery still needs. OTHER-KEYS is the
# number of authorized keys of other clusters.
leave() {
	! grep -qs "^$1 " "$own/cluster" || rm "$own/cluster"
	others=$2
	shift 2
	forget_keys "$@"
	[ "$others" != 0 ] || [ -e "$own/cluster" ] || [ -e "$own/keys" ] || [ -e "$state/machine" ] || [ -e "$previous" ] || rm -rf "$own"
	sync
}

# authorize KEY CLUSTER-NAME runs as the login's user.
authorize() {
	file=~/.ssh/authorized_keys
	! grep -qsF "$1" "$file" || return 0
	umask 077
	mkdir -p ~/.ssh
	# After a power failure, the file can end with zeros, behind which sshd would not see the key.
	[ ! -s "$file" ] || [ "$(tail -c 1 "$file" | wc -l)" -eq 1 ] || echo >>"$file"
	echo "no-agent-forwarding,no-port-forwarding,no-pty,no-X11-forwarding $1 capk3s:$2" >>"$file"
	sync
	report changed
}

# revoke KEY... runs as the login's user. It removes only lines that authorize has written. The file is replaced in one step, because a
# partial one would lock the user out.
revoke() {
	for key; do
		grep -qsF "$key capk3s:" ~/.ssh/authorized_keys || continue
		file=$(readlink -f ~/.ssh/authorized_keys)
		cp -p "$file" "$file.capk3s" || fail "the key could not be removed from $file. Check that its disk is writable"
		# Without -a, GNU grep prints no line of a file that a power failure has left with zeros.
		grep -avF "$key capk3s:" "$file" >"$file.capk3s" || [ $? = 1 ] || fail "the key could not be removed from $file. Check that its disk has free space"
		sync
		mv "$file.capk3s" "$file"
		sync
		report changed
	done
}
