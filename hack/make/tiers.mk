# The test tiers; docs/testing.md has their times. Stages run one at a time, because each keeps two cores busy.
# The smoke test mostly waits, and the simulation uses one core, so each shares a stage.
# Within a tier, the fastest stages to fail come first.

##@ Check a change

# EXTENDED=1 includes the tests that call tier.Extended.
EXTENDED ?=

VERIFY_STAGES := generate-check lint-root fix-check lint-modules
TEST_STAGES := test-deps demo-binaries test-product+test-smoke
EXTENDED_STAGES := test-repository+simulation test-integration test-e2e-core
# The other end-to-end stages are subsets of test-e2e.
ALL_STAGES := deps generate-check test-binaries pod-binaries lint fix-check test-product test-repository+simulation test-plain \
	test-integration test-harness conformance test-e2e test-smoke-oldest test-upgrade test-capi-operator test-fleet test-release $(if $(IS_ROOT),test-docker)

# $(call stages,TARGETS): runs the targets in order, and prints the time of each.
stages = @MAKE='$(MAKE)' hack/make/stages.sh $(1)

.PHONY: verify test test-extended test-all
verify: ## Check the generated files, lint every module, and check that go fix changes nothing
	+$(call stages,$(VERIFY_STAGES))

test test-quick: export CAPK3S_REPRESENTATIVE := $(if $(filter-out 0,$(EXTENDED)),,1)

test: ## Run the unit and envtest suites, 100 simulated clusters and the smoke test (EXTENDED=1 adds the exhaustive tests)
	+$(call stages,$(TEST_STAGES))
	@echo 'Left out: lint and generated files (make verify), $(if $(CAPK3S_REPRESENTATIVE),the exhaustive tests (EXTENDED=1) )and the slower suites (.ci/run, make test-all).'

# test-extended: Run what .ci/run adds: releases, docs and manifests, the full simulation, integration, core end-to-end scenarios.
test-extended:
	+$(call stages,$(EXTENDED_STAGES))

# With the pinned Kubernetes, no test may skip for an old API server; see tier.NeedsPinnedKubernetes.
test-all: export CAPK3S_PINNED_KUBERNETES := 1
test-all: ## Run every check and suite, including Velero, conformance, fleet, release and, as root, Docker
	+$(call stages,$(ALL_STAGES))
	$(if $(IS_ROOT),,@echo 'Left out: $(call needs_root,test-docker)')
