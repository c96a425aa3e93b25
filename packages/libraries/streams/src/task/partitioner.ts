import { partitionOfKey } from '@moldau/client';

/**
 * How the producers of a topic choose the partition of a key. `murmur2` is the default of Moldau's and Kafka's clients,
 * `crc32` that of librdkafka, and `fnv1a` that of sarama. `custom` promises that each key has one partition, by a rule
 * that streams do not know: nothing is checked, and it joins only with another `custom` topic, which needs the same rule.
 */
export type Partitioner = 'murmur2' | 'crc32' | 'fnv1a' | 'custom';

/** Returns the partition of a key's bytes. */
export type PartitionOf = (key: Uint8Array, partitionCount: number) => number;

export const DEFAULT_PARTITIONER = 'murmur2';

export const PARTITIONERS: Readonly<Record<Partitioner, PartitionOf | undefined>> = {
  murmur2: partitionOfKey,
  crc32: (key, partitionCount) => crc32(key) % partitionCount,
  // Sarama takes the hash as a signed number, and folds the sign of the remainder.
  fnv1a: (key, partitionCount) => Math.abs(fnv1a(key) % partitionCount),
  custom: undefined,
};

/** Returns where the producers of a topic put a key. For `custom` it returns the default, which has one partition for a key too. */
export function partitionIn(
  { partitioner = DEFAULT_PARTITIONER }: { readonly partitioner?: Partitioner | undefined },
  key: Uint8Array,
  partitionCount: number,
): number {
  return (PARTITIONERS[partitioner] ?? partitionOfKey)(key, partitionCount);
}

/** The CRC-32 of zlib. That module also has calls that wait, so pure packages do not import it. */
function crc32(bytes: Uint8Array): number {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (0xedb88320 & -(crc & 1));
  }
  return ~crc >>> 0;
}

/** FNV-1a with 32 bits, as a signed number. */
function fnv1a(bytes: Uint8Array): number {
  let hash = 0x811c9dc5 | 0;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash;
}
