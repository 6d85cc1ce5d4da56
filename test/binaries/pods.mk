# The kubelet and the container runtime for the tests that run real pods. They have a directory of their own, so that
# building them does not invalidate the cached results of the other tests.
#
# Target: pod-binaries.

##@ Install test dependencies

PODS_DIR := $(CAPK3S_CACHE)/pods
KUBELET_STAMP := $(TEST_STAMPS)/kubelet-$(KUBERNETES_VERSION)-$(firstword $(shell cksum $(BINARIES)/kubernetes/kubelet/main.go))
CONTAINER_RUNTIME := $(PODS_DIR)/runtime

# pod-binaries: Build the kubelet and unpack containerd and runc, for the tests that run real pods.
.PHONY: pod-binaries
pod-binaries: $(KUBELET_STAMP) $(CONTAINER_RUNTIME)

$(KUBELET_STAMP):
	@mkdir -p $(PODS_DIR) && cd $(BINARIES)/kubernetes && $(CURDIR)/$(BINARIES)/build.sh 'the kubelet' $(PODS_DIR)/ \
		-ldflags '$(KUBERNETES_LDFLAGS)' ./kubelet
	@$(call built,kubelet,$@)

$(CONTAINER_RUNTIME):
	@$(BINARIES)/runtime.sh $@
