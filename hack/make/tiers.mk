# The test tiers; docs/testing.md has their time budgets. Stages run one at a time, because each keeps two cores busy.
# The smoke test mostly waits, so it shares a stage.
# Within a tier, the fastest stages to fail come first.

TEST_STAGES := test-deps generate-check demo-binaries lint-root test-product+test-smoke
EXTENDED_STAGES := lint-modules test-integration test-e2e-core
# The other end-to-end stages are subsets of test-e2e.
ALL_STAGES := deps generate-check test-binaries pod-binaries lint test-product test-plain test-integration test-harness \
	conformance test-e2e test-smoke-oldest test-upgrade test-fleet test-release $(if $(IS_ROOT),test-docker)

# $(call stages,TARGETS): runs the targets in order, and prints the time of each.
stages = @MAKE='$(MAKE)' hack/make/stages.sh $(1)

.PHONY: test test-extended test-all
test: ## Run the tier for every change: generated files, lint, unit and envtest suites, the simulation, one end-to-end test
	+$(call stages,$(TEST_STAGES))
	@echo 'Left out: lint of the other modules, the integration suite and the core end-to-end scenarios (.ci/run adds them);'
	@echo 'the other end-to-end scenarios, Velero, conformance, fleet, release, Docker and the tests of the harness (make test-all).'

test-extended: ## Run what .ci/run adds to "make test": lint of the other modules, integration, core end-to-end scenarios
	+$(call stages,$(EXTENDED_STAGES))

test-all: ## Run every check and suite, including Velero, conformance, fleet, release and, as root, Docker
	+$(call stages,$(ALL_STAGES))
	$(if $(IS_ROOT),,@echo 'Left out: $(call needs_root,test-docker)')
