# The Cluster API Operator and its manifests, and the tools that put a release's OCI artifact into a local registry.
#
# Target: capi-operator-binaries.

CAPI_OPERATOR_VERSION := $(call pinned,sigs.k8s.io/cluster-api-operator,capi-operator)
CAPI_OPERATOR_COMPONENTS := $(TEST_MANIFESTS)/capi-operator/$(CAPI_OPERATOR_VERSION)/operator-components.yaml

.PHONY: capi-operator-binaries
capi-operator-binaries: $(CAPI_OPERATOR_COMPONENTS) $(ORAS) crane
	$(call build,$(BINARIES)/capi-operator,the Cluster API Operator,capi-operator,sigs.k8s.io/cluster-api-operator/cmd)

$(CAPI_OPERATOR_COMPONENTS): | any-kubernetes
	@rm -rf $(TEST_MANIFESTS)/capi-operator && mkdir -p $(@D)
	@$(call rendered,sigs.k8s.io/cluster-api-operator,capi-operator,config)
