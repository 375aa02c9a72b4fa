name: ci
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - {name: core, setup: --browser, steps: ''}
          - {name: node-20, node: 20.19.0, setup: --browser, steps: smoke package}
          - {name: node-22, node: 22, setup: --browser, steps: unit smoke package}
          - {name: node-24, node: 24, setup: --browser, steps: unit smoke package}
          - {name: unit-full, setup: --full, steps: browser unit-full unit-reload package}
          - {name: e2e-full, setup: --full, steps: e2e-full}
          - {name: e2e-rest, setup: --full, steps: e2e-rest}
    runs-on: ubuntu-latest
    # The set-up installs the browsers from Debian's packages. Ubuntu has Chromium and Firefox only as snaps.
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node || 26 }}
          cache: npm
      - run: node scripts/setup.mjs ${{ matrix.setup }}
      - run: npm test -- ${{ matrix.steps }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.name }}
          path: test-results
          if-no-files-found: ignore
  # Not in a container: Docker's default seccomp profile forbids the namespaces that bubblewrap creates.
  sandbox:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq bubblewrap
      - name: Allow unprivileged user namespaces on this runner
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm test -- sandbox
