# The plugins of clusterctl. With their directory on PATH they are called as "clusterctl k3s" and "clusterctl rollout".

.PHONY: plugin rollout-plugin
plugin: rollout-plugin ## Build clusterctl-k3s and clusterctl-rollout, the plugins of clusterctl, into the cache
	@mkdir -p $(BIN)
	go build -o $(BIN)/clusterctl-k3s ./pkg/plugin/cmd/clusterctl-k3s

rollout-plugin:
	@mkdir -p $(BIN)
	go build -o $(BIN)/clusterctl-rollout ./pkg/plugin/cmd/clusterctl-rollout

# The end-to-end tests run it through clusterctl.
demo-binaries: rollout-plugin
