# Measures the operator's resource use with many clusters, compared with KubeadmControlPlane.

##@ Measure

CLUSTERS ?= 10
SERVERS ?= 1
WORKERS ?= 1
# REST is how long the idle clusters are measured. With less than 11m, there is no warm-up, and the rest contains no resync.
REST ?= 11m
# FLEET_FLAGS holds more flags for the benchmark, such as -profile or -operator=PATH. -help lists them.
FLEET_FLAGS ?=

# The benchmark needs only one of Cluster API's binaries. If the stamp for the whole set is missing, it builds that binary alone
# and leaves the stamp to the test suites.
.PHONY: fleet-binaries
fleet-binaries: any-kubernetes $(if $(ETCD_PROGRAMS),$(ETCD_STAMP))
	@test -e $(CAPI_STAMP) || { $(call build_command,$(BINARIES)/capi,Cluster API,cluster-api-core,-ldflags '$(CAPI_LDFLAGS)' sigs.k8s.io/cluster-api/core); }
	$(call build,.,the operator,capk3s-manager,.)
	$(call build,test/fleet,the kubeadm bootstrap provider,kubeadm-bootstrap-manager,-ldflags '$(CAPI_LDFLAGS)' sigs.k8s.io/cluster-api/bootstrap/kubeadm)
	$(call build,test/fleet,KubeadmControlPlane,kubeadm-control-plane-manager,-ldflags '$(CAPI_LDFLAGS)' sigs.k8s.io/cluster-api/controlplane/kubeadm)
	$(call build,test/fleet,the benchmark,fleet,.)

.PHONY: bench-fleet
bench-fleet: fleet-binaries ## Compare the resource use of this operator and KubeadmControlPlane (CLUSTERS=10 SERVERS=1 WORKERS=1 REST=11m)
	@exec $(BIN)/fleet -clusters=$(CLUSTERS) -servers=$(SERVERS) -workers=$(WORKERS) -rest=$(REST) $(FLEET_FLAGS)
