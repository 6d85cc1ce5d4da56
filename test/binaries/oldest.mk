# The control plane of the oldest Kubernetes that Cluster API supports in a management cluster. The module in
# kubernetes-oldest pins its version. Make tries the official release, then conda-forge, and then builds from source.
#
# The module in capi-oldest pins the oldest supported Cluster API.
#
# Targets: oldest-kubernetes, oldest-capi.

OLDEST_KUBERNETES_PROGRAMS := kube-apiserver kube-controller-manager
OLDEST_KUBERNETES_DIR := $(CAPK3S_CACHE)/kubernetes-oldest
OLDEST_KUBERNETES_STAMP := $(TEST_STAMPS)/oldest-kubernetes-$(OLDEST_KUBERNETES_VERSION)

# The checksum of conda-forge's kubernetes-server for linux-64. Change it together with the version.
OLDEST_KUBERNETES_CONDA_SHA256 := a961963d4f91b4763933e3ca79fe67572a9a3a3826b1dfea4e159d0aca2f4cb9
OLDEST_KUBERNETES_PACKAGE := $(call conda_package,kubernetes-server,$(OLDEST_KUBERNETES_VERSION),$(OLDEST_KUBERNETES_CONDA_SHA256))

.PHONY: oldest-kubernetes
oldest-kubernetes: $(OLDEST_KUBERNETES_STAMP)

$(OLDEST_KUBERNETES_STAMP):
	@$(call download_or,Kubernetes,$(OLDEST_KUBERNETES_VERSION),$(OLDEST_KUBERNETES_PROGRAMS),$(OLDEST_KUBERNETES_DIR)) \
		$(call conda_or,$(OLDEST_KUBERNETES_PACKAGE),$(OLDEST_KUBERNETES_PROGRAMS),$(OLDEST_KUBERNETES_DIR),echo "installed it from conda-forge instead") \
		echo "building Kubernetes $(OLDEST_KUBERNETES_VERSION); the first time this takes 10 to 25 minutes" && \
		cd $(BINARIES)/kubernetes-oldest && $(CURDIR)/$(BINARIES)/build.sh Kubernetes $(OLDEST_KUBERNETES_DIR)/ \
			-ldflags '$(call kubernetes_ldflags,$(OLDEST_KUBERNETES_VERSION))' $(OLDEST_KUBERNETES_PROGRAMS:%=k8s.io/kubernetes/cmd/%)
	@$(call built,oldest-kubernetes,$@)

# The directory is a version of a clusterctl local repository, and also has the manager.
OLDEST_CAPI_VERSION := $(call pinned,sigs.k8s.io/cluster-api,capi-oldest)
OLDEST_CAPI_DIR := $(CAPK3S_CACHE)/capi-oldest/cluster-api/$(OLDEST_CAPI_VERSION)

.PHONY: oldest-capi
oldest-capi: $(OLDEST_CAPI_DIR)/core-components.yaml

$(OLDEST_CAPI_DIR)/core-components.yaml: | $(CAPI_COMPONENTS)
	@mkdir -p $(@D) && cd $(BINARIES)/capi-oldest && $(CURDIR)/$(BINARIES)/build.sh 'Cluster API $(OLDEST_CAPI_VERSION)' $(@D)/cluster-api-core \
		-ldflags '$(call version_flags,sigs.k8s.io/cluster-api/version,$(OLDEST_CAPI_VERSION))' sigs.k8s.io/cluster-api
	@install -m 644 $(call moduledir,sigs.k8s.io/cluster-api,capi-oldest)/metadata.yaml $(@D)/metadata.yaml
	@$(call rendered,sigs.k8s.io/cluster-api,capi-oldest,config)
