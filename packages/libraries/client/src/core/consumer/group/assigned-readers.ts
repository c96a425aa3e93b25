import { MoldauError } from '../../base/errors.ts';
import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import type { ClientParts } from '../../cluster/client-parts.ts';
import type { CommittedOffset } from '../../cluster/coordinator/committed-offset.ts';
import type { Coordinator, CoordinatorOptions } from '../../cluster/coordinator/coordinator.ts';
import { fetchCommitted } from '../../cluster/coordinator/group-offsets.ts';
import type { AssignedReader } from '../fetch/carried-readers.ts';
import { type OnUnreadable, PartitionReader } from '../fetch/partition-reader.ts';
import { type OffsetReset, startAfterReset } from '../fetch/start-position.ts';
import { cleanOffsetOf } from './offset-marks.ts';

/** Requests for an offset that the responses leave out. After them, the omission is taken to mean that there is none. */
const OMITTED_ATTEMPTS_MAX = 3;

/** Creates readers for assigned partitions. Each starts at the group's committed offset. @throws MoldauError */
export async function assignedReaders(
  source: ClientParts,
  coordinator: Coordinator,
  partitions: readonly PartitionName[],
  options: CoordinatorOptions & {
    readonly autoOffsetReset: OffsetReset;
    readonly autoCommit: boolean;
    /** Whether a partition without an offset is newer than the group. */
    readonly isAdded: (partition: PartitionName) => boolean;
    readonly onUnreadable: OnUnreadable | undefined;
  },
): Promise<readonly AssignedReader[]> {
  const { metadata, ports } = source;
  await metadata.ask([...new Set(partitions.map(({ topic }) => topic))]);
  const committed = new Map<string, CommittedOffset>();
  let omitted = partitions;
  for (let attempts = 0; attempts < OMITTED_ATTEMPTS_MAX && omitted.length > 0; attempts++) {
    for (const each of await fetchCommitted(coordinator, omitted, options)) committed.set(partitionKey(each), each);
    omitted = omitted.filter((each) => !committed.has(partitionKey(each)));
  }
  if (omitted.length > 0) {
    const reason = 'the coordinator does not say whether they have committed offsets, so autoOffsetReset applies';
    ports.logger.warn('consumer.offsets_omitted', {
      group: coordinator.groupId,
      partitions: omitted.map(partitionKey),
      reason,
    });
  }
  return partitions.map((name) => {
    const { topic, partition } = name;
    const found = committed.get(partitionKey(name));
    const { autoOffsetReset: reset, onUnreadable } = options;
    // All records of an added partition are later than the start that the group has chosen.
    const isFromFirst = reset === 'none' || options.isAdded(name);
    const start = found?.offset ?? (isFromFirst ? 'earliest' : startAfterReset(reset, ports.clock.wallMs()));
    const reader = new PartitionReader(topic, partition, { start, onUnreadable });
    reader.topicId = metadata.topic(topic)?.topicId ?? '';
    if (found?.offset !== undefined) {
      reader.startAt(Number(found.offset), found.leaderEpoch);
      reader.cleanOffset = cleanOffsetOf(found);
      return { reader, committed: reader.position, metadata: found.metadata };
    }
    if (reset === 'none') reader.failure = nothingCommitted(coordinator.groupId, name);
    // The first automatic commit is soon enough for a start that does not depend on the time.
    else reader.isUnstored = reset !== 'earliest' || !options.autoCommit;
    return { reader, committed: undefined };
  });
}

function nothingCommitted(groupId: string, { topic, partition }: PartitionName): MoldauError {
  const message = `group ${groupId} has no committed offset for ${topic}/${partition}: seek, or set autoOffsetReset`;
  return new MoldauError('NO_COMMITTED_OFFSET', message, { topic, partition });
}
