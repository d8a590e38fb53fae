name: CI

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  pre-commit:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: actions/setup-python@v6
        with: {python-version: "3.11"}
      - run: pip install pre-commit tox
      - run: pre-commit run --all-files --show-diff-on-failure

  tests:
    name: ${{ matrix.environments }} on Python ${{ matrix.python }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - {python: "3.11", environments: lowest}
          - {python: "3.12", environments: "isolated,py"}
          - {python: "3.13", environments: "type,isolated,py"}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0  # the compatibility tests install earlier releases
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - name: Install tox, and the kernel modules for VRFs and virtual links
        run: |
          pip install tox
          sudo apt-get update
          sudo apt-get install --yes "linux-modules-extra-$(uname -r)"
      - name: Test as root, which creates network namespaces
        run: sudo env PATH="$PATH" CI=true tox run -e ${{ matrix.environments }}

  everything:
    name: .ci/run
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The test nodes take their programs from the Debian archive.
    container:
      image: debian:12
      options: --privileged --init --volume /lib/modules:/lib/modules:ro
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git python3
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory '*'
      # Outside the container's overlay file system, buildah need not copy every layer.
      - run: XDG_CACHE_HOME="$RUNNER_TEMP" .ci/run
