/** Finds out whether the source still continues the history of a copy. Equal offsets do not show that. */
import { type AbortSignalLike, type LeaderEpoch, MalformedBytesError, type Offset } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { delay, partsOf } from '@moldau/client/parts';
import type { MirroredResult, SourceEpoch } from '@moldau/proto';
import { continuesHistory, parseBatchHeader } from '@moldau/records';
import { BatchReader, EpochMismatch, type Subscription, unreadableText } from '../cluster/batch-reader.ts';
import { type Call, type Clusters, hasCode, mapConcurrently, withDeadline } from '../cluster/call.ts';
import { type CopyPartition, describeMirrored } from '../cluster/mirror-calls.ts';
import { type Range, rangeOf } from '../cluster/offset-range.ts';
import { type ConfiguredTopic, inSource, isCleaned, partitionsOf } from '../cluster/topics.ts';
import { cleanOffsetOf, cleanSet, confirmedEpochOf, epochSet, type StoredLink, savedSet } from './history-entries.ts';
import { followedStart, keepsRecords } from './kept-records.ts';
import { isPlaced } from './losses.ts';
import { judgePassed } from './passed-start.ts';
import { continuesCopy } from './same-batch.ts';
import { agreedOffset, epochBefore } from './source-epochs.ts';

/** Delay before a source that seems too short is asked again. A deposed leader may name an old end. */
const SHORT_CONFIRMED_MS = 1_000;
/** A comparison needs only the first batch. */
const COMPARISON_CREDIT_BYTES = 16 * 1024;
const RETRY_MS = 200;

/** A partition of a copy. */
export interface Subject {
  readonly topic: ConfiguredTopic;
  readonly at: CopyPartition;
}

export function subjectsOf(topic: ConfiguredTopic): Subject[] {
  return partitionsOf(topic).map((at) => ({ topic, at }));
}

/** The source has lost records that the copy has. */
export interface Loss {
  /** Both have the same records below this offset. It is 0 if nothing is known. */
  readonly offset: Offset;
  readonly reason: string;
}

export interface Comparison extends Subject {
  readonly copy: MirroredResult;
  readonly sourceRange: Range;
  /** The source's epoch of the last batch of the copy; -1 if it is unknown. */
  readonly lastEpoch: LeaderEpoch;
  readonly loss: Loss | undefined;
  /** Whether the source has dropped tombstones or markers that the copy lacks, or may have deleted such a marker. */
  readonly isStale: boolean;
  /** Whether the source's start has passed the copy, which keeps records, or whose loss can neither be shown nor excluded. */
  readonly isDoubtful: boolean;
}

interface Resumption extends Subject {
  readonly copy: MirroredResult;
  readonly sourceRange: Range;
  readonly epochs: readonly SourceEpoch[];
  readonly creditBytes: number;
}

/** Compares partitions with their source, through changes of its leaders. Changes nothing. @throws MoldauError */
export async function compareCopies(
  of: Clusters & StoredLink,
  subjects: readonly Subject[],
  call: Call,
): Promise<Comparison[]> {
  const parts = partsOf(of.source);
  if (subjects.length === 0) return [];
  await withDeadline(of.source, call, () => parts.metadata.ask([...new Set(subjects.map(({ at }) => at.topic))]));
  // A failback can leave a copy with more partitions than its source.
  const shared = subjects.filter(
    ({ at }) => at.partition < (parts.metadata.topic(at.topic)?.partitionCount ?? Infinity),
  );
  const reader = new BatchReader(parts);
  return await mapConcurrently(shared, (each) =>
    throughLeaderChanges(of.target, call, (limits) => compareCopy({ ...of, reader }, each, limits)),
  ).finally(() => reader.close());
}

/** Repeats a question to a leader until the time of the call is over. @throws MoldauError */
export function throughLeaderChanges<T>(
  client: Client,
  call: Call,
  ask: (call: Call & { readonly signal: AbortSignalLike }) => Promise<T>,
): Promise<T> {
  return withDeadline(client, call, async (signal) => {
    for (; ; await delay(partsOf(client).ports.timers, RETRY_MS, signal)) {
      try {
        return await ask({ ...call, signal });
      } catch (error) {
        const isPassing = (error instanceof MoldauError && error.retriable) || hasCode(error, 'OFFSET_OUT_OF_RANGE');
        if (!isPassing) throw error;
      }
    }
  });
}

async function compareCopy(
  of: Clusters & StoredLink & { readonly reader: BatchReader },
  subject: Subject,
  call: Call & { readonly signal: AbortSignalLike },
): Promise<Comparison> {
  const sides = { ...subject, ...(await describeSides(of, subject, call)) };
  const { copy, epochs, sourceRange } = sides;
  const confirmedEpoch = confirmedEpochOf(of, subject.at, copy.endOffset);
  const passed = await checkPassed(of, { ...sides, confirmedEpoch }, call);
  const lastEpoch = epochBefore(epochs, copy.endOffset);
  const same = { ...sides, lastEpoch, isStale: false, ...passed };
  if (same.loss !== undefined || isReplaced(copy, followedStart(sides, sourceRange.start))) return same;
  // The copy ends at the source's start, within a transaction. After a loss, its marker may be below that start.
  if (same.isDoubtful) return { ...same, isStale: true };
  const found = await resume(of.reader, { ...sides, creditBytes: COMPARISON_CREDIT_BYTES }, call.signal);
  if ('reason' in found) {
    const isKnown = isPlaced(found.offset, (await rangeOf(of.source, subject.at, call)).start);
    return { ...same, loss: { ...found, offset: isKnown ? found.offset : (notedLoss(of, same) ?? 0) } };
  }
  try {
    if (copy.endOffset < sourceRange.end) await found.accepted(call.signal);
    const progress = {
      position: copy.endOffset,
      cleanOffset: cleanOffsetOf(of.store.members(cleanSet(of.name, subject.at))),
      resumesInTransaction: copy.openTransactions > 0,
    };
    return { ...same, isStale: !continuesHistory(progress, found.purge) };
  } finally {
    found.close();
  }
}

/** Checks a copy that would lose all its records by following the source's start. @throws MoldauError */
export async function checkPassed(
  of: Clusters & StoredLink & { readonly reader: BatchReader },
  sides: Omit<Resumption, 'creditBytes'> & { readonly confirmedEpoch: LeaderEpoch },
  call: Call,
): Promise<Pick<Comparison, 'loss' | 'isDoubtful'>> {
  const { copy, sourceRange, epochs } = sides;
  const { endOffset, logStartOffset } = copy;
  if (endOffset > sourceRange.start || endOffset === logStartOffset) return { loss: undefined, isDoubtful: false };
  const passed = { ...sides, endOffset, lastEpoch: epochBefore(epochs, endOffset) };
  const verdict = await judgePassed(of, passed, call);
  const noted = verdict === 'confirmed' ? undefined : notedLoss(of, passed);
  // Kept records stay in place if the source continues them, and are saved otherwise.
  const isDoubtful = keepsRecords(sides)
    ? endOffset < sourceRange.start || (verdict === 'doubtful' && copy.openTransactions > 0)
    : verdict === 'doubtful';
  if (verdict !== 'lost' && noted === undefined) return { loss: undefined, isDoubtful };
  return { loss: { offset: noted ?? 0, reason: lossText(otherRecordsText(endOffset)) }, isDoubtful: false };
}

/** Returns where the loss begins that an earlier comparison has found in this copy. The source knew more then. */
function notedLoss(
  { store, name }: StoredLink,
  { at, copy, lastEpoch }: Pick<Comparison, 'at' | 'copy' | 'lastEpoch'>,
): Offset | undefined {
  return store
    .members(savedSet(name, at))
    .find(
      (it) =>
        it.partition === at.partition &&
        it.endOffset === copy.endOffset &&
        it.lastEpoch === lastEpoch &&
        it.lostOffset >= 0,
    )?.lostOffset;
}

/** Asks both clusters for their offsets, and reads the epochs that any copier has stored. @throws MoldauError */
export async function describeSides(
  { source, target, name, store }: Clusters & StoredLink,
  { topic, at }: Subject,
  call: Call,
): Promise<Pick<Resumption, 'copy' | 'sourceRange' | 'epochs'>> {
  const { metadata, ports } = partsOf(source);
  const askSource = async (): Promise<Range> => {
    await metadata.ask([at.topic]);
    if (at.partition >= (metadata.topic(at.topic)?.partitionCount ?? Infinity)) {
      const message = `only this cluster has it, so keys have other partitions after a failover. Run in the source: moldau topic add-partitions ${at.topic} --to ${topic.partitionCount}`;
      throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', message);
    }
    const range = await rangeOf(source, at, call);
    if (metadata.topic(at.topic)?.topicId === inSource(topic).topicId) return range;
    throw new MoldauError('UNKNOWN_TOPIC_ID', 'the source has another topic of this name');
  };
  const copy = await describeMirrored(target, at, call);
  await store.refresh(call);
  const epochs = store.members(epochSet(name, at));
  const sourceRange = await askSource();
  if (sourceRange.end >= copy.endOffset) return { copy, epochs, sourceRange };
  await delay(ports.timers, SHORT_CONFIRMED_MS, call.signal);
  return { copy, epochs, sourceRange: await askSource() };
}

/**
 * Subscribes to the batches that follow the copy, unless the source has lost records of it. The first batch may be the
 * last one of the copy. Compaction can remove that batch, and a producer's retry can write it again after a loss. In both
 * cases the source must confirm the batch's epoch.
 *
 * @throws MoldauError
 */
export async function resume(
  reader: BatchReader,
  of: Resumption,
  signal: AbortSignalLike,
): Promise<Subscription | Loss> {
  const { topic, copy, sourceRange, epochs } = of;
  const { start, end } = sourceRange;
  if (end < copy.endOffset)
    return await askEpoch(reader, of, `it ends at offset ${end}, the copy at ${copy.endOffset}`, signal);
  const last = copy.endOffset > start ? copy.lastBatch : undefined;
  // The target's own retention has emptied the copy.
  if (last === undefined && copy.endOffset > start && epochBefore(epochs, copy.endOffset) >= 0)
    return await askEpoch(reader, of, undefined, signal);
  const subscription = subscribe(reader, of, { offset: Math.max(start, last?.baseOffset ?? copy.endOffset) });
  if (last === undefined) return subscription;
  let difference: string | undefined;
  try {
    const first = parseBatchHeader(await subscription.peek(signal));
    const epoch = epochBefore(epochs, copy.endOffset);
    if (!continuesCopy(last, first, isCleaned(topic)))
      difference = `it has other ones than the copy at offset ${last.baseOffset}`;
    else if (epoch < 0 || first.leaderEpoch === epoch) return subscription;
  } catch (error) {
    subscription.close();
    if (!(error instanceof MalformedBytesError)) throw error;
    throw new MoldauError('INVALID_RECORD', unreadableText(last.baseOffset, error));
  }
  subscription.close();
  return await askEpoch(reader, of, difference, signal);
}

/** @param difference what has shown a loss already. The epoch then tells only where it begins */
async function askEpoch(
  reader: BatchReader,
  of: Resumption,
  difference: string | undefined,
  signal: AbortSignalLike,
): Promise<Subscription | Loss> {
  const { endOffset } = of.copy;
  const unplaced = { offset: 0, reason: lossText(difference ?? otherRecordsText(endOffset)) };
  const lastFetchedEpoch = epochBefore(of.epochs, endOffset);
  if (lastFetchedEpoch < 0) return unplaced;
  const subscription = subscribe(reader, of, { offset: endOffset, lastFetchedEpoch });
  try {
    await subscription.accepted(signal);
  } catch (error) {
    subscription.close();
    if (error instanceof EpochMismatch)
      return { ...unplaced, offset: agreedOffset(of.epochs, endOffset, error.diverging) };
    if (difference !== undefined && hasCode(error, 'OFFSET_OUT_OF_RANGE')) return unplaced;
    throw error;
  }
  // A source that starts at this offset accepts every older epoch.
  if (difference === undefined && subscription.logStartOffset < endOffset) return subscription;
  subscription.close();
  if (difference !== undefined) return unplaced;
  throw new MoldauError('OFFSET_OUT_OF_RANGE', 'the log start of the source has reached the end of the copy meanwhile');
}

function lossText(how: string): string {
  return `the source has lost records: ${how}`;
}

function otherRecordsText(endOffset: Offset): string {
  return `it had other ones than the copy before offset ${endOffset}`;
}

function subscribe(
  reader: BatchReader,
  { topic, at, creditBytes }: Resumption,
  from: { readonly offset: Offset; readonly lastFetchedEpoch?: LeaderEpoch },
): Subscription {
  return reader.subscribe({ ...at, ...from, topicId: inSource(topic).topicId, creditBytes });
}

/** Whether nothing remains of the copy when it follows this start offset of the source, not even an open transaction. */
export function isReplaced({ endOffset, openTransactions }: MirroredResult, sourceStart: Offset): boolean {
  return endOffset < sourceStart || (endOffset === sourceStart && openTransactions === 0);
}
