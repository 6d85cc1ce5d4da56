# Builds and publishes the files and the image of a release; see hack/release/README.md.

##@ Release

VERSION ?= $(shell sed -n 's/^const NextVersion = "\(.*\)"$$/\1/p' hack/release/version.go)
RELEASE_DIR ?= $(CAPK3S_CACHE)/release/$(VERSION)
# The platforms to build the clusterctl plugins for. Empty means all supported platforms.
PLUGIN_PLATFORMS ?=

.PHONY: release
release: ## Build the files of a release (VERSION=, IMAGE=, RELEASE_DIR=)
	go run ./hack/release/cmd/release --version $(VERSION) --image $(IMAGE) --out $(RELEASE_DIR) \
		$(PLUGIN_PLATFORMS:%=--plugin-platforms=%)
	@echo "release $(VERSION) is in $(RELEASE_DIR)"

# A push cannot be undone, so the tag and its notes are checked first.
.PHONY: release-check
release-check:
	hack/release/notes.sh $(VERSION) >/dev/null

.PHONY: release-image
release-image: release-check release ## Push and sign the release image, and attest its SBOM and provenance with cosign (VERSION=, IMAGE=)
	image=$$($(MAKE) image-push TAG=$(VERSION)) && \
		cosign sign --yes $$image && \
		cosign attest --yes --type cyclonedx --predicate $(RELEASE_DIR)/sbom.cdx.json $$image && \
		hack/release/provenance.sh $(VERSION) | cosign attest --yes --type slsaprovenance1 --predicate - $$image

.PHONY: release-artifact
release-artifact: release-check release $(ORAS) ## Push and sign the OCI artifact that the Cluster API Operator reads (VERSION=, IMAGE=)
	artifact=$$(ORAS=$(ORAS) hack/release/artifact.sh $(RELEASE_DIR) $(IMAGE)-components:$(VERSION)) && \
		cosign sign --yes $$artifact

.PHONY: release-publish
release-publish: release-check release ## Publish the release files and notes on GitHub (VERSION=, IMAGE=)
	notes=$$(hack/release/notes.sh $(VERSION)) && \
		gh release create $(VERSION) --verify-tag --title $(VERSION) --notes "$$notes" \
			$(if $(findstring -,$(VERSION)),--prerelease) $(RELEASE_DIR)/*
