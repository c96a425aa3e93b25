# The nightly tier. Each part of scripts/run-tests/nightly-parts.ts is a job.
name: Nightly

on:
  schedule:
    # GitHub delays or drops runs at the full hour, when its load is highest.
    - cron: "23 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - id: list
        run: node -p '"names=" + JSON.stringify(require("./scripts/run-tests/nightly-parts.ts").HOSTED_PART_NAMES)' >>"$GITHUB_OUTPUT"

  tests:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    name: ${{ matrix.part }}
    uses: ./.github/workflows/on-debian.yml
    with:
      command: npm run test:nightly -- --part ${{ matrix.part }}
      # Twice the limit of a part, so that one that is too long still prints its times.
      minutes: 60

  kubernetes-not-run:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions: {}
    steps:
      - run: >-
          echo "::warning title=The tests on Kubernetes and with CPU limits did not run::They need cgroups of version 1, and hosted runners
          have version 2. Run them on another machine, as CONTRIBUTING.md describes."
