# Installs the checkout into a cluster; see docs/installation.md.

##@ Try it

DEPLOY_DIR := $(CURDIR)/out
# INFRASTRUCTURE is a comma-separated list of providers to install too, as for "clusterctl init --infrastructure".
INFRASTRUCTURE ?=
# REPLACE=1 allows replacing released K3s providers.
REPLACE ?=

.PHONY: deploy deploy-binaries
deploy: ## Install the checkout into the cluster of the current kubeconfig (INFRASTRUCTURE=, IMAGE= pushes to a registry)
	@go run ./hack/deploy --out='$(DEPLOY_DIR)' --image=$(IMAGE) --cluster-api=$(CAPI_VERSION) --infrastructure='$(INFRASTRUCTURE)' \
		$(if $(filter file,$(origin IMAGE)),,--push) $(if $(filter 1,$(REPLACE)),--replace)

deploy-binaries:
	@go build -o '$(DEPLOY_DIR)/bin/' ./pkg/plugin/cmd/...
	@go -C $(BINARIES)/capi build -o '$(DEPLOY_DIR)/bin/' -ldflags '$(CAPI_LDFLAGS)' sigs.k8s.io/cluster-api/cmd/clusterctl

# ARGS are the arguments of "clusterctl k3s up". Without them, the target only builds.
.PHONY: up
up: deploy-binaries ## Create a cluster that manages itself on your hosts (ARGS='lab --servers HOST', PLATFORMS=)
	@go run ./hack/deploy --out='$(DEPLOY_DIR)' --up=$(PLATFORMS)
	@echo "To use this build, run: export PATH='$(DEPLOY_DIR)/bin'"':"$$PATH"'
	$(if $(ARGS),@'$(DEPLOY_DIR)/bin/clusterctl-k3s' up $(ARGS))
