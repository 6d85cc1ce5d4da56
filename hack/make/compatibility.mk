# The comparison with earlier releases; see docs/releasing.md. The target test-product runs its tests.

.PHONY: record-releases
record-releases: ## Build every release, and record its flags, commands and file names for test/compatibility
	go run ./test/compatibility/cmd/record
