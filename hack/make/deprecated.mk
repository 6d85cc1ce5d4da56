# Deprecated targets of earlier releases, kept for the scripts that call them.

##@ Deprecated

.PHONY: docker-build
docker-build: ## Deprecated, use image-push: build the image with Docker (IMAGE=, TAG=, PLATFORMS=, DOCKER_ARGS=--push)
	docker buildx build --platform $(PLATFORMS) --tag $(IMAGE):$(TAG) $(DOCKER_ARGS) .

.PHONY: test-peer
test-peer: test-capi-specs ## Deprecated, use test-capi-specs (FOCUS=)

.PHONY: chaos
chaos: test-faults ## Deprecated, use test-faults (OPS=, SEED=)

.PHONY: vet
vet: ## Deprecated, use lint: run go vet on every module
	go vet -tags $(FLEET_TAGS) ./...
	$(call each_module,go vet -tags $(NESTED_TAGS) ./...)
