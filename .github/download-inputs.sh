#!/bin/sh
# Downloads optional inputs of "make test-real" from their projects' releases: download-inputs.sh DIRECTORY
# It needs docker, curl and helm, and installs the packages docker-registry and mariadb-server. See test/README.md.
set -eu
kube_vip=v1.2.3
local_path=v0.0.37
cert_manager=v1.21.3
coredns=1.14.6

mkdir -p "$1"
cd "$1"

# extract IMAGE PATH copies a file of an image. The container never starts, but Docker needs a command for it.
extract() {
	container=$(docker create "$1" unused)
	docker cp "$container:$2" .
	docker rm "$container"
}

extract ghcr.io/kube-vip/kube-vip:$kube_vip /kube-vip
extract rancher/local-path-provisioner:$local_path /usr/bin/local-path-provisioner
extract rancher/mirrored-coredns-coredns:$coredns /coredns
for name in controller webhook cainjector; do
	extract quay.io/jetstack/cert-manager-$name:$cert_manager /app/cmd/$name/$name
done
curl -fsSL --retry 3 --remote-name https://github.com/cert-manager/cert-manager/releases/download/$cert_manager/cert-manager.yaml
helm pull oci://quay.io/jetstack/charts/cert-manager --version $cert_manager --untar
sudo apt-get update
sudo apt-get install --yes docker-registry mariadb-server
