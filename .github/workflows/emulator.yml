# The conformance suite does not use the operator, so it needs to run against the emulator only when the paths below change.
name: Emulator

on:
  push:
    branches: [main]
    paths: [test/k3s/**, test/k3scases/**, test/binaries/**]
  pull_request:
    paths: [test/k3s/**, test/k3scases/**, test/binaries/**]

permissions:
  contents: read

jobs:
  conformance:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
    - uses: actions/checkout@v6
    - uses: actions/setup-go@v6
      with: {go-version: "1.27", cache-dependency-path: "**/go.sum"}
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: sudo make deps
    - run: make conformance
