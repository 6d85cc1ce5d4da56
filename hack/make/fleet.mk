# Measures the operator's resource use with many clusters, compared with KubeadmControlPlane.

CLUSTERS ?= 10
SERVERS ?= 1
# REST is how long the idle clusters are measured.
REST ?= 10m

.PHONY: bench-fleet
bench-fleet: export KUBEBUILDER_ASSETS := $(or $(KUBEBUILDER_ASSETS),$(BIN))
bench-fleet: deps test-binaries ## Compare the resource use of this operator and KubeadmControlPlane (CLUSTERS=10 SERVERS=1 REST=10m)
	@echo "building the kubeadm providers; the first build takes several minutes"
	cd test/fleet && go build -ldflags '$(CAPI_LDFLAGS)' -o $(BIN)/kubeadm-bootstrap-manager sigs.k8s.io/cluster-api/bootstrap/kubeadm
	cd test/fleet && go build -ldflags '$(CAPI_LDFLAGS)' -o $(BIN)/kubeadm-control-plane-manager sigs.k8s.io/cluster-api/controlplane/kubeadm
	cd test/fleet && go build -o $(BIN)/fleet .
	@exec $(BIN)/fleet -clusters=$(CLUSTERS) -servers=$(SERVERS) -rest=$(REST)
