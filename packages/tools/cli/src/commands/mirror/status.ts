import { type Client, MoldauError } from '@moldau/client';
import {
  describeLinks,
  isLagKnown,
  type LinkStatus,
  type MirrorLag,
  type PartitionStatus,
  topicLags,
  totalLag,
} from '@moldau/mirror';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { Column } from '../../output/table.ts';
import { noteDifferences } from './check.ts';
import { boundText, unlessUnknown } from './lower-bound.ts';
import { openTarget } from './source.ts';

/** Limit of the question for closed topics, which asks all brokers and only adds a note. */
const CLOSED_MS_MAX = 5_000;

type Shown<T extends MirrorLag> = Omit<T, 'lagRecords'> & { readonly lagRecords: number | null };

const LAG: readonly Column<Shown<MirrorLag>>[] = [
  { header: 'LAG', value: (each) => boundText(each.lagRecords, each.isLagKnown), right: true },
  { header: 'SECONDS', value: (each) => each.lagSeconds.toFixed(1), right: true },
  { header: 'SKIPPED', value: (each) => each.skippedRecords, right: true },
];

const MIRRORS: readonly Column<ReturnType<typeof mirrorRow>>[] = [
  { header: 'MIRROR', value: (each) => each.name },
  { header: 'STATE', value: (each) => each.state },
  { header: 'SOURCE', value: (each) => each.source.join() },
  { header: 'TOPICS', value: (each) => each.topics.join() },
  { header: 'THROTTLE', value: (each) => each.bytesPerSecondMax || '-', right: true },
  ...LAG,
  { header: 'PROBLEMS', value: (each) => each.problems, right: true },
];

const TOPICS: readonly Column<
  Shown<MirrorLag> & { readonly topic: string; readonly state: string; readonly partitions: number }
>[] = [
  { header: 'TOPIC', value: (each) => each.topic },
  { header: 'STATE', value: (each) => each.state },
  { header: 'PARTITIONS', value: (each) => each.partitions, right: true },
  ...LAG,
];

const PARTITIONS: readonly Column<Shown<PartitionStatus>>[] = [
  { header: 'TOPIC', value: (each) => each.topic },
  { header: 'PARTITION', value: (each) => each.partition, right: true },
  { header: 'SOURCE-END', value: (each) => (each.sourceEndOffset < 0 ? '-' : each.sourceEndOffset), right: true },
  { header: 'END', value: (each) => (each.endOffset < 0 ? '-' : each.endOffset), right: true },
  ...LAG,
];

/** Lists one mirror, or all. */
export async function listMirrors(context: Context, name?: string): Promise<number> {
  const found = await findLinks(context, name);
  return await context.show({ kind: 'MirrorList', items: found.map(mirrorRow), columns: MIRRORS });
}

export async function mirrorStatus(
  context: Context,
  name: string,
  options: { readonly partitions?: boolean },
): Promise<number> {
  const found = await findLinks(context, name);
  for (const { differences } of found) noteDifferences(context, differences);
  const errors = found.flatMap(({ problems }) =>
    problems.map(({ topic, message }) => ({
      code: 'FAILED',
      message: topic === '' ? message : `topic ${topic}: ${message}`,
      ...(topic !== '' && { name: topic }),
    })),
  );
  if (options.partitions === true) {
    const items = found.flatMap(({ partitions }) => partitions.map(shown));
    await context.show({ kind: 'MirrorPartitionList', items, columns: PARTITIONS, errors });
  } else await context.show({ kind: 'MirrorTopicList', items: found.flatMap(topicRows), columns: TOPICS, errors });
  return errors.length === 0 ? EXIT.done : EXIT.no;
}

async function findLinks(context: Context, name: string | undefined): Promise<LinkStatus[]> {
  const target = await openTarget(context);
  const found = await describeLinks(target, name, context.call).catch(async (error: unknown) => {
    if (error instanceof MoldauError && error.code === 'RESOURCE_NOT_FOUND') await noteClosed(context, target);
    throw error;
  });
  if (found.length === 0) await noteClosed(context, target);
  for (const status of found) {
    const { link, takeover, isFailingOver, partitions, pointSeconds } = status;
    if (isFailingOver)
      context.note(`${link.name}: a failover is under way; if its command is gone, a copier goes on with it`);
    if (takeover !== undefined) context.note(takeover);
    if (pointSeconds !== undefined)
      context.note(`${link.name}: the consistent point of its transactions is ${pointSeconds.toFixed(1)} s old`);
    if (partitions.length === 0 || isLagKnown(status)) continue;
    context.note(
      link.state === 'failed-over'
        ? `${link.name}: the lag is that of the copier's last report before the failover, and does not change`
        : `${link.name}: the lag may be larger, because the end of the source is not known now`,
    );
  }
  return found;
}

/** An old source has no mirror of its own before its first failback. Only its brokers know of the failover. */
async function noteClosed(context: Context, cluster: Client): Promise<void> {
  const call = { ...context.call, timeoutMs: Math.min(context.call.timeoutMs, CLOSED_MS_MAX) };
  try {
    const { notes } = await cluster.admin().diagnose({}, call);
    for (const { kind, summary, nextStep } of notes)
      if (kind === 'source-closed') context.note(`${summary}; ${nextStep}`);
  } catch (error) {
    if (!(error instanceof MoldauError) || error.code === 'ABORTED') throw error;
    context.note(`it is not known whether a failover has closed topics here: ${error.message}`);
  }
}

function shown<T extends MirrorLag>(lag: T): Shown<T> {
  return { ...lag, lagRecords: unlessUnknown(lag.lagRecords, lag.isLagKnown) };
}

function mirrorRow(status: LinkStatus) {
  const { link, isCopierRunning, partitions, problems, pointSeconds = null } = status;
  const lag = shown({ ...totalLag(partitions), isLagKnown: isLagKnown(status) });
  const { name, state, sourceAddresses: source, sourceClusterId, topics, groups, copiesAcls, bytesPerSecondMax } = link;
  const settings = { source, sourceClusterId, topics, groups, copiesAcls, bytesPerSecondMax };
  const { excludedTopics, excludedGroups, movedGroups, copiesQuotas } = link;
  const scope = { excludedTopics, excludedGroups, movedGroups, copiesQuotas };
  return { name, state, ...settings, ...scope, isCopierRunning, ...lag, pointSeconds, problems: problems.length };
}

function topicRows({ link, partitions, problems, wholeTopics }: LinkStatus) {
  const troubled = new Set(problems.map(({ topic }) => topic));
  const lags = new Map(topicLags(partitions).map((lag) => [lag.topic, { state: link.state, ...lag }]));
  for (const { topic, endOffsets } of link.failoverPoints)
    lags.set(topic, {
      topic,
      partitions: endOffsets.length,
      ...totalLag([]),
      isLagKnown: wholeTopics.has(topic),
      ...lags.get(topic),
      state: 'failed-over',
    });
  return [...lags.values()].map((row) => ({ ...shown(row), state: troubled.has(row.topic) ? 'problem' : row.state }));
}
