# Runs one command in a checkout, as root in a container of Debian 12. The tests unpack packages of Debian, and the
# runner's Ubuntu has no usable package of Chromium.
name: On Debian

on:
  workflow_call:
    inputs:
      command:
        description: The shell command.
        type: string
        required: true
      minutes:
        description: The time after which the job fails. GitHub allows at most 360.
        type: number
        required: true
      downloads:
        description: The name under which GitHub caches what the tests download. Without a name nothing is cached.
        type: string
        default: ""

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.minutes }}
    container:
      image: node:26-bookworm
      # Tests create namespaces and mounts, and start a Docker engine of their own. The init process reaps the orphans
      # of the processes that they kill.
      options: --privileged --init
    env:
      TEST_DOWNLOADS_DIR: /var/cache/moldau
    steps:
      - name: Install the tools that the tests expect
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get -q update
          apt-get -q -y --no-install-recommends install docker.io iproute2 nftables procps systemd tini zstd

      - uses: actions/checkout@v5
        with:
          # The tests of upgrades build older commits.
          fetch-depth: 0
          persist-credentials: false

      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
          generate-run-shell: false

      # Those of Debian 12 are too old. Only these programs are linked, so that the others hide none of Debian's.
      - name: Install Java, Maven and Python
        run: |
          python=$(cat .python-version)
          micromamba create -q -y -p /opt/languages --override-channels -c conda-forge openjdk=25 maven go-nocgo "python=$python"
          for program in jar java javac keytool mvn python3 "python$python"; do
            ln -s "/opt/languages/bin/$program" /usr/local/bin
          done

      - name: Prepare the checkout
        id: prepare
        run: |
          # git rejects a repository that belongs to another user.
          chown -R root:root .
          # Each skipped test becomes a warning on the page of the run.
          echo '::add-matcher::.github/skipped-tests.json'
          echo "week=$(date -u +%G-%V)" >>"$GITHUB_OUTPUT"

      # A cache cannot be changed, so each week begins a new one. Tests download what it lacks.
      - uses: actions/cache@v5
        if: inputs.downloads != ''
        with:
          path: ${{ env.TEST_DOWNLOADS_DIR }}
          key: downloads-${{ inputs.downloads }}-${{ steps.prepare.outputs.week }}-${{ hashFiles('.github/workflows/on-debian.yml') }}

      - run: ${{ inputs.command }}
