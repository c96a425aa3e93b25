/** The cluster of the tests leaves this computer as it was. */
import { spawn } from 'node:child_process';
import { existsSync, globSync, readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { Dialogue } from '../deploy/containers/dialogue.ts';
import { whyNoCluster } from './cluster/cluster.ts';
import { Hub } from './cluster/hub.ts';
import { PAUSE_IMAGE } from './cluster/images.ts';

const obstacle = whyNoCluster();
beforeEach(({ skip }) => skip(obstacle !== undefined, obstacle));

const WITH_GUEST = `
  const hub = await Hub.open();
  await bootGuest(hub, { name: 'machine-1', servers: [{ argv: ['sleep', '600'] }] });`;
const WITH_POD = `
  const cluster = await Cluster.start(1);
  const { hub } = cluster;
  await cluster.load();
  await hub.run(['kubectl', '-n', 'default', 'create', 'deployment', 'idle', '--image=${PAUSE_IMAGE}']);
  await hub.run(['kubectl', '-n', 'default', 'rollout', 'status', 'deployment/idle']);`;

test('test cluster: it changes nothing outside, has no way out, and is removed after kill -9 of its owner', async () => {
  const before = thisComputer();
  const { hub, group, remains } = await startOwner(WITH_POD);
  expect(thisComputer()).toEqual(before);
  const ip = async (...argv: string[]): Promise<object[]> => JSON.parse(await hub.run(['ip', '-json', ...argv]));
  expect(await ip('link', 'show', 'up')).toMatchObject(['lo', 'hub0', 'machine-1'].map((ifname) => ({ ifname })));
  expect(await ip('route')).toMatchObject(['10.77.0.0/24', '10.78.1.0/24', '10.79.0.0/24'].map((dst) => ({ dst })));
  process.kill(group, 'SIGKILL');
  await expect.poll(remains, { timeout: 60_000 }).toEqual([]);
  expect(thisComputer()).toEqual(before);
});

test('test cluster: it is removed after Ctrl-C', async () => {
  const { group, remains } = await startOwner(WITH_GUEST);
  process.kill(group, 'SIGINT');
  await expect.poll(remains, { timeout: 60_000 }).toEqual([]);
});

test('test cluster: it is removed after a failure of its owner', async () => {
  const { owner, remains } = await startOwner(WITH_GUEST);
  owner.stdin.end();
  await expect.poll(remains, { timeout: 60_000 }).toEqual([]);
});

/** Runs `start` in a process group of its own. The program throws at the end of its input. */
async function startOwner(start: string) {
  const program = `
    import { Cluster } from './cluster/cluster.ts';
    import { bootGuest } from './cluster/guest.ts';
    import { Hub } from './cluster/hub.ts';
    process.stdin.resume().on('end', () => { throw new Error('the owner fails'); });
    ${start}
    console.log(hub.directory);`.replaceAll("'./", `'${import.meta.dirname}/`);
  const owner = spawn(process.execPath, ['--input-type=module', '--eval', program], { detached: true });
  onTestFinished(() => void owner.kill());
  const hub = new Hub(await new Dialogue(owner).ask(''));
  const namespace = (await hub.run(['readlink', '/proc/self/ns/pid'])).trim();
  // The first process of a namespace ends last, also after those of the namespaces within.
  const processes = globSync('/proc/[0-9]*').filter((folder) => pidNamespaceOf(folder) === namespace);
  const parts = [hub.directory, ...hub.cgroups.map(({ folder }) => folder), ...processes];
  expect(processes).not.toEqual([]);
  return { owner, hub, group: -Number(owner.pid), remains: () => parts.filter((part) => existsSync(part)) };
}

function pidNamespaceOf(folder: string): string | undefined {
  try {
    return readlinkSync(path.join(folder, 'ns/pid'));
  } catch (error) {
    // The process has ended, or is not ours.
    if (['ENOENT', 'ESRCH', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  }
}

/** Returns what a kubelet, kube-proxy and containerd change on an ordinary machine. */
function thisComputer(): object {
  const files = globSync([
    '/proc/sys/{vm/overcommit_memory,kernel/panic*,kernel/keys/root_*,net/ipv4/ip_forward,net/bridge/*,net/nf_conntrack_max}',
    '/proc/{self/mounts,net/route}',
    '/etc/resolv.conf',
  ]);
  return {
    hostname: hostname(),
    files: Object.fromEntries(files.map((file) => [file, readFileSync(file, 'utf8')])),
    names: globSync(['/{etc,opt,run,usr/libexec,var/lib,var/log,sys/class/net}/*', '/sys/fs/cgroup/*/kube*']).sort(),
  };
}
