#!/bin/sh
# Stands in for vmware-rpctool. The guest's own values override those of the virtual machine's configuration.
set -f
# shellcheck disable=SC2086 # The only argument has the command, the key and the value.
set -- $1
name=VMX_$(echo "$2" | tr 'a-z.-' 'A-Z__')
if [ "$1" = info-set ]; then
	echo "$name=$3" >>/var/lib/guestinfo.env
elif ! cat /etc/guestinfo.env /var/lib/guestinfo.env 2>/dev/null | sed -n "s/^$name=//p" | tail -n 1 | grep .; then
	echo 'No value found' >&2
	exit 1
fi
