name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  debian:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      # The oldest Node.js that we support.
      image: node:26-bookworm
      # Tests kill processes, which an init has to reap, and keep their data and programs in /dev/shm, which Docker would mount with noexec.
      options: --init --tmpfs /dev/shm:exec,size=10g
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build earlier commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare
      - run: bash .ci/run

  macos:
    runs-on: macos-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm run demo
      - run: npm test
