name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # The Release workflow runs these jobs before it pushes anything.

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@v6
      with: {fetch-depth: 0} # The compatibility tests read the released commits.
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make test-deps
    - run: .ci/run

  more:
    needs: test # That job fills the Go build cache for these tests.
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps
    - run: make lint-darwin
    - run: make test-release
    - run: make test-fleet

  # Checks that real K3s behaves like the emulator that all other tests use.
  conformance:
    needs: test # That job fills the Go build cache for these tests.
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    continue-on-error: true # The cases have passed only on builds from source. Require a release once they have passed on it.
    strategy:
      fail-fast: false
      matrix:
        k3s: [v1.33.13+k3s1, v1.34.12+k3s1, v1.35.9+k3s1, v1.36.5+k3s1, v1.37.2+k3s1]
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps
    - run: make conformance K3S_VERSION=${{ matrix.k3s }}
