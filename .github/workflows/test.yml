name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.command }} (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest, windows-latest]
        command:
          - npm test
          - npm run test:slow -- --shard=1/3
          - npm run test:slow -- --shard=2/3
          - npm run test:slow -- --shard=3/3
    runs-on: ${{ matrix.os }}
    # Only Linux decides whether the book is published.
    continue-on-error: ${{ !startsWith(matrix.os, 'ubuntu') }}
    timeout-minutes: 40
    defaults:
      run:
        # PowerShell would drop the `--` before the shard.
        shell: bash
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npx playwright install --with-deps chromium
      # The runner's image has Firefox. WebKitGTK only exists for Linux.
      - name: Install WebKit, and require all three browsers
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb
          echo REQUIRE_BROWSERS=1 >> "$GITHUB_ENV"
      - run: ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.os }}-${{ strategy.job-index }}
          path: |
            .cache/playwright
            .cache/test
          include-hidden-files: true
