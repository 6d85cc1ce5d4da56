# Stands in for kind's node image. It has systemd and curl, and installs the K3s emulator in place of K3s.
FROM rootfs

# The docker provider copies /var for each container, so the binaries are elsewhere.
COPY . /opt/sandbox/
RUN ln -s /opt/sandbox /var/lib/sandbox

# The containers are privileged. Mask the units that would change the host's kernel or use its consoles.
RUN systemctl mask console-getty.service getty-static.service getty@.service serial-getty@.service \
		systemd-binfmt.service systemd-logind.service systemd-modules-load.service systemd-pstore.service \
		systemd-random-seed.service systemd-remount-fs.service systemd-sysctl.service \
		dev-hugepages.mount proc-sys-fs-binfmt_misc.automount sys-fs-fuse-connections.mount sys-kernel-config.mount \
		sys-kernel-debug.mount sys-kernel-tracing.mount \
		apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer e2scrub_reap.service fstrim.timer haproxy.service && \
	echo ReadKMsg=no >>/etc/systemd/journald.conf && \
	: >/etc/machine-id

# With one thread each, many mostly idle Go programs share two cores better.
RUN echo 'DefaultEnvironment=GOMAXPROCS=1 GOGC=400' >>/etc/systemd/system.conf

# The docker provider waits until "crictl ps" succeeds. The emulator has no container runtime.
RUN ln -s /bin/true /usr/local/bin/crictl

# The test environment serves the install script.
RUN cp /opt/sandbox/curlrc /root/.curlrc && cat /opt/sandbox/ca.crt >>/etc/ssl/certs/ca-certificates.crt

ENV container=docker
STOPSIGNAL SIGRTMIN+3
# systemd would raise the host's limits through /proc/sys.
ENTRYPOINT ["sh", "-ec", "mount -o remount,bind,ro /sys; mount -o bind,ro /proc/sys /proc/sys; exec /sbin/init"]
