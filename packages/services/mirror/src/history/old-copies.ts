/** What becomes of the saved copy of a partition that is copied anew. All functions throw MoldauError. */

import { NO_ERROR, type Offset } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { errorFromWire, partsOf, unlessError } from '@moldau/client/parts';
import { ApiService, type MirroredResult, type SavedPartition } from '@moldau/proto';
import { BatchReader } from '../cluster/batch-reader.ts';
import { type Call, type Clusters, mapConcurrently } from '../cluster/call.ts';
import { type CopyPartition, describeInState, truncateMirrored } from '../cluster/mirror-calls.ts';
import { rangeOf } from '../cluster/offset-range.ts';
import { type ConfiguredTopic, inSource, listTopics } from '../cluster/topics.ts';
import { describeSides } from './comparison.ts';
import { isPartial, oldCopies, savedSet } from './history-entries.ts';
import { divergenceAt } from './losses.ts';
import { judgePassed } from './passed-start.ts';
import { lowerPositions, type RepairContext, savePartitions } from './repair.ts';
import { copyTail } from './saved-topics.ts';

/**
 * Notes which new copies are whole, and deletes each saved topic that has only old copies of such partitions.
 *
 * @param context with `markedEnd`, only the records before the consistent point count
 */
export async function releaseOldCopies(
  context: Clusters & RepairContext & { readonly markedEnd?: (at: CopyPartition) => Offset },
  topic: ConfiguredTopic,
  call: Call,
): Promise<void> {
  const { target, name, store } = context;
  const set = savedSet(name, topic);
  for (const [savedTopicId, entries] of Map.groupBy(store.members(set), (each) => each.savedTopicId)) {
    const emptied = entries.filter(({ wholeOffset }) => wholeOffset > 0);
    const found = await mapConcurrently(emptied, async (old) => {
      const subject = { topic, at: partitionOf(topic, old) };
      const { copy, sourceRange } = await describeSides(context, subject, call);
      const end = Math.min(copy.endOffset, context.markedEnd?.(subject.at) ?? Infinity);
      const isWhole = copy.state === 'mirroring' && (!isPartial(old, end) || end === sourceRange.end);
      if (!isWhole) return [];
      // The source may have lost records since they were saved.
      const isObsolete = old.isTemporary && (await isStillInSource(context, topic, old, call));
      return [{ ...old, wholeOffset: 0, isTemporary: false, isObsolete }];
    });
    await store.changeMembers(set, { added: found.flat() }, call);
    const all = store.members(set).filter((each) => each.savedTopicId === savedTopicId);
    if (all.length === 0 || !all.every(({ isObsolete }) => isObsolete)) continue;
    await unlessError('UNKNOWN_TOPIC_ID', deleteById(target, savedTopicId, call));
    await store.changeMembers(set, { removed: all }, call);
  }
}

interface Restorer extends RepairContext {
  readonly acceptsLoss?: boolean | undefined;
  readonly note: (text: string) => void;
  /** Returns where the failover will cut a copy. Default: at its end. */
  readonly keptEnd?: ((at: CopyPartition, copy: MirroredResult) => Promise<Offset>) | undefined;
}

/**
 * In a failover, replaces each partial copy of a stopped topic with the old one. That has all keys as of an earlier time,
 * while a part of a compacted log lacks every key that was written again later.
 *
 * @returns the old copies of the partial ones
 */
export async function restoreOldCopies(
  context: Restorer,
  topic: ConfiguredTopic,
  call: Call,
): Promise<SavedPartition[]> {
  const { target, name, store, note } = context;
  const described = await mapConcurrently([...oldCopies(context, topic).values()], async (old) => {
    const at = partitionOf(topic, old);
    const copy = await describeInState(target, at, 'stopped', call);
    return { old, at, copy, end: (await context.keptEnd?.(at, copy)) ?? copy.endOffset };
  });
  const partial = described.filter(({ old, end }) => isPartial(old, end));
  if (partial.length === 0) return [];
  const existing = new Set((await listTopics(target, call)).topics.map(({ topicId }) => topicId));
  for (const { old } of partial.filter((each) => !existing.has(each.old.savedTopicId))) {
    const text = `partition ${old.partition} was being copied anew and lacks records of any age, and its old copy ${old.savedTopic} is deleted, or hidden from this user`;
    if (!context.acceptsLoss)
      throw new MoldauError('POLICY_VIOLATION', `${text}: add --accept-loss to open it as it is`);
    note(`topic ${topic.name}: ${text}`);
  }
  const ends = partial.map(
    ({ old, copy }) => [old.partition, (existing.has(old.savedTopicId) ? old : copy).endOffset] as const,
  );
  await lowerPositions(target, topic, new Map(ends), call);
  const restorable = partial.filter(({ old }) => existing.has(old.savedTopicId));
  const ahead = restorable
    .filter(
      ({ old, copy }) => !old.isRestoring && copy.endOffset > (old.lostOffset < 0 ? old.endOffset : old.lostOffset),
    )
    .map((each) => ({ ...each, topic, lastEpoch: -1, loss: undefined, isStale: false }));
  for (const { partition, savedTopic } of (await savePartitions(context, topic, ahead, call)).values())
    note(`topic ${topic.name}: the unfinished new copy of partition ${partition} is saved in ${savedTopic}`);
  const added = restorable.map(({ old }) => ({ ...old, isRestoring: true }));
  await store.changeMembers(savedSet(name, topic), { added }, call);
  await mapConcurrently(restorable, async ({ old, at, copy }) => {
    const from = { ...at, topic: old.savedTopic, topicId: old.savedTopicId };
    const { start: startOffset, end } = await rangeOf(target, from, call);
    // The markers that follow are not the source's.
    const endOffset = Math.min(end, old.endOffset);
    await truncateMirrored(target, at, { offset: 0, expectedEnd: copy.endOffset }, call);
    const whole = { at: from, offset: 0, startOffset, endOffset, open: new Map() };
    await copyTail(target, whole, at, call, {
      isStopped: true,
      purgeOffset: old.purgeOffset,
      lossOffset: old.lossOffset,
    });
    note(
      `topic ${topic.name}: partition ${at.partition} was being copied anew, so it has its old copy again, from ${old.savedTopic}`,
    );
  });
  return partial.map(({ old }) => ({ ...old, lacksValues: old.lacksValues || !existing.has(old.savedTopicId) }));
}

async function isStillInSource(
  context: Clusters & RepairContext,
  topic: ConfiguredTopic,
  old: SavedPartition,
  call: Call,
): Promise<boolean> {
  const { source } = context;
  const reader = new BatchReader(partsOf(source));
  const end = { ...old, topic: topic.name, topicId: inSource(topic).topicId };
  try {
    if ((await divergenceAt({ source, reader }, end, call)) !== undefined) return false;
    const sourceRange = await rangeOf(source, end, call);
    if (sourceRange.start < old.endOffset) return true;
    // The stored leader has confirmed the new copy, not this one.
    const passed = { ...old, topic, at: partitionOf(topic, old), sourceRange, confirmedEpoch: -1 };
    return (await judgePassed({ source, reader }, passed, call)) === 'confirmed';
  } finally {
    reader.close();
  }
}

function partitionOf({ name, topicId }: ConfiguredTopic, { partition }: SavedPartition): CopyPartition {
  return { topic: name, topicId, partition };
}

/** A later repair may use the name again. */
async function deleteById(target: Clusters['target'], topicId: string, call: Call): Promise<void> {
  const request = { names: [], topicIds: [topicId] };
  const { outcomes } = await partsOf(target).calls.any(
    (channel, limits) => channel.call(ApiService.deleteTopics, request, limits),
    call,
  );
  for (const { errorCode, message } of outcomes) if (errorCode !== NO_ERROR) throw errorFromWire(errorCode, message);
}
