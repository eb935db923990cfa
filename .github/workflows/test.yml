# Runs the tests on Linux. publish.yml waits for this whole workflow, so other systems have their own.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      os:
        type: string
        required: true

permissions:
  contents: read

concurrency:
  group: test-${{ inputs.os || 'linux' }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.command }} (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        os: ["${{ inputs.os || 'ubuntu-24.04' }}"]
        command:
          - npm test
          - npm run test:slow -- --shard=1/3
          - npm run test:slow -- --shard=2/3
          - npm run test:slow -- --shard=3/3
    runs-on: ${{ matrix.os }}
    # Only a failure on Linux fails a pull request. The time limits are on the steps, because a job's limit
    # cancels the job, and continue-on-error only covers a failure.
    continue-on-error: ${{ !startsWith(matrix.os, 'ubuntu') }}
    defaults:
      run:
        # PowerShell would drop the `--` before the shard.
        shell: bash
    steps:
      - uses: actions/checkout@v7
        timeout-minutes: 5
      - uses: actions/setup-node@v7
        timeout-minutes: 5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
        timeout-minutes: 15
      - run: npx playwright install --with-deps chromium
        timeout-minutes: 15
      # The runner's image has Firefox. WebKitGTK only exists for Linux.
      - name: Install WebKit, and require all three browsers
        if: runner.os == 'Linux'
        timeout-minutes: 15
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb
          echo REQUIRE_BROWSERS=1 >> "$GITHUB_ENV"
      - run: ${{ matrix.command }}
        timeout-minutes: 40
      - if: failure()
        uses: actions/upload-artifact@v7
        timeout-minutes: 10
        with:
          name: test-results-${{ matrix.os }}-${{ strategy.job-index }}
          path: |
            .cache/playwright
            .cache/test
          include-hidden-files: true
