import type { Message } from '@moldau/client';
import { factsOfFailure, withDeadLetterFacts } from '@moldau/records';
import type { DroppedRecord, DropReason } from '../task/task.ts';
import type { Context } from './context.ts';
import { countIn } from './metrics.ts';

const ADVICE: Readonly<Record<DropReason, string>> = {
  late: 'their window had closed, or their row of a table was gone: raise the grace of that step, or min.compaction.lag.ms of a compacted table. If their producer had paused, raise the option quietAfterMs above the pause. If they are updates of a table, which has taken them, a join has missed them: raise idleWaitMs',
  'no-key': 'the step needs a key: filter them, or give them one',
  'no-value': 'they are tombstones: the option tombstones of stream() passes them on',
  'no-timestamp': 'their time is not whole ms since 1970: correct the producer, or the option timestamp',
};

/** Counts a dropped record, and logs it with the others of its step and reason. */
export function noteDropped(
  { counters, throttle, logger, plan }: Context,
  { step, reason, input, isLetter }: DroppedRecord,
): void {
  countIn(counters.dropped, step, reason);
  throttle.note(`dropped ${step} ${reason}`, (count) => {
    const place = input && {
      topic: input.topic,
      partition: input.partition,
      offset: Number(input.offset),
      timestampMs: input.timestamp,
    };
    // Tombstones are usual in a compacted topic.
    const level = reason === 'no-value' ? 'info' : 'warn';
    const kept = isLetter ? { deadLetterTopic: plan.letterTopic.name } : {};
    logger[level]('streams.records_dropped', { step, reason, count, ...place, ...kept, advice: ADVICE[reason] });
  });
}

/** Returns the input as it was read, with the facts after its own headers. */
export function letterOfDropped(
  { reason, step, input }: DroppedRecord,
  group: string,
): Pick<Message, 'key' | 'value' | 'headers'> {
  const facts = { ...factsOfFailure(input, { group, step, message: `${reason} in ${step}` }), dropped: reason };
  return {
    key: input?.key ?? null,
    value: input?.value ?? null,
    headers: withDeadLetterFacts(input?.headers ?? [], facts),
  };
}
