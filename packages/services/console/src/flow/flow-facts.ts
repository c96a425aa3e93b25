/**
 * Reads from the cluster what the flow graph needs. A part that cannot be read is reported as a gap, and the rest is
 * still returned.
 */
import { getOrCreate, type SeriesMeasure, type SeriesScope } from '@moldau/base';
import type { Admin, Client, GroupDescription, QueueDescription, Report } from '@moldau/client';
import { type Gaps, plumbingTopics, queueConfigs, resentGroupOf } from '@moldau/gateway';

/** How long a producer stays in the flow graph after its last record. */
const PRODUCER_KEPT_MS = 600_000;
const ROWS = ['nodes', 'edges'];

/** The latest records per second, by the name of what is measured and then by topic; null if unknown. */
type Rates = ReadonlyMap<string, ReadonlyMap<string, number | null>>;

export interface ApplicationFacts {
  readonly reports: readonly Report[];
  readonly groups: readonly GroupDescription[];
  readonly consumed: Rates;
  readonly produced: Rates;
  /** The records per second that all writers together write to each topic. */
  readonly received: Rates;
}

export interface ClusterFacts extends ApplicationFacts {
  readonly topics: readonly string[];
  readonly plumbing: ReadonlySet<string>;
  readonly queues: readonly (QueueDescription & { readonly deadLetterTopic: string | undefined })[];
  readonly done: Rates;
}

export async function clusterFacts(client: Client, topics: readonly string[], gaps: Gaps): Promise<ClusterFacts> {
  const admin = client.admin();
  const [facts, plumbing, queues, done] = await Promise.all([
    applicationFacts(admin, undefined, gaps),
    plumbingTopics(client, topics, gaps),
    readQueues(admin, gaps),
    readRates(admin, 'queue', 'done', gaps),
  ]);
  return { ...facts, topics, plumbing, queues, done };
}

/**
 * Reads the reports, groups and rates that the graph of an application needs.
 * @param groupId undefined for all groups
 */
export async function applicationFacts(
  admin: Admin,
  groupId: string | undefined,
  gaps: Gaps,
): Promise<ApplicationFacts> {
  const [reports, groups, consumed, produced, received] = await Promise.all([
    readReports(admin, gaps),
    readGroups(admin, groupId, gaps),
    readRates(admin, 'group', 'consumed', gaps),
    readRates(admin, 'producer', 'recordsIn', gaps),
    readRates(admin, 'topic', 'recordsIn', gaps),
  ]);
  return { reports, groups, consumed, produced, received };
}

async function readReports(admin: Admin, gaps: Gaps): Promise<readonly Report[]> {
  const part = 'connectors, topologies and mirrors';
  const list = await gaps.optional(part, admin.describeReports(gaps.call), ROWS);
  if (list?.gap !== undefined) gaps.add(`some ${part}`, { code: 'INCOMPLETE', message: list.gap }, ROWS);
  return list?.reports ?? [];
}

async function readGroups(admin: Admin, groupId: string | undefined, gaps: Gaps): Promise<readonly GroupDescription[]> {
  const figures = ['lag', 'lag_seconds'];
  const lacks = [...ROWS, ...figures];
  const options = { ...gaps.partial('some groups', lacks), lagSeconds: true };
  const describing = admin.describeGroups(groupId === undefined ? 'all' : [groupId], options);
  const { groups = [], failures = [] } = (await gaps.optional('groups', describing, lacks)) ?? {};
  for (const { error } of failures) if (error.code !== 'GROUP_ID_NOT_FOUND') gaps.add('some groups', error, lacks);
  if (groups.some(({ partitions }) => partitions.some(({ endOffset }) => endOffset === undefined)))
    gaps.add('some lag', { code: 'INCOMPLETE', message: 'the leader of a partition does not answer' }, figures);
  return groups.filter((group) => group.groupId !== resentGroupOf(group.partitions[0]?.topic ?? ''));
}

async function readQueues(admin: Admin, gaps: Gaps): Promise<ClusterFacts['queues']> {
  const describing = admin.describeQueues('all', gaps.partial('some queues', ROWS));
  const queues = (await gaps.optional('queues', describing, ROWS)) ?? [];
  const ids = queues.map(({ groupId }) => groupId);
  const configs = await gaps.optional('dead-letter topics', queueConfigs({ admin, call: gaps.call }, ids), ['edges']);
  return queues.map((queue, at) => ({ ...queue, deadLetterTopic: configs?.[at]?.letterTopic ?? undefined }));
}

async function readRates(admin: Admin, scope: SeriesScope, measure: SeriesMeasure, gaps: Gaps): Promise<Rates> {
  const isProducer = scope === 'producer';
  const [part, lacks] = isProducer ? ['producers', [...ROWS, 'rate']] : ['rates', ['rate']];
  const span = isProducer ? { sinceMs: Date.now() - PRODUCER_KEPT_MS } : { steps: 1 };
  const set = await gaps.optional(
    part,
    admin.describeSeries({ scope, measures: [measure], ...span }, gaps.call),
    lacks,
  );
  if (set?.steps === 0) gaps.add(part, { code: 'INCOMPLETE', message: 'the brokers have not measured them yet' });
  if (set?.hasDropped)
    gaps.add(`further ${part}`, { code: 'TOO_MANY', message: 'there are more than the brokers keep' });
  for (const { nodeId, reason } of set?.missing ?? [])
    gaps.add('some rates', { code: 'INCOMPLETE', message: `broker ${nodeId} has not sent its figures: ${reason}` }, [
      'rate',
    ]);
  const rates = new Map<string, Map<string, number | null>>();
  for (const { name, topic, values, atLeast } of set?.series ?? []) {
    if (isProducer && ![...values, ...atLeast.values()].some(Boolean)) continue;
    getOrCreate(rates, name, () => new Map()).set(topic, values.at(-1) ?? null);
  }
  return rates;
}
