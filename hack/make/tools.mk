# Tools for code generation, linting and releases. They are pinned in separate modules, to keep them out of the
# operator's dependencies.

CONTROLLER_GEN := $(BIN)/controller-gen
CRD_REF_DOCS := $(BIN)/crd-ref-docs
GOLANGCI_LINT := $(BIN)/golangci-lint
ACTIONLINT := $(BIN)/actionlint
GOVULNCHECK := $(BIN)/govulncheck
KO := $(BIN)/ko
ORAS := $(BIN)/oras

$(CONTROLLER_GEN): hack/tools/go.mod
	cd hack/tools && go build -o $@ sigs.k8s.io/controller-tools/cmd/controller-gen
	@touch $@

$(CRD_REF_DOCS): hack/tools/go.mod
	cd hack/tools && go build -o $@ github.com/elastic/crd-ref-docs
	@touch $@

$(ACTIONLINT): hack/tools/go.mod
	cd hack/tools && go build -o $@ github.com/rhysd/actionlint/cmd/actionlint
	@touch $@

$(GOVULNCHECK): hack/tools/go.mod
	cd hack/tools && go build -o $@ golang.org/x/vuln/cmd/govulncheck
	@touch $@

# This recipe is silent, because scripts parse the output of image-push.
$(KO): hack/release-tools/go.mod
	@cd hack/release-tools && go build -o $@ github.com/google/ko
	@touch $@

$(ORAS): hack/release-tools/go.mod
	cd hack/release-tools && go build -o $@ oras.land/oras/cmd/oras
	@touch $@

# In a new clone, go.mod is newer than the cached binary. The version check avoids a second download.
$(GOLANGCI_LINT): hack/lint/go.mod
	@[ "v$$($@ version --short 2>/dev/null)" != $(GOLANGCI_LINT_VERSION) ] || exit 0; \
		$(call download_or,golangci-lint,$(GOLANGCI_LINT_VERSION),golangci-lint) \
		echo "building golangci-lint; the first build takes several minutes" && \
		cd hack/lint && go build -o $@ github.com/golangci/golangci-lint/v2/cmd/golangci-lint
	@touch $@
