# A cloud image: cloud-init reads the instance's data from /var/lib/cloud/seed/nocloud. Docker configures the network, and the image has no locales.
FROM kindest/node:v1.36.1

RUN rm /etc/cloud/cloud-init.disabled /usr/local/bin/crictl && \
	printf 'datasource_list: [NoCloud]\nnetwork: {config: disabled}\nlocale: false\n' >/etc/cloud/cloud.cfg.d/90-container.cfg

# These modules would change the host's disks.
RUN sed -i -E '/^ *- (growpart|resizefs|disk_setup|mounts)$/d' /etc/cloud/cloud.cfg
