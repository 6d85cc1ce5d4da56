# The guided tour of the operator in the test environment.

# A program of its own rather than "go run", which would leave it running when
# it is killed itself.
DEMO := $(BIN)/capk3s-demo

.PHONY: demo
demo: demo-deps demo-binaries plugin ## Create, scale, restart and delete a K3s cluster (KEEP=1 leaves it running, K3S_BINARY= uses a real K3s)
	@KEEP=$(KEEP) K3S_BINARY=$(K3S_BINARY) exec $(DEMO)

.PHONY: demo-shell
demo-shell: demo-program ## Open a shell with kubectl and clusterctl in the environment of a demo that was left running
	@exec $(DEMO) shell

.PHONY: demo-down
demo-down: demo-program ## End a demo that was left running
	@exec $(DEMO) down

demo: demo-program
.PHONY: demo-program
demo-program:
	$(call build,.,the demo,$(notdir $(DEMO)),./test/demo)
