# Tests Quorum on macOS and Windows, and starts its container. These jobs have never been run: see
# docs/contributing/releases.md.
name: Platforms

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      attach-image:
        description: Whether to attach the tested image to the run
        type: boolean

permissions:
  contents: read

jobs:
  start:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - run: npm run task smoke-test
      - run: npm test

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    defaults:
      run:
        # Naming the shell turns on pipefail.
        shell: bash
    steps:
      - uses: actions/checkout@v4
      - run: docker compose build
      - name: Write the settings file
        run: echo "WEB_TOKEN=$(openssl rand -hex 32)" | docker compose run --rm -T bot sh -c 'umask 077 && cat > .env'
      - run: docker compose up --detach --wait --wait-timeout 180
      - run: curl --fail --silent --show-error http://127.0.0.1:3000/healthz/ready
      - run: docker compose exec -T bot quorum simulate raft
      - run: docker compose exec -T bot quorum doctor
      - run: docker compose exec -T bot quorum backup
      - name: Start a new container on the same volume
        run: docker compose up --detach --wait --wait-timeout 180 --force-recreate
      - if: failure()
        run: docker compose logs
      - if: inputs.attach-image
        run: |
          docker tag "$(docker compose config --images)" quorum
          docker save quorum | gzip > quorum-image.tar.gz
      - if: inputs.attach-image
        uses: actions/upload-artifact@v4
        with:
          name: image
          path: quorum-image.tar.gz
          if-no-files-found: error
