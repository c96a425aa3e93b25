import { counted } from '@moldau/base';
import {
  type ApplicationDescription,
  type ApplicationTopic,
  acceptState,
  applicationLag,
  applicationProgress,
  describeApplication,
  listApplicationIds,
  offsetsToAccept,
  planReset,
  resetApplication,
  type TopicProgress,
} from '@moldau/streams';
import { CliError, EXIT, explain } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';

type Summary = ReturnType<typeof summaryOf>;

const SUMMARY: readonly Column<Summary>[] = [
  { header: 'APPLICATION', value: (row) => row.applicationId },
  { header: 'STATE', value: (row) => row.state },
  { header: 'INSTANCES', value: (row) => row.instanceCount, right: true },
  { header: 'STORES', value: (row) => row.storeCount, right: true },
  { header: 'LAG', value: (row) => row.lag ?? '?', right: true },
];

export async function listStreams(context: Context): Promise<number> {
  const client = await context.client();
  const items: Summary[] = [];
  const errors: JsonError[] = [];
  for (const name of await listApplicationIds(client, context.call)) {
    try {
      const application = await describeApplication(client, name, context.call);
      if (application === undefined)
        context.note(`skipped ${name}-topology: it has no manifest that this version reads`);
      else items.push(summaryOf(application));
    } catch (error) {
      const explained = explain(error);
      if (!explained?.code.endsWith('_AUTHORIZATION_FAILED')) throw error;
      errors.push({ name, code: explained.code, message: explained.message, hint: explained.hint });
    }
  }
  return await context.show({ kind: 'ApplicationList', items, columns: SUMMARY, errors });
}

/** `lag` and `timeMs` are null if they are unknown, and for the topics that the group does not read. */
interface TopicRow extends ApplicationTopic, Pick<TopicProgress, 'dropped' | 'missedDeletionsAtMs'> {
  readonly lag: bigint | null;
  readonly timeMs: number | null;
}

const TOPIC: readonly Column<TopicRow>[] = [
  { header: 'TOPIC', value: (row) => row.topic },
  { header: 'KIND', value: (row) => row.kind },
  { header: 'PARTITIONS', value: (row) => row.partitionCount, right: true },
  { header: 'LAG', value: (row) => row.lag ?? (isRead(row) ? '?' : '-'), right: true },
  { header: 'STORE', value: (row) => row.store },
  { header: 'LAYOUT', value: (row) => row.layout },
];

/** Shown if a topic has one of them. */
const PROGRESS: readonly Column<TopicRow>[] = [
  { header: 'TIME', value: ({ timeMs }) => (timeMs === null ? '' : timeText(timeMs)) },
  {
    header: 'DROPPED',
    value: (row) =>
      Object.entries(row.dropped)
        .map(([reason, count]) => `${reason}=${count}`)
        .join(),
  },
  { header: 'MISSED-DELETIONS', value: ({ missedDeletionsAtMs: atMs }) => (atMs === undefined ? '' : timeText(atMs)) },
];

export async function describeStreams(context: Context, id: string): Promise<number> {
  const application = await find(context, id);
  const { state, instanceCount } = summaryOf(application);
  const hosts = application.group?.members.map(({ clientId, host }) => `; ${clientId} on ${host}`) ?? [];
  context.note(`${id}: ${state}, ${counted(instanceCount, 'instance')}${hosts.join('')}`);
  const items = application.topics.map((topic) => {
    const { timeMs = null, ...losses } = applicationProgress(application, topic.topic);
    return { applicationId: id, ...topic, lag: applicationLag(application, topic.topic) ?? null, timeMs, ...losses };
  });
  const columns = [...TOPIC, ...PROGRESS.filter(({ value }) => items.some((item) => value(item) !== ''))];
  return await context.show({ kind: 'ApplicationTopicList', items, columns });
}

interface Deleted {
  readonly kind: 'group' | ApplicationTopic['kind'];
  readonly name: string;
}

const DELETED: readonly Column<Deleted>[] = [
  { header: 'DELETED', value: (row) => row.name },
  { header: 'KIND', value: (row) => row.kind },
];

export async function resetStreams(
  context: Context,
  id: string,
  { acceptLoss = false }: { readonly acceptLoss?: boolean },
): Promise<number> {
  const client = await context.client();
  const application = await findStopped(context, id);
  const plan = await planReset(client, application, context.call);
  const lost = plan.losses.map(({ message }) => message).join('; ');
  if (lost !== '' && !acceptLoss) {
    throw new CliError('FAILED', `a reset of ${id} would lose state: ${lost}`, {
      exitCode: EXIT.no,
      hint: 'nothing was deleted; repeat it with --accept-loss if the remaining records are enough',
    });
  }
  if (lost !== '') context.note(lost);
  for (const topic of plan.kept) context.note(`${topic} stays: it is not certain that it belongs to ${id} alone`);
  const items: Deleted[] = plan.topics.map(({ topic, kind }) => ({ kind, name: topic }));
  const topics = items.map(({ name }) => name).join(', ');
  const what = `this deletes the group ${id} with its committed offsets, and ${topics} with all state in them`;
  if (application.group !== undefined) items.unshift({ kind: 'group', name: id });
  const shown = { kind: 'ApplicationResetList', columns: DELETED };
  if (context.options.dryRun === true) {
    context.note(`${what}: --dry-run, nothing was deleted`);
    return await context.show({ ...shown, items: [] });
  }
  await context.confirm(
    `${what}. This cannot be undone: the application rebuilds its state from the records that its sources still have`,
    { text: id, what: 'the id of the application' },
  );
  try {
    await resetApplication(client, plan, { ...context.call, acceptLoss });
  } catch (error) {
    context.note(`the reset is not complete: repeat it before ${id} starts again`);
    throw error;
  }
  await context.show({ ...shown, items });
  return plan.kept.length > 0 ? EXIT.incomplete : EXIT.done;
}

const ACCEPTED: readonly Column<{ topic: string; partition: number; offset: bigint }>[] = [
  { header: 'TOPIC', value: (row) => row.topic },
  { header: 'PARTITION', value: (row) => row.partition, right: true },
  { header: 'OFFSET', value: (row) => row.offset, right: true },
];

export async function acceptStreams(context: Context, id: string): Promise<number> {
  const application = await findStopped(context, id);
  const items = offsetsToAccept(application).map(({ topic, partition, offset }) => ({ topic, partition, offset }));
  const what = `this lets ${id} go on at its committed offsets, with state that may lack records, count some twice, or keep deleted rows`;
  if (context.options.dryRun === true) context.note(`${what}: --dry-run, nothing was changed`);
  else {
    await context.confirm(what);
    await acceptState(await context.client(), application, context.call);
  }
  return await context.show({ kind: 'ApplicationOffsetList', items, columns: ACCEPTED });
}

async function findStopped(context: Context, id: string): Promise<ApplicationDescription> {
  const application = await find(context, id);
  const { instanceCount } = summaryOf(application);
  if (instanceCount === 0) return application;
  throw new CliError('NON_EMPTY_GROUP', `application ${id} still runs, with ${counted(instanceCount, 'instance')}`, {
    exitCode: EXIT.someFailed,
    hint: `stop them; npx moldau streams describe ${id} shows them, a killed one until its session ends`,
  });
}

async function find(context: Context, id: string): Promise<ApplicationDescription> {
  const application = await describeApplication(await context.client(), id, context.call);
  if (application !== undefined) return application;
  const message = `there is no application ${id}: the topic ${id}-topology has no manifest that this version reads`;
  throw new CliError('FAILED', message, { exitCode: EXIT.someFailed, hint: 'list them with npx moldau streams list' });
}

function summaryOf(application: ApplicationDescription) {
  const { applicationId, group, topics } = application;
  return {
    applicationId,
    state: group?.state ?? 'Empty',
    instanceCount: group?.members.length ?? 0,
    storeCount: topics.filter(({ kind }) => kind === 'changelog').length,
    lag: applicationLag(application) ?? null,
  };
}

function isRead({ kind }: ApplicationTopic): boolean {
  return kind === 'source' || kind === 'repartition';
}
