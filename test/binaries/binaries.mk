# Provides the binaries that the tests and the demo run, and the manifests for
# them. The Go modules here pin their versions. Kubernetes is
# downloaded if possible (download.mk, conda.mk); everything else is built. The results
# are cached outside the checkout, so that a fresh clone can reuse them.
#
# Targets: demo-binaries, suite-binaries, pinned-binaries and test-binaries, of which each includes the previous one; kine; deps.
# pods.mk adds pod-binaries.

##@ Install test dependencies

BINARIES := test/binaries
TEST_STAMPS := $(CAPK3S_CACHE)/stamps
TEST_MANIFESTS := $(CAPK3S_CACHE)/manifests

# $(call pinned,MODULE,FOLDER): the version that a nested module requires.
pinned = $(shell sed -n 's|^\(require \)\{0,1\}[[:space:]]*$(1) \(v[^ ]*\).*|\2|p' $(BINARIES)/$(2)/go.mod | head -n 1)
# $(call minor,vX.Y.Z): Y
minor = $(word 2,$(subst ., ,$(1)))
# $(call moduledir,MODULE,FOLDER): shell text that prints where the module's source is.
moduledir = $$(cd $(BINARIES)/$(2) && go mod download $(1) && go list -m -f '{{.Dir}}' $(1))

KUBERNETES_VERSION := $(call pinned,k8s.io/kubernetes,kubernetes)
OLDEST_KUBERNETES_VERSION := $(call pinned,k8s.io/kubernetes,kubernetes-oldest)
# The emulator embeds the same etcd, so it is compiled once.
ETCD_VERSION := $(call pinned,go.etcd.io/etcd/server/v3,../k3s)
KINE_VERSION := $(call pinned,github.com/k3s-io/kine,kine)
CAPI_VERSION := $(call pinned,sigs.k8s.io/cluster-api,capi)
# Velero's version is pinned in test/velero, which also has this project's Velero tests.
VELERO_VERSION := $(call pinned,github.com/vmware-tanzu/velero,../velero)
CERT_MANAGER_VERSION := $(call pinned,github.com/cert-manager/cert-manager,certmanager)
GOLANGCI_LINT_VERSION := $(call pinned,github.com/golangci/golangci-lint/v2,../../hack/lint)

include $(BINARIES)/download.mk

# Without a version set at link time the API server reports v0.0.0-master, and
# clusterctl refuses to work with it.
version_flags = -X $(1).gitVersion=$(2) -X $(1).gitMajor=1 -X $(1).gitMinor=$(call minor,$(2)) \
	-X $(1).gitTreeState=clean
kubernetes_ldflags = $(call version_flags,k8s.io/component-base/version,$(1)) \
	$(call version_flags,k8s.io/client-go/pkg/version,$(1))
KUBERNETES_LDFLAGS = $(call kubernetes_ldflags,$(KUBERNETES_VERSION))
CAPI_LDFLAGS = $(call version_flags,sigs.k8s.io/cluster-api/version,$(CAPI_VERSION))

KUBERNETES_STAMP := $(TEST_STAMPS)/kubernetes-$(KUBERNETES_VERSION)
ETCD_STAMP := $(TEST_STAMPS)/etcd-$(ETCD_VERSION)
KINE_STAMP := $(TEST_STAMPS)/kine-$(KINE_VERSION)
CAPI_STAMP := $(TEST_STAMPS)/cluster-api-$(CAPI_VERSION)
CAPI_COMPONENTS := $(TEST_MANIFESTS)/cluster-api/$(CAPI_VERSION)/core-components.yaml
# The docker provider's components, with the file name that Cluster API's releases use.
DOCKER_COMPONENTS := $(TEST_MANIFESTS)/cluster-api/$(CAPI_VERSION)/infrastructure-components-development.yaml
VELERO_STAMP := $(TEST_STAMPS)/velero-$(VELERO_VERSION)
VELERO_CRDS := $(TEST_MANIFESTS)/velero/$(VELERO_VERSION)/crds.yaml
CERT_MANAGER_CRDS := $(TEST_MANIFESTS)/cert-manager/$(CERT_MANAGER_VERSION)/crds.yaml

# $(call built,NAME-PREFIX,STAMP): creates this version's stamp, and deletes the stamps of other versions.
built = mkdir -p $(TEST_STAMPS) && rm -f $(TEST_STAMPS)/$(1)-v* && touch $(2)

# KUBEBUILDER_ASSETS may already contain some of these binaries. Only those that it
# lacks are downloaded or built.
missing_asset = $(if $(wildcard $(KUBEBUILDER_ASSETS)/$(1)),,$(1))
ifeq ($(KUBEBUILDER_ASSETS),)
KUBERNETES_PROGRAMS := kube-apiserver kube-controller-manager kubectl
ETCD_PROGRAMS := etcd
else
KUBERNETES_PROGRAMS := $(strip $(foreach p,kube-apiserver kube-controller-manager kubectl,$(call missing_asset,$(p))))
ETCD_PROGRAMS := $(call missing_asset,etcd)
endif
KUBECTL := $(if $(filter kubectl,$(KUBERNETES_PROGRAMS)),$(BIN),$(KUBEBUILDER_ASSETS))/kubectl

.PHONY: demo-binaries
demo-binaries: any-kubernetes $(if $(ETCD_PROGRAMS),$(ETCD_STAMP))
demo-binaries: $(CAPI_STAMP) $(CAPI_COMPONENTS) $(CERT_MANAGER_CRDS) demo-binaries-repo

.PHONY: suite-binaries
suite-binaries: demo-binaries
	$(call build,test/k3s,the S3 server,,./cmd/s3-server)

# This target may build Kubernetes, so no stage of .ci/run depends on it.
.PHONY: pinned-binaries
pinned-binaries: $(if $(KUBERNETES_PROGRAMS),$(KUBERNETES_STAMP)) suite-binaries kine

.PHONY: test-binaries
test-binaries: pinned-binaries $(DOCKER_COMPONENTS) $(VELERO_STAMP) $(VELERO_CRDS) test-binaries-repo ## Build the binaries that the tests run (cached outside the checkout)

# $(call build,FOLDER,NAME,OUTPUT,FLAGS AND PACKAGES): builds binaries from the module in a folder.
build = @$(build_command)
build_command = mkdir -p $(BIN) && cd $(1) && $(CURDIR)/$(BINARIES)/build.sh '$(2)' $(BIN)/$(3) $(4)

# This repository's own binaries need no stamps, because the Go build cache skips unchanged ones.
.PHONY: demo-binaries-repo release-test-inputs test-binaries-repo
demo-binaries-repo:
	$(call build,test/k3s,the K3s emulator,,./cmd/k3s-emulator ./cmd/k3s-launcher)
	$(call build,.,the machines of the test environment,,./test/sandbox/cmd/sandbox-manager ./test/sandbox/cmd/sandbox-machine)
	$(call build,.,the operator,capk3s-manager,.)

# The tests run "make release" inside the test environment, where Go cannot download modules.
release-test-inputs: $(KO) crane
	@go mod download && go -C hack/release-tools mod download

.PHONY: crane
crane:
	$(call build,hack/release-tools,crane,crane,github.com/google/go-containerregistry/cmd/crane)

test-binaries-repo:
	$(call build,test/velero,a plugin of Velero,velero-plugins/,-ldflags '-s -w' ./cmd/velero-plugin-folder)

# A cold build takes about 24 CPU minutes, most of it the API server.
build_kubernetes = echo "building Kubernetes $(KUBERNETES_VERSION); the first time this takes 10 to 25 minutes" && \
	$(call build_command,$(BINARIES)/kubernetes,Kubernetes,,-ldflags '$(KUBERNETES_LDFLAGS)' $(KUBERNETES_PROGRAMS:%=k8s.io/kubernetes/cmd/%))

$(KUBERNETES_STAMP):
	@$(call download_or,Kubernetes,$(KUBERNETES_VERSION),$(KUBERNETES_PROGRAMS)) $(build_kubernetes)
	@$(call built,kubernetes,$@)

$(ETCD_STAMP):
	$(call build,test/k3s,etcd,etcd,go.etcd.io/etcd/server/v3)
	@$(call built,etcd,$@)

# kine: Build the binary that the emulator runs for SQLite and for an external database.
.PHONY: kine
kine: $(KINE_STAMP)

$(KINE_STAMP):
	$(call build,$(BINARIES)/kine,kine,kine,github.com/k3s-io/kine)
	@$(call built,kine,$@)

$(CAPI_STAMP):
	$(call build,$(BINARIES)/capi,Cluster API,cluster-api-core,-ldflags '$(CAPI_LDFLAGS)' sigs.k8s.io/cluster-api/core)
	$(call build,$(BINARIES)/capi,clusterctl,clusterctl,-ldflags '$(CAPI_LDFLAGS)' sigs.k8s.io/cluster-api/cmd/clusterctl)
	@$(call built,cluster-api,$@)

# $(call rendered,MODULE,FOLDER,CONFIG): writes the manifests that a module has in its folder CONFIG. The folder's own
# path has an @, which kustomize would parse as a Git URL, so the folder is copied first.
rendered = source=$(call moduledir,$(1),$(2)) && work=$$(mktemp -d) && \
	cp -r $$source/$(3) $$work/config && chmod -R u+w $$work && \
	$(KUBECTL) kustomize $$work/config/default > $@.tmp && mv $@.tmp $@; \
	status=$$?; rm -rf $$work; exit $$status

# The layout is that of a clusterctl local repository.
$(CAPI_COMPONENTS): | any-kubernetes
	@mkdir -p $(@D)
	@source=$(call moduledir,sigs.k8s.io/cluster-api,capi) && install -m 644 $$source/metadata.yaml $(@D)/metadata.yaml
	@$(call rendered,sigs.k8s.io/cluster-api,capi,core/config)

$(DOCKER_COMPONENTS): $(CAPI_COMPONENTS)
	@$(call rendered,sigs.k8s.io/cluster-api/test,capd,infrastructure/docker/config)

$(CERT_MANAGER_CRDS):
	@mkdir -p $(@D)
	@source=$(call moduledir,github.com/cert-manager/cert-manager,certmanager) && \
		for crd in $$source/deploy/crds/*.yaml; do echo ---; cat $$crd; done > $@.tmp && mv $@.tmp $@

# A cold build takes about 12 CPU minutes, mostly for cloud SDKs. The Velero plugin and
# the linters reuse the compiled packages, so all three must use the same
# compiler flags.
$(VELERO_STAMP):
	$(call build,test/velero,Velero,velero,-ldflags '-s -w' github.com/vmware-tanzu/velero/cmd/velero)
	@$(call built,velero,$@)

$(VELERO_CRDS):
	@mkdir -p $(@D)
	@source=$(call moduledir,github.com/vmware-tanzu/velero,../velero) && \
		for crd in $$source/config/crd/v1/bases/*.yaml $$source/config/crd/v2alpha1/bases/*.yaml; do echo ---; cat $$crd; done > $@.tmp && mv $@.tmp $@

include $(BINARIES)/capi-operator.mk $(BINARIES)/conda.mk $(BINARIES)/oldest.mk $(BINARIES)/pods.mk

.PHONY: deps test-deps demo-deps demo-hosted-deps
deps: ## Check for the system binaries that all suites need; as root, install them with apt
	@$(BINARIES)/deps.sh all

test-deps: ## Check for the system binaries that "make test" and .ci/run need; as root, install them with apt
	@$(BINARIES)/deps.sh test

demo-deps:
	@$(BINARIES)/deps.sh demo

demo-hosted-deps:
	@$(BINARIES)/deps.sh demo-hosted
