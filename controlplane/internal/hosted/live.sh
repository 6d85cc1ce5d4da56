# Fail only if the API server responds for a different cluster. An unreachable datastore is no reason for a restart.
set -eu
[ -n "$CLUSTER_UID" ] || exit 0
if response=$(kubectl --kubeconfig /tmp/kubeconfig --request-timeout 5s get --raw /api/v1/namespaces/kube-system 2>&1); then
	case $response in *\""$CLUSTER_UID"\"*) exit 0 ;; *\"uid\"*) ;; *) exit 0 ;; esac
else
	case $response in *'namespaces "kube-system" not found'*) ;; *) exit 0 ;; esac
fi
echo DataLost | tee /dev/termination-log
exit 1
