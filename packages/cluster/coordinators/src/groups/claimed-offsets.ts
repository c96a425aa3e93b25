import { type ErrorCode, splitBySize } from '@moldau/base';
import { offsetRecordBytes } from '@moldau/metadata';
import type { ClaimedTopic } from '@moldau/proto';
import type { GroupShard } from './group-shard.ts';
import type { GroupRecord, OffsetEntry } from './records.ts';

/** Bytes of one batch, well below the limit of the topic. */
const BATCH_BYTES_MAX = 256 * 1024;

/**
 * Marks the offsets that all groups of a shard have in the topics as a mirror's, also of groups with members, and lowers them
 * to the ends. The new records also replace the offsets of open transactions, which are before them in the log.
 *
 * @param topics by name
 * @param isUpgrade see `ClaimPositionsRequest`
 */
export async function claimOffsets(
  shard: GroupShard,
  topics: ReadonlyMap<string, ClaimedTopic>,
  isUpgrade: boolean,
): Promise<ErrorCode | undefined> {
  const records: (GroupRecord & { readonly kind: 'offset' })[] = [];
  for (const [group, offsets] of shard.offsets) {
    for (const { topic, partition } of offsets.places()) {
      const claimed = topics.get(topic);
      if (claimed === undefined) continue;
      const { topicId, endOffsets } = claimed;
      const entry = offsets.last({ topic, partition }, topicId);
      if (isUpgrade && (entry === undefined || entry.leaderEpoch >= 0 || offsets.isPending(topic, partition))) continue;
      const end = isUpgrade ? Number.POSITIVE_INFINITY : (endOffsets[partition] ?? 0);
      const value = entry === undefined ? null : marked({ ...entry, topicId }, end);
      records.push({ kind: 'offset', group, topic, partition, value });
    }
  }
  const batches = splitBySize(records, BATCH_BYTES_MAX, ({ group, value }) =>
    offsetRecordBytes({ groupId: group, metadata: value?.metadata ?? '' }),
  );
  const writes = [...batches].map((batch) => new Promise<ErrorCode | undefined>((done) => shard.write(batch, done)));
  return (await Promise.all(writes)).find((error) => error !== undefined);
}

function marked(entry: OffsetEntry, end: number): OffsetEntry {
  return { ...entry, offset: Math.min(entry.offset, end), leaderEpoch: -1, expiresMs: undefined, isMirrored: true };
}
