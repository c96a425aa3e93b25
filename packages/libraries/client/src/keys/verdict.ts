import { stringifiable } from '@moldau/base';
import { versionText } from '@moldau/records';
import { MoldauError } from '../core/base/errors.ts';
import type { JudgedRecord } from '../core/producer/producer-batch.ts';
import type { RecordMetadata } from '../core/records/record.ts';
import type { AppendResult } from './key-types.ts';

/** An append, as far as its outcome depends on it. */
export interface SentAppend {
  readonly topic: string;
  readonly ifVersion: string | null;
  readonly recordCount: number;
  readonly endsInTombstone: boolean;
}

/**
 * Returns the outcome of an append whose batch was acknowledged.
 *
 * The producer repeats a batch that may have been appended only under its old sequence number, and in the same cluster. So
 * the verdict is the first one, unless the log has forgotten the producer. Then a conflict may be with the first attempt. A
 * success still proves that the first attempt has written nothing, because a version never returns. Only the state "no
 * record" does, with each tombstone.
 *
 * @param first the place of the first record
 */
export function outcomeOfAppend(
  { topic, ifVersion, recordCount, endsInTombstone }: SentAppend,
  first: RecordMetadata,
  judged: JudgedRecord | undefined,
): AppendResult | MoldauError {
  const { partition } = first;
  const unknown = (why: string): MoldauError => appendUnknown(why, { topic, partition });
  if (judged === undefined) return unknown('the broker has given no verdict');
  const { verdicts, index, isRepeated } = judged;
  const isOwn = (each: number): boolean => each >= index && each < index + recordCount;
  const isConflict = verdicts.conflicts.some(isOwn);
  const mayBeSecond = isRepeated && verdicts.mayBeRepeated && (isConflict || ifVersion === null);
  if (mayBeSecond || verdicts.unknown.some(isOwn))
    return unknown('it was sent again, and the broker cannot tell what became of the first attempt');
  if (isConflict) {
    const found = ifVersion === null ? 'exists already' : `no longer has version ${ifVersion}`;
    const message = `the key in topic ${topic} ${found}, so nothing was written: read it again`;
    return new MoldauError('CONFLICT', message, { topic, partition });
  }
  if (first.offset < 0n) return unknown('the broker has named no offset');
  const offset = Number(first.offset) + recordCount - 1;
  const version = endsInTombstone ? null : versionText({ offset, leaderEpoch: verdicts.leaderEpoch });
  return stringifiable({ version, partition, offset: BigInt(offset) });
}

export function appendUnknown(
  why: string,
  details: { readonly topic: string; readonly partition?: number; readonly cause?: unknown },
): MoldauError {
  const message = `the append to topic ${details.topic} may have been written (${why}): read the key, or repeat the append with the same version`;
  return new MoldauError('OUTCOME_UNKNOWN', message, details);
}
