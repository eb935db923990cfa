# The tests use a stand-in for WebContainers. This tries the book with the real thing, from StackBlitz.
name: Try a real WebContainer

on:
  schedule:
    - cron: "17 6 * * 1"
  workflow_dispatch:
    inputs:
      address:
        description: The address of a published book. Leave it empty to build this commit and serve it on localhost.

permissions:
  contents: read

jobs:
  smoke:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npx playwright install --with-deps chromium
      - run: npm run smoke:webcontainer -- ${ADDRESS:+"$ADDRESS"}
        env:
          ADDRESS: ${{ inputs.address }}
      - name: Show the result in the summary
        if: always()
        run: git diff --unified=0 docs/runtimes.md | sed -n '/^+++/d; s/^+//p' >> "$GITHUB_STEP_SUMMARY"
