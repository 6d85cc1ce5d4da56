# Selects the tokens for a start of K3s: selector.sh starting|ready
#
# K3s exits if its token does not decrypt the datastore. The file "attempts" lists the candidates that were tried since K3s was
# last ready, so its presence means that the previous start failed.

fail() {
	echo "capk3s: $2" >&2
	exit 1
}

# first_except NAMES prints the most recent candidate that is not among NAMES.
first_except() {
	for name in $(staged) config; do
		case " $1 " in
		*" $name "*) ;;
		*) echo "$name" && return ;;
		esac
	done
}

if [ "$1" = ready ]; then
	remove "$state/attempts"
	exit
fi

lock
# A task may have removed the selector while this script waited for the lock.
[ -d "$state" ] || exit 0
previous=$(current)
choice=$previous
attempts=
if requested=$(cat "$state/requested" 2>/dev/null) && [ -e "$state/$requested.yaml" ]; then
	choice=$requested
elif attempts=$(cat "$state/attempts" 2>/dev/null); then
	choice=$(first_except "$attempts $previous")
	if [ -z "$choice" ]; then
		# Every candidate has failed, so the cause was probably not the token.
		attempts=
		choice=$(first_except "$previous")
		: "${choice:=$previous}"
	fi
fi

# The attempt is recorded first, so that an override without an attempt is always one with which K3s became ready.
write "$state/attempts" "$attempts $choice"
case $choice in
"$previous") ;;
config) remove "$override" ;;
*)
	tokens=$(cat "$state/$choice.yaml")
	make_directory "${override%/*}"
	write "$override" "$tokens"
	;;
esac
[ ! -e "$state/requested" ] || remove "$state/requested"
echo "capk3s: starting K3s with token candidate $choice"
