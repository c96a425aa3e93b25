import { assert, type PartitionId } from '@moldau/base';

// MurmurHash2 with 32 bits and the seed of Kafka's clients: equal keys must go to the same partition, whichever client
// writes them.
const SEED = 0x9747b28c;
const MULTIPLIER = 0x5bd1e995;
const SHIFT = 24;

/**
 * Returns the partition of a key, with the algorithm of Kafka's clients: the sign bit of the hash is dropped, not
 * folded.
 */
export function partitionOfKey(key: Uint8Array, partitionCount: number): PartitionId {
  assert(partitionCount > 0, 'a topic has partitions');
  return (murmur2(key) & 0x7fffffff) % partitionCount;
}

/** Returns the hash as an unsigned number. */
export function murmur2(bytes: Uint8Array): number {
  const { length } = bytes;
  const bodyEnd = length - (length % 4);
  let hash = SEED ^ length;
  for (let at = 0; at < bodyEnd; at += 4) {
    let word = Math.imul(wordAt(bytes, at), MULTIPLIER);
    word = Math.imul(word ^ (word >>> SHIFT), MULTIPLIER);
    hash = Math.imul(hash, MULTIPLIER) ^ word;
  }
  if (bodyEnd < length) {
    for (let at = length - 1; at >= bodyEnd; at--) hash ^= (bytes[at] ?? 0) << (8 * (at - bodyEnd));
    hash = Math.imul(hash, MULTIPLIER);
  }
  hash = Math.imul(hash ^ (hash >>> 13), MULTIPLIER);
  return (hash ^ (hash >>> 15)) >>> 0;
}

/** Reads four bytes, little-endian. A DataView would move a short key out of V8's heap, which costs more than its hash. */
function wordAt(bytes: Uint8Array, at: number): number {
  return (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24);
}
