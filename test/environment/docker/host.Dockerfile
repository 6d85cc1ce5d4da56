# The base of the stand-ins for kind's node image. It has systemd and curl, and downloads K3s from the test environment.
FROM rootfs

COPY . /opt/host/
RUN cat /opt/host/ca.crt >>/etc/ssl/certs/ca-certificates.crt

# The containers are privileged. Mask the units that would change the host's kernel or use its consoles.
RUN systemctl mask console-getty.service getty-static.service getty@.service serial-getty@.service \
		systemd-binfmt.service systemd-logind.service systemd-modules-load.service systemd-pstore.service \
		systemd-random-seed.service systemd-remount-fs.service systemd-sysctl.service \
		dev-hugepages.mount proc-sys-fs-binfmt_misc.automount sys-fs-fuse-connections.mount sys-kernel-config.mount \
		sys-kernel-debug.mount sys-kernel-tracing.mount \
		apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer e2scrub_reap.service fstrim.timer haproxy.service ssh.service ssh.socket && \
	echo ReadKMsg=no >>/etc/systemd/journald.conf && \
	: >/etc/machine-id && \
	: >/etc/cloud/cloud-init.disabled

# The docker provider waits until "crictl ps" succeeds, before it installs a container runtime.
RUN ln -s /bin/true /usr/local/bin/crictl

ENV container=docker
STOPSIGNAL SIGRTMIN+3
ENTRYPOINT ["sh", "/opt/host/boot.sh"]
