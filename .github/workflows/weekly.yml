name: Weekly

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    container:
      image: node:26-bookworm
      # This tier also makes network namespaces and mounts small disks.
      options: --init --shm-size 10g --privileged
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - run: bash .ci/prerequisites
      - run: npm run test:full

  advisories:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    container: node:26-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - run: bash .ci/advisories
