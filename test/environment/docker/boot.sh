# Boots a node container without access to the host's kernel settings.
set -eu

# systemd and K3s would raise the host's limits. The settings in net belong to the container's network namespace.
mount -o remount,bind,ro /sys
mount -o bind /proc/sys/net /proc/sys/net
mount -o rbind /proc/sys /proc/sys
mount -o remount,bind,ro /proc/sys

# The kubelet exits unless it reads these values or can write them, so plain files cover them.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
	kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
	file=$(mktemp -p /opt/host)
	echo "${setting#*=}" >"$file"
	mount -o bind "$file" "/proc/sys/${setting%=*}"
done

# systemd leaves this to the container's manager. Pods need it for mount propagation.
mount --make-rshared /

# Docker writes /etc/hosts again at each start.
cat /opt/host/hosts >>/etc/hosts
exec /sbin/init
