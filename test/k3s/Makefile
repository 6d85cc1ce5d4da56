# The K3s emulator and its conformance suite, for work in this module alone.
# "make conformance" of the top level builds what is missing first.

CAPK3S_CACHE ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/capk3s
export CAPK3S_CACHE
export CGO_ENABLED := 0

.PHONY: build
build: ## Build the programs into the cache
	go build -o $(CAPK3S_CACHE)/bin/ ./cmd/...

.PHONY: test
test: ## Unit tests
	go test ./...

.PHONY: conformance
conformance: build ## Compare the emulator, or K3S_BINARY=/path/to/k3s, with what K3s does
	K3S_BINARY=$(K3S_BINARY) go test -tags conformance -count=1 -timeout 30m $(GO_TEST_FLAGS) ./conformance
