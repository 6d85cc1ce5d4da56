# Downloads of the official release binaries of Kubernetes and golangci-lint, at the versions in the go.mod files.
#
# Target: pin-downloads.

##@ Install test dependencies

# Base URLs. A mirror must serve the paths in checksums.txt below them.
export KUBERNETES_RELEASES ?= https://dl.k8s.io
export GOLANGCI_LINT_RELEASES ?= https://github.com/golangci/golangci-lint/releases/download

# BUILD_FROM_SOURCE=1 turns the downloads off. Binaries that are already in the cache stay.
BUILD_FROM_SOURCE ?=
# Seconds without a connection or without progress after which a download counts as unavailable.
DOWNLOAD_TIMEOUT ?= 10
DOWNLOAD_CHECKSUMS := $(BINARIES)/checksums.txt

# $(call download_or,PROJECT,VERSION,BINARIES[,DIRECTORY]): shell text that installs the binaries, by default in BIN.
# The rest of the recipe line runs only if the download is unavailable (status 3) or turned off.
download_or = $(if $(filter-out 0,$(BUILD_FROM_SOURCE)),,\
	$(BINARIES)/download.sh install $(DOWNLOAD_CHECKSUMS) $(DOWNLOAD_TIMEOUT) $(1) $(2) $(or $(4),$(BIN)) $(3); \
	status=$$?; [ $$status = 3 ] || exit $$status;)

.PHONY: pin-downloads
pin-downloads: ## Pin the published checksums of Kubernetes and golangci-lint after a version change
	@$(BINARIES)/download.sh pin $(DOWNLOAD_CHECKSUMS) $(DOWNLOAD_TIMEOUT) \
		Kubernetes $(KUBERNETES_VERSION) golangci-lint $(GOLANGCI_LINT_VERSION) \
		Kubernetes $(OLDEST_KUBERNETES_VERSION)
