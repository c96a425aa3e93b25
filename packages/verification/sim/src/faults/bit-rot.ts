/**
 * Flips single bits in files: segments, their indexes and state files, shared files, journals, snapshots and small files.
 *
 * The last file of frames (of a broker's journal or a controller's log) is excluded. No later frame names its last
 * frames as durable, so damage there looks like a write torn by a loss of power: recovery silently cuts it, and this
 * disk loses acknowledged records. Faults must not lose acknowledged records by construction. The earlier frames of
 * that file rot in directory-rot.ts.
 */
import type { NodeId } from '@moldau/base';
import type { SimDisk } from '@moldau/sim-host';
import { pick } from '../pick.ts';
import type { Machine } from '../world/machine.ts';
import { CONTROLLER_DIRECTORY, logDirectories } from '../world/nodes.ts';
import type { Fault, FaultContext } from './fault.ts';
import { writtenFrames } from './written-frames.ts';

const SEGMENT = /\.log$/;
const SHARED = /\/shared-\d+$/;
/** Kinds of files, by name. Each kind is hit equally often, however many files it has. */
const KINDS: readonly RegExp[] = [
  SEGMENT,
  SHARED,
  /\.index$/,
  /\.state$/,
  /\.frames$/,
  /\.snapshot$/,
  /\/(checkpoint|meta|clean|damaged|meta\.json)$/,
];
const FRAMES = /\.frames$/;

export const bitRot: Fault = {
  kind: 'bit-rot',
  strike(context) {
    const { world, random, budget } = context;
    const victim = pick<readonly [NodeId, Machine<unknown>]>(random, [...world.brokers, ...world.controllers]);
    if (victim === undefined) return false;
    const [nodeId, machine] = victim;
    const isBroker = world.brokers.has(nodeId);
    const files = rottingFiles(machine.disk, isBroker ? logDirectories(world.options) : [CONTROLLER_DIRECTORY]);
    const kinds = KINDS.map((kind) => files.filter(({ path }) => kind.test(path))).filter(({ length }) => length > 0);
    const file = pick(random, pick(random, kinds) ?? []);
    if (file === undefined) return false;
    if (!(isBroker ? budget.takeBroker(nodeId, true) : budget.takeController(nodeId, true))) return false;
    flipRandomBit(context, machine, file);
    return true;
  },
};

export function flipRandomBit(
  { world, random }: FaultContext,
  machine: Machine<unknown>,
  { path, size, start = 0 }: FilePart,
): void {
  if (SEGMENT.test(path) || SHARED.test(path)) machine.rottenPaths.add(path);
  const position = Math.floor(random.between(start, size));
  const bit = Math.floor(random.between(0, 8));
  world.ring.add(machine.host, 'info', 'bit flipped', { path, position, bit });
  machine.disk.flipBit(path, position, bit);
}

interface File {
  readonly path: string;
  readonly size: number;
}

/** The bytes `[start, size)` of a file; `start` defaults to 0. */
export interface FilePart extends File {
  readonly start?: number;
}

function rottingFiles(disk: SimDisk, directories: readonly string[]): File[] {
  const isIn = (path: string): boolean => directories.some((directory) => path.startsWith(`${directory}/`));
  const files = disk.files().filter(({ path, size }) => isIn(path) && size > 0);
  return files.filter((file) => !FRAMES.test(file.path) || isFollowed(disk, file, files));
}

/** A later file that holds frames has a durable name, and proves that this whole file was durable. */
function isFollowed(disk: SimDisk, { path }: File, files: readonly File[]): boolean {
  const folder = path.slice(0, path.lastIndexOf('/') + 1);
  return files.some(
    (other) =>
      other.path.startsWith(folder) &&
      FRAMES.test(other.path) &&
      other.path > path &&
      writtenFrames(disk, other.path).length > 0,
  );
}
