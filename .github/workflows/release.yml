name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  release:
    needs: test
    runs-on: ubuntu-24.04
    permissions:
      contents: write # Creates the release.
      packages: write # Pushes the image and the artifact.
      id-token: write # Lets cosign sign with this workflow's identity.
    env:
      VERSION: ${{ github.ref_name }}
    steps:
    - uses: actions/checkout@v6
      with: {fetch-depth: 0} # The release notes list the commits since the last release.
    - uses: actions/setup-go@v6
      with: {go-version: "1.27"}
    - uses: docker/login-action@v4
      with: {registry: ghcr.io, username: "${{ github.actor }}", password: "${{ github.token }}"}
    - uses: sigstore/cosign-installer@v4.1.2
    - run: make release-image
    - run: make release-artifact
    - run: make release-publish
      env: {GH_TOKEN: "${{ github.token }}"}
