# The end-to-end tests with Cluster API's docker provider, Docker Engine and systemd. They need root.

##@ Run one suite

IS_ROOT := $(if $(filter 0,$(shell id -u)),yes)
needs_root = $(1) needs root, because it starts a Docker Engine and privileged containers. Run: sudo make $(1) PATH="$$PATH"

# K3S_DIR has install.sh, and VERSION/k3s for each release. By default, test-real downloads the releases of the quick start.
K3S_DIR ?=
K3S_INSTALL_SCRIPT ?= https://get.k3s.io
DOWNLOADED_K3S := $(CAPK3S_CACHE)/k3s-releases
QUICK_START_K3S = $(sort $(shell grep -o 'v1\.[0-9.]*+k3s[0-9]*' docs/quick-start.md))
# GROUP selects groups of test-real or test-vm, as a regular expression. Empty means all.
GROUP ?=

# $(call selected,GROUPS): not empty if GROUP selects one of the groups.
selected = $(shell printf '%s\n' $(1) | grep -Ex '$(or $(GROUP),.*)')

# A stamp's name includes the checksum of its script, so changing the script triggers a rebuild.
DEBIAN_STAMP := $(CAPK3S_CACHE)/docker/stamp-$(firstword $(shell cksum $(BINARIES)/debian.sh))
VM_STAMP := $(CAPK3S_CACHE)/vm/stamp-$(firstword $(shell cksum $(BINARIES)/vm.sh))
CLOUD_INIT_STAMP := $(CAPK3S_CACHE)/cloud-init/stamp-$(firstword $(shell cksum $(BINARIES)/cloud-init.sh))

.PHONY: test-docker test-real test-vm test-cloud-init vm-deps test-faults bench-real docker-deps docker-binaries real-inputs up-previous-modules
# An ordinary user's PATH may lack the directories of iptables and ldconfig.
test-docker test-real test-vm test-faults bench-real: export override PATH := $(PATH):/usr/sbin:/sbin

# $(call docker_test,TIMEOUT,TESTS[,FLAGS])
define docker_test
	$(if $(IS_ROOT),,$(error $(call needs_root,$@)))
	$(GO_TEST_E2E) -tags e2e,docker -count=1 -timeout $(1) -run '$(2)' $(GO_TEST_FLAGS) ./test/e2e $(3)
	$(show_totals)
endef

test-docker: $(if $(IS_ROOT),docker-deps docker-binaries) ## Run the quick start and other scenarios with the docker provider and systemd, as root
	$(call docker_test,60m,^TestDocker$$)

test-real test-vm test-faults bench-real: export override K3S_DIR := $(abspath $(or $(K3S_DIR),$(DOWNLOADED_K3S)))
# Only the hosted groups run a kubelet in the management cluster, whose API server must not be older.
test-real: $(if $(and $(IS_ROOT),$(call selected,hosted hosted-three)),pinned-binaries pod-binaries)
test-real: $(if $(IS_ROOT),real-inputs up-previous-modules) ## Run every feature on the docker provider with a real K3s, as root (K3S_DIR=, GROUP=)
	$(call docker_test,5h,^TestReal$$/^($(or $(GROUP),.*))$$)

# VM_ACCELERATOR=tcg emulates the processor although there is KVM, which gives a slow host.
test-vm: $(if $(IS_ROOT),real-inputs $(VM_STAMP) vm-deps) ## Run one host's whole life in QEMU with a real K3s, as root (K3S_DIR=, GROUP=, VM_ACCELERATOR=)
	$(call docker_test,4h,^TestVM$$/^($(or $(GROUP),.*))$$)

test-cloud-init: $(if $(IS_ROOT),test-deps $(CLOUD_INIT_STAMP)) ## Boot the bootstrap data with the cloud-init of Debian 13, as root
	$(if $(IS_ROOT),,$(error $@ needs root, because it builds a root file system. Run: sudo make $@ PATH="$$PATH"))
	CLOUD_INIT_ROOT=$(CAPK3S_CACHE)/cloud-init/root $(GO_TEST) -count=1 ./bootstrap/internal/cloudconfig

# OPS is the number of random rounds, and SEED=0 selects a random seed. GROUP selects scenarios and rounds, such as round-7_.*.
OPS ?= 20
SEED ?= 0
# FLAVOR is docker or existing-hosts. The latter runs only the mistakes and the random rounds.
FLAVOR ?= docker
# ROUND_TRIP delays all traffic between the management cluster and the servers, for example by 700ms.
ROUND_TRIP ?= 0
test-faults: $(if $(IS_ROOT),real-inputs) ## Inject faults into operations on a real K3s, as root (K3S_DIR=, OPS=20, SEED=0, GROUP=, FLAVOR=)
	$(call docker_test,0,^TestFaults$$/^($(or $(GROUP),.*))$$,-v -faults.rounds=$(OPS) -faults.seed=$(SEED) -faults.flavor=$(FLAVOR) -faults.round-trip=$(ROUND_TRIP))

##@ Measure

# RUNS is how often each operation is measured. CLUSTER_API_K3S_DIR has that provider's binaries, for a comparison.
RUNS ?= 3
test-real bench-real: export override CLUSTER_API_K3S_DIR := $(abspath $(CLUSTER_API_K3S_DIR))
bench-real: $(if $(IS_ROOT),real-inputs) ## Measure each operation on a real K3s, and the operator's share of it, as root (K3S_DIR=, RUNS=3)
	$(call docker_test,0,^TestBenchReal$$/^($(or $(GROUP),.*))$$,-v -bench.runs=$(RUNS))

real-inputs: deps docker-deps docker-binaries $(CONTAINER_RUNTIME)
real-inputs: $(if $(K3S_DIR),,$(DOWNLOADED_K3S)/install.sh $(QUICK_START_K3S:%=$(DOWNLOADED_K3S)/%/k3s))

# The group up-previous builds this release inside the test environment. The other groups do not need the Git history.
up-previous-modules:
	@$(if $(call selected,up-previous),go run ./test/releases/cmd/build --release=v0.9.0 --modules-only)

$(DOWNLOADED_K3S)/install.sh:
	@curl -fsSL --retry 3 --create-dirs --output $@ $(K3S_INSTALL_SCRIPT)

$(DOWNLOADED_K3S)/%/k3s:
	@hack/make/download-k3s.sh $(K3S_RELEASES)/$(subst +,%2B,$*) $@

vm-deps:
	@$(BINARIES)/deps.sh vm

$(VM_STAMP): | docker-deps
	@$(BINARIES)/vm.sh $(@D)
	@rm -f $(@D)/stamp-* && touch $@

$(CLOUD_INIT_STAMP): | docker-deps
	@$(BINARIES)/cloud-init.sh $(@D)
	@rm -f $(@D)/stamp-* && touch $@

docker-deps:
	@$(BINARIES)/deps.sh docker

docker-binaries: $(DEBIAN_STAMP) suite-binaries kine $(DOCKER_COMPONENTS) release-test-inputs
	$(call build,$(BINARIES)/capd,the docker provider,capd-manager,-ldflags '$(CAPI_LDFLAGS)' sigs.k8s.io/cluster-api/test/infrastructure/docker)

$(DEBIAN_STAMP): | docker-deps
	@$(BINARIES)/debian.sh $(@D)
	@rm -f $(@D)/stamp-* && touch $@
