# The end-to-end tests of upgrades from released versions. test/releases lists the releases. These targets need the
# whole Git history.

##@ Run one suite

UPGRADE_TAGS := e2e,upgrade
# RELEASE selects one release by its version. Empty means every release.
RELEASE ?=
LATEST_RELEASE = $(shell ls test/releases/testdata | grep '^v' | sort -V | tail -n 1)

.PHONY: release-binaries
release-binaries:
	go run ./test/releases/cmd/build --release=$(RELEASE)

.PHONY: test-upgrade
test-upgrade: ENVIRONMENT_INPUTS += $(PODS_DIR)
test-upgrade: test-deps pinned-binaries pod-binaries release-binaries ## Upgrade each released version to this checkout with clusterctl, under a running cluster (RELEASE= selects one)
	$(call e2e,-tags $(UPGRADE_TAGS) -run '^TestUpgradeFromRelease_$(if $(RELEASE),/^$(RELEASE)$$)')
	$(show_totals)

.PHONY: test-capi-operator
test-capi-operator: RELEASE = $(LATEST_RELEASE)
test-capi-operator: test-deps suite-binaries release-binaries capi-operator-binaries ## Install and upgrade the providers with the Cluster API Operator, and run clusters
	$(call e2e,-tags $(UPGRADE_TAGS) -count=1 -run '^TestClusterAPIOperator_')
	$(show_totals)

##@ Release

.PHONY: release-fixtures
release-fixtures: test-deps pinned-binaries pod-binaries release-binaries ## Replace a release's fixtures in test/releases/testdata (RELEASE=v0.6.1)
	@[ -n '$(RELEASE)' ] || { echo 'RELEASE is not set. Name a release, for example RELEASE=v0.6.1.' >&2; exit 2; }
	go test -vet=off -tags $(UPGRADE_TAGS) -count=1 -timeout 60m -run '^TestCaptureFixtures$$' ./test/e2e -capture $(RELEASE)
	go test -vet=off -count=1 -run '^TestCaptureFixtures$$' ./bootstrap/internal/existinghost ./infrastructure/controllers ./plugin/internal/up -capture $(RELEASE)
