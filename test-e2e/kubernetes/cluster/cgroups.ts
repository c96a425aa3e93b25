/** The cgroups of a cluster: one subtree in each hierarchy, below the cgroup of its starter, whose limits still apply. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

export interface Cgroup {
  /** The name of its folder in /sys/fs/cgroup, such as `memory` or `cpu,cpuacct`. */
  readonly hierarchy: string;
  readonly folder: string;
}

/** Returns the cgroups of this process in the mounted hierarchies. With version 2 alone there are none. */
export function ownCgroups(): Cgroup[] {
  return [...readFileSync('/proc/self/cgroup', 'utf8').matchAll(/^\d+:(?:name=)?(.*?):(.*)$/gm)]
    .map(([, name, own = '']) => ({ hierarchy: name || 'unified', own }))
    .map(({ hierarchy, own }) => ({ hierarchy, folder: path.join('/sys/fs/cgroup', hierarchy, own) }))
    .filter(({ folder }) => existsSync(folder));
}

export function below(parents: readonly Cgroup[], name: string): Cgroup[] {
  return parents.map(({ hierarchy, folder }) => ({ hierarchy, folder: path.join(folder, name) }));
}

export function createCgroups(cgroups: readonly Cgroup[]): void {
  for (const { hierarchy, folder } of cgroups) {
    mkdirSync(folder);
    // A new cpuset has no processors, and takes no process.
    for (const file of hierarchy === 'cpuset' ? ['cpuset.cpus', 'cpuset.mems'] : []) {
      writeFileSync(path.join(folder, file), readFileSync(path.join(folder, '..', file)));
    }
  }
}

/** Removes the cgroups and those below them. Returns false while one still has a process. */
export function removeCgroups(cgroups: readonly Cgroup[]): boolean {
  for (const { hierarchy, folder } of cgroups) remove(folder, hierarchy === 'freezer');
  return !cgroups.some(({ folder }) => existsSync(folder));
}

function remove(folder: string, isFreezer: boolean): void {
  try {
    // runc freezes a container for some of its steps, and a frozen process does not die.
    if (isFreezer) writeFileSync(path.join(folder, 'freezer.state'), 'THAWED');
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      if (entry.isDirectory()) remove(path.join(folder, entry.name), isFreezer);
    }
    rmdirSync(folder);
  } catch (error) {
    // A kubelet that still runs removes cgroups too.
    if (!['EBUSY', 'ENOENT', 'ENODEV'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}
