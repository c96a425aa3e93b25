/** Builds images as docs/guide/containers.md does without a registry, and caches their archives. */
import { createHash } from 'node:crypto';
import { globSync, readFileSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { ROOT } from '../../deploy/containers/site.ts';
import { cached, required, step } from '../../support/installed.ts';
import { extractCommit } from '../../support/old-version.ts';
import { bootGuest, killGuest } from './guest.ts';
import { flags, type Hub } from './hub.ts';

const CACHE = path.join(ROOT, 'node_modules/.cache/kubernetes');
/** With this host, a kubelet that lacks an image asks no registry outside. */
const REPOSITORY = 'localhost/moldau';
/** It holds the namespaces of each pod. Each archive has it. */
export const PAUSE_IMAGE = 'localhost/pause:1';
/** What decides the content of the image. */
const INPUTS = ['lib/**', 'deploy/image/*', 'deploy/Dockerfile', 'package.json', 'pnpm-lock.yaml'];
const PREPARE_TIMEOUT_MS = 600_000;

export interface Version {
  /** The chart's value `image`. */
  readonly image: { readonly repository: string; readonly tag: string };
  readonly archive: string;
  /** The folder of the chart. */
  readonly chart: string;
}

/** Builds this checkout as it is now. The tag changes with the content. */
export async function buildCheckout(hub: Hub): Promise<Version> {
  await prepare(ROOT);
  const hash = createHash('sha256');
  for (const file of globSync(INPUTS, { cwd: ROOT })
    .sort()
    .map((name) => path.join(ROOT, name))) {
    if (statSync(file).isFile()) hash.update(readFileSync(file));
  }
  const tag = `checkout-${hash.digest('hex').slice(0, 12)}`;
  const version = versionOf(tag, ROOT);
  await cached(path.dirname(version.archive), async (folder) => {
    for (const other of globSync(path.join(CACHE, 'checkout-*/image.tar'))) {
      if (path.dirname(other) !== folder) rmSync(path.dirname(other), { recursive: true });
    }
    await build(hub, ROOT, version);
  }).then(required);
  return version;
}

/** Builds an earlier commit with its own scripts, once. */
export async function buildCommit(hub: Hub, commit: string): Promise<Version> {
  const tag = `commit-${commit}`;
  const version = versionOf(tag, path.join(CACHE, tag));
  await cached(path.dirname(version.archive), async (folder) => {
    const checkout = hub.path(tag);
    await extractCommit(commit, checkout);
    await prepare(checkout);
    await build(hub, checkout, version);
    await extractCommit(commit, folder, ['deploy/chart']);
  }).then(required);
  return version;
}

function versionOf(tag: string, checkout: string): Version {
  const archive = path.join(CACHE, tag, 'image.tar');
  return { image: { repository: REPOSITORY, tag }, archive, chart: path.join(checkout, 'deploy/chart') };
}

/** This step needs the network, so it runs outside of the hub. */
function prepare(checkout: string): Promise<void> {
  return step(path.join(checkout, 'deploy/image/install-modules.sh'), [], {}, PREPARE_TIMEOUT_MS);
}

async function build(hub: Hub, checkout: string, { image, archive }: Version): Promise<void> {
  const [name, socket, base] = ['builder', hub.path('builder/docker.sock'), hub.path('builder/base.tar')];
  const host = `unix://${socket}`;
  const data = hub.path('memory', name);
  const config = hub.write('builder/daemon.json', {
    'data-root': data,
    bridge: 'none',
    iptables: false,
    'oom-score-adjust': 0,
  });
  await bootGuest(hub, { name, servers: [{ argv: ['dockerd', ...flags({ host, 'config-file': config })], socket }] });
  try {
    const docker = (...argv: string[]): Promise<string> => hub.run(['docker', `--host=${host}`, ...argv]);
    // The base has nothing of the checkout, and an earlier script may not know the libraries of this Node.
    const makeBase = path.join(ROOT, 'deploy/image/make-base.sh');
    await hub.run(['sh', '-c', '"$0" "$1" >"$2"', makeBase, process.execPath, base]);
    await docker('import', base, 'base');
    const pause = 'FROM base\nUSER 65535:65535\nENTRYPOINT ["/bin/sleep", "infinity"]\n';
    await docker('build', `--tag=${PAUSE_IMAGE}`, path.dirname(hub.write('builder/pause/Dockerfile', pause)));
    const tag = `${image.repository}:${image.tag}`;
    const file = path.join(checkout, 'deploy/Dockerfile');
    await docker('build', ...flags({ file, tag, network: 'none', 'build-arg': 'BASE=base' }), checkout);
    await docker('save', `--output=${archive}`, PAUSE_IMAGE, tag);
  } finally {
    await killGuest(hub, name);
    await hub.run(['rm', '--recursive', '--force', data, base]);
  }
}
