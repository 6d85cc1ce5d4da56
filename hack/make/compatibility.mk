# Records earlier releases for the compatibility tests, which test-product runs; see hack/release/README.md.

.PHONY: record-releases
record-releases: ## Build every release, and record its flags, commands and file names for test/compatibility (RELEASE= selects one)
	go run ./test/compatibility/cmd/record --release=$(RELEASE)
