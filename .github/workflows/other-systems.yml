# Runs test.yml on macOS and Windows, without holding up publish.yml.
name: Other systems

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    uses: ./.github/workflows/test.yml
    with:
      os: ${{ matrix.os }}
