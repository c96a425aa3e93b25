import type { NodeId } from '@moldau/base';
import type { DiskOperation } from '@moldau/sim-host';
import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import { FREE_BYTES_MIN } from '../world/nodes.ts';
import type { Fault } from './fault.ts';
import { AT_ONCE_SHARE, losePower } from './process-faults.ts';

/** The disk is slow, as when another program uses it. */
export const slowDisk: Fault = {
  kind: 'slow-disk',
  strike({ world, random, healLater }) {
    const machine = pick<Machine<unknown>>(random, world.machines());
    if (machine === undefined) return false;
    machine.disk.slowness = random.between(3, 60);
    healLater(() => {
      machine.disk.slowness = 1;
    });
    return true;
  },
};

/** One sync fails, and the data that it covers does not become durable. */
export const syncFailure: Fault = {
  kind: 'sync-failure',
  strike({ world, random, budget, healLater }) {
    const victim = pick<readonly [NodeId, Machine<unknown>]>(random, [...world.brokers, ...world.controllers]);
    if (victim === undefined) return false;
    const [nodeId, machine] = victim;
    // A controller acknowledges nothing that a failed sync covered, so its disk is as good as after a crash.
    if (!machine.running || (world.brokers.has(nodeId) && !budget.takeBroker(nodeId, false))) return false;
    healLater(machine.disk.inject({ operation: 'sync', code: 'EIO' }));
    return true;
  },
};

/** All file operations except sync, which has a fault of its own. */
const FAILING: readonly DiskOperation[] = [
  'open',
  'makeDirectory',
  'list',
  'rename',
  'removeFile',
  'removeDirectory',
  'syncDirectory',
  'space',
  'size',
  'read',
  'write',
  'truncate',
  'close',
];
/** Share of these errors that last until the disk is repaired. */
const LASTING_SHARE = 0.2;

/** One operation fails, or all operations of one kind for a while. */
export const ioError: Fault = {
  kind: 'io-error',
  strike({ world, random, budget, healLater }) {
    const victim = pick<readonly [NodeId, Machine<unknown>]>(random, [...world.brokers, ...world.controllers]);
    const operation = pick(random, FAILING);
    if (victim === undefined || operation === undefined) return false;
    const [nodeId, { host, disk }] = victim;
    // A controller stops at once, and has acknowledged nothing that depends on the failed operation.
    if (world.brokers.has(nodeId) && !budget.takeBroker(nodeId, false)) return false;
    const count = random.chance(LASTING_SHARE) ? Infinity : 1;
    world.ring.add(host, 'info', 'disk errors', { operation, count });
    healLater(disk.inject({ operation, code: 'EIO', count }));
    return true;
  },
};

/** A broker's copy of the metadata cannot be read or written. The quorum still has everything in it. */
export const storeFailure: Fault = {
  kind: 'store-failure',
  strike({ world, random, healLater }) {
    const machine = pick(random, world.brokers.values());
    if (machine === undefined) return false;
    const code = random.chance(0.5) ? 'EIO' : 'ENOSPC';
    healLater(machine.disk.inject({ operation: 'store', code }));
    return true;
  },
};

/** Share of brokers' full disks that have less free space than the broker keeps in reserve. */
const NEARLY_FULL_SHARE = 0.5;
const NEARLY_FULL_BYTES_MAX = 32 * 1024;

/** A disk is full: either only the broker's reserve is left, or hardly anything. */
export const diskFull: Fault = {
  kind: 'disk-full',
  strike({ world, random, budget, healLater }) {
    const victim = pick<readonly [NodeId, Machine<unknown>]>(random, [...world.brokers, ...world.controllers]);
    if (victim === undefined) return false;
    const [nodeId, { host, disk }] = victim;
    const isBroker = world.brokers.has(nodeId);
    const isBrim = !isBroker || random.chance(NEARLY_FULL_SHARE);
    // A failed write costs a broker its replicas. A controller has not acknowledged what it failed to write.
    if (isBroker && isBrim && !budget.takeBroker(nodeId, false)) return false;
    const freeBytes = isBrim ? Math.floor(random.between(0, NEARLY_FULL_BYTES_MAX)) : FREE_BYTES_MIN - 1;
    world.ring.add(host, 'info', 'disk is full', { freeBytes });
    disk.capacityBytes = disk.usedBytes() + freeBytes;
    healLater(() => {
      disk.capacityBytes = Infinity;
    });
    return true;
  },
};

/** A machine restarts with an empty disk. */
export const wipe: Fault = {
  kind: 'wipe',
  strike(context) {
    const { world, random, budget } = context;
    const victim = pick<readonly [NodeId, Machine<unknown>]>(random, [...world.brokers, ...world.controllers]);
    if (victim === undefined) return false;
    const [nodeId, machine] = victim;
    const isBroker = world.brokers.has(nodeId);
    if (machine.held || !(isBroker ? budget.takeBroker(nodeId, false) : budget.takeController(nodeId, false)))
      return false;
    if (machine.running) world.crashed(machine.host);
    losePower(context, machine, random.chance(AT_ONCE_SHARE), () => machine.replaceDisk());
    return true;
  },
};
