# Builds the operator and its image. ko builds the image without a container engine.

##@ Build

IMAGE ?= ghcr.io/capk3s/capk3s
TAG ?= dev
PLATFORMS ?= linux/amd64,linux/arm64
ARCHIVE ?= $(CAPK3S_CACHE)/image.tar
# The base image is read from the last FROM line of the Dockerfile, where Dependabot updates the digest.
BASE_IMAGE ?= $(shell awk '$$1 == "FROM" {image = $$2} END {print image}' Dockerfile)

# The user is numeric, so that the kubelet can verify runAsNonRoot. ko's SBOM is disabled, because release-image attests our own.
ko_build = CGO_ENABLED=0 KO_DOCKER_REPO=$(IMAGE) KO_DEFAULTBASEIMAGE=$(BASE_IMAGE) $(KO) build . --bare --tags=$(TAG) \
	--ldflags='-s -w' --sbom=none --image-user=65532:65532 \
	--image-label=org.opencontainers.image.source=https://github.com/capk3s/capk3s \
	--image-label=org.opencontainers.image.version=$(TAG) \
	--image-label=org.opencontainers.image.licenses=Apache-2.0

.PHONY: build
build: ## Build the operator into the cache
	@mkdir -p $(BIN)
	go build -o $(BIN)/capk3s-manager .

# Prints only IMAGE@DIGEST to stdout.
.PHONY: image-push
image-push: $(KO) ## Build the image for all platforms and push it (IMAGE=, TAG=, PLATFORMS=, BASE_IMAGE=)
	@pushed=$$($(ko_build) --platform=$(PLATFORMS)) && echo $(IMAGE)@$${pushed##*@}

# The recipe creates the archive file first, because ko exits with 0 if it cannot create it.
.PHONY: image-archive
image-archive: $(KO) ## Build the image for this platform as a tar archive for kind or Docker (IMAGE=, TAG=, ARCHIVE=, BASE_IMAGE=)
	@: >$(abspath $(ARCHIVE))
	@$(ko_build) --platform=linux/$$(go env GOHOSTARCH) --push=false --tarball=$(abspath $(ARCHIVE)) >/dev/null
	@tar -tf $(abspath $(ARCHIVE)) manifest.json >/dev/null && echo $(abspath $(ARCHIVE))
