#!/bin/sh
# Runs runc without cgroups, and with the kernel's settings read-only even in a privileged container, because all
# machines share the kernel of the host. The group of /dev/pts is dropped, because an ordinary user maps only one group.
set -eu

previous=
for argument; do
	if [ "$previous" = --bundle ]; then
		edited=$(jq '
			del(.linux.cgroupsPath, .linux.resources, (.mounts[] | select(.type == "cgroup")))
			| (.mounts[] | select(.type == "devpts").options) -= ["gid=5"]
			| (.mounts[] | select(.type == "sysfs").options) |= . - ["rw"] + ["ro"]
			| .linux.readonlyPaths += ["/proc/sys", "/proc/sysrq-trigger"]
		' "$argument/config.json")
		printf '%s\n' "$edited" >"$argument/config.json"
	fi
	previous=$argument
done
# With --rootless, runc accepts that the cgroup file systems are read-only.
exec runc --rootless=true "$@"
