set -eu
cd /var/lib/rancher/k3s
# K3s restores its keys from the datastore. Keys from an earlier start would make workers trust an empty cluster.
rm -rf server agent /tmp/kubeconfig
mkdir server
if [ -d /data ]; then
	ln -s /data server/db
fi
if [ "$SEED" = true ]; then
	cp -RL /seed/server/tls server/
	chmod -R u+w,go= server/tls
elif [ -d /data ] && [ ! -s /data/state.db ]; then
	echo "The volume has no database, so K3s is not started. Restore state.db from a backup" >&2
	echo DataLost >/dev/termination-log
	exit 1
fi
# K3s uninstalls a disabled component only if it finds the component's manifests.
for file in ${UNINSTALL:-}; do
	file=server/manifests/$file
	mkdir -p "${file%/*}"
	: >"$file"
done
# shellcheck disable=SC2086 # ADDRESSES lists one IP address for each Pod.
set -- $ADDRESSES
# Some releases omit the advertised address from the certificate that workers verify. K3s adds these names to those in config.yaml.
names=$(IFS=, && echo "$*")
shift "${POD_NAME##*-}"
exec /bin/k3s server --config /config/config.yaml --advertise-address "$1" --tls-san "$names"
