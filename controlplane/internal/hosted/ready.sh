set -eu
kubectl --kubeconfig /tmp/kubeconfig get --raw /readyz
if [ -n "$CLUSTER_UID" ]; then
	kubectl --kubeconfig /tmp/kubeconfig get --raw /api/v1/namespaces/kube-system | grep -qF "\"$CLUSTER_UID\""
fi
