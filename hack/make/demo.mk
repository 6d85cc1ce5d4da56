# Runs the demo, a guided tour of the operator in the test environment.

##@ Try it

# The demo is built as a binary, because killing "go run" would leave the demo running.
DEMO := $(BIN)/capk3s-demo

.PHONY: demo
demo: demo-deps demo-binaries plugin ## Create, scale, restart and delete a K3s cluster (KEEP=1 leaves it running, K3S_BINARY= uses a real K3s)
	@KEEP=$(KEEP) K3S_BINARY=$(K3S_BINARY) exec $(DEMO)

.PHONY: demo-hosted
demo-hosted: demo-hosted-deps pinned-binaries pod-binaries plugin ## Create, upgrade and delete a cluster whose server is a Pod (KEEP=1 leaves it running)
	@KEEP=$(KEEP) exec $(DEMO) hosted

.PHONY: demo-shell
demo-shell: demo-program ## Open a shell with kubectl and clusterctl in a demo started with KEEP=1
	@exec $(DEMO) shell

.PHONY: demo-down
demo-down: demo-program ## Stop a demo started with KEEP=1
	@exec $(DEMO) down

demo demo-hosted: demo-program
.PHONY: demo-program
demo-program:
	$(call build,.,the demo,$(notdir $(DEMO)),./test/demo)
