name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: python:3.15-bookworm
      options: --privileged --init # The sandbox creates namespaces.
    env:
      CCACHE_DIR: /var/cache/ccache
      TRANSVER_BASE: ${{ github.event.pull_request.base.sha }}
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ccache && pip install "cmake>=4.4"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # The lint looks for the changed files.
      - run: chown -R root . # Otherwise git distrusts the clone.
      - uses: actions/cache@v4
        with:
          path: /var/cache/ccache
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - run: bash .ci/run
