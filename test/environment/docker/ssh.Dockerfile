# An existing host, which has sshd and no files of K3s.
FROM kindest/node:v1.36.1

# Each installation of K3s gets the kubelet setting of the node image.
RUN directory=/var/lib/rancher/k3s/agent/etc/kubelet.conf.d && mv $directory/05-host.conf /opt/host/ && rm -r /var/lib/rancher && \
	for unit in k3s k3s-agent; do \
		mkdir /lib/systemd/system/$unit.service.d && \
		printf '[Service]\nExecStartPre=install -D -t %s /opt/host/05-host.conf\n' $directory >/lib/systemd/system/$unit.service.d/host.conf; \
	done

RUN useradd --create-home --no-user-group admin && echo "admin ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/admin

RUN rm /usr/local/bin/crictl && systemctl unmask ssh.service
