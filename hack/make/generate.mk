# Generates code, CRDs, RBAC roles, cluster templates, reference pages and the README's recording.

##@ Generate and lint

API := paths=./bootstrap/api/... paths=./controlplane/api/... paths=./infrastructure/api/...
SANDBOX_API := paths=./test/sandbox/api/...
# The hosted controller has its own role, which only installations with its feature gate apply.
HOSTED := controlplane/internal/hosted
CONTROL_PLANE := controlplane/controllers $(filter-out $(HOSTED),$(wildcard controlplane/internal/*))

.PHONY: generate
generate: $(CONTROLLER_GEN) $(CRD_REF_DOCS) ## Generate deepcopy code, CRDs, RBAC roles, templates, the reference pages, the version tables and the README's recording
	$(CONTROLLER_GEN) object $(API) $(SANDBOX_API)
	$(CONTROLLER_GEN) crd $(API) output:crd:artifacts:config=config/crd/bases
	$(CONTROLLER_GEN) crd $(SANDBOX_API) output:crd:artifacts:config=test/sandbox/config/crd/bases
	go run ./hack/crdgen config/crd/bases
	go run ./hack/templates
	$(CONTROLLER_GEN) rbac:roleName=system-manager paths=./bootstrap/controllers/... paths=./bootstrap/internal/... \
		output:rbac:artifacts:config=config/rbac/bootstrap
	$(CONTROLLER_GEN) rbac:roleName=system-manager $(CONTROL_PLANE:%=paths=./%/...) \
		output:rbac:artifacts:config=config/rbac/controlplane
	$(CONTROLLER_GEN) rbac:roleName=capi-k3s-hosted-control-plane paths=./$(HOSTED)/... \
		output:rbac:artifacts:config=config/rbac/hosted
	$(CONTROLLER_GEN) rbac:roleName=system-manager paths=./infrastructure/controllers/... \
		output:rbac:artifacts:config=config/rbac/infrastructure
	go run ./hack/versions
	go run ./hack/reference
	go run ./hack/recording
	$(call api_reference,bootstrap/api/v1beta4,bootstrap)
	$(call api_reference,controlplane/api/v1beta4,control-plane)
	$(call api_reference,infrastructure/api/v1alpha1,infrastructure)

# $(call api_reference,DIRECTORY,NAME) writes docs/api/NAME.md from the Go types in DIRECTORY.
api_reference = $(CRD_REF_DOCS) --config=hack/tools/crd-ref-docs.yaml --renderer=markdown --log-level=ERROR \
	--source-path=./$(1) --output-path=docs/api/$(2).md

# generate-check: Fail if a generated file is out of date.
.PHONY: generate-check
generate-check: $(CONTROLLER_GEN) $(CRD_REF_DOCS)
	@hack/make/generate-check.sh
