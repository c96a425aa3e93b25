/**
 * The program that owns all that a cluster has on this computer: a sandbox with its folder, and the cgroups. It removes
 * them when its parent disconnects, which the kernel also does for a parent that was killed.
 */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { Sandbox } from '../../deploy/containers/sandbox.ts';
import { until } from '../../support/until.ts';
import { below, type Cgroup, createCgroups, ownCgroups, removeCgroups } from './cgroups.ts';

/** The keeper's only message. */
export interface Kept {
  readonly directory: string;
  /** The start of a command that runs in the sandbox. */
  readonly entry: readonly string[];
  readonly cgroups: readonly Cgroup[];
}

/** The weight of six processes. By default all machines together would count as one. */
const CPU_SHARES = 6 * 1024;

const owner = new AbortController();
const released = once(owner.signal, 'abort');
const release = (): void => owner.abort();
for (const event of ['disconnect', 'SIGINT', 'SIGTERM', 'SIGHUP']) process.on(event, release);

const sandbox = await Sandbox.open();
const { directory, entry } = sandbox;
const cgroups = below(ownCgroups(), path.basename(directory));
try {
  createCgroups(cgroups);
  for (const { hierarchy, folder } of cgroups) {
    if (hierarchy.split(',').includes('cpu')) writeFileSync(path.join(folder, 'cpu.shares'), String(CPU_SHARES));
  }
  // The message fails if the parent has already ended.
  process.send?.({ directory, entry, cgroups } satisfies Kept, (error: Error | null) => error && release());
  await released;
} finally {
  await Promise.all([sandbox.close(), until('the cgroups are empty', () => removeCgroups(cgroups))]);
}
process.exit();
