#!/bin/sh
# Stands in for a program that changes files. It lets the test cut the power before and after the call.
name=${0##*/}
PATH=/usr/local/bin:/usr/bin:/bin

# pause DESCRIPTION returns when the test has copied the disk.
pause() {
	(
		flock 7
		printf '%s\0' "$1" >/test/steps/paused
		read -r _ </test/steps/resumed
	) 7</test/steps
}

# Other file systems of this computer are not the host's.
[ "$name $#" != "sync 0" ] || set -- -f /var
pause "before $name $*"
"$name" "$@"
status=$?
pause "after $name $*"
exit $status
