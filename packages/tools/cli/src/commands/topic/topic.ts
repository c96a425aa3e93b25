import { addPartitions, deletePlannedTopics, planTopicDeletion } from '@moldau/admin-plans';
import { printable } from '@moldau/base';
import type { Admin, TopicDescription } from '@moldau/client';
import { idleTopicConfigs } from '@moldau/settings';
import { EXIT } from '../../cli-error.ts';
import { type Context, itemErrors, type PartialOutcome } from '../../context.ts';
import type { InternalOptions } from '../../input/allow-internal.ts';
import { uniqueSettings } from '../../input/settings.ts';
import type { JsonError } from '../../output/json.ts';
import type { Column } from '../../output/table.ts';
import { checkNotOwned } from '../../partitions/owned-state.ts';
import { partitionOffsets } from '../../partitions/partition-offsets.ts';
import { ignoredConfigs } from './ignored-configs.ts';

export interface CreateOptions {
  readonly partitions?: number;
  readonly replicationFactor?: number;
  readonly config?: readonly string[];
}

interface TopicRow {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: number;
  readonly replicationFactor: number;
}

const NAME: Column<{ readonly name: string }> = { header: 'NAME', value: (topic) => topic.name };
/** Some managed services do not tell a count. */
const known = (count: number): number | string => (count > 0 ? count : '?');
const CREATED: readonly Column<TopicRow>[] = [
  NAME,
  { header: 'PARTITIONS', value: (topic) => known(topic.partitions), right: true },
  { header: 'REPLICAS', value: (topic) => known(topic.replicationFactor), right: true },
  { header: 'ID', value: (topic) => topic.topicId },
];

export async function createTopics(
  context: Context,
  names: readonly string[],
  options: CreateOptions,
): Promise<number> {
  const { partitions, replicationFactor, config = [] } = options;
  const configs = Object.fromEntries(uniqueSettings(config));
  const admin = await context.admin();
  const wanted = names.map((name) => ({ name, partitions, replicationFactor, configs }));
  const validateOnly = context.options.dryRun ?? false;
  try {
    const items = await admin.createTopics(wanted, { ...context.call, validateOnly });
    for (const line of idleTopicConfigs((name) => configs[name])) context.note(line);
    const errors = validateOnly ? [] : await Promise.all(items.map((topic) => ignoredConfigs(context, topic, configs)));
    return await context.show({ kind: 'CreatedTopicList', items, columns: CREATED, errors: errors.flat() });
  } catch (error) {
    const { done, errors } = partialOf(error);
    const items = done.map((name) => ({ name }));
    return await context.show({ kind: 'CreatedTopicList', items, columns: [NAME], errors });
  } finally {
    if (validateOnly) context.note('nothing was created: --dry-run');
  }
}

interface ListedTopic extends TopicRow {
  readonly underReplicated: number;
  readonly offline: number;
}

export async function listTopics(context: Context): Promise<number> {
  const topics = await (await context.admin()).describeTopics([], context.call);
  const items = topics
    .map((topic): ListedTopic => {
      const { name, topicId, partitions } = topic;
      return {
        name,
        topicId,
        partitions: partitions.length,
        replicationFactor: partitions[0]?.replicas.length ?? 0,
        underReplicated: partitions.filter(({ isr, replicas }) => isr.length < replicas.length).length,
        offline: partitions.filter(({ leaderId }) => leaderId < 0).length,
      };
    })
    .sort((left, right) => (left.name < right.name ? -1 : 1));
  const columns: readonly Column<ListedTopic>[] = [
    ...CREATED.slice(0, 3),
    {
      header: 'UNDER-REPLICATED',
      value: (topic) => (topic.replicationFactor > 0 ? topic.underReplicated : '?'),
      right: true,
    },
    { header: 'OFFLINE', value: (topic) => topic.offline, right: true },
  ];
  return await context.show({ kind: 'TopicList', items, columns });
}

interface PartitionRow {
  readonly topic: string;
  readonly partition: number;
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly elr: readonly number[];
  /** null: the leader did not answer. */
  readonly startOffset: bigint | null;
  readonly endOffset: bigint | null;
  readonly keyIndex: string | undefined;
}

const PARTITION: readonly Column<PartitionRow>[] = [
  { header: 'TOPIC', value: (row) => row.topic },
  { header: 'PARTITION', value: (row) => row.partition, right: true },
  { header: 'LEADER', value: (row) => (row.leaderId < 0 ? 'none' : row.leaderId), right: true },
  { header: 'EPOCH', value: (row) => row.leaderEpoch, right: true },
  { header: 'REPLICAS', value: (row) => row.replicas.join(',') },
  { header: 'ISR', value: (row) => row.isr.join(',') },
  { header: 'ELR', value: (row) => row.elr.join(',') },
  { header: 'START', value: (row) => row.startOffset ?? '?', right: true },
  { header: 'END', value: (row) => row.endOffset ?? '?', right: true },
];
const KEY_INDEX: Column<PartitionRow> = { header: 'KEY-INDEX', value: (row) => row.keyIndex ?? '' };

export async function describeTopics(context: Context, names: readonly string[]): Promise<number> {
  const admin = await context.admin();
  const { topics, errors } = await describeEach(context, admin, names);
  const offsets = await partitionOffsets(context, admin, topics);
  const indexes = await keyIndexes(context, topics);
  const items = topics.flatMap(({ name, topicId, partitions }) =>
    partitions.map((each) => {
      const key = `${name}/${each.partition}`;
      const [startOffset, endOffset] = [offsets.get(`${key}/earliest`) ?? null, offsets.get(`${key}/latest`) ?? null];
      return { topic: name, topicId, ...each, startOffset, endOffset, keyIndex: indexes.get(name) };
    }),
  );
  const columns = indexes.size === 0 ? PARTITION : [...PARTITION, KEY_INDEX];
  const code = await context.show({ kind: 'PartitionList', items, columns, errors });
  const isSilent = items.some(({ leaderId, endOffset }) => leaderId >= 0 && endOffset === null);
  return code === EXIT.done && isSilent ? EXIT.incomplete : code;
}

/** Returns the `key.index` of the topics that have one, as far as the user may see their configs. */
async function keyIndexes(context: Context, topics: readonly TopicDescription[]): Promise<ReadonlyMap<string, string>> {
  const { describedConfigs } = await import('@moldau/client/parts');
  const client = await context.client();
  const indexes = new Map<string, string>();
  for (const { name } of topics) {
    const keyIndex = (await describedConfigs(client, name, context.call))?.['key.index'] ?? 'none';
    if (keyIndex !== 'none') indexes.set(name, keyIndex);
  }
  return indexes;
}

export async function growTopic(context: Context, name: string, partitions: number): Promise<number> {
  const admin = await context.admin();
  const validateOnly = context.options.dryRun ?? false;
  for (const effect of await addPartitions(admin, { name, partitions }, { ...context.call, validateOnly }))
    context.note(effect);
  if (validateOnly) context.note('nothing was changed: --dry-run');
  const columns = [NAME, { header: 'PARTITIONS', value: (row: { partitions: number }) => row.partitions, right: true }];
  return await context.show({ kind: 'GrownTopicList', items: [{ name, partitions }], columns });
}

export async function deleteTopics(
  context: Context,
  names: readonly string[],
  options: InternalOptions,
): Promise<number> {
  await checkNotOwned(context, 'topic', names, options);
  const kind = 'DeletedTopicList';
  const admin = await context.admin();
  const { topics, errors } = await describeEach(context, admin, names);
  const found = topics.map(({ name }) => name);
  if (found.length === 0) return await context.show({ kind, items: [], columns: [NAME], errors });
  const plan = await planTopicDeletion(admin, topics, context.call);
  const isAsked = context.options.yes !== true && context.options.dryRun !== true;
  for (const line of plan.undoing) {
    // It belongs to the question, which -q does not hide.
    if (isAsked) context.io.stderr.write(`${printable(line)}\n`);
    else context.note(line);
  }
  if (context.options.dryRun === true) {
    context.note(`${plan.loss}: --dry-run, nothing was deleted`);
    return await context.show({ kind, items: [], columns: [NAME], errors });
  }
  const typed = { text: String(found.length), what: 'the number of topics' };
  await context.confirm(plan.loss, found.length > 1 ? typed : undefined);
  try {
    await deletePlannedTopics(admin, plan.topics, context.call);
    return await context.show({ kind, items: found.map((name) => ({ name })), columns: [NAME], errors });
  } catch (error) {
    const partial = partialOf(error);
    const items = partial.done.map((name) => ({ name }));
    return await context.show({ kind, items, columns: [NAME], errors: [...errors, ...partial.errors] });
  }
}

/**
 * Returns the existing topics, and an error for each other name.
 *
 * @throws an error that concerns the whole request
 */
async function describeEach(
  context: Context,
  admin: Admin,
  names: readonly string[],
): Promise<{ readonly topics: readonly TopicDescription[]; readonly errors: readonly JsonError[] }> {
  try {
    return { topics: await admin.describeTopics(names, context.call), errors: [] };
  } catch (error) {
    const { done, errors } = partialOf(error);
    // An empty list would return all topics.
    return { topics: done.length === 0 ? [] : await admin.describeTopics(done, context.call), errors };
  }
}

/** @throws an error that concerns the whole request */
function partialOf(error: unknown): PartialOutcome {
  const partial = itemErrors(error);
  if (partial === undefined) throw error;
  return partial;
}
