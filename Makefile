# Run "make help" to list the targets. They are defined in hack/make, one topic per file.

.DEFAULT_GOAL := help
MAKEFLAGS += --no-builtin-rules --no-print-directory
.SUFFIXES:
.DELETE_ON_ERROR:

# All builds share these flags, so that no package is compiled twice. cgo needs a C compiler, so it is enabled only
# for the race detector. Binaries embed neither the checkout path nor the commit, so builds are reproducible and
# clones share the build cache.
export CGO_ENABLED := $(if $(findstring -race,$(GO_TEST_FLAGS)),1,0)
export GOFLAGS := $(strip $(filter-out -trimpath -buildvcs=%,$(GOFLAGS)) -trimpath -buildvcs=false)

# Under make, a test fails if a binary that it needs is missing. A plain "go test" skips it; see test/programs.
export CAPK3S_NO_SKIP := 1

# Built and downloaded binaries are cached outside the checkout, so that a fresh clone can reuse them.
CAPK3S_CACHE ?= $${XDG_CACHE_HOME:-$$HOME/.cache}/capk3s
override CAPK3S_CACHE := $(shell echo "$(CAPK3S_CACHE)")
export CAPK3S_CACHE
BIN := $(CAPK3S_CACHE)/bin

# Include the files that define binary paths first, because make expands prerequisites when it reads a rule.
include hack/make/tools.mk test/binaries/binaries.mk
include $(filter-out hack/make/tools.mk,$(sort $(wildcard hack/make/*.mk)))

# The help lists the targets that have a "## " comment. Those that only a tier calls have none.
# A line "##@ GROUP" assigns the following targets of its file to one of these groups.
HELP_GROUPS := Try it,Check a change,Generate and lint,Build,Run one suite,Measure,Release,Install test dependencies

##@ Try it

.PHONY: help
help: ## Show this list
	@awk -F ':.*## ' '/^##@ / {group = substr($$0, 5)} \
		/^[a-z][a-z0-9-]*:.*## / {rows[group] = rows[group] sprintf("  %-18s %s\n", $$1, $$2)} \
		END {n = split("$(HELP_GROUPS)", groups, ","); for (i = 1; i <= n; i++) print groups[i] "\n" rows[groups[i]]}' $(MAKEFILE_LIST)
