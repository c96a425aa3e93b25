#!/bin/sh
# Builds lib/, and installs the npm packages that it imports into deploy/dist, in the versions of the lockfile. The build
# of the image runs this script. If it has run in the checkout before, with the same sources, the build needs no
# network. The result serves both amd64 and arm64, whatever this machine is.
set -eu
cd "$(dirname "$0")/../.."
if ! node scripts/bootstrap.mjs prepare; then
  echo "lib/ does not match the sources, and cannot be built here: run deploy/image/install-modules.sh before the build" >&2
  exit 1
fi

target=deploy/dist
installed=installed-for-linux.yaml
if cmp -s pnpm-lock.yaml "$target/$installed"; then exit 0; fi

if ! command -v npx >/dev/null; then
  echo "$target does not match pnpm-lock.yaml, and there is no npx: run deploy/image/install-modules.sh before the build" >&2
  exit 1
fi
pnpm=pnpm@$(sed -n "s/^const PNPM_VERSION = '\(.*\)';$/\1/p" scripts/bootstrap.mjs)
rm -rf "$target"
mkdir -p "$target"
cp package.json pnpm-lock.yaml pnpm-workspace.yaml "$target"
cd "$target"
# pnpm reads neither npm's variables nor its global file.
export pnpm_config_registry="${pnpm_config_registry:-$(npm config get registry)}"
# Copies, not links into pnpm's store: the next step deletes files.
npx --yes "$pnpm" install --prod --frozen-lockfile --trust-lockfile --package-import-method=copy \
  --reporter=append-only --os=linux --cpu=x64 --cpu=arm64 --libc=glibc --libc=current
# Sources, types, maps and the binaries of other systems are most of the bytes.
find node_modules -type f \( -name '*.map' -o -name '*.ts' -o -name '*.[cm]ts' -o -name '*.cc' -o -name '*.h' \) -delete
find node_modules -type d -path '*/prebuilds/*' ! -name linux-x64 ! -name linux-arm64 -prune -exec rm -r {} +
# These folders have only bundles for browsers.
for name in mqtt node-forge protobufjs; do rm -r node_modules/.pnpm/"$name"@*/node_modules/"$name"/dist; done
for kind in esm iife umd; do rm -r node_modules/.pnpm/csv-parse@*/node_modules/csv-parse/dist/"$kind"; done
find node_modules/.pnpm/lru-cache@* -type d \( -name browser -o -name react-native \) -prune -exec rm -r {} +
# This package comes with its tests.
rm -r node_modules/.pnpm/abstract-level@*/node_modules/abstract-level/test
find node_modules -type f -iname 'changelog.md' -delete
# Last, so that an interrupted run starts again.
mv pnpm-lock.yaml "$installed"
