import { concatBytes, crc32c, pureChecksum, utf8Encode } from '@moldau/base';
import { keyInPartition } from '@moldau/history';
import { BatchBuilder, IF_VERSION, markerBatch, NO_VERSION, VERSION_OF_PREVIOUS, withRecords } from '@moldau/records';
import type { SimRandom } from '@moldau/sim-host';
import { boundaryInteger, boundaryText, clamp, oneOf } from './boundaries.ts';
import { type Facts, SHARED_PARTITIONS } from './facts.ts';

export const RECORDS_PER_BATCH = 2;

/** Position and size of the fields of a batch's header, without length, magic and checksum. See `BatchHeader`. */
const HEADER_FIELDS = [
  [0, 8],
  [12, 4],
  [21, 2],
  [23, 4],
  [27, 8],
  [35, 8],
  [43, 8],
  [51, 2],
  [53, 4],
  [57, 4],
] as const;
const CRC_AT = 17;
const ATTRIBUTES_AT = 21;
/** Each codec, and each bit alone. */
const ATTRIBUTES = [1, 2, 3, 4, 7, 8, 16, 32, 48, 64, 128, -1];

/** Returns the next batch of the producer. One in five has a boundary in its header. The checksum is always right. */
export function drawBatch(random: SimRandom, facts: Facts, wallMs: number): Uint8Array {
  const { producerId, isTransactional: transactional } = facts;
  const producerEpoch = clamp('int16', facts.producerEpoch);
  const baseSequence = producerId === -1 ? -1 : clamp('int32', facts.sequence);
  const builder = new BatchBuilder({
    producer: { producerId, producerEpoch, baseSequence },
    transactional,
  });
  for (let count = 0; count < RECORDS_PER_BATCH; count++) {
    const key = random.chance(0.02) ? null : utf8Encode(oneOf(random, ['', 'a', 'b']));
    const value = random.chance(0.1) ? null : random.bytes(8);
    const isConditional = facts.hasConditions && random.chance(0.8);
    const headers = isConditional ? [{ name: IF_VERSION, value: utf8Encode(drawVersion(random, facts)) }] : [];
    builder.append(
      { key: facts.hasConditions && key ? drawKey(random, facts) : key, value, headers },
      Math.floor(wallMs),
    );
  }
  const batch = builder.finish(pureChecksum);
  if (random.chance(0.8)) return batch;
  if (random.chance(0.1)) return concatBytes([batch, batch]);
  if (random.chance(0.1)) return withRecords(batch, random.bytes(oneOf(random, [0, 1, 30])), undefined, pureChecksum);
  return withBoundary(random, batch);
}

/** Returns one of two keys of the partition. */
export function drawKey(random: SimRandom, { partition }: Facts): Uint8Array {
  return utf8Encode(keyInPartition(oneOf(random, ['a', 'b']), { partition, partitionCount: SHARED_PARTITIONS }));
}

/** Returns a version near the last batch, a word that stands for one, or a text at a boundary. */
export function drawVersion(random: SimRandom, { offset, leaderEpoch }: Facts): string {
  const near = offset + oneOf(random, [0, 1]);
  if (random.chance(0.05)) return `${boundaryInteger(random, near)}@${boundaryInteger(random, leaderEpoch)}`;
  if (random.chance(0.05)) return boundaryText(random, NO_VERSION);
  return oneOf(random, [
    `${near}@${leaderEpoch}`,
    `${near}@${leaderEpoch}`,
    `${near}`,
    NO_VERSION,
    VERSION_OF_PREVIOUS,
  ]);
}

/** Returns what a mirror appends: a batch or a marker at the offset of the facts. */
export function drawMirroredBatch(random: SimRandom, facts: Facts, wallMs: number): Uint8Array {
  const producer = { producerId: oneOf(random, [-1, 7, 7]), producerEpoch: 0 };
  const isTransactional = producer.producerId >= 0 && random.chance(0.5);
  const batch =
    isTransactional && random.chance(0.5)
      ? markerBatch({ outcome: oneOf(random, ['abort', 'commit']), coordinatorEpoch: 0 }, producer, 0, pureChecksum)
      : drawBatch(random, { ...facts, ...producer, isTransactional }, wallMs);
  new DataView(batch.buffer, batch.byteOffset).setBigInt64(0, BigInt(facts.offset));
  return batch;
}

function withBoundary(random: SimRandom, original: Uint8Array): Uint8Array {
  const batch = original.slice();
  const view = new DataView(batch.buffer);
  const [at, bytes] = oneOf(random, HEADER_FIELDS);
  const value = at === ATTRIBUTES_AT ? oneOf(random, ATTRIBUTES) : boundaryInteger(random, 0);
  if (bytes === 2) view.setInt16(at, clamp('int16', value));
  else if (bytes === 4) view.setInt32(at, clamp('int32', value));
  else
    view.setBigInt64(at, random.chance(0.2) ? oneOf(random, [-(2n ** 63n), 2n ** 53n, 2n ** 63n - 1n]) : BigInt(value));
  view.setUint32(CRC_AT, crc32c(batch.subarray(ATTRIBUTES_AT)));
  return batch;
}
