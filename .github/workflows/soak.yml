# Not yet run on GitHub. The steps of `npm run test:soak` that ci leaves out, once a week.
name: soak
on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:
permissions:
  contents: read
concurrency: soak
jobs:
  test:
    name: ${{ matrix.step }}
    strategy:
      fail-fast: false
      matrix:
        step: [soak, soak-e2e]
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init --ipc=host
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      # One test installs the checkout by its git URL.
      - run: git config --global --add safe.directory '*'
      - run: apt-get update -qq && apt-get install -y -qq hugo mkdocs mkdocs-material
      - run: node scripts/setup.mjs --full
      - run: npm test -- ${{ matrix.step }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.step }}
          path: test-results
          if-no-files-found: ignore
