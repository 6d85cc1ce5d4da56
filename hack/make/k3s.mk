# Set K3S_VERSION=v1.36.5+k3s1 to download that K3s release into the cache and use it as K3S_BINARY.

K3S_VERSION ?=
K3S_RELEASES ?= https://github.com/k3s-io/k3s/releases/download

ifneq ($(K3S_VERSION),)
K3S_BINARY := $(CAPK3S_CACHE)/k3s/$(K3S_VERSION)
conformance test-smoke test-e2e-core test-e2e demo: $(K3S_BINARY)
endif

$(CAPK3S_CACHE)/k3s/%:
	@hack/make/download-k3s.sh $(K3S_RELEASES)/$(subst +,%2B,$*) $@
