# The first two tiers of tests, for each push and each pull request.
name: CI

on:
  push:
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  tests:
    uses: ./.github/workflows/on-debian.yml
    with:
      command: .ci/run
      minutes: 90
      downloads: ci
