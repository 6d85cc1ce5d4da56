version: 2
updates:
- package-ecosystem: gomod
  directories:
  - /
  - /hack/lint
  - /hack/release-tools
  - /hack/tools
  - /test/binaries/capd
  - /test/binaries/capi
  - /test/binaries/capi-operator
  - /test/binaries/certmanager
  - /test/binaries/kine
  - /test/binaries/kubernetes
  - /test/capispecs
  - /test/fleet
  - /test/k3s
  - /test/monitoring
  - /test/velero
  schedule: {interval: weekly}
  groups:
    kubernetes: # These modules must be updated together.
      patterns: ["k8s.io/*", "sigs.k8s.io/*"]
- package-ecosystem: gomod
  directories: [/test/binaries/capi-oldest, /test/binaries/kubernetes-oldest]
  schedule: {interval: weekly}
  open-pull-requests-limit: 0 # Update these modules only when their versions are no longer supported.
- package-ecosystem: github-actions
  directory: /
  schedule: {interval: weekly}
- package-ecosystem: docker
  directory: /
  schedule: {interval: weekly}
- package-ecosystem: pip
  directory: /hack/site
  schedule: {interval: weekly}
