# conda-forge's Kubernetes, which takes seconds to install. It replaces the pinned version if that can only be built,
# except in the suites that depend on pinned-binaries.
#
# Target: any-kubernetes.

# Change the checksums of the packages for linux-64 together with the version.
CONDA_KUBERNETES_VERSION := v1.34.3
CONDA_KUBERNETES_SERVER_SHA256 := 631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907
CONDA_KUBERNETES_CLIENT_SHA256 := 1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e
CONDA_KUBERNETES_STAMP := $(TEST_STAMPS)/kubernetes-$(CONDA_KUBERNETES_VERSION)-conda

# $(call conda_package,NAME,VERSION,CHECKSUM)
conda_package = '$(1)==$(2:v%=%)[sha256=$(3)]'
CONDA_KUBERNETES_PACKAGES := $(call conda_package,kubernetes-server,$(CONDA_KUBERNETES_VERSION),$(CONDA_KUBERNETES_SERVER_SHA256)) \
	$(call conda_package,kubernetes-client,$(CONDA_KUBERNETES_VERSION),$(CONDA_KUBERNETES_CLIENT_SHA256))

# $(call conda_or,PACKAGES,BINARIES,DIRECTORY,COMMAND): shell text that installs binaries from conda-forge, and then runs the command. The
# rest of the recipe line runs only if micromamba is missing or cannot install the pinned packages, or if downloads are turned off.
conda_or = $(if $(filter-out 0,$(BUILD_FROM_SOURCE)),,\
	if command -v micromamba >/dev/null; then \
		work=$$(mktemp -d) && trap 'rm -rf $$work' EXIT && \
		micromamba create --yes --quiet --no-deps --prefix $$work/prefix --override-channels --channel conda-forge $(1) && \
		install -D -t $(3) $(2:%=$$work/prefix/bin/%) && $(4) && exit; \
	fi;)

has_kubernetes = [ -e $(KUBERNETES_STAMP) ] || [ -e $(CONDA_KUBERNETES_STAMP) ]

.PHONY: any-kubernetes
any-kubernetes:
ifneq ($(KUBERNETES_PROGRAMS),)
	@$(has_kubernetes) && exit; \
		$(call download_or,Kubernetes,$(KUBERNETES_VERSION),$(KUBERNETES_PROGRAMS)) \
		$(call conda_or,$(CONDA_KUBERNETES_PACKAGES),$(KUBERNETES_PROGRAMS),$(BIN),$(call built,kubernetes,$(CONDA_KUBERNETES_STAMP))) \
		$(build_kubernetes)
	@$(has_kubernetes) || { $(call built,kubernetes,$(KUBERNETES_STAMP)); }
	@[ ! -e $(CONDA_KUBERNETES_STAMP) ] || echo "using Kubernetes $(CONDA_KUBERNETES_VERSION) from conda-forge; make test-binaries builds $(KUBERNETES_VERSION)"
	@[ ! -e $(KUBERNETES_STAMP) ] || echo "using Kubernetes $(KUBERNETES_VERSION)"
endif
