name: Docs

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency: docs-${{ github.ref }}

jobs:
  build:
    runs-on: ubuntu-24.04
    steps:
    - uses: actions/checkout@v6
    - run: make docs CAPK3S_CACHE="$PWD/out"
    - uses: actions/upload-pages-artifact@v4
      with: {path: out/site}

  publish:
    if: github.event_name == 'push'
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write # Proves to Pages that this workflow built the site.
    environment: {name: github-pages, url: "${{ steps.deploy.outputs.page_url }}"}
    steps:
    - id: deploy
      uses: actions/deploy-pages@v4
