# Publishes the release of a tag like v2.0.0. script/release makes the files.
name: release
on:
  push:
    tags: ["v*"]

jobs:
  make:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # the tests of a release need Debian and root, and have run before the tag was pushed
      - run: script/release --skip-tests
      - uses: actions/upload-artifact@v5
        with:
          name: ${{ matrix.runner }}
          path: target/release

  publish:
    needs: make
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v5
        with:
          path: artifacts
      - run: script/publish "$GITHUB_REF_NAME" artifacts/*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
