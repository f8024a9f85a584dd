# Runs each part of the release tests once a day, each on a machine of its own. script/test all leaves these tests out.
name: daily
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        part: [image, site, service, bytes, faults, life, upgrade, variants, outages, load, tour]
        include:
          # no part of a release, but the folder whose other tests script/test all skips without BuildKit's image
          - part: builds
    runs-on: ubuntu-24.04
    # GitHub allows no more. HACKING.md has the time of each part.
    timeout-minutes: 360
    # The labs need Debian and root. Their Docker daemons cannot keep their data on the container's overlay file system.
    container:
      image: debian:12
      options: --privileged --init --cgroupns=host
      volumes:
        - /var/tmp
        - /var/cache
    steps:
      # Node.js needs libatomic1
      - run: apt-get update && apt-get install --yes ca-certificates curl git libatomic1 procps skopeo unzip
      # the upgrade tests build earlier commits
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # Traefik and several versions of compose come from conda-forge
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
      # Without BuildKit's image, the tests of users' builds are skipped. The container has no Docker daemon that could pull it.
      - run: |
          skopeo copy --retry-times 3 docker://docker.io/moby/buildkit:rootless docker-archive:/var/tmp/builder.tar:moby/buildkit:rootless
          echo DOCKERMOD_LAB_BUILDER=/var/tmp/builder.tar >>"$GITHUB_ENV"
      - run: script/test ${{ matrix.part != 'builds' && 'release' || '' }} ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: ${{ matrix.part }}
          path: target/test-results
