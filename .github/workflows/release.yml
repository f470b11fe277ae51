# Builds and tests the package, the assistant bundles and plugins, and the container image. It publishes nothing until
# the owner turns that on. These jobs have never been run: see docs/contributing/releases.md.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

env:
  RELEASE_CHANNEL: ${{ contains(github.ref_name, '-') && 'next' || 'latest' }}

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
          node-version-file: .nvmrc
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

  platforms:
    uses: ./.github/workflows/platforms.yml
    with:
      attach-image: true

  # Only the next two jobs may publish, and they run none of the project's code or dependencies.
  publish-image:
    if: github.ref_type == 'tag' && vars.PUBLISH_IMAGE == 'true'
    needs: [package, assistant, platforms]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      packages: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: image
      - run: docker load --input quorum-image.tar.gz
      - name: Push the image
        env:
          TOKEN: ${{ github.token }}
        run: |
          echo "$TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          # An image's name must be in lowercase.
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          for tag in "${GITHUB_REF_NAME#v}" "$RELEASE_CHANNEL"; do
            docker tag quorum "$image:$tag"
            docker push "$image:$tag"
          done

  publish-npm:
    if: github.ref_type == 'tag' && vars.NPM_PACKAGE_NAME != ''
    needs: [package, assistant, platforms]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: package
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          registry-url: https://registry.npmjs.org
      - name: Give the package the owner's name for it
        env:
          PACKAGE_NAME: ${{ vars.NPM_PACKAGE_NAME }}
        run: |
          if [ "$PACKAGE_NAME" = quorum ]; then
            echo "::error::The npm name quorum is somebody else's. Set NPM_PACKAGE_NAME to one like @your-name/quorum."
            exit 1
          fi
          tar -xzf quorum-*.tgz
          cd package
          npm pkg set "name=$PACKAGE_NAME" repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
          npm pkg delete publishConfig
      - run: npm publish --access public --ignore-scripts --tag "$RELEASE_CHANNEL"
        working-directory: package
        env:
          NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
