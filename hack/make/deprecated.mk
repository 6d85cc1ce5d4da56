# Deprecated targets of earlier releases, kept for the scripts that call them.

# docker-build: Deprecated, use image-push: build the image with Docker (IMAGE=, TAG=, PLATFORMS=, DOCKER_ARGS=--push).
.PHONY: docker-build
docker-build:
	docker buildx build --platform $(PLATFORMS) --tag $(IMAGE):$(TAG) $(DOCKER_ARGS) .

# test-peer: Deprecated, use test-capi-specs (FOCUS=).
.PHONY: test-peer
test-peer: test-capi-specs

# chaos: Deprecated, use test-faults (OPS=, SEED=).
.PHONY: chaos
chaos: test-faults

# vet: Deprecated, use lint: run go vet on every module.
.PHONY: vet
vet:
	go vet -tags $(FLEET_TAGS) ./...
	$(call each_module,go vet -tags $(NESTED_TAGS) ./...)
