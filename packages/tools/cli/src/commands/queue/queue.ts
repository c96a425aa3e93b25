import {
  deleteQueue,
  findQueue,
  noQueue,
  planQueueDeletion,
  planQueuePurge,
  purgeQueue,
  topicsOf,
} from '@moldau/admin-plans';
import type { QueueDeclaration, QueueDescription } from '@moldau/client';
import { silentLeaders, unlessWithheld } from '@moldau/client/parts';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import { partialList } from '../../output/partial-list.ts';
import type { Column } from '../../output/table.ts';
import { noteLosses, QUEUE } from '../group/queues.ts';
import { intervalCell } from './cells.ts';

type Row = ReturnType<typeof rowOf>;

const NAME: Column<{ readonly queue: string }> = { header: 'QUEUE', value: (row) => row.queue };
const PAUSED: Column<{ readonly isPaused: boolean }> = {
  header: 'PAUSED',
  value: (row) => (row.isPaused ? 'yes' : 'no'),
};
const FACTS: readonly Column<Row>[] = [
  PAUSED,
  { header: 'ORDER', value: (row) => (row.isOrderedByKey ? 'key' : '') },
  {
    header: 'RATE-LIMIT',
    value: ({ rateLimit }) => (rateLimit ? `${rateLimit.jobs}/${intervalCell(rateLimit.windowMs)}` : ''),
  },
  { header: 'WORKERS', value: (row) => row.counts?.workers ?? '?', right: true },
  ...QUEUE.map(({ header, value }) => ({ header, value: (row: Row) => value({ queue: row.counts }), right: true })),
];
const RULES = [
  ruleColumn('RETRIES', ({ deliveries }) => deliveries && deliveries - 1),
  ruleColumn('TIMEOUT', ({ timeoutMs }) => timeoutMs && intervalCell(timeoutMs)),
  ruleColumn('ID-WINDOW', ({ idWindowMs }) => idWindowMs && intervalCell(idWindowMs)),
];

export async function listQueues(context: Context): Promise<number> {
  const { queues, errors } = await countJobs(context, 'all');
  return await context.show({
    kind: 'QueueList',
    items: queues.map((queue) => ({ ...rowOf(queue), topics: topicsOf(queue) })),
    columns: [NAME, { header: 'TOPIC', value: (row) => row.topics.join(',') }, ...FACTS],
    errors,
  });
}

export async function describeQueue(context: Context, name: string): Promise<number> {
  const { queues, errors } = await countJobs(context, [name]);
  if (queues.length === 0 && errors.length === 0) throw noQueue(name);
  const topics = queues.flatMap(({ declaredTopics }) => declaredTopics);
  const admin = await context.admin();
  const stored = topics.length === 0 ? [] : await unlessWithheld(admin.queueDeclarations(topics, context.call));
  const declaration = stored?.find((each) => each.name === name) ?? null;
  return await context.show({
    kind: 'QueuePartitionList',
    items: queues.flatMap((queue) =>
      queue.partitions.map(({ counts, ...place }) => ({ ...rowOf({ ...queue, counts }), ...place, declaration })),
    ),
    columns: [
      { header: 'TOPIC', value: (row) => row.topic },
      { header: 'PARTITION', value: (row) => row.partition, right: true },
      ...FACTS,
      ...RULES,
    ],
    errors,
  });
}

export async function pauseOrResume(context: Context, queue: string, verb: 'pause' | 'resume'): Promise<number> {
  const admin = await context.admin();
  const isPaused = verb === 'pause';
  const before = await findQueue(admin, queue, context.call);
  if (before.isPaused === isPaused) context.note(`queue ${queue} was ${isPaused ? 'paused already' : 'not paused'}`);
  if (context.options.dryRun === true) context.note('nothing was changed: --dry-run');
  else await admin[`${verb}Queue`](queue, context.call);
  return await context.show({ kind: 'QueuePauseList', items: [{ queue, isPaused }], columns: [NAME, PAUSED] });
}

/** Says what happens to the jobs, the schedules and the topic of a queue, asks, and deletes it. */
export async function confirmAndDelete(context: Context, queue: string): Promise<number> {
  const client = await context.client();
  const { state, ...plan } = await planQueueDeletion(client, queue, context.call);
  for (const effect of plan.effects) context.note(effect);
  const isConfirmed = await context.mayChange(`this deletes queue ${queue}. This cannot be undone`);
  // The question may have been open for long.
  if (isConfirmed && context.options.yes !== true) await planQueueDeletion(client, queue, context.call, state);
  const error = isConfirmed ? await deleteQueue(client.admin(), plan, context.call) : null;
  return await context.show({
    kind: 'DeletedQueueList',
    items: [{ ...plan, isDeleted: isConfirmed }],
    columns: [NAME, { header: 'DELETED', value: (row) => (row.isDeleted ? 'yes' : 'no') }],
    errors: error ? [error] : [],
  });
}

/** Says how many jobs a queue has, asks, and cancels them. */
export async function confirmAndPurge(context: Context, queue: string): Promise<number> {
  const admin = await context.admin();
  const { state, ...plan } = await planQueuePurge(admin, queue, context.call);
  for (const effect of plan.effects) context.note(effect);
  const isPurged = await context.mayChange(`this cancels the jobs of queue ${queue}. This cannot be undone`);
  if (isPurged) await purgeQueue(admin, queue, state, context.call);
  return await context.show({
    kind: 'PurgedQueueList',
    items: [{ ...plan, isPurged }],
    columns: [NAME, { header: 'PURGED', value: (row) => (row.isPurged ? 'yes' : 'no') }],
  });
}

async function countJobs(context: Context, names: readonly string[] | 'all') {
  const errors: JsonError[] = [];
  const options = partialList(context, errors);
  const queues = await (await context.admin()).describeQueues(names, options);
  const silent = queues.flatMap(({ partitions }) => partitions.filter(({ counts }) => counts === undefined));
  if (silent.length > 0) options.onPartial?.(silentLeaders(silent));
  for (const queue of queues) noteLosses(context, queue);
  return { queues, errors };
}

function ruleColumn(
  header: string,
  cell: (declaration: QueueDeclaration) => string | number | undefined,
): Column<{ readonly declaration: QueueDeclaration | null }> {
  return { header, value: ({ declaration }) => (declaration === null ? '?' : (cell(declaration) ?? '')), right: true };
}

function rowOf({ groupId, declaredTopics, isPaused, isOrderedByKey, rateLimit, counts }: QueueDescription) {
  return {
    queue: groupId,
    isDeclared: declaredTopics.length > 0,
    isPaused,
    isOrderedByKey,
    rateLimit: rateLimit ?? null,
    counts: counts ?? null,
  };
}
