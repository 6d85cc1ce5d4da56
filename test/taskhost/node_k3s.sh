# Stands in for K3s on the Host of NewNode. The binary sets $version, $etcd and $defect, and includes this file.
: "${version:?}" "${etcd:?}" "${defect?}"
PATH=/usr/bin:/bin
data=/var/lib/rancher/k3s
IFS=. read -r now _ </test/uptime
# The Node keeps its last status while K3s is down.
reported='' ready='' heartbeat=0 renewed=0 readyz=false
# shellcheck source=/dev/null
. /run/k3s.node

timestamp() {
	printf '2026-01-01T%02d:%02d:%02d' $(($1 / 3600)) $(($1 / 60 % 60)) $(($1 % 60))
}

# unpack follows extract in K3s' cmd/k3s/main.go, which trusts an existing directory.
unpack() {
	programs=${K3S_DATA_DIR:-$data}/data/$version/bin
	[ -d "$programs" ] || { mkdir -p "$programs" && echo complete >"$programs/k3s"; }
	[ -s "$programs/k3s" ] && [ "$defect" != cannot-unpack ]
}

# open_datastore fails as etcd does on data of a later version, and as K3s does if a credential is newer than the datastore's copy.
# A release with a later etcd also rewrites a credential.
open_datastore() {
	read -r mark <$data/server/db/etcd/data && [ "$mark" -le "$etcd" ] || return
	read -r writer <$data/server/cred/passwd && grep -Fqx "$writer" $data/server/db/etcd/data || return
	if [ "$mark" -lt "$etcd" ]; then
		sed -i "1s/.*/$etcd/" $data/server/db/etcd/data
		echo "$version" >$data/server/cred/passwd
	fi
	grep -Fqx "$version" $data/server/db/etcd/data || echo "$version" >>$data/server/db/etcd/data || true
	# Unlike K3s itself, etcd syncs its writes.
	sync $data/server/db/etcd/data
}

# run ROLE prints what becomes of the process, and updates the Node.
run() {
	read -r setting </etc/rancher/k3s/config.yaml
	echo "$version $setting" >>/test/starts
	[ "${setting%%:*}" != defect ] || defect=${setting#*: }
	[ ! -e "/test/defect-$version" ] || read -r defect <"/test/defect-$version"
	case $defect in
	exits*) sed "s/^/$now /" /test/last-words >>/test/k3s.log ;;
	esac
	case $defect in
	exits) return ;;
	crashes | hangs | exits-slowly) echo "$defect" && return ;;
	esac
	[ "$1" = agent ] || open_datastore || return
	outcome=notifies readyz=true
	case $defect in
	exits-after-etcd) return ;;
	exits-later) outcome=notifies-and-exits reported=$version ready=True heartbeat=$now ;;
	api-not-ready) readyz=false reported=$version ready=True heartbeat=$now ;;
	node-not-ready) reported=$version ready=False heartbeat=$now ;;
	only-renews-lease) renewed=$now ;;
	no-kubelet) ;;
	*) reported=$version ready=True heartbeat=$now ;;
	esac
	echo "reported=$reported ready=$ready heartbeat=$heartbeat renewed=$renewed readyz=$readyz" >/run/k3s.node
	echo "$outcome"
}

# get PATH prints objects as kube-apiserver does.
get() {
	case $1 in
	/readyz) $readyz && echo ok ;;
	/api/v1/nodes/node-1)
		printf '%s' '{"kind":"Node","metadata":{"managedFields":[{"fieldsV1":{"k:{\"type\":\"Ready\"}":{"f:status":{}}}}]},"status":{"conditions":['
		printf '{"type":"EtcdIsVoter","status":"True","lastHeartbeatTime":"%sZ"},' "$(timestamp "$now")"
		printf '{"type":"Ready","status":"%s","lastHeartbeatTime":"%sZ","reason":"KubeletReady"}],' "$ready" "$(timestamp "$heartbeat")"
		printf '"nodeInfo":{"kubeletVersion":"%s","kubeProxyVersion":""}}}\n' "$reported"
		;;
	/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1)
		printf '{"kind":"Lease","spec":{"renewTime":"%s.123456Z"}}\n' "$(timestamp "$renewed")"
		;;
	*) return 1 ;;
	esac
}

case $* in
--version) [ "$defect" != does-not-run ] && printf '%s version %s (0a1b2c3d)\ngo version go1.26.1\n' "${0##*/}" "$version" ;;
"kubectl version --client") unpack ;;
"kubectl --kubeconfig "*" get --raw "*) [ -e "$3" ] && get "$7" ;;
server | agent) unpack && run "$1" ;;
*) exit 2 ;;
esac
