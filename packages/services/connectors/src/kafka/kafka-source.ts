import { setTimeout as sleep } from 'node:timers/promises';
import { INT32_MAX, present, utf8Encode } from '@moldau/base';
import {
  type Assignment,
  type Client,
  CopyHistory,
  LogTruncatedError,
  type MessageBatch,
  MissedDeletionsError,
  MoldauError,
  type PartitionName,
  partitionKey,
  partitionOfKey,
} from '@moldau/client';
import { isValidTimestamp } from '@moldau/client/parts';
import {
  type ConfigOf,
  checkPattern,
  checkTopic,
  compilePattern,
  defineSource,
  field,
  type JsonObject,
  type SourceBatch,
  type SourceConnector,
  type SourceContext,
  type SourceOffset,
} from '@moldau/connect';
import { ACCEPTED_GAPS, type Gap, gapAt, stopAtGaps } from '../services/gap.ts';
import { CLUSTER_FIELDS, checkCluster, clusterClient, clusterError } from './source-cluster.ts';
import { loginWarnings, OTHER_CLIENT_SETTINGS } from './source-login.ts';

/** The id of every topic in clusters older than Kafka 2.8. */
const NO_TOPIC_ID = /^[A0-]*$/;

const CONFIG = {
  'source.topics': field.list({
    default: [],
    doc: 'The topics to copy. The task waits for those that do not exist.',
    check: (names) => names.map(checkTopic).find((problem) => problem !== undefined),
  }),
  'source.topics.regex': field.string({
    default: '',
    doc: 'An RE2 pattern for the whole names of further topics. It leaves out names that begin with `__` or `topic.prefix`.',
    check: checkPattern,
  }),
  'topic.prefix': field.string({ default: '', doc: 'Text before the names of the copies.', check: checkTopic }),
  'keep.partitions': field.boolean({
    default: true,
    doc: 'Whether a record keeps the number of its partition. Otherwise its key selects one.',
  }),
  'refresh.interval.ms': field.int({
    default: 30_000,
    min: 10,
    doc: 'Time in ms between two searches for new topics and partitions.',
  }),
  'request.timeout.ms': field.int({ default: 30_000, min: 1, doc: 'Time in ms for one such search.' }),
  'accepted.gaps': ACCEPTED_GAPS,
  ...CLUSTER_FIELDS,
};

type Context = SourceContext<ConfigOf<typeof CONFIG>>;

interface SourcePartition extends PartitionName {
  readonly topicId: string;
  /** The number of partitions of its topic. */
  readonly partitionCount: number;
}

/** Copies the committed records of another cluster, each exactly once. */
export const kafkaSource: SourceConnector = defineSource({
  name: 'KafkaSource',
  version: '1',
  description: 'Copies the records of topics from another Kafka cluster, each exactly once.',
  config: CONFIG,
  defaults: () => ({
    'key.converter': 'ByteArrayConverter',
    'value.converter': 'ByteArrayConverter',
    'header.converter': 'ByteArrayConverter',
  }),
  check: (config) =>
    config['source.topics'].length === 0 && config['source.topics.regex'] === ''
      ? { 'source.topics': 'Set source.topics or source.topics.regex.' }
      : checkCluster(config),
  warnings: loginWarnings,
  foreign: OTHER_CLIENT_SETTINGS,
  tasksMax: () => Number.MAX_SAFE_INTEGER,
  isExactlyOnce: () => true,
  topics: ({ 'source.topics': names, 'topic.prefix': prefix }) => ({
    [prefix === '' ? 'source.topics' : 'topic.prefix']: names.map((name) => prefix + name),
  }),
  checkOffset,
  async *poll(context) {
    const { signal, logger } = context;
    if (signal.aborted) return;
    const client = clusterClient(context, { clientId: 'moldau-kafka-source', signal, logger });
    /** The offsets that this run has yielded. An empty one means the start of the log. */
    const offsets = new Map<string, JsonObject>();
    try {
      while (!signal.aborted) yield* copy(context, client, offsets);
    } catch (error) {
      if (!signal.aborted) throw clusterError(error);
    } finally {
      await client.close();
    }
  },
});

function checkOffset({ partition, offset }: SourceOffset): string | undefined {
  const isOffset = offset === null || (Number.isSafeInteger(offset['offset']) && Number(offset['offset']) >= 0);
  if (typeof partition['topic'] !== 'string' || !Number.isInteger(partition['partition']) || !isOffset)
    return 'The partition must be like {"topic":"orders","partition":0}, and the offset like {"offset":12}.';
  const epoch = offset?.['leaderEpoch'] ?? -1;
  return Number.isInteger(epoch) && Number(epoch) >= -1 && Number(epoch) <= INT32_MAX
    ? undefined
    : `The leaderEpoch must be a whole number from -1 to ${INT32_MAX}. Leave it out when you change the offset.`;
}

/** Copies until the partitions to copy change, or one must start again. */
async function* copy(context: Context, client: Client, offsets: Map<string, JsonObject>): AsyncGenerator<SourceBatch> {
  const all = await sourcePartitions(context, client);
  const absent = context.config['source.topics'].filter((name) => !all.some(({ topic }) => topic === name));
  if (absent.length > 0) context.logger.warn('kafka_source.topics_absent_or_not_allowed', { topics: absent });
  const note = `waiting for topics that do not exist, or that the user may not describe: ${absent.join(', ')}`;
  context.setNote(absent.length > 0 ? note : all.length === 0 ? 'waiting for a topic that matches' : undefined);
  const own = all.filter((each) => isOwn(context, each));
  const topics = new Map(own.map((each) => [each.topic, each]));
  const storedOf = ({ topic, partition }: PartitionName): JsonObject =>
    offsets.get(partitionKey({ topic, partition })) ?? context.offset({ topic, partition }) ?? {};
  const replaced = own.filter((each) => isReplaced(each, storedOf(each)));
  stopAtGaps(
    context,
    [...new Map(replaced.map((each) => [each.topic, each.topicId]))].map(([topic, topicId]) =>
      gapAt([topic, topicId], `The source topic ${topic} was deleted and created again.`),
    ),
  );
  for (const each of replaced) offsets.set(partitionKey(each), {});
  const assignments = own.map(({ topic, partition }) => ({
    topic,
    partition,
    ...startOf(storedOf({ topic, partition })),
  }));
  const histories = new Map(own.map((each) => [partitionKey(each), historyOf(client, each, storedOf(each))]));
  const history = (each: PartitionName): CopyHistory | undefined => histories.get(partitionKey(each));
  const round = new AbortController();
  const signal = AbortSignal.any([context.signal, round.signal]);
  // Its failure is thrown below. Until then it only ends the round.
  const watching = untilChanged({ ...context, signal }, client, all).then(
    () => round.abort('changed'),
    (error) => round.abort(error),
  );
  const consumer = own.length === 0 ? undefined : client.consumer({ assignments, history, signal });
  try {
    if (consumer === undefined) await watching;
    // The offset also passes the markers of transactions. Their deletion would otherwise look like a gap.
    for await (const batch of consumer?.progress() ?? []) {
      const { topic, partition, nextOffset, leaderEpoch = -1 } = batch;
      if (storedOf(batch)['offset'] === Number(nextOffset)) continue;
      const { topicId, partitionCount } = present(topics.get(topic), 'the topic of a batch');
      const { cleanOffset = 0, currentAtMs } = history(batch)?.markAt(nextOffset) ?? {};
      const mark = { cleanOffset, ...(currentAtMs !== undefined && { currentAtMs }) };
      const offset = { offset: Number(nextOffset), topicId, leaderEpoch, ...mark };
      offsets.set(partitionKey(batch), offset);
      yield {
        records: recordsOf(context, batch),
        offsets: [{ partition: { topic, partition }, offset }],
        partitionCount: context.config['keep.partitions'] ? partitionCount : undefined,
      };
    }
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    const { topic = '', partition = 0 } = error;
    const isGap = error instanceof LogTruncatedError || error.code === 'OFFSET_OUT_OF_RANGE';
    // The next round reports a topic that was created again, with the id that this gap has after a restart too.
    if (isGap && JSON.stringify(await sourcePartitions(context, client)) !== JSON.stringify(all)) return;
    if (error instanceof MissedDeletionsError) {
      const { offset = 0, topicId = '', leaderEpoch = -1 } = storedOf({ topic, partition });
      const what = `Compaction may have dropped tombstones of partition ${partition} of the source topic ${topic} before they were copied, so the copy may keep deleted keys.`;
      stopAtGaps(context, [gapAt([topic, partition, topicId, offset, 'tombstones'], what)]);
      offsets.set(partitionKey({ topic, partition }), { offset, topicId, leaderEpoch });
    } else if (error instanceof LogTruncatedError) {
      const offset = Number(error.divergentOffset);
      const { topicId } = present(topics.get(topic), 'the topic of a truncation');
      const doubt = error.isUpperBound ? ' Records before that offset may differ too, and are not copied again.' : '';
      const what = `Partition ${partition} of the source topic ${topic} has lost copied records from offset ${offset} on, as in a restore or an unclean election.${doubt}`;
      stopAtGaps(context, [
        gapAt([topic, partition, topicId, offset, storedOf({ topic, partition })['leaderEpoch']], what),
      ]);
      offsets.set(partitionKey({ topic, partition }), { offset, topicId });
    } else if (error.code === 'OFFSET_OUT_OF_RANGE') {
      const lost = await outOfRange(
        context,
        client,
        own.map((each) => ({ ...each, next: storedOf(each)['offset'] })),
        { topic, partition },
      );
      stopAtGaps(
        context,
        lost.map(({ gap }) => gap),
      );
      for (const each of lost) offsets.set(partitionKey(each), {});
    } else if (!signal.aborted) throw error;
  } finally {
    round.abort('ended');
    await consumer?.close();
    await watching;
  }
  if (round.signal.reason instanceof Error) throw round.signal.reason;
}

/** Waits until the source's partitions change. This also notices lost brokers, for which a consumer waits forever. */
async function untilChanged(context: Context, client: Client, known: readonly SourcePartition[]): Promise<void> {
  do await sleep(context.config['refresh.interval.ms'], undefined, { signal: context.signal });
  while (JSON.stringify(await sourcePartitions(context, client)) === JSON.stringify(known));
}

async function sourcePartitions({ config, signal }: Context, client: Client): Promise<SourcePartition[]> {
  const { 'source.topics': listed, 'source.topics.regex': regex, 'topic.prefix': prefix } = config;
  const pattern = compilePattern(regex);
  const isMatch = (name: string): boolean =>
    pattern.matches(name) && !name.startsWith('__') && (prefix === '' || !name.startsWith(prefix));
  const options = { signal, timeoutMs: config['request.timeout.ms'] };
  const admin = client.admin();
  const names = (await admin.listTopics(options)).filter((name) => listed.includes(name) || isMatch(name));
  const topics = names.length === 0 ? [] : await admin.describeTopics(names, options);
  return topics
    .toSorted((one, other) => (one.name < other.name ? -1 : 1))
    .flatMap(({ name, topicId, partitions }) =>
      partitions.map(({ partition }) => ({ topic: name, partition, topicId, partitionCount: partitions.length })),
    );
}

/**
 * Whether a partition belongs to this task. Other topics do not affect that, since tasks notice them at different
 * times.
 */
function isOwn({ taskId, taskCount }: Context, { topic, partition }: PartitionName): boolean {
  return (partitionOfKey(utf8Encode(topic), taskCount) + partition) % taskCount === taskId;
}

/** Returns the partition that has failed and all others that begin after their next offset, so that one error names them all. */
async function outOfRange(
  { config, signal }: Context,
  client: Client,
  partitions: readonly (SourcePartition & { readonly next: unknown })[],
  failed: PartitionName,
): Promise<(PartitionName & { readonly gap: Gap })[]> {
  const specs = partitions.map(({ topic, partition }) => ({ topic, partition, at: 'earliest' as const }));
  const listed = await client.admin().listOffsets(specs, { signal, timeoutMs: config['request.timeout.ms'] });
  const starts = new Map(listed.map((each) => [partitionKey(each), Number(each.offset)]));
  return partitions.flatMap(({ topic, partition, topicId, next }) => {
    const key = partitionKey({ topic, partition });
    const count = Number(starts.get(key)) - Number(next);
    if (!(count > 0) && key !== partitionKey(failed)) return [];
    const loss = count > 0 ? `: up to ${count} records were deleted unread` : '';
    const what = `Partition ${partition} of the source topic ${topic} no longer has the next offset to copy${loss}.`;
    return [{ topic, partition, gap: gapAt([topic, partition, topicId, next], what) }];
  });
}

function isReplaced({ topic, topicId }: SourcePartition, { topicId: before }: JsonObject): boolean {
  // The client gives the name as the id where a cluster has none, and an upgrade of that cluster can bring ids.
  return typeof before === 'string' && before !== topicId && before !== topic && !NO_TOPIC_ID.test(before);
}

function startOf({ offset, leaderEpoch }: JsonObject): Pick<Assignment, 'from' | 'leaderEpoch'> {
  return typeof offset === 'number'
    ? { from: BigInt(offset), leaderEpoch: Number(leaderEpoch ?? -1) }
    : { from: 'earliest' };
}

/** An offset without `cleanOffset` is an operator's, or older than the check. The check then begins there. */
function historyOf(client: Client, { topic, partition }: PartitionName, stored: JsonObject): CopyHistory {
  const { offset, cleanOffset, currentAtMs } = stored;
  const resume =
    typeof offset === 'number' && typeof cleanOffset === 'number'
      ? { offset: BigInt(offset), cleanOffset, currentAtMs: typeof currentAtMs === 'number' ? currentAtMs : undefined }
      : undefined;
  return new CopyHistory(client, { topic, partition, resume });
}

function recordsOf(context: Context, batch: MessageBatch<Uint8Array, Uint8Array>): SourceBatch['records'] {
  const { config } = context;
  if (!batch.messages.every(({ timestamp }) => isValidTimestamp(timestamp)))
    context.warn(
      `timestamps ${batch.topic}`,
      `Some records of the source topic ${batch.topic} have timestamps before 1970 or in nanoseconds. Their copies have none.`,
    );
  const topic = config['topic.prefix'] + batch.topic;
  const partition = config['keep.partitions'] ? batch.partition : undefined;
  return batch.messages.map(({ key, value, timestamp, headers }) => ({
    topic,
    partition,
    key,
    value,
    timestamp: isValidTimestamp(timestamp) ? timestamp : -1,
    headers,
  }));
}
