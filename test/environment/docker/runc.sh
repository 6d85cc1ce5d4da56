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

# thaw CONTAINER resumes the control groups of a node's Pods. A node's runc briefly freezes a group, and leaves it frozen if K3s is
# stopped at that moment. With cgroup v1, a frozen process cannot be killed, so the node could never be removed.
thaw() {
	find /sys/fs/cgroup/freezer -path "*/capk3s-*/$1/*/freezer.state" -exec sh -c 'for state; do echo THAWED >"$state"; done' sh {} + 2>/dev/null || true
}

previous=
for argument; do
	case $previous in
	--bundle) restrict "$argument/config.json" .process ;;
	--process) restrict "$argument" . ;;
	kill) thaw "$argument" ;;
	esac
	previous=$argument
done
exec runc "$@"
