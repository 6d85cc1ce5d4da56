# The end-to-end tests with Cluster API's docker provider, Docker Engine and systemd. They need root.

IS_ROOT := $(if $(filter 0,$(shell id -u)),yes)
NEEDS_ROOT := test-docker needs root, because it starts a Docker Engine and privileged containers. Run: sudo make test-docker PATH="$$PATH"

# ONLINE=1 uses kind's images, K3s' install script and released K3s binaries, and needs internet access.
ONLINE ?=
IS_ONLINE := $(filter-out 0,$(ONLINE))

# The stamp's name includes the checksum of debian.sh, so changing the script triggers a rebuild.
DEBIAN_STAMP := $(CAPK3S_CACHE)/docker/stamp-$(firstword $(shell cksum $(BINARIES)/debian.sh))

.PHONY: test-docker docker-deps docker-binaries
# An ordinary user's PATH may lack the directories of iptables and ldconfig.
test-docker: export override PATH := $(PATH):/usr/sbin:/sbin
test-docker: export CAPK3S_ONLINE := $(IS_ONLINE)
test-docker: $(if $(IS_ROOT),docker-deps docker-binaries) ## Run the quick start and other scenarios with the docker provider and systemd, as root (ONLINE=1 uses real K3s)
	$(if $(IS_ROOT),,$(error $(NEEDS_ROOT)))
	$(GO_TEST_E2E) -tags e2e,docker -count=1 -timeout $(if $(IS_ONLINE),4h,60m) -run '^TestDocker$$' $(GO_TEST_FLAGS) ./test/e2e
	$(show_totals)

docker-deps:
	@$(BINARIES)/deps.sh docker

docker-binaries: $(DEBIAN_STAMP) demo-binaries $(DOCKER_COMPONENTS) release-test-inputs
	$(call build,test/capispecs,the docker provider,capd-manager,-ldflags '$(CAPI_LDFLAGS)' sigs.k8s.io/cluster-api/test/infrastructure/docker)

$(DEBIAN_STAMP): | docker-deps
	@$(BINARIES)/debian.sh $(@D)
	@rm -f $(@D)/stamp-* && touch $@
