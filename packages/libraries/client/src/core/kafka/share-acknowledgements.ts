import type { ShareAcknowledgement, ShareOutcome } from '@moldau/proto';

/** Kafka's numbers for the types of acknowledgements. */
const TYPES: Readonly<Record<ShareOutcome, number>> = { unspecified: 0, accept: 1, release: 2, reject: 3, renew: 4 };

export interface AcknowledgementBatch {
  readonly firstOffset: number;
  lastOffset: number;
  readonly acknowledgeTypes: readonly number[];
}

/**
 * Returns the acknowledgements of one partition as Kafka needs them: by ascending offset, and each record once. The last
 * outcome of a record counts.
 */
export function acknowledgementBatches(
  acknowledgements: readonly Pick<ShareAcknowledgement, 'firstOffset' | 'endOffset' | 'outcome'>[],
): readonly AcknowledgementBatch[] {
  const types = new Map<number, number>();
  for (const { firstOffset, endOffset, outcome } of acknowledgements) {
    for (let offset = firstOffset; offset < endOffset; offset++) types.set(offset, TYPES[outcome]);
  }
  const batches: AcknowledgementBatch[] = [];
  for (const [offset, type] of [...types].sort(([one], [other]) => one - other)) {
    const last = batches.at(-1);
    if (last?.lastOffset === offset - 1 && last.acknowledgeTypes[0] === type) last.lastOffset = offset;
    else batches.push({ firstOffset: offset, lastOffset: offset, acknowledgeTypes: [type] });
  }
  return batches;
}
