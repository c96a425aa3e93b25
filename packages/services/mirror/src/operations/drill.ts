import { concatBytes, present } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { partitionKey, partsOf } from '@moldau/client/parts';
import type { MirroredResult } from '@moldau/proto';
import { type Call, mapConcurrently, withDeadline } from '../cluster/call.ts';
import { appendMirrored, type CopyPartition, describeMirrored } from '../cluster/mirror-calls.ts';
import { readRange } from '../cluster/read-range.ts';
import { inSource, listCopies, listTopics, partitionsOf, type Topic } from '../cluster/topics.ts';
import { type RecoveryPoint, recoveryPoints } from '../compare/recovery-points.ts';
import { CutBack, NOT_CUT } from '../failover/cut-back.ts';
import { finalEnds, promoteTopic, stopTopics } from '../failover/promotion.ts';
import { LinkStore } from '../link/link-store.ts';
import { overtakenError } from '../link/mirror-control.ts';
import { readPoint } from '../point/point-calls.ts';
import { copyConfigs } from '../sync/topics/topic-plan.ts';
import { statusOf } from './status.ts';

/** Number of last offsets that a drill copies to its stand-in topic, as far as one read returns them. */
const TAIL_OFFSETS = 100;
/** All drills of a mirror use the same names for their stand-ins. */
const COLLISION_CODES: readonly string[] = ['TOPIC_ALREADY_EXISTS', 'UNKNOWN_TOPIC_OR_PARTITION', 'UNKNOWN_TOPIC_ID'];

export interface Drill {
  /** What a forced failover at `startedMs` would have kept. */
  readonly points: readonly RecoveryPoint[];
  /** Unix ms. */
  readonly startedMs: number;
  /** Time from the start of the stand-ins' failover until each of their partitions had acknowledged a producer. */
  readonly recoveryMs: number;
}

/**
 * Tries a forced failover without changing the link or its copies. Topics cannot be forked, so each copy gets a temporary
 * stand-in with as many partitions and its last batches. The stand-ins are failed over, written to, and deleted.
 *
 * @throws MoldauError
 */
export async function drill(
  clusters: { readonly source: Client | undefined; readonly target: Client },
  name: string,
  call: Call,
): Promise<Drill> {
  const { target } = clusters;
  const { clock } = partsOf(target).ports;
  const store = await LinkStore.open(target, call);
  const link = store.link(name);
  const copies = await listCopies(target, link, call);
  if (copies.length === 0) throw new MoldauError('POLICY_VIOLATION', `mirror ${name} has no copies to fail over`);
  await store.refresh(call);
  const startedMs = clock.wallMs();
  const { partitions: reported } = statusOf(store, name, startedMs);
  const partitions = copies.flatMap(partitionsOf);
  const ends = new Map(
    await mapConcurrently(
      partitions,
      async (at) => [partitionKey(at), await describeMirrored(target, at, call)] as const,
    ),
  );
  // A failover appends markers, which would count as copied offsets.
  const [stopped] = [...ends].find(([, { state }]) => state !== 'mirroring') ?? [];
  if (stopped !== undefined) {
    const message = `${stopped} is in the middle of a failover, a failback or a repair: see moldau mirror status ${name}`;
    throw new MoldauError('POLICY_VIOLATION', message);
  }
  const endOf = (at: CopyPartition): MirroredResult => present(ends.get(partitionKey(at)), 'the end of a copy');
  const cutBack = CutBack.of(await readPoint(target, link, call), { store, name });
  const preview = await cutBack?.preview({ target, store, name }, copies, call);
  const aborted = new Map([...ends].map(([key, { openTransactions }]) => [key, openTransactions]));
  const ofCopies = await mapConcurrently(copies, async (copy) => {
    const stopped = { copy, ends: partitionsOf(copy).map(endOf) };
    const { tails = [], outcome = NOT_CUT } = (await preview?.(stopped)) ?? {};
    const endOffsets = stopped.ends.map(({ endOffset }) => endOffset);
    for (const { at, offset, open } of tails) {
      endOffsets[at.partition] = offset;
      aborted.set(partitionKey(at), open.size);
    }
    return { topic: copy.name, topicId: copy.topicId, sourceTopicId: inSource(copy).topicId, endOffsets, ...outcome };
  });
  const points = await recoveryPoints(clusters, { points: ofCopies, reported, stored: { name, store }, aborted }, call);
  await store.refresh(call);
  if (!store.isCurrent(link)) throw overtakenError(name);
  const prefix = `__drill.${name}.`;
  // A drill that was killed has left its topics.
  await deleteStandIns(target, prefix, call);
  try {
    const standIns = await mapConcurrently([...copies.entries()], ([index, copy]) =>
      createStandIn(target, { name: `${prefix}${index}`, link: name, copy, endOf }, call),
    );
    const beganMs = clock.nowMs();
    await failOverAndWrite(target, standIns, call);
    return { points, startedMs, recoveryMs: Math.round(clock.nowMs() - beganMs) };
  } catch (error) {
    if (!(error instanceof MoldauError && COLLISION_CODES.includes(error.code))) throw error;
    const message = `topics have changed during the drill, probably by another drill of mirror ${name}: run one at a time (${error.message})`;
    throw new MoldauError(error.code, message, { cause: error });
  } finally {
    await deleteStandIns(target, prefix, { timeoutMs: call.timeoutMs });
  }
}

async function createStandIn(
  target: Client,
  of: {
    readonly name: string;
    readonly link: string;
    readonly copy: Topic;
    readonly endOf: (at: CopyPartition) => MirroredResult;
  },
  call: Call,
): Promise<Topic> {
  const { name, copy } = of;
  const wanted = { name, partitions: copy.partitionCount, configs: copyConfigs(of.link, copy.topicId) };
  const { topicId } = present((await target.admin().createTopics([wanted], call))[0], 'the created topic');
  await mapConcurrently(partitionsOf(copy), async (at) => {
    const { logStartOffset, endOffset: end, lastBatch } = of.endOf(at);
    if (lastBatch === undefined) return;
    const start = Math.max(logStartOffset, end - TAIL_OFFSETS);
    for await (const batches of readRange(target, at, { start, end }, call)) {
      if (batches.length === 0) continue;
      const append = { expectedEnd: 0, records: concatBytes(batches.map(({ bytes }) => bytes)), logStartOffset: start };
      await appendMirrored(target, { ...at, topic: name, topicId }, append, call);
      return;
    }
  });
  return { name, topicId, partitionCount: copy.partitionCount };
}

async function failOverAndWrite(target: Client, topics: readonly Topic[], call: Call): Promise<void> {
  await stopTopics(target, topics, call);
  await mapConcurrently(topics, (topic) => finalEnds(target, topic, call));
  await mapConcurrently(topics, (topic) => promoteTopic(target, topic, call));
  const producer = target.producer();
  const probe = { key: Uint8Array.of(0), value: Uint8Array.of(0) };
  try {
    await withDeadline(target, call, () =>
      Promise.all(
        topics.flatMap(partitionsOf).map(({ topic, partition }) => producer.send(topic, { ...probe, partition })),
      ),
    );
  } finally {
    await producer.close({ drain: false });
  }
}

async function deleteStandIns(target: Client, prefix: string, call: Call): Promise<void> {
  const names = (await listTopics(target, call)).topics
    .map(({ name }) => name)
    .filter((name) => name.startsWith(prefix));
  if (names.length > 0) await target.admin().deleteTopics(names, call);
}
