#!/bin/sh
# Stands in for sync, mv and rm. It logs each call with tabs between the arguments, and copies the host's files before each sync.
PATH=/usr/bin:/bin
name=${0##*/}
[ "$1" != --version ] || exec "$name" "$1"
IFS='	'
printf '%s\t%s\n' "$name" "$*" >>/test/trace
[ "$name" = sync ] || exec "$name" "$@"
copy=$(mktemp -d /test/states/XXXXXXXX)
exec cp -a /etc /var "$copy/"
