/** Turns the outcomes of a call for several items into its error. */

import { errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import type { Outcome } from '@moldau/proto';
import { errorFromWire, type ItemOutcome, PartialFailureError } from '../../core/base/errors.ts';

/** Name of an item of a call, and its topic and partition. */
interface Asked {
  readonly name: string;
  readonly topic: string | undefined;
  readonly partition?: number | undefined;
}

/** Throws if an item was rejected. @throws PartialFailureError when some outcome is a rejection */
export function throwRejected(asked: readonly Asked[], outcomes: readonly (Outcome | undefined)[]): void {
  const items: ItemOutcome[] = outcomes.map((outcome, index) => {
    const { name = '', topic, partition } = asked[index] ?? {};
    if (outcome === undefined || outcome.errorCode === NO_ERROR) return { name, error: undefined };
    // Not retriable: the broker had applied all changes of this client before it answered.
    const isFinal = isUnknownTopic(outcome.errorCode);
    const details = { topic, partition, ...(isFinal && { retriable: false }) };
    return { name, error: errorFromWire(outcome.errorCode, outcome.message, details) };
  });
  const first = items.find((item) => item.error !== undefined)?.error;
  if (first !== undefined) throw new PartialFailureError(first, items);
}

export function isUnknownTopic(errorCode: number): boolean {
  return errorCode !== NO_ERROR && errorCodeFromNumber(errorCode) === 'UNKNOWN_TOPIC_OR_PARTITION';
}
