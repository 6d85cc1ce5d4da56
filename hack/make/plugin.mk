# Builds the clusterctl plugins. With their directory on PATH, they run as "clusterctl k3s" and "clusterctl rollout".

##@ Build

.PHONY: plugin rollout-plugin
plugin: rollout-plugin ## Build the plugins clusterctl-k3s and clusterctl-rollout into the cache
	@mkdir -p $(BIN)
	CGO_ENABLED=0 go build -o $(BIN)/clusterctl-k3s ./pkg/plugin/cmd/clusterctl-k3s

rollout-plugin:
	@mkdir -p $(BIN)
	CGO_ENABLED=0 go build -o $(BIN)/clusterctl-rollout ./pkg/plugin/cmd/clusterctl-rollout

# The end-to-end tests run the rollout plugin through clusterctl.
demo-binaries: rollout-plugin
