# The linters and the test suites. tiers.mk combines them.

##@ Generate and lint

# The Go modules with this project's code, other than the root module.
NESTED_MODULES := test/k3s test/velero test/capispecs test/monitoring test/fleet
# The build tags of the tests in the nested modules.
NESTED_TAGS := conformance,e2e
# The build tags of the end-to-end tests, including the fleet test, which must run alone.
FLEET_TAGS := e2e,fleet
# The build tags that include every test of the root module.
ROOT_TAGS := $(FLEET_TAGS),upgrade,docker
# Test two packages at a time, because many start a kube-apiserver. go vet is off, because the lint target runs it.
GO_TEST := go test -vet=off -p 2 -timeout 60m $(GO_TEST_FLAGS)

# $(call each_module,COMMAND): runs the command in every nested module, stops at the first failure.
each_module = @for module in $(NESTED_MODULES); do \
	(cd $$module && echo "in $$module: $(1)" && $(1)) || exit 1; done

.PHONY: lint lint-root lint-modules
lint: lint-root lint-modules ## Run golangci-lint (including go vet) on every module, and actionlint on the workflows

# lint-root: Lint the root module and the workflows.
lint-root: $(GOLANGCI_LINT) $(ACTIONLINT)
	$(ACTIONLINT) -shellcheck= -pyflakes= .github/workflows/*.yml
	$(GOLANGCI_LINT) run --allow-serial-runners --build-tags $(ROOT_TAGS) ./...

# lint-modules: Lint the other modules.
lint-modules: $(GOLANGCI_LINT)
	$(call each_module,$(GOLANGCI_LINT) run --allow-serial-runners --build-tags $(NESTED_TAGS) ./...)

# The nested modules are left out, because go fix would have to analyze all their dependencies too.
.PHONY: fix fix-check
fix: $(GOLANGCI_LINT) ## Apply go fix to the root module, and format the result
	go fix -tags $(ROOT_TAGS) ./...
	$(GOLANGCI_LINT) fmt ./...

fix-check: ## Fail if go fix would change the root module
	go fix -diff -tags $(ROOT_TAGS) ./...

# This target is in no tier, because it compiles all dependencies a second time.
.PHONY: lint-darwin
lint-darwin: ## Check that the root module and its tests compile on macOS
	GOOS=darwin go vet ./...

# This target is in no tier, because it needs the network, and a new advisory must not fail an unrelated change.
VULNERABILITY_DB ?= https://vuln.go.dev
.PHONY: govulncheck
govulncheck: $(GOVULNCHECK) ## Report the known vulnerabilities that the operator or the plugins can reach
	$(GOVULNCHECK) -db $(VULNERABILITY_DB) . ./pkg/plugin/cmd/...

SUITES := test-quick test-product test-repository test-integration test-harness test-smoke test-e2e-core test-e2e test-release test-fleet \
	test-smoke-oldest test-upgrade test-capi-operator test-docker test-real test-vm test-arm64 test-power-cuts bench-real release-fixtures test-capi-specs test-faults conformance

# Set KUBEBUILDER_ASSETS only for these targets, because binaries.mk uses its original value to decide what to build.
$(SUITES) bench: export KUBEBUILDER_ASSETS := $(or $(KUBEBUILDER_ASSETS),$(BIN))

# The tests start dozens of kube-apiservers. A higher GOGC trades memory for shorter run times.
$(filter-out test-fleet,$(SUITES)): export GOGC ?= 400

# K3S_BINARY is a real K3s to run instead of the emulator. The path is made absolute, because tests run in their package directory.
K3S_BINARY ?=
export override K3S_BINARY := $(abspath $(K3S_BINARY))

# The tests write totals, such as the number of simulated runs, into files. go test hides the output of a passing package, and
# the files are still there when the result is cached.
$(SUITES): export CAPK3S_TOTALS = $(CAPK3S_CACHE)/totals/$@
show_totals = @cat $(CAPK3S_TOTALS)/* 2>/dev/null || true

# $(call depending_on,FILES): a prefix for go test that invalidates cached results when the files change. Go's test
# cache cannot see the binaries that a test runs, or the files that they read; see test/programs.
depending_on = PROGRAMS_CHECKSUM="$$(find -H $(1) -type f 2>/dev/null | sort -u | xargs cksum | cksum) $(K3S_BINARY)"
THIRD_PARTY_BINARIES = $(foreach name,etcd kube-apiserver kube-controller-manager kubectl clusterctl,$(BIN)/$(name) $(KUBEBUILDER_ASSETS)/$(name))
ENVIRONMENT_INPUTS = $(BIN) $(KUBEBUILDER_ASSETS) $(CAPK3S_CACHE)/manifests config docs/samples test/sandbox/config metadata.yaml $(K3S_BINARY)

# The packages that test the test environment and the release tool.
HARNESS_PACKAGES := ./test/environment/... ./test/envtest/... ./test/binaries ./test/sandbox/... ./hack/release/...
# $(call packages,PATTERNS,EXCLUDED PATTERNS)
packages = $(filter-out $(shell go list -e $(2)),$(shell go list -e $(1)))
# go test starts packages in this order. The slowest come first, so that none of them runs alone at the end.
PRODUCT_PACKAGES = ./plugin/internal/up ./plugin ./controlplane/controllers ./bootstrap/controllers ./internal/setup $(call packages,./...,./test/... ./hack/...)
REPOSITORY_PACKAGES = ./test/manifests $(call packages,./test/... ./hack/...,$(HARNESS_PACKAGES) ./test/integration)

test-quick test-product: export MODEL_RUNS ?= 100

##@ Check a change

.PHONY: test-quick
test-quick: ## Run the product's tests that need no API server, and skip those whose binaries are missing
	@$(call depending_on,config) CAPK3S_NO_SKIP= CI= $(GO_TEST) -p 4 -short $(PRODUCT_PACKAGES)

##@ Run one suite

.PHONY: test-unit test-repository test-product test-integration test-harness
test-unit: test-product test-repository simulation test-integration test-harness ## Run the tests of all packages, including the envtest suites

# test-repository: Test the compatibility with releases, the docs, the manifests, the generators and the test helpers.
test-repository: test-deps suite-binaries
	@$(call depending_on,$(THIRD_PARTY_BINARIES) config) go run ./test/envtest/cmd/share $(GO_TEST) $(REPOSITORY_PACKAGES)
	$(show_totals)

test-product: test-deps demo-binaries ## Run the unit and envtest suites of the product, with 100 simulated clusters
	@$(call depending_on,$(THIRD_PARTY_BINARIES) config) go run ./test/envtest/cmd/share $(GO_TEST) $(PRODUCT_PACKAGES)
	$(show_totals)

# The race detector makes the suite CPU-bound, so more clusters at once only bring each step closer to its timeout.
RACE_PARALLELISM := $(if $(findstring -race,$(GO_TEST_FLAGS)),-parallel 5)
test-integration: test-deps suite-binaries ## Run both providers against Cluster API's controllers and a fake K3s
	@$(call depending_on,$(THIRD_PARTY_BINARIES) $(BIN)/capk3s-manager) $(GO_TEST) $(RACE_PARALLELISM) ./test/integration
	$(show_totals)

# test-harness: Run the tests of the test environment, the release tool and the other modules.
test-harness: deps test-binaries
	@$(call depending_on,$(ENVIRONMENT_INPUTS)) $(GO_TEST) $(HARNESS_PACKAGES)
	$(call each_module,$(GO_TEST) ./...)

# test-plain: Check that "go test ./..." passes without the binaries, as in a fresh clone.
.PHONY: test-plain
test-plain:
	empty=$$(mktemp -d) && trap 'rm -rf $$empty' EXIT && \
		CAPK3S_CACHE=$$empty KUBEBUILDER_ASSETS= CAPK3S_NO_SKIP= CI= $(GO_TEST) ./...

GO_TEST_E2E := go test -vet=off -tags e2e

# $(call e2e,FLAGS): runs end-to-end tests, which limit their own parallelism. With a real K3s there is no overall timeout,
# because each step has its own.
e2e = @$(call depending_on,$(ENVIRONMENT_INPUTS)) $(GO_TEST_E2E) -timeout $(if $(K3S_BINARY),0,120m) -parallel 99 $(1) $(GO_TEST_FLAGS) ./test/e2e

# test-smoke: Run one end-to-end test: create a cluster, delete its token, restart it, delete it.
.PHONY: test-smoke test-smoke-oldest test-e2e-core test-e2e
test-smoke: test-deps demo-binaries
	$(call e2e,-run '^TestSmoke_')
	$(show_totals)

# Only the management cluster runs the oldest Kubernetes. The workload cluster keeps the newer version.
test-smoke-oldest: export CAPK3S_MANAGEMENT_KUBERNETES := $(OLDEST_KUBERNETES_DIR)
test-smoke-oldest: export CAPK3S_MANAGEMENT_CAPI := $(OLDEST_CAPI_DIR)
test-smoke-oldest: ENVIRONMENT_INPUTS += $(OLDEST_KUBERNETES_DIR) $(OLDEST_CAPI_DIR)
test-smoke-oldest: test-deps pinned-binaries oldest-kubernetes oldest-capi ## Run the smoke test with the oldest supported Kubernetes and Cluster API
	$(call e2e,-run '^TestSmoke_')
	$(show_totals)

# test-e2e-core: Run the core end-to-end scenarios.
test-e2e-core: test-deps suite-binaries
	$(call e2e,-short)
	$(show_totals)

test-e2e: ENVIRONMENT_INPUTS += $(PODS_DIR)
test-e2e: deps test-binaries pod-binaries ## Run all end-to-end tests (K3S_BINARY=/path/to/k3s uses a real K3s)
	$(GO_TEST_E2E) $(GO_TEST_FLAGS) ./internal/nodetask/updatetask
	$(call e2e)
	$(show_totals)

.PHONY: test-release
test-release: deps test-binaries release-test-inputs ## Release the operator into a local registry, and run the commands of the quick start with it
	$(GO_TEST_E2E) -count=1 -timeout 30m $(GO_TEST_FLAGS) ./test/quickstart

.PHONY: test-power-cuts
test-power-cuts: test-deps suite-binaries ## Cut the power at each step of each script that changes a host, as root
	$(if $(IS_ROOT),,$(error $@ needs root, because it mounts loop devices. Run: sudo make $@ PATH="$$PATH"))
	go run ./test/envtest/cmd/share $(GO_TEST) -tags e2e -count=1 -run 'PowerCut|LostWrites|LosesWrites' \
		./test/powercut ./bootstrap/internal/... ./internal/existinghosts/... ./internal/nodetask/... ./plugin/internal/output ./plugin/internal/up

# The binaries that the plugins' tests build are for this computer, because no emulator is registered with its kernel.
.PHONY: test-arm64
test-arm64: test-deps suite-binaries $(DOCKER_COMPONENTS) release-test-inputs ## Run the plugins' tests, and the quick start with the release's image, for arm64 under qemu-user
	@$(BINARIES)/deps.sh arm64
	go run ./test/envtest/cmd/share env GOARCH=arm64 $(GO_TEST) -count=1 -timeout 2h -exec 'env -u GOARCH qemu-aarch64' ./plugin/...
	EMULATED_ARCHITECTURE=arm64 $(GO_TEST_E2E) -count=1 -timeout 60m -run TestQuickStart/published $(GO_TEST_FLAGS) ./test/quickstart

.PHONY: test-fleet
test-fleet: deps test-binaries ## Check that idle clusters cause no writes, lasting connections or key generation
	$(call e2e,-tags $(FLEET_TAGS) -run '^TestFleet_')
	@$(call depending_on,$(ENVIRONMENT_INPUTS)) go -C test/fleet test -vet=off -tags e2e -timeout 30m $(GO_TEST_FLAGS) ./...

.PHONY: simulation
simulation: ## Run only the simulation (MODEL_RUNS=1000 MODEL_FIRST_SEED=0, or random)
	go test -vet=off -count=1 -v -timeout 0 -run Simulated $(GO_TEST_FLAGS) ./controlplane/controllers

SPECS ?= 50

.PHONY: property
property: deps ## Boot random bootstrap data and check that its content arrives byte for byte (SPECS=50)
	PROPERTY_SPECS=$(SPECS) go test -count=1 -v -timeout 0 -run '^TestProperty_' $(GO_TEST_FLAGS) ./bootstrap/internal/...

# FOCUS selects the specs to run. Empty means all.
FOCUS ?=

# This target is in no tier, because it takes as long as all end-to-end tests, which cover its main scenarios. It runs nightly.
.PHONY: test-capi-specs
test-capi-specs: deps test-binaries ## Run Cluster API's own specs in the test environment (FOCUS='QuickStart$$' selects specs)
	cd test/capispecs && $(GO_TEST_E2E) -count=1 -timeout 0 -v $(GO_TEST_FLAGS) . -ginkgo.focus='$(FOCUS)'

# Like PROGRAMS_CHECKSUM, K3S_CHECKSUM invalidates cached test results when the binaries change.
EMULATOR_BINARIES = $(BIN)/k3s-launcher $(BIN)/k3s-emulator $(KUBEBUILDER_ASSETS)/kube-apiserver
K3S_CHECKSUM = $$(cat $(BIN)/s3-server $(or $(K3S_BINARY),$(EMULATOR_BINARIES)) $(K3S_PREVIOUS_BINARY) $(K3S_OLDER_ETCD_BINARY) | sha256sum)

# The conformance cases that replace a real K3s binary start with these older releases. See test/README.md.
export override K3S_PREVIOUS_BINARY := $(abspath $(K3S_PREVIOUS_BINARY))
export override K3S_OLDER_ETCD_BINARY := $(abspath $(K3S_OLDER_ETCD_BINARY))

.PHONY: conformance
conformance: deps test-binaries ## Run the conformance cases against the K3s emulator, or K3S_BINARY=/path/to/k3s
	cd test/k3s && K3S_CHECKSUM="$(K3S_CHECKSUM)" go test -vet=off -tags conformance -parallel 3 -timeout $(if $(K3S_BINARY),0,30m) $(GO_TEST_FLAGS) ./conformance/...

##@ Measure

.PHONY: bench
bench: deps test-binaries ## Measure bootstrap data size, idle requests, memory, one reconcile and latency (also with 1,000 offline clusters)
	go test -run '^$$' -bench . -benchtime 1x ./bootstrap/... ./internal/remote/connections ./internal/conversion ./internal/statemetrics ./infrastructure/controllers ./plugin/internal/up
	go test -run '^$$' -bench . -benchtime 1x -timeout 30m ./test/integration
	go test -tags e2e -run '^$$' -bench . -benchtime 1x -timeout 45m ./test/e2e/...
