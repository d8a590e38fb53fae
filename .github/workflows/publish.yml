# docs/development/releasing.md describes what to set up once, and how to start a release.
name: Publish

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with: {persist-credentials: false}
      - uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0  # v7.1.0
        with: {python-version-file: .python-version}
      - name: Install tox, buildah, and the emulator that builds and checks the arm64 image
        run: |
          pip install tox
          sudo apt-get update
          sudo apt-get install --yes buildah qemu-user-static
      - name: Build the release, if the tag names its version
        run: >-
          sudo env PATH="$PATH" tox run -e release --
          --tag "$GITHUB_REF_NAME" --repository "ghcr.io/${GITHUB_REPOSITORY,,}" --base docker.io/library/python:3.15-slim
          --arch amd64 --arch arm64
      - run: sudo chown --recursive "$USER" dist
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9  # v7.0.2
        with: {name: dist, path: dist, if-no-files-found: error}

  # The jobs that may publish run no code of this repository.
  packages:
    # Trusted publishing cannot create this many projects, so the first release is uploaded by hand.
    if: vars.PYPI_PUBLISHERS == 'registered'
    needs: [ci, build]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      id-token: write  # PyPI's trusted publishing
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333  # v8.0.2
        with: {name: dist, path: dist}
      - uses: pypa/gh-action-pypi-publish@7245906fb61fa33a13554f9d5fb856fe61758086  # v1.14.3
        with:
          packages-dir: dist/packages
          skip-existing: true  # so that a run which stopped halfway can be repeated

  image-and-chart:
    needs: [ci, build]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      packages: write
    env:
      TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333  # v8.0.2
        with: {name: dist, path: dist}
      # As root, because Ubuntu restricts the user namespaces that buildah would need.
      - name: Push the images as one manifest list
        run: |
          sudo buildah login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$TOKEN"
          sudo buildah manifest create release
          for archive in "$PWD"/dist/dragoman-*-image-*.tar; do
            sudo buildah manifest add release "docker-archive:$archive"
          done
          sudo buildah manifest push --all --format v2s2 release "docker://ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}"
      - name: Push the chart
        run: |
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm push dist/dragoman-*.tgz "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"

  announce:
    needs: [packages, image-and-chart]
    if: ${{ !cancelled() && needs.image-and-chart.result == 'success' && needs.packages.result != 'failure' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333  # v8.0.2
        with: {name: dist, path: dist}
      - name: Create the GitHub release with all files
        run: >-
          gh release create "$GITHUB_REF_NAME" --verify-tag
          --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
          dist/SHA256SUMS dist/dragoman-* dist/packages/*
