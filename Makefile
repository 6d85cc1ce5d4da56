# "make help" lists the targets. What they do is in fragments, one idea a file.

.DEFAULT_GOAL := help
MAKEFLAGS += --no-builtin-rules --no-print-directory
.SUFFIXES:
.DELETE_ON_ERROR:

# All that is built has these flags, so that no package is compiled twice: no cgo, which would ask for a C compiler, but
# for the race detector, and neither the folder of the checkout nor its commit, so that a clean clone finds what another
# one compiled, and the same code gives the same programs.
export CGO_ENABLED := $(if $(findstring -race,$(GO_TEST_FLAGS)),1,0)
export GOFLAGS := $(strip $(filter-out -trimpath -buildvcs=%,$(GOFLAGS)) -trimpath -buildvcs=false)

# A test that lacks a program fails under make. With a plain "go test" it is skipped; see test/programs.
export CAPK3S_NO_SKIP := 1

# Programs that are built here or that the tests need live outside the checkout,
# so that a clean clone finds them again.
CAPK3S_CACHE ?= $${XDG_CACHE_HOME:-$$HOME/.cache}/capk3s
override CAPK3S_CACHE := $(shell echo "$(CAPK3S_CACHE)")
export CAPK3S_CACHE
BIN := $(CAPK3S_CACHE)/bin

# First those that name programs: prerequisites are expanded where they are read.
include hack/make/tools.mk test/binaries/binaries.mk
include $(filter-out hack/make/tools.mk,$(sort $(wildcard hack/make/*.mk)))

.PHONY: help
help: ## Show this list
	@awk 'BEGIN {FS = ":.*## "} /^[a-z][a-z0-9-]*:.*## / {printf "  %-18s %s\n", $$1, $$2}' $(MAKEFILE_LIST) | sort
