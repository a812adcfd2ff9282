name: CI

on:
  push:
    branches: ['**']
  pull_request:
  # release.yml asks for both tiers.
  workflow_call:
    inputs:
      all:
        type: boolean

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.all && 360 || 120 }}
    # .ci/run installs Debian's packages as root. Some tests make mounts and network namespaces.
    container:
      image: node:26-bookworm
      options: --init --privileged --shm-size 1g
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      # The checkout and the home folder belong to the runner's user, which git and Firefox refuse.
      - run: chown -R root . "$HOME"
      - run: .ci/run ${{ inputs.all && '--all' || '' }}
