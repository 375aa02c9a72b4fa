# Not yet run, on GitHub or on either system. It is separate from ci, so a failure does not block pages or publish.
name: smoke
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: smoke-${{ github.ref }}
  cancel-in-progress: true
jobs:
  package:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: node scripts/setup.mjs
      - run: npm pack
      - run: npm install --global ./wheelhouse-*.tgz
      - run: wheelhouse check public/manifests/hello-web.yaml --fail-on not-ready
      - run: wheelhouse lesson new mine && wheelhouse lesson test mine
      - run: wheelhouse export site && test -f site/docs/index.html
      - name: Serve the page
        run: |
          wheelhouse --port 4173 &
          curl --fail --silent --retry 10 --retry-connrefused http://127.0.0.1:4173/ | grep '<title>Wheelhouse'
