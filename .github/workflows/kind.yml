# Runs the tutorial's commands for kind. It depends on public registries, so no release waits for it.
name: kind

on:
  push:
    branches: [main]
  pull_request:
    paths: [docs/start/tutorial.md, "deploy/**", .github/workflows/kind.yml]
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  tutorial:
    runs-on: ubuntu-24.04  # has Docker, kubectl and Helm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with: {persist-credentials: false}
      - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5  # v7.1.0
        with: {go-version: stable, cache: false}
      - name: Install kind
        run: go install sigs.k8s.io/kind@v0.33.0
      - name: Run the tutorial's commands
        id: tutorial
        run: |
          commands=$(sed -n '/^## On a kind cluster$/,/^## /s/^\$ //p' docs/start/tutorial.md)
          bash -euxo pipefail -c "${commands:?the tutorial has no commands for kind}"
      - name: Check that the replicas on a Network reach each other
        run: |
          kubectl apply -f deploy/examples/network.yaml
          kubectl rollout status deployment/web --timeout 5m
          addresses=$(kubectl get resourceclaims --output 'jsonpath={.items[*].status.devices[*].networkData.ips[*]}')
          test "$(wc -w <<<"$addresses")" = 3
          for pod in $(kubectl get pods --selector app=web --output name); do
            for address in $addresses; do
              kubectl exec "$pod" -- ping -c 1 "${address%/*}"
            done
          done
      - name: Collect the logs
        if: failure()
        run: |
          kind export logs --name dragoman "$RUNNER_TEMP/logs"
          kubectl describe pods --all-namespaces
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9  # v7.0.2
        if: failure()
        with:
          name: kind-logs
          path: ${{ runner.temp }}/logs
