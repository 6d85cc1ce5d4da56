# Stands in for kind's load balancer image.
FROM rootfs

# haproxy needs a listener to start. The docker provider replaces this file.
RUN mkdir -p /usr/local/etc/haproxy && printf 'frontend initial\n  bind *:6443\n' >/usr/local/etc/haproxy/haproxy.cfg

# The provider's "maxconn 100000" needs 200,030 file descriptors. With a lower limit, every reload would fail.
RUN printf '#!/bin/sh\nexec /usr/sbin/haproxy -n 2000 "$@"\n' >/usr/local/sbin/haproxy && chmod +x /usr/local/sbin/haproxy
