/** Finds how far two logs have the same records. Either cluster may have lost some since the failover, and written others. */
import type { Offset } from '@moldau/base';
import type { Client } from '@moldau/client';
import { partsOf } from '@moldau/client/parts';
import type { SourceEpoch } from '@moldau/proto';
import { type BatchHeader, batchEndOffset } from '@moldau/records';
import { BatchReader } from '../cluster/batch-reader.ts';
import type { Call } from '../cluster/call.ts';
import type { CopyPartition } from '../cluster/mirror-calls.ts';
import type { Range } from '../cluster/offset-range.ts';
import { readRange } from '../cluster/read-range.ts';
import { throughLeaderChanges } from './comparison.ts';
import { divergenceAt } from './losses.ts';
import { continuesCopy } from './same-batch.ts';
import { agreedOffset, epochBefore } from './source-epochs.ts';

/** The last offsets that are compared in a cleaned log, where either side may lack the very last batch. */
const CLEANED_SAMPLE_OFFSETS = 1_000;

export interface Log {
  readonly client: Client;
  readonly at: CopyPartition;
}

interface Pair {
  readonly original: Log & Range;
  /** It was a copy of the original up to `point`. */
  readonly promoted: Log & Range;
  readonly point: Offset;
  /** The original's epochs that the copiers have stored; none if they have stored none yet. */
  readonly epochs: readonly SourceEpoch[];
  readonly isCleaned: boolean;
}

/** Returns the offset below which the logs agree. Whole logs are read only if they differ at the point. @throws MoldauError */
export async function agreedEnd(pair: Pair, call: Call): Promise<Offset> {
  const { original, promoted, isCleaned } = pair;
  const bound = Math.min(pair.point, promoted.end);
  const shared = Math.min(bound, original.end);
  if (shared <= original.start) return bound;
  const byEpochs = await agreedByEpochs(pair, shared, call);
  const [start, end] = [Math.max(original.start, promoted.start), byEpochs || shared];
  const compareFrom = (offset: Offset) =>
    matchBatches({ own: original, other: promoted, isCleaned }, { start: Math.max(start, offset), end }, call);
  if (byEpochs !== 0 && (await compareFrom(end - (isCleaned ? CLEANED_SAMPLE_OFFSETS : 1))).isWhole)
    return byEpochs ?? bound;
  return Math.min((await compareFrom(start)).matchedEnd, end);
}

/** Returns undefined unless the original has lost records, and 0 if the epochs do not say from where on. */
async function agreedByEpochs({ original, epochs }: Pair, endOffset: Offset, call: Call): Promise<Offset | undefined> {
  const { client, at } = original;
  const lastEpoch = epochBefore(epochs, endOffset);
  if (lastEpoch < 0) return undefined;
  const reader = new BatchReader(partsOf(client));
  const diverging = await throughLeaderChanges(client, call, async (limits) => {
    await partsOf(client).metadata.ask([at.topic]);
    return await divergenceAt({ source: client, reader }, { ...at, endOffset, lastEpoch }, limits);
  }).finally(() => reader.close());
  return diverging && agreedOffset(epochs, endOffset, diverging);
}

/**
 * Looks for the batches of one log in another, up to the first that it lacks. A gap counts only if the log is not cleaned.
 *
 * @returns `matchedEnd` is the end of the last batch that both have; 0 if there is none
 * @throws MoldauError
 */
export async function matchBatches(
  of: {
    readonly own: Log;
    readonly other: Log;
    readonly isCleaned: boolean;
    readonly selects?: (header: BatchHeader) => boolean;
  },
  range: Range,
  call: Call,
): Promise<{ readonly isWhole: boolean; readonly matchedEnd: Offset }> {
  const others = headersOf(of.other, range, call);
  let matchedEnd = 0;
  try {
    let other = (await others.next()).value;
    for await (const own of headersOf(of.own, range, call)) {
      if (of.selects?.(own) === false) continue;
      while (other !== undefined && batchEndOffset(other) <= own.baseOffset) other = (await others.next()).value;
      if (!(other === undefined ? of.isCleaned : continuesCopy(own, other, of.isCleaned)))
        return { isWhole: false, matchedEnd };
      if (other?.baseOffset === own.baseOffset) matchedEnd = batchEndOffset(own);
    }
    return { isWhole: true, matchedEnd };
  } finally {
    await others.return(undefined);
  }
}

async function* headersOf({ client, at }: Log, range: Range, call: Call): AsyncGenerator<BatchHeader, undefined> {
  for await (const batches of readRange(client, at, range, call)) yield* batches.map(({ header }) => header);
}
