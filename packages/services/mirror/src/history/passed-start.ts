/**
 * Judges a copy whose end the source's log start has reached, so that the two share no record. A log forgets the epochs
 * below its start, and then answers that each of them ended at the start. So only the epoch of its first record tells
 * something. A record of the copy's last epoch follows the copy, and one of an older epoch cannot. A newer epoch may have
 * begun before or after the end of the copy. Only a source with a bucket still knows where its earlier epochs ended.
 */
import { type AbortSignalLike, type LeaderEpoch, MalformedBytesError, type Offset } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { parseBatchHeader } from '@moldau/records';
import { type BatchReader, unreadableText } from '../cluster/batch-reader.ts';
import { type Call, type Clusters, withDeadline } from '../cluster/call.ts';
import type { CopyPartition } from '../cluster/mirror-calls.ts';
import type { Range } from '../cluster/offset-range.ts';
import { type ConfiguredTopic, inSource } from '../cluster/topics.ts';
import { divergenceAt } from './losses.ts';

/** A copy as it is now, or as it was when it was saved. */
export interface PassedCopy {
  readonly topic: ConfiguredTopic;
  readonly at: CopyPartition;
  readonly endOffset: Offset;
  /** The source's epoch of its last batch; -1 if it is unknown. */
  readonly lastEpoch: LeaderEpoch;
  /** The epoch of a leader that had the whole copy; -1 if none is known. */
  readonly confirmedEpoch: LeaderEpoch;
  readonly sourceRange: Range;
}

type Verdict = 'confirmed' | 'lost' | 'doubtful';
type Context = Pick<Clusters, 'source'> & { readonly reader: BatchReader };

/** Returns whether the source had the records of the copy when it deleted their offsets. @throws MoldauError */
export async function judgePassed(of: Context, copy: PassedCopy, call: Call): Promise<Verdict> {
  const verdict = await withDeadline(of.source, call, (signal) => judgeByFirstRecord(of, copy, signal));
  return verdict === 'doubtful' && copy.lastEpoch >= 0 ? await judgeByEpochEnd(of, copy, call) : verdict;
}

async function judgeByFirstRecord(
  { reader }: Context,
  { topic, at, lastEpoch, confirmedEpoch, sourceRange: { start, end } }: PassedCopy,
  signal: AbortSignalLike,
): Promise<Verdict> {
  // Epoch 0 has had no other one before it.
  const confirming = [
    Math.max(lastEpoch, 0),
    ...(lastEpoch >= 0 && confirmedEpoch > lastEpoch ? [confirmedEpoch] : []),
  ];
  const subscription = reader.subscribe({ ...at, topicId: inSource(topic).topicId, offset: start, creditBytes: 1 });
  try {
    await subscription.accepted(signal);
    const { leaderEpoch } = subscription.of;
    if (confirming.includes(leaderEpoch)) return 'confirmed';
    const first = start === end ? leaderEpoch : parseBatchHeader(await subscription.peek(signal)).leaderEpoch;
    if (confirming.includes(first)) return 'confirmed';
    return first >= 0 && first < lastEpoch ? 'lost' : 'doubtful';
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    throw new MoldauError('INVALID_RECORD', unreadableText(start, error));
  } finally {
    subscription.close();
  }
}

async function judgeByEpochEnd(
  of: Context,
  { topic, at, endOffset, lastEpoch, sourceRange: { start } }: PassedCopy,
  call: Call,
): Promise<Verdict> {
  const atStart = { ...at, topicId: inSource(topic).topicId, endOffset: start };
  const own = await divergenceAt(of, { ...atStart, lastEpoch }, call);
  if (own === undefined) return 'doubtful';
  if (own.epoch < lastEpoch || own.endOffset < endOffset) return 'lost';
  // All forgotten epochs have the same end, where the oldest known one begins. Epoch 0 has none to compare with.
  const before = lastEpoch > 0 ? await divergenceAt(of, { ...atStart, lastEpoch: lastEpoch - 1 }, call) : undefined;
  return before !== undefined && before.endOffset < own.endOffset ? 'confirmed' : 'doubtful';
}
