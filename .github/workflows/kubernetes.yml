# The tests compare the engine with recordings. This checks the recordings, and the engine, against the real programs.
name: Compare with a real Kubernetes

on:
  schedule:
    - cron: "43 4 1 * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  compare:
    # The sysctl below is for this version.
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          # GitHub drops a cache that's unused for a week.
          cache: false
      - name: Allow the recorder to create its namespaces
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci
      - run: npm run record -- packages/simulator/tests/golden/recordings/api packages/simulator/tests/golden/recordings/scheduler
      - name: Pull the image for the Docker test, which is skipped without it
        if: ${{ !cancelled() }}
        run: docker pull nginx
      - if: ${{ !cancelled() }}
        run: npm run interop
