import { availableParallelism, totalmem } from 'node:os';
import { quoted } from '@moldau/base';
import { ConfigError, type Settings } from '@moldau/settings';

/** Shards of one unit. Each is a broker, with connections to all other brokers of the cluster. */
export const SHARDS_MAX = 64;
/** What a busy broker uses: its event loop, and half a core in other threads. */
const CORES_PER_SHARD = 1.5;
/** Memory that `auto` allows for a shard: its heap, its buffers when they are full, and some page cache. */
const BYTES_PER_SHARD = 2 * 1024 ** 3;
/** A shard with less memory than this is likely to run out of it under load. */
const BYTES_PER_SHARD_MIN = 512 * 1024 ** 2;

/** The cores and the memory that this process may use. */
export interface Resources {
  readonly cores: number;
  readonly memoryBytes: number;
}

/** Returns the value of `broker.shards`. @throws ConfigError */
export function wantedShards(settings: Settings): number | 'auto' {
  const text = settings.text('broker.shards') ?? '';
  if (text === 'auto') return text;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= SHARDS_MAX) return Number(text);
  throw new ConfigError(`broker.shards must be auto or a number from 1 to ${SHARDS_MAX}, not ${quoted(text)}`);
}

/** Returns the resources of the machine, within the limits of the cgroup and the affinity of this process. */
export function availableResources(): Resources {
  // Without a limit, Node reports 0 or a huge number.
  const limitBytes = process.constrainedMemory() || Number.POSITIVE_INFINITY;
  return { cores: availableParallelism(), memoryBytes: Math.min(totalmem(), limitBytes) };
}

/** Returns the number of shards that `auto` means with these resources. */
export function autoShards({ cores, memoryBytes }: Resources): number {
  return Math.max(1, Math.floor(Math.min(cores / CORES_PER_SHARD, memoryBytes / BYTES_PER_SHARD, SHARDS_MAX)));
}

/** Whether the shards would share cores, or lack memory. */
export function isOvercommitted(shards: number, { cores, memoryBytes }: Resources): boolean {
  return shards > cores || shards * BYTES_PER_SHARD_MIN > memoryBytes;
}
