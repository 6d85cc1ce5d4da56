#!/bin/sh
# Runs runc with only the privileges that the caller has.
#
# Docker requests every capability for a privileged container, and runc fails if root lacks one, as in many CI sandboxes.
# Lowering the OOM score needs such a capability.
set -eu

# restrict FILE PATH edits the process specification at a jq path in the file.
restrict() {
	allowed=$(setpriv --dump | sed -n 's/^Capability bounding set: //p' | tr a-z A-Z)
	edited=$(jq --arg allowed "$allowed" "$2"' |= (
		del(.oomScoreAdj) | (.capabilities // empty)[] |= map(select(IN("CAP_" + ($allowed / ",")[])))
	)' "$1")
	printf '%s\n' "$edited" >"$1"
}

previous=
for argument; do
	case $previous in
	--bundle) restrict "$argument/config.json" .process ;;
	--process) restrict "$argument" . ;;
	esac
	previous=$argument
done
exec runc "$@"
