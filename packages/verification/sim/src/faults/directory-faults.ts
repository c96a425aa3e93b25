/**
 * Brokers end, and find one of their data directories unusable when they start again: its disk is full, does not
 * answer, is read-only, or is not mounted, which leaves an empty directory in its place. Later the directory returns
 * unchanged. The fault may strike all brokers at once, as when a rack loses power or the same load fills all disks. It
 * destroys no data. A directory may also be slow, at a start or under a running broker.
 */
import type { DiskOperation, SimDisk, SimRandom } from '@moldau/sim-host';
import type { FaultKind } from '../options.ts';
import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import { logDirectories } from '../world/nodes.ts';
import type { World } from '../world/world.ts';
import type { Fault, FaultContext } from './fault.ts';

/** Share of these faults that hit the same directory of all brokers. */
const ALL_SHARE = 0.4;
/** Longest delay between the starts of brokers that ended together. */
const START_MS_MAX = 500;
/** Share of slow directories that a broker finds at its start. The others become slow while it runs. */
const SLOW_AT_START_SHARE = 0.5;
/** Range of the factor for latencies in a slow directory. A sync then takes from milliseconds to a second. */
const SLOWNESS_MIN = 10;
const SLOWNESS_MAX = 1_000;

interface Removal {
  readonly name: string;
  /** Takes the directory away while the machine has no process. Returns the function that brings it back. */
  readonly take: (disk: SimDisk, path: string, random: SimRandom) => () => void;
  /** Whether the process must also end before the directory comes back. */
  readonly endsProcess?: true;
}

const AWAY: readonly Removal[] = [
  {
    name: 'full',
    take: (disk, path) => disk.inject({ operation: 'write', pathPart: path, code: 'ENOSPC', count: Infinity }),
  },
  { name: 'unreadable', take: (disk, path) => disk.inject({ pathPart: path, code: 'EACCES', count: Infinity }) },
  { name: 'not mounted', take: (disk, path) => disk.unmount(path), endsProcess: true },
];

/** Every operation that changes a directory. The lock comes first, because it is a store of its own. */
const CHANGES: readonly (readonly [DiskOperation, 'EIO' | 'EACCES'])[] = [
  ['lock', 'EIO'],
  ['makeDirectory', 'EACCES'],
  ['rename', 'EACCES'],
  ['removeFile', 'EACCES'],
  ['removeDirectory', 'EACCES'],
  ['write', 'EACCES'],
  ['truncate', 'EACCES'],
];

const READ_ONLY: Removal = {
  name: 'read-only',
  take: (disk, path) => {
    const mends = CHANGES.map(([operation, code]) => disk.inject({ operation, pathPart: path, code, count: Infinity }));
    return () => {
      for (const mend of mends) mend();
    };
  },
};

const SLOW: Removal = {
  name: 'slow',
  // Each order of magnitude is equally likely.
  take: (disk, path, random) =>
    disk.slowDown(path, SLOWNESS_MIN * (SLOWNESS_MAX / SLOWNESS_MIN) ** random.between(0, 1)),
};

export const directoryAway: Fault = takenAway('directory-away', AWAY);
export const directoryReadOnly: Fault = takenAway('directory-read-only', [READ_ONLY]);
const slowAtStart = takenAway('directory-slow', [SLOW]);

/** One data directory is slow, while the broker's other directories and its copy of the metadata are not. */
export const directorySlow: Fault = {
  kind: 'directory-slow',
  strike(context) {
    const { world, random, healLater } = context;
    if (random.chance(SLOW_AT_START_SHARE)) return slowAtStart.strike(context);
    const machine = pick(random, world.brokers.values());
    const path = pick(random, logDirectories(world.options));
    if (machine === undefined || path === undefined) return false;
    world.ring.add(machine.host, 'info', 'data directory slow', { path });
    healLater(SLOW.take(machine.disk, path, random));
    return true;
  },
};

function takenAway(kind: FaultKind, ways: readonly Removal[]): Fault {
  const strike = (context: FaultContext): boolean => {
    const { world, random } = context;
    const path = pick(random, logDirectories(world.options));
    const way = pick(random, ways);
    const free = [...world.brokers.values()].filter(
      ({ held, stopping, disk }) => !held && !stopping && !disk.isFailing,
    );
    const one = pick(random, free);
    if (path === undefined || way === undefined || one === undefined) return false;
    const isOrderly = random.chance(0.5);
    for (const machine of random.chance(ALL_SHARE) ? free : [one]) {
      world.ring.add(machine.host, 'info', 'data directory unavailable', { path, way: way.name });
      end(world, machine, isOrderly, () => takeAway(context, machine, way, path));
    }
    return true;
  };
  return { kind, strike };
}

function end(world: World, machine: Machine<unknown>, isOrderly: boolean, then: () => void): void {
  machine.held = true;
  if (isOrderly) machine.stop(then);
  else {
    if (machine.running) world.crashed(machine.host);
    machine.losePower();
    then();
  }
}

function takeAway(
  { world, random, healLater }: FaultContext,
  machine: Machine<unknown>,
  { take, endsProcess }: Removal,
  path: string,
): void {
  const start = (): void => {
    machine.held = false;
    world.startLater(machine, random.between(0, START_MS_MAX));
  };
  // A directory that is not formatted, or not yet in the broker's roster, is left alone. The broker would take the empty
  // mount point for it, and the returning mount would hide what it wrote there.
  const isThere = machine.disk.contents(`${path}/meta`) !== undefined && !(endsProcess && machine.isDiskNew);
  const bringBack = isThere ? take(machine.disk, path, random) : undefined;
  start();
  if (bringBack === undefined) return;
  healLater(() => {
    if (endsProcess === undefined) bringBack();
    else
      end(world, machine, random.chance(0.5), () => {
        bringBack();
        start();
      });
  });
}
