import { bytesText, counted } from '@moldau/base';
import type { PartitionStorage, TopicStorage } from '@moldau/client';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import type { Column } from '../../output/table.ts';

/** A sum is null if a partition is unknown. */
interface TopicRow
  extends Readonly<
    Record<
      'bucketBytes' | 'localBytes' | 'evictedOffsets' | 'waitingOffsets' | 'damagedOffsets' | 'shortReplicas',
      number | null
    >
  > {
  readonly topic: string;
  readonly partitions: number;
}

const SIZE_COLUMNS: readonly Column<Pick<TopicRow, 'bucketBytes' | 'localBytes'>>[] = [
  { header: 'BUCKET', value: ({ bucketBytes }) => (bucketBytes === null ? '?' : bytesText(bucketBytes)), right: true },
  { header: 'DISK', value: ({ localBytes }) => (localBytes === null ? '?' : bytesText(localBytes)), right: true },
];

export const TOPIC_COLUMNS: readonly Column<TopicRow>[] = [
  { header: 'TOPIC', value: (row) => row.topic },
  { header: 'PARTITIONS', value: (row) => row.partitions, right: true },
  ...SIZE_COLUMNS,
  { header: 'EVICTED', value: (row) => row.evictedOffsets ?? '?', right: true },
  { header: 'WAITING', value: (row) => row.waitingOffsets ?? '?', right: true },
  { header: 'DAMAGED', value: (row) => row.damagedOffsets ?? '?', right: true },
  { header: 'SHORT', value: (row) => row.shortReplicas ?? '?', right: true },
];

/** Shows where the records of these tiered topics are, or of all. */
export async function showStorage(
  context: Context,
  names: readonly string[],
  options: { readonly partitions?: boolean },
): Promise<number> {
  const admin = await context.admin();
  const named = names.length === 0 ? [] : await admin.describeTopics([...new Set(names)], context.call);
  const { location, storeId, topics } = await admin.describeStorage(names, context.call);
  if (location === '') context.note('the brokers have no bucket: they need remote.log.storage.url');
  else context.note(`${counted(topics.length, 'tiered topic')} in ${location}/${storeId}`);
  const tiered = new Set(topics.map(({ name }) => name));
  for (const { name, partitions } of topics)
    if (partitions.some(({ damagedOffsets }) => damagedOffsets > 0))
      context.warn(`the bucket has damaged records of ${name}; \`npx moldau why topic ${name}\` says what to do`);
  const errors: JsonError[] = [
    ...named
      .filter(({ name }) => !tiered.has(name))
      .map(({ name }) => ({
        code: 'INVALID_REQUEST',
        message: `topic ${name} is not tiered`,
        hint: `npx moldau topic config set ${name} remote.storage.enable=true`,
      })),
    ...topics
      .filter(({ unknownPartitions }) => unknownPartitions.length > 0)
      .map(({ name, unknownPartitions }) => ({
        code: 'OFFSET_NOT_AVAILABLE',
        message: `no leader tells what the bucket has of ${counted(unknownPartitions.length, 'partition')} of ${name}`,
        hint: 'try again; if it lasts, npx moldau why shows the cause',
      })),
  ];
  if (options.partitions !== true)
    return await context.show({
      kind: 'TopicStorageList',
      items: topics.map(topicRow),
      columns: TOPIC_COLUMNS,
      errors,
    });
  return await context.show<PartitionStorage & { readonly topic: string }>({
    kind: 'PartitionStorageList',
    items: topics.flatMap(({ name, partitions }) => partitions.map((each) => ({ topic: name, ...each }))),
    columns: [
      { header: 'TOPIC', value: (row) => row.topic },
      { header: 'PARTITION', value: (row) => row.partition, right: true },
      ...SIZE_COLUMNS,
      { header: 'START', value: (row) => row.startOffset, right: true },
      { header: 'LOCAL-START', value: (row) => row.localStartOffset, right: true },
      { header: 'UPLOADED-END', value: (row) => row.uploadedEndOffset, right: true },
      { header: 'END', value: (row) => row.endOffset, right: true },
      { header: 'DAMAGED', value: (row) => row.damagedOffsets, right: true },
      { header: 'SHORT-ON', value: (row) => shortBrokers(row).join(',') || '-' },
    ],
    errors,
  });
}

export function topicRow({ name, partitions, unknownPartitions }: TopicStorage): TopicRow {
  // The high watermark of a new leader may be below the uploaded end.
  const sum = (of: (each: PartitionStorage) => number | bigint): number | null =>
    unknownPartitions.length > 0 ? null : partitions.reduce((all, each) => all + Math.max(0, Number(of(each))), 0);
  return {
    topic: name,
    partitions: partitions.length + unknownPartitions.length,
    bucketBytes: sum((each) => each.bucketBytes),
    localBytes: sum((each) => each.localBytes),
    evictedOffsets: sum((each) => each.localStartOffset - each.startOffset),
    waitingOffsets: sum((each) => each.endOffset - each.uploadedEndOffset),
    damagedOffsets: sum((each) => each.damagedOffsets),
    shortReplicas: sum((each) => shortBrokers(each).length),
  };
}

function shortBrokers({ replicas }: PartitionStorage): number[] {
  return replicas.flatMap(({ brokerId, isShort }) => (isShort ? brokerId : []));
}
