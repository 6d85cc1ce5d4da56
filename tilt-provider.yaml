# The providers for Cluster API's Tilt environment; see hack/README.md.
- name: k3s-control-plane
  config:
    label: K3S_CONTROL_PLANE
    image: ghcr.io/capk3s/capk3s
    kustomize_folder: config/controlplane
    live_reload_deps: &sources [main.go, go.mod, go.sum, bootstrap, controlplane, infrastructure, internal, pkg]
# Tilt allows one build for each image, and uses its result in every Deployment. Only the first entry therefore names the image.
- name: k3s-bootstrap
  config:
    label: K3S_BOOTSTRAP
    kustomize_folder: config/bootstrap
    live_reload_deps: *sources
- name: k3s-infrastructure
  config:
    label: K3S_INFRASTRUCTURE
    kustomize_folder: config/infrastructure
    live_reload_deps: *sources
