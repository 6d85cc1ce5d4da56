# Records earlier releases for the compatibility tests, which test-repository runs; see hack/release/README.md.

##@ Release

.PHONY: record-releases
record-releases: ## Build every release, and record its flags, commands and file names for test/compatibility (RELEASE= selects one)
	go run ./test/compatibility/cmd/record --release=$(RELEASE)
