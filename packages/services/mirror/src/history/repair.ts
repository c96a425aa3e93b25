/**
 * Makes a copy continue its source again: saves what is in the way, and removes it. A copier then copies what is missing.
 * Each step may be repeated, also by two copiers at once. All functions throw MoldauError.
 */

import { type Offset, present } from '@moldau/base';
import type { Client } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import { FailoverPoint, type SavedPartition } from '@moldau/proto';
import { isTransactional } from '@moldau/records';
import { type Call, mapConcurrently } from '../cluster/call.ts';
import { describeMirrored, truncateMirrored } from '../cluster/mirror-calls.ts';
import { claimPositions } from '../cluster/position-calls.ts';
import { readRange } from '../cluster/read-range.ts';
import { type ConfiguredTopic, inSource, isCleaned, partitionsOf, type Topic } from '../cluster/topics.ts';
import type { Comparison } from './comparison.ts';
import { gapSet, isPartial, oldCopies, type StoredLink, savedSet } from './history-entries.ts';
import { keepsRecords } from './kept-records.ts';
import { createSavedTopic, listSavedTopics, saveTails } from './saved-topics.ts';
import { type Tail, tailFrom } from './tails.ts';
import { abortUndecided } from './undecided-transactions.ts';

export interface RepairContext extends StoredLink {
  readonly target: Client;
}

interface Compared extends Omit<Comparison, 'sourceRange' | 'isDoubtful'> {
  /** Whether all records are removed, also those before a loss. */
  readonly isEmptied?: boolean;
}

/** Returns the first offset that a repair removes. In a cleaned log, the lost records may have replaced earlier ones. */
export function cutOffsetOf({ topic, copy, loss, isEmptied }: Compared): Offset {
  return isEmptied || loss === undefined || isCleaned(topic) || loss.offset <= copy.logStartOffset ? 0 : loss.offset;
}

/** Saves and removes the records of these partitions of one topic. Returns where they are, by partition. */
export async function repairPartitions(
  context: RepairContext,
  topic: ConfiguredTopic,
  found: readonly (Comparison & Compared)[],
  call: Call,
): Promise<ReadonlyMap<number, SavedPartition>> {
  const { target, name, store } = context;
  const olds = oldCopies(context, topic);
  const oldOf = ({ at, copy }: Comparison): SavedPartition | undefined => {
    const old = olds.get(at.partition);
    return old && isPartial(old, copy.endOffset) ? old : undefined;
  };
  // A new copy that must begin again is worth no more than its source, and the old one is still saved.
  const worthSaving = found.filter((each) => each.loss !== undefined || oldOf(each) === undefined);
  const saved = new Map([...olds, ...(await savePartitions(context, topic, worthSaving, call))]);
  const added = found
    .filter((each) => cutOffsetOf(each) === 0)
    .map((each) => ({
      ...present(oldOf(each) ?? saved.get(each.at.partition), 'the old copy'),
      wholeOffset: each.sourceRange.end,
    }));
  // Below the source's start a position would be out of range, and its group might reset to the end.
  const lost = found.flatMap(({ at, loss, sourceRange }) =>
    loss === undefined ? [] : [[at.partition, Math.max(loss.offset, sourceRange.start)] as const],
  );
  await lowerPositions(target, topic, new Map(lost), call);
  // A failover must learn of a partial copy before there is one.
  await store.changeMembers(savedSet(name, topic), { added }, call);
  await mapConcurrently(found, async (each) => {
    const { at, copy } = each;
    const tail = { offset: cutOffsetOf(each), expectedEnd: copy.endOffset, isMirroring: copy.state === 'mirroring' };
    await truncateMirrored(target, at, tail, call);
  });
  const emptied = new Set(added.map(({ partition }) => partition));
  const removed = store.members(gapSet(name, topic)).filter(({ partition }) => emptied.has(partition));
  await store.changeMembers(gapSet(name, topic), { removed }, call);
  return saved;
}

/**
 * Moves the groups and queues of a copy back to these offsets. Beyond them, they would skip the records that come instead.
 *
 * @param ends by partition
 */
export async function lowerPositions(
  target: Client,
  topic: Topic,
  ends: ReadonlyMap<number, Offset>,
  call: Call,
): Promise<void> {
  if (ends.size === 0) return;
  const endOffsets = partitionsOf(topic).map(({ partition }) => ends.get(partition) ?? Number.MAX_SAFE_INTEGER);
  const topics = [{ topicId: topic.topicId, endOffsets }];
  for (const ofQueues of [false, true]) await claimPositions(target, { topics, ofQueues }, call);
}

/** Saves the records that a repair of these partitions would remove. Returns where they are, by partition. */
export async function savePartitions(
  context: RepairContext,
  topic: ConfiguredTopic,
  found: readonly Compared[],
  call: Call,
): Promise<Map<number, SavedPartition>> {
  if (found.length === 0) return new Map();
  const { target, name, store } = context;
  const { topicId } = topic;
  const point = FailoverPoint.create({ topic: topic.name, topicId, sourceTopicId: topicId });
  const { ofRepairs, nextName } = present(
    (await listSavedTopics(target, [point], call)).get(topic.name),
    'saved topics',
  );
  const topics = new Map<string, Topic>(ofRepairs.map((each) => [each.topicId, each]));
  await store.refresh(call);
  const earlier = store.members(savedSet(name, topic)).filter(({ savedTopicId }) => topics.has(savedTopicId));
  const byPartition = Map.groupBy(earlier, ({ partition }) => partition);
  const saved = new Map<number, SavedPartition>();
  for (const each of found) {
    const begun = byPartition.get(each.at.partition)?.find((entry) => isSaveOf(entry, each));
    if (begun !== undefined) saved.set(begun.partition, begun);
  }
  if (saved.size < found.length) {
    const marks = { 'mirror.source.topic.id': topicId };
    const last = ofRepairs.findLast((each) => inSource(each).topicId === topicId);
    const isNamed = earlier.some(({ savedTopicId }) => savedTopicId === last?.topicId);
    // Another copier has just created it, or was killed after that.
    const isUnused = last !== undefined && !isNamed && (await isEmpty(target, last, call));
    const to = isUnused ? last : await createSavedTopic(target, topic, { name: nextName, marks }, call);
    topics.set(to.topicId, to);
    const savedMs = partsOf(target).ports.clock.wallMs();
    const added = found.filter(({ at }) => !saved.has(at.partition)).map((each) => entryOf(each, to, savedMs));
    await store.changeMembers(savedSet(name, topic), { added }, call);
    for (const entry of added) saved.set(entry.partition, entry);
  }
  const tails = await mapConcurrently(found, (each) => tailOf(target, each, call));
  for (const [id, own] of Map.groupBy(tails, ({ at }) => saved.get(at.partition)?.savedTopicId ?? '')) {
    const into = { unfinished: present(topics.get(id), 'the saved topic'), nextName };
    await saveTails(target, { original: { ...topic, point }, tails: own, saved: into }, call);
    const filled = own.filter(({ startOffset, endOffset }) => startOffset < endOffset);
    await mapConcurrently(filled, ({ at }) =>
      abortUndecided(target, { ...at, topic: into.unfinished.name, topicId: id }, call),
    );
  }
  return saved;
}

function entryOf(found: Compared, to: Topic, savedMs: number): SavedPartition {
  const { at, copy, lastEpoch, loss, isStale } = found;
  return {
    partition: at.partition,
    savedTopic: to.name,
    savedTopicId: to.topicId,
    savedMs,
    cutOffset: cutOffsetOf(found),
    endOffset: copy.endOffset,
    lastEpoch,
    lostOffset: loss?.offset ?? -1,
    isTemporary: isStale && lastEpoch >= 0 && !keepsRecords(found),
    wholeOffset: 0,
    isRestoring: false,
    isObsolete: false,
    purgeOffset: copy.purgeOffset,
    lossOffset: copy.lossOffset,
    lacksValues: false,
  };
}

function isSaveOf(entry: SavedPartition, found: Compared): boolean {
  return (
    !entry.isObsolete &&
    entry.endOffset === found.copy.endOffset &&
    entry.lastEpoch === found.lastEpoch &&
    entry.cutOffset === cutOffsetOf(found) &&
    entry.lostOffset === (found.loss?.offset ?? -1)
  );
}

async function isEmpty(target: Client, topic: Topic, call: Call): Promise<boolean> {
  const partitions = await mapConcurrently(partitionsOf(topic), (at) => describeMirrored(target, at, call));
  return partitions.every(({ endOffset }) => endOffset === 0);
}

function tailOf(target: Client, found: Compared, call: Call): Promise<Tail> {
  const { at, copy } = found;
  const offset = cutOffsetOf(found);
  // A transaction that ends among the lost records may begin anywhere before them.
  const stable = async (): Promise<Offset> => {
    for await (const batches of readRange(target, at, { start: offset, end: copy.endOffset }, call))
      if (batches.some(({ header }) => isTransactional(header))) return 0;
    return offset;
  };
  return tailFrom(target, { at, offset, endOffset: copy.endOffset }, stable, call);
}
