# Builds and tests the package, the assistant bundles and plugins, and the container image. It publishes nothing:
# they are only attached to the workflow's run.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          # This is the oldest version that the package supports.
          node-version: 22.18.0
          cache: npm
      - name: Check that the tag matches the version
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./package.json').version")"
      # Ubuntu 24.04 restricts unprivileged user namespaces, which the test of a full disk needs.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci
      - run: npm run package
      - run: npm run task -- try-package quorum-*.tgz
      - uses: actions/upload-artifact@v4
        with:
          name: package
          path: quorum-*.tgz
          if-no-files-found: error

  assistant:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    strategy:
      matrix:
        # Every target is built and validated here, but only linux-x64 can be started.
        target: [darwin-arm64, darwin-x64, linux-arm64, linux-x64, win32-x64]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm run package:assistant -- ${{ matrix.target }}
      - uses: actions/upload-artifact@v4
        with:
          name: assistant-${{ matrix.target }}
          path: |
            dist/assistant/*.mcpb
            dist/assistant/*.zip
          if-no-files-found: error

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - run: docker build --tag quorum .
      - name: Check that the image starts
        run: |
          docker run --detach --name quorum --read-only --tmpfs /tmp --env WEB_TOKEN="$(openssl rand -hex 16)" --publish 127.0.0.1:3000:3000 quorum
          curl --fail --silent --show-error --retry 30 --retry-delay 2 --retry-all-errors http://127.0.0.1:3000/healthz/ready
          docker exec quorum quorum doctor
      - run: docker save quorum | gzip > quorum-image.tar.gz
      - uses: actions/upload-artifact@v4
        with:
          name: image
          path: quorum-image.tar.gz
