# The first tier of tests on the platforms that ci.yml does not cover, and the image for both of its platforms.
name: Platforms

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: platforms-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  tests:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { platform: darwin-arm64, runner: macos-26 }
          - { platform: darwin-x64, runner: macos-26-intel }
          - { platform: linux-arm64, runner: ubuntu-24.04-arm }
          - { platform: win-x64, runner: windows-2025 }
    name: ${{ matrix.platform }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    defaults:
      run:
        # Spaces and accents, as in the home folders of many users.
        working-directory: Vltava teče
    steps:
      - run: git config --global core.autocrlf true
        working-directory: .

      - uses: actions/checkout@v5
        with:
          path: Vltava teče
          persist-credentials: false

      - uses: actions/setup-node@v6
        with:
          node-version: 26

      - run: npm test
      - run: npx moldau version
      - run: npm run pack

  image:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { platform: linux/amd64, runner: ubuntu-24.04 }
          - { platform: linux/arm64, runner: ubuntu-24.04-arm }
    name: image ${{ matrix.platform }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      - run: docker buildx build --platform ${{ matrix.platform }} -f deploy/Dockerfile -t moldau --load .
      - run: docker compose -f deploy/compose.yaml up --wait
      - run: docker compose -p moldau exec -T broker-1 moldau cluster health
