package taskhost

// Like the install script and K3s, these stand-ins sync only etcd's database. The binary unpacks its programs as cmd/k3s does, which trusts an
// existing directory. It also trusts existing files, even if they are empty, as pkg/daemons/control/deps and pkg/agent/config do.
// As in pkg/cluster, an etcd with a log must have the cluster's keys.
const (
	unsyncedInstall = `mkdir -p /var/bin
cat >/var/bin/k3s <<-'END'
	programs=/var/lib/rancher/k3s/data/hash
	if [ ! -e $programs ]; then
		mkdir -p $programs-tmp/bin && cd $programs-tmp/bin && echo complete >k3s && sha256sum k3s >.sha256sums
		ln -sfn $programs ${programs%/*}/current && mv $programs-tmp $programs
	fi
	[ -s $programs/bin/k3s ] || exit
	[ $1 = server ] || exit 0
	for file in /var/lib/rancher/k3s/server/tls/service.key /var/lib/rancher/k3s/server/db/etcd/name \
		/var/lib/rancher/k3s/agent/serving-kubelet.key ` + NodePassword + `; do
		[ -e $file ] || { mkdir -p ${file%/*} && echo generated >$file; }
		[ -s $file ] || exit
	done
	etcd=/var/lib/rancher/k3s/server/db/etcd/member
	[ -d $etcd/wal ] || { mkdir -p $etcd/snap && : >$etcd/snap/db && mkdir $etcd/wal && echo /bootstrap/key >$etcd/snap/db && sync $etcd/snap/db; }
	grep -q /bootstrap/ $etcd/snap/db
END
chmod +x /var/bin/k3s
echo 'rm -rf /etc/systemd/system/k3s.service /etc/rancher/k3s "$K3S_DATA_DIR" /var/lib/cni; rm -f /var/bin/k3s "$0"' >/var/bin/k3s-uninstall.sh
echo '[Service]' >/etc/systemd/system/k3s.service`

	unsyncedStart = `case $1 in
start) [ -s /etc/systemd/system/k3s.service ] && grep -q token /etc/rancher/k3s/config.yaml && /var/bin/k3s server || exit 1
	echo token >/var/lib/rancher/k3s/server/token && : >/run/active ;;
is-active) [ -e /run/active ] ;;
esac`
)

// NodePassword is the file with which a node proves its name to the servers.
const NodePassword = "/etc/rancher/node/password"

// OfferUnsyncedK3s adds the install script /test/install.sh, which installs a K3s server in /var/bin, and a systemctl that starts it.
// The start fails if a file of that K3s is empty. Downloads fail.
func (h *Host) OfferUnsyncedK3s() {
	h.t.Helper()
	h.Write("/test/install.sh", unsyncedInstall)
	h.Tool("systemctl", unsyncedStart)
	h.Tool("curl", "exit 7")
}
