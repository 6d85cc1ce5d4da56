# Stands in for kind's node image, and runs a real K3s.
FROM host

# Since Kubernetes 1.35, the kubelet refuses a host with cgroup v1 by default.
RUN directory=/var/lib/rancher/k3s/agent/etc/kubelet.conf.d && mkdir -p $directory && \
	printf 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nfailCgroupV1: false\n' >$directory/05-host.conf

# K3s' runc needs the same wrapper as Docker's. K3s passes CONTAINERD_PATH to containerd as PATH.
COPY runc.sh /opt/runc/
RUN printf '#!/bin/sh\nPATH=${PATH#*/opt/runc:} exec sh /opt/runc/runc.sh "$@"\n' >/opt/runc/runc && chmod +x /opt/runc/runc && \
	echo 'DefaultEnvironment=CONTAINERD_PATH=/opt/runc:/var/lib/rancher/k3s/data/current/bin:/usr/sbin:/usr/bin' >>/etc/systemd/system.conf

# K3s would replace Docker's name server on the loopback interface with a public one. Pods get a closed port of the environment instead.
COPY resolv.conf /opt/host/
RUN echo 'DefaultEnvironment=K3S_RESOLV_CONF=/opt/host/resolv.conf' >>/etc/systemd/system.conf
