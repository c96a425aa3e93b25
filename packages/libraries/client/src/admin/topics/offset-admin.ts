/** The admin's calls for the offsets of partitions. */

import { numberOrKind } from '@moldau/base';
import { checkedOffset, checkList, checkPartition, checkPartitions, wholeNumberOf } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkTopicNames } from '../../core/base/topic-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { deleteRecords } from '../../core/cluster/delete-records.ts';
import { checkIsolation, ISOLATION, type Isolation } from '../../core/cluster/isolation.ts';
import { EARLIEST, LATEST, listOffsetsAfterOwnCommits } from '../../core/cluster/list-offsets.ts';
import { type AdminOptions, callOptions } from '../calls/admin-options.ts';
import type { OffsetSpec, PartitionOffset, RecordDeletion } from '../calls/admin-types.ts';
import { checkTopics } from '../calls/expected-state.ts';

export async function listPartitionOffsets(
  source: ClientParts,
  specs: readonly OffsetSpec[],
  options: AdminOptions & { readonly isolation?: Isolation | undefined },
): Promise<readonly PartitionOffset[]> {
  const { isolation = ISOLATION } = options;
  checkIsolation(isolation);
  checkList('specs', specs);
  checkTopicNames(specs.map(({ topic }) => topic));
  for (const [index, { partition }] of specs.entries()) checkPartition(`specs[${index}].partition`, partition);
  const queries = specs.map(({ topic, partition, at }) => ({
    topic,
    partition,
    timestamp: wireTimestamp(at),
  }));
  const found = await listOffsetsAfterOwnCommits(source, queries, { ...callOptions(options), isolation });
  return specs.map(({ topic, partition }, index) => ({
    topic,
    partition,
    offset: BigInt(found[index]?.offset ?? -1),
    timestamp: found[index]?.timestamp ?? -1,
  }));
}

export async function deleteRecordsBefore(
  source: ClientParts,
  deletions: readonly RecordDeletion[],
  options: AdminOptions & { readonly waitForBucket?: boolean | undefined },
): Promise<readonly bigint[]> {
  checkPartitions('deletions', deletions);
  checkTopicNames(deletions.map(({ topic }) => topic));
  const queries = deletions.map(({ topic, partition, before, expectedTopicId: topicId }) => {
    return { topic, topicId, partition, beforeOffset: checkedOffset('before', before, { topic, partition }) };
  });
  await checkTopics(source, deletions, options);
  const starts = await deleteRecords(source, queries, {
    ...callOptions(options),
    skipsBucket: options.waitForBucket === false,
  });
  return starts.map(BigInt);
}

/** @throws MoldauError INVALID_ARGUMENT */
function wireTimestamp(at: OffsetSpec['at']): number {
  if (at === 'earliest' || at === 'latest') return at === 'earliest' ? EARLIEST : LATEST;
  const timestamp = wholeNumberOf(at?.timestamp);
  if (timestamp !== undefined) return timestamp;
  const message = `at must be 'earliest', 'latest' or { timestamp } in whole ms, not ${numberOrKind(at?.timestamp === undefined ? at : at.timestamp)}`;
  throw new MoldauError('INVALID_ARGUMENT', message);
}
