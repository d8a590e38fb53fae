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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with: {persist-credentials: false}
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
        with: {python-version-file: .python-version}
      - run: pip install pre-commit tox
      - run: pre-commit run --all-files --show-diff-on-failure

  tests:
    name: ${{ matrix.environments }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        environments: [lowest, "type,isolated,py"]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          fetch-depth: 0  # the compatibility tests install earlier releases
          persist-credentials: false
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
        with: {python-version-file: .python-version}
      - name: Install tox, and the kernel modules for VRFs and virtual links
        run: |
          pip install tox
          sudo apt-get update
          sudo apt-get install --yes "linux-modules-extra-$(uname -r)"
      - name: Test as root, which creates network namespaces
        run: sudo env PATH="$PATH" CI=true tox run -e ${{ matrix.environments }}

  installers:
    name: pip, pipx and uv
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with: {persist-credentials: false}
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
        with: {python-version-file: .python-version}
      - run: pip install tox
      # git clones a repository of another user only if that is declared safe.
      - run: sudo git config --system --add safe.directory '*'
      - run: sudo env PATH="$PATH" CI=true tox run -e soak -- tests/e2e/test_installers.py

  everything:
    name: .ci/run
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Install the kernel modules, and free disk space for the builds of Kubernetes and the images
        run: |
          sudo apt-get update
          sudo apt-get install --yes "linux-modules-extra-$(uname -r)"
          sudo modprobe br_netfilter
          sudo rm -rf /usr/local/lib/android /usr/share/dotnet
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39  # v3.2.1
        with:
          micromamba-binary-path: ${{ runner.temp }}/micromamba
          init-shell: none
      # containerd and buildah cannot stack their overlays on the container's, so /tmp and /root are volumes.
      - name: Run it on Debian, from whose archive the test nodes take their programs
        run: |
          docker run --rm --privileged --init --volume /tmp --volume /root \
            --volume "$RUNNER_TEMP/micromamba:/usr/local/bin/micromamba:ro" \
            --volume /lib/modules:/lib/modules:ro --volume "$PWD:/checkout:ro" python:3.15-slim-bookworm sh -ec '
              cp --recursive /checkout /root/dragoman
              exec /root/dragoman/.ci/run'
