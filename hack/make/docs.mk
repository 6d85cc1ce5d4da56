# Builds the manual's site with MkDocs.

##@ Build

SITE_REQUIREMENTS := hack/site/requirements.txt
# The directory's name includes a checksum, so changing a version triggers a new installation.
MKDOCS_DIR := $(CAPK3S_CACHE)/mkdocs-$(firstword $(shell cksum $(SITE_REQUIREMENTS)))
mkdocs = PYTHONDONTWRITEBYTECODE=1 NO_MKDOCS_2_WARNING=1 $(MKDOCS_DIR)/bin/mkdocs $(1) --config-file hack/site/mkdocs.yml

.PHONY: docs docs-serve
docs: $(MKDOCS_DIR)/installed ## Build the manual's site into the cache, and fail on a broken link
	$(call mkdocs,build) --site-dir $(abspath $(CAPK3S_CACHE))/site

docs-serve: $(MKDOCS_DIR)/installed ## Serve the manual's site on localhost
	$(call mkdocs,serve)

$(MKDOCS_DIR)/installed:
	@rm -rf $(@D)
	@if command -v micromamba >/dev/null; then \
		micromamba create --yes --quiet --prefix $(@D) --override-channels --channel conda-forge --file $(SITE_REQUIREMENTS); \
	else \
		python3 -m venv $(@D) && $(@D)/bin/pip install --quiet --requirement $(SITE_REQUIREMENTS); \
	fi
	@touch $@
