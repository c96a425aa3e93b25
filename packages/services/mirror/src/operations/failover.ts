import { type Client, MoldauError } from '@moldau/client';
import { partitionKey, partsOf } from '@moldau/client/parts';
import type { FailoverPoint, MirrorLink } from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../cluster/call.ts';
import { hasFullMirrors } from '../cluster/level.ts';
import { isWorking, selectsTopic } from '../cluster/link-scope.ts';
import { inSource, listCopies, type Topic } from '../cluster/topics.ts';
import { type RecoveryPoint, recoveryPoints } from '../compare/recovery-points.ts';
import { restoreOldCopies } from '../history/old-copies.ts';
import { LinkStore } from '../link/link-store.ts';
import { reserveSchemaIds, SCHEMAS_TOPIC } from '../sync/schema-ids.ts';
import { importsSchemas } from '../sync/schema-sync.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';
import { type HandoverOptions, handOver, problemText } from './handover.ts';
import { finalEnds, promoteTopic, stopTopics } from './promotion.ts';
import { statusOf } from './status.ts';
import { resolveStep, type Step } from './step.ts';
import { announceTakeover, failoverGeneration } from './takeover.ts';

export type FailoverOptions = HandoverOptions &
  Omit<Clusters, 'source'> &
  (
    | { readonly isForced: false; readonly source: Client }
    | { readonly isForced: true; readonly source: Client | undefined }
  );

/**
 * Makes the copies of a link writable, or those of one step. A failover that was interrupted continues when it is run again.
 *
 * @throws MoldauError
 */
export async function failOver(options: FailoverOptions, call: Call): Promise<RecoveryPoint[]> {
  const { name, target } = options;
  await using store = await LinkStore.open(target, call);
  const step = options.step && (await resolveStep(target, store.link(name), options.step, call));
  const announces = step === undefined && (await hasFullMirrors(target, call));
  const isHandedOver = !options.isForced && isWorking(store.link(name));
  if (isHandedOver) await handOver(options, store, { ...options, step }, call);
  await store.refresh(call);
  const wallMs = partsOf(target).ports.clock.wallMs();
  const { partitions: reported } = statusOf(store, name, wallMs);
  if (options.isForced && isWorking(store.link(name))) warnOfLosses(store, options);
  const whole = (old: MirrorLink): Partial<MirrorLink> => ({
    state: 'failing-over',
    ...(announces && { generation: failoverGeneration(old, wallMs) }),
  });
  const link = await store.updateLink(name, (old) => (step ? begun(old, step) : whole(old)), call);

  const named = new Set(step?.topics);
  const moves = (topic: string): boolean => step === undefined || named.has(topic);
  const copies = (await listCopies(target, link, call)).filter((copy) => moves(copy.name));
  await stopTopics(target, copies, call);
  // No copier can empty a stopped copy, so the store now names all that are partial.
  await store.refresh(call);
  const pointed = new Set(link.failoverPoints.map(({ topicId }) => topicId));
  const failures: string[] = [];
  const aborted = new Map<string, number>();
  const found: FailoverPoint[] = [];
  const stopped = await eachTopic(copies, { failures, call }, async (copy) => {
    if (!pointed.has(copy.topicId)) await restoreOldCopies({ ...options, store }, copy, call);
    const ends = await finalEnds(target, copy, call);
    const { name: topic, topicId } = copy;
    for (const [partition, end] of ends.entries())
      aborted.set(partitionKey({ topic, partition }), end.openTransactions);
    found.push({ topic, topicId, sourceTopicId: inSource(copy).topicId, endOffsets: ends.map((it) => it.endOffset) });
  });
  const { failoverPoints } = await store.updateLink(name, (old) => withPoints(old, found), call);

  const [recovery] = await Promise.all([
    recoveryPoints(
      options,
      {
        points: failoverPoints.filter(({ topic }) => moves(topic) && selectsTopic(link, topic)),
        moves,
        reported,
        aborted,
        stored: { name, store },
        isCompared: isHandedOver,
      },
      call,
    ),
    eachTopic(stopped, { failures, call }, async (copy) => {
      if (!isHandedOver) await reserveSchemaIds({ target, store, name }, copy, call);
      await promoteTopic(target, copy, call);
    }),
  ]);
  if (recovery.some(({ divergesAt }) => divergesAt !== undefined))
    await store.updateLink(name, (old) => withDivergences(old, recovery), call);
  if (failures.length > 0) throw unfinishedError(link, failures);
  const ended = ({ state, movingTopics }: MirrorLink): Partial<MirrorLink> => ({
    state: step ? state : 'failed-over',
    movingTopics: movingTopics.filter((topic) => !moves(topic)),
  });
  await store.updateLink(name, ended, call);
  if (announces) await announceTakeover(options, store, call);
  if (step === undefined)
    for (const sync of STATE_SYNCS) await sync.finish?.(options, { ...options, link, store }, call);
  return recovery;
}

/** Names what a forced failover may lose besides the records in its table. */
function warnOfLosses(store: LinkStore, { name, note }: HandoverOptions): void {
  const { problems = [], topics = [] } = store.progress(name) ?? {};
  for (const problem of problems) note(`the copier has last reported: ${problemText(problem)}`);
  if (importsSchemas(store.link(name)) || topics.some(({ topic }) => topic === SCHEMAS_TOPIC))
    note(
      'the newest schemas of the source may be missing. Records that name them cannot be decoded here, until you import them',
    );
}

function begun({ movingTopics, movedGroups }: MirrorLink, step: Step): Partial<MirrorLink> {
  return {
    movingTopics: [...new Set([...movingTopics, ...step.topics])],
    movedGroups: [...new Set([...movedGroups, ...step.groups])],
  };
}

/** A stored point stays: the attempt that stored it may have appended markers since. */
function withPoints({ failoverPoints }: MirrorLink, found: readonly FailoverPoint[]): Partial<MirrorLink> {
  const points = new Map([...found, ...failoverPoints].map((point) => [point.topicId, point]));
  return { failoverPoints: [...points.values()].sort((left, right) => (left.topic < right.topic ? -1 : 1)) };
}

/** A failback must save the source's records from these offsets on. */
function withDivergences({ divergences }: MirrorLink, points: readonly RecoveryPoint[]): Partial<MirrorLink> {
  const found = points.flatMap(({ topic, partition, divergesAt: offset }) =>
    offset === undefined ? [] : { topic, partition, offset },
  );
  return { divergences: [...new Map([...divergences, ...found].map((each) => [partitionKey(each), each])).values()] };
}

/** Returns the topics that succeeded. A partition without a leader must not keep other topics read-only. */
async function eachTopic<T extends Topic>(
  topics: readonly T[],
  { failures, call }: { readonly failures: string[]; readonly call: Call },
  work: (topic: T) => Promise<void>,
): Promise<T[]> {
  const done = await mapConcurrently(topics, async (topic) => {
    try {
      await work(topic);
      return [topic];
    } catch (error) {
      failures.push(`${topic.name}: ${failureOf(error, call.signal).message}`);
      return [];
    }
  });
  return done.flat();
}

function unfinishedError({ name }: MirrorLink, failures: readonly string[]): MoldauError {
  const message = `the failover of ${name} has not ended for ${failures.length} of its topics (${failures[0]}); the others are writable. Run it again`;
  return new MoldauError('REQUEST_TIMED_OUT', message);
}
