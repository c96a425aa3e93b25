# The nightly tier. GitHub ends a job after six hours, so the tier runs in parts.
name: Nightly

on:
  schedule:
    # GitHub delays or drops runs at the full hour, when its load is highest.
    - cron: "23 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: quick, selection: --project=unit --project=sim --project=smoke }
          - { name: slow, selection: --project=slow }
          - { name: timed, selection: --project=timed }
          - { name: process-1, selection: --project=process --shard=1/2 }
          - { name: process-2, selection: --project=process --shard=2/2 }
    name: ${{ matrix.name }}
    uses: ./.github/workflows/on-debian.yml
    with:
      command: npm run test:nightly -- ${{ matrix.selection }}
      minutes: 350
      downloads: ${{ startsWith(matrix.name, 'process') && matrix.name || '' }}

  simulation:
    uses: ./.github/workflows/on-debian.yml
    with:
      # Five hours instead of ten. The output says how many of the 10,000 seeds have run.
      command: TEST_TIER=nightly npm run sim -- --ci && npm run sim -- --nightly --minutes 300
      minutes: 350

  planted-bugs:
    uses: ./.github/workflows/on-debian.yml
    with:
      command: npm run sim -- --all-planted
      minutes: 350

  kubernetes-not-run:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions: {}
    steps:
      - run: >-
          echo "::warning title=The tests on Kubernetes did not run::They need cgroups of version 1, and hosted runners
          have version 2. Run 'npm run test:kubernetes' on another machine, as CONTRIBUTING.md describes."
