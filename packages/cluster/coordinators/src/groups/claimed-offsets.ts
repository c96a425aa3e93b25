import { type ErrorCode, splitBySize, utf8Encode } from '@moldau/base';
import { offsetRecordBytes, positionKey } from '@moldau/metadata';
import type { ClaimedTopic, PointPosition } from '@moldau/proto';
import { STRING_BYTES_MAX } from '../runtime/record-fields.ts';
import type { GroupShard } from './group-shard.ts';
import type { GroupRecord, OffsetEntry } from './records.ts';

/** Bytes of one batch, well below the limit of the topic. */
const BATCH_BYTES_MAX = 256 * 1024;

/** See `ClaimPositionsRequest`. */
interface Claim {
  /** By name. */
  readonly topics: ReadonlyMap<string, ClaimedTopic>;
  /** By {@link positionKey}. */
  readonly positions: ReadonlyMap<string, PointPosition>;
  readonly isUpgrade: boolean;
}

/**
 * Marks the offsets that all groups of a shard have in the topics as a mirror's, also of groups with members, and lowers them
 * to the ends. The new records also replace the offsets of open transactions, which are before them in the log.
 */
export async function claimOffsets(
  shard: GroupShard,
  { topics, positions, isUpgrade }: Claim,
): Promise<ErrorCode | undefined> {
  if (positions.values().some(({ metadata }) => utf8Encode(metadata).length > STRING_BYTES_MAX))
    return 'OFFSET_METADATA_TOO_LARGE';
  const records: (GroupRecord & { readonly kind: 'offset' })[] = [];
  for (const [group, offsets] of shard.offsets) {
    for (const { topic, partition } of offsets.places()) {
      const claimed = topics.get(topic);
      if (claimed === undefined) continue;
      const { topicId, endOffsets } = claimed;
      const entry = offsets.last({ topic, partition }, topicId);
      if (isUpgrade && (entry === undefined || entry.leaderEpoch >= 0 || offsets.isPending(topic, partition))) continue;
      const end = isUpgrade ? Number.POSITIVE_INFINITY : (endOffsets[partition] ?? 0);
      const position = positions.get(positionKey({ groupId: group, topicId, partition }));
      const value = entry === undefined ? null : marked({ ...entry, topicId }, position, end);
      records.push({ kind: 'offset', group, topic, partition, value });
    }
  }
  const batches = splitBySize(records, BATCH_BYTES_MAX, ({ group, value }) =>
    offsetRecordBytes({ groupId: group, metadata: value?.metadata ?? '' }),
  );
  const writes = [...batches].map((batch) => new Promise<ErrorCode | undefined>((done) => shard.write(batch, done)));
  return (await Promise.all(writes)).find((error) => error !== undefined);
}

function marked(entry: OffsetEntry, position: PointPosition | undefined, end: number): OffsetEntry {
  const { offset, metadata } = position !== undefined && position.offset <= entry.offset ? position : entry;
  return { ...entry, offset: Math.min(offset, end), metadata, leaderEpoch: -1, expiresMs: undefined, isMirrored: true };
}
