name: Nightly

on:
  schedule:
  - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

env:
  GO_TEST_FLAGS: -count=1 # Ignore the test results in the restored Go cache.

jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
    - uses: actions/checkout@v6
      with: {fetch-depth: 0} # The released commits are built from the history.
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps
    - run: make test-all

  # "make test-all" also runs these stages, but stops at the first failure.
  compatibility:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@v6
      with: {fetch-depth: 0}
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps
    - run: make test-upgrade
    - run: make test-capi-operator
      if: ${{ !cancelled() }}
    - run: make test-smoke-oldest
      if: ${{ !cancelled() }}

  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", check-latest: true, cache-dependency-path: "**/go.sum"} # The standard library is checked too.
    - run: make govulncheck

  race:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
    - uses: actions/checkout@v6
      with: {fetch-depth: 0} # The compatibility tests read the released commits.
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps
    - run: make test-product test-repository test-integration GO_TEST_FLAGS='-race -count=1'

  # Injects every kind of fault into every write of the operator.
  fault-matrix:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps
    - run: make test-integration INTEGRATION_THOROUGHNESS=5

  # Each test prints its seed, so that a failure can be reproduced.
  random-seeds:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps
    - run: make simulation MODEL_FIRST_SEED=random MODEL_RUNS=20000
    - run: make property SPECS=200
    - run: sudo make test-cloud-init PATH="$PATH"

  cluster-api-specs:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps
    - run: make test-capi-specs

  arm64:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
    - uses: actions/checkout@v6
      with: {fetch-depth: 0} # The plugins' tests read the released commits.
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps && sudo test/binaries/deps.sh arm64
    - run: make test-arm64

  # The other jobs skip the power cuts that lose writes, because a loop device needs root.
  lost-writes:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo make test-power-cuts PATH="$PATH"

  released-k3s:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps
    - run: make test-e2e K3S_VERSION=v1.36.5+k3s1

  # The job "all" skips the Docker tests, because it does not run as root.
  docker:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo make test-docker PATH="$PATH"

  real-k3s:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        group: [quick-start, class, rotations, failures|held, volumes|volumes-datastore, deletion|snapshots, backup|up-backup, restore-encryption|restore-worker, in-place|defaults, own-host|cloud-init, external-ip, datastore, takeover|hosted|hosted-three, readme|settings|keys,
          ssh-one|ssh, ssh-recovery, virtual-ip, nat, site-one, site-three, site-repair, first-cluster, up-one, up-namespace, up-three, up-runbooks, up-dead-host, up-previous, up-stall,
          up-volumes, up-clock, up-networks, up-vxlan, up-cni, up-offline, vm, faults]
    env: {INPUTS: /var/tmp/inputs}
    steps:
    - uses: actions/checkout@v6
      with: {fetch-depth: 0} # up-previous builds a released commit.
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - uses: azure/setup-helm@v4
      with: {version: v4.2.0}
    - run: .github/download-inputs.sh "$INPUTS"
      if: matrix.group != 'faults'
    - run: >-
        sudo make test-real PATH="$PATH" GROUP='${{ matrix.group }}' ALL_INPUTS=1
        KUBE_VIP_DIR="$INPUTS" LOCAL_PATH_DIR="$INPUTS" COREDNS_DIR="$INPUTS" CERT_MANAGER_DIR="$INPUTS" CERT_MANAGER_CHART="$INPUTS/cert-manager"
      if: matrix.group != 'faults' && matrix.group != 'vm'
    - run: sudo make test-vm PATH="$PATH" ALL_INPUTS=1 LOCAL_PATH_DIR="$INPUTS" COREDNS_DIR="$INPUTS" CERT_MANAGER_DIR="$INPUTS"
      if: matrix.group == 'vm'
    - run: sudo make test-faults PATH="$PATH" SEED=0
      if: matrix.group == 'faults'
