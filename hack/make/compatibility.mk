# Records the latest release for the compatibility tests, which test-repository runs; see hack/release/README.md.

##@ Release

.PHONY: record-release
record-release: ## Build the latest release, and record its flags, commands and file names for test/compatibility
	go run ./test/compatibility/cmd/record
