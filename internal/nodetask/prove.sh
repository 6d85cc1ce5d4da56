# Usage: KEY-FILE CHALLENGE COMMAND... Prints the HMAC-SHA256 of the challenge (RFC 2104), and runs the command.
set -eu
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

# xor HEX MASK prints the bytes of HEX, each combined with MASK.
xor() {
	hex=${1%% *} escapes=
	while [ -n "$hex" ]; do
		rest=${hex#??}
		byte=$((0x${hex%"$rest"} ^ $2))
		escapes="$escapes\\$((byte / 64))$((byte / 8 % 8))$((byte % 8))"
		hex=$rest
	done
	# shellcheck disable=SC2059
	printf "$escapes"
}

key=$(tr -d ' \t\r\n' <"$1" | sha256sum)
key=${key%% *}$(printf %064d 0)
inner=$({ xor "$key" 0x36 && printf %s "$2"; } | sha256sum)
outer=$({ xor "$key" 0x5c && xor "$inner" 0; } | sha256sum)
echo "${outer%% *}"
shift 2
exec "$@"
