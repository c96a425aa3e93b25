import { randomInt } from 'node:crypto';
import { closeSync, openSync, readdirSync, readSync, statSync, writeSync } from 'node:fs';
import path from 'node:path';
import { logDirectory } from '../nodes/log-directories.ts';
import type { FaultSpec } from '../scenarios/scenario.ts';
import type { FaultContext } from './fault-context.ts';

type FlipSpec = Extract<FaultSpec, { kind: 'flip-bits' }>;

const SEGMENT = /^\d{20}\.log$/;

/** Bytes around a flipped bit that are kept, to recognise the damage later. */
const SURROUNDINGS_BYTES = 64;

/** A damaged place in a file, with its damaged bytes. */
interface Damage {
  readonly file: string;
  readonly startBytes: number;
  readonly bytes: Buffer;
}

/**
 * Flips one bit in each of several closed segments of a running node. The node must find the damage and fetch the
 * records from another replica.
 */
export async function flipBits({ node, files }: FlipSpec, context: FaultContext): Promise<void> {
  const [name = ''] = await context.victims(node);
  const directory = logDirectory(context.cluster.node(name).plan);
  await context.until(
    () => closedSegments(directory).length >= files,
    () => `${files} closed segments in ${directory}`,
  );
  const segments = closedSegments(directory);
  const chosen = Array.from({ length: files }, () => segments.splice(randomInt(segments.length), 1)).flat();
  context.begins(`a flipped bit on ${name} in each of ${files} closed segments`);
  const damages = chosen.map(flipBit);
  const places = (left: readonly Damage[]): string =>
    left.map(({ file, startBytes }) => `${path.relative(directory, file)}:${startBytes}`).join(', ');
  context.repairs(`none: ${name} must find the damage itself (${places(damages)})`);
  await context.until(
    () => !damages.some(isThere),
    () => `${name} to repair ${places(damages.filter(isThere))}`,
  );
}

/** Returns all segments except the newest one of each partition, which is still written to. */
function closedSegments(directory: string): string[] {
  const folders = readdirSync(directory, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return folders.flatMap(({ name }) => {
    const segments = readdirSync(path.join(directory, name)).filter((file) => SEGMENT.test(file));
    return segments
      .sort()
      .slice(0, -1)
      .map((file) => path.join(directory, name, file));
  });
}

function flipBit(file: string): Damage {
  const position = randomInt(statSync(file).size);
  const startBytes = Math.max(0, position - SURROUNDINGS_BYTES / 2);
  const bytes = read(file, startBytes);
  bytes.writeUInt8(bytes.readUInt8(position - startBytes) ^ (1 << randomInt(8)), position - startBytes);
  const descriptor = openSync(file, 'r+');
  try {
    writeSync(descriptor, bytes, position - startBytes, 1, position);
  } finally {
    closeSync(descriptor);
  }
  return { file, startBytes, bytes };
}

function isThere({ file, startBytes, bytes }: Damage): boolean {
  try {
    return read(file, startBytes).equals(bytes);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return false;
    throw error;
  }
}

function read(file: string, startBytes: number): Buffer {
  const bytes = Buffer.alloc(SURROUNDINGS_BYTES);
  const descriptor = openSync(file, 'r');
  try {
    return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, startBytes));
  } finally {
    closeSync(descriptor);
  }
}
