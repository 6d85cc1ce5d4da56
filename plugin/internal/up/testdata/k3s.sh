#!/bin/sh
# A stand-in for the commands of K3s that "up" runs on a server. The groups up-* of "make test-real" run the real ones.
snapshots=/var/lib/rancher/k3s/server/db/snapshots
for last; do :; done
case "$1 ${2:-}" in
"--version ") echo "k3s version VERSION (469d009f)" ;;
"kubectl "*--kubeconfig)
	[ -e /test/ready ] || exit 1
	case $* in *--server=*) [ -e /test/endpoint ] ;; esac
	;;
"etcd-snapshot save")
	name=${last#--name=}-$(uname -n)-$(date +%s)
	mkdir -p $snapshots
	if cp /test/snapshot "$snapshots/$name" 2>/dev/null; then
		echo "time=\"now\" level=info msg=\"Snapshot $name saved.\"" >&2
	else
		echo 'time="now" level=fatal msg="Error: see server log for details: Internal error occurred"' >&2
		exit 1
	fi
	;;
"etcd-snapshot delete") rm "$snapshots/$last" ;;
"etcd-snapshot list")
	echo "Name Location Size Created"
	for file in "$snapshots"/*; do echo "${file##*/} file://$file 1 2027-01-04T10:00:00Z"; done
	;;
esac
