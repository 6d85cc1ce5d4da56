# Stands in for kind's node image, and installs the emulator in place of K3s.
FROM host

# The docker provider copies /var for each container, so the binaries are elsewhere.
COPY . /opt/sandbox/
RUN ln -s /opt/sandbox /var/lib/sandbox

# With one thread each, many mostly idle Go programs share two cores better.
RUN echo 'DefaultEnvironment=GOMAXPROCS=1 GOGC=400' >>/etc/systemd/system.conf
