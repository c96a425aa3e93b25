import { utf8Encode } from '@moldau/base';
import type { ProducerRecord } from '@moldau/client';
import { letterTimestamp } from '@moldau/records';
import type { DroppedRecord, DropReason } from '../task/task.ts';
import type { Context } from './context.ts';
import { countIn } from './metrics.ts';

const ADVICE: Readonly<Record<DropReason, string>> = {
  late: 'their window had closed: raise its grace. If their producer had paused, raise the option quietAfterMs above the pause',
  'no-key': 'the step needs a key: filter them, or give them one',
  'no-value': 'they are tombstones: the option tombstones of stream() passes them on',
  'no-timestamp': 'their time is not whole ms since 1970: correct the producer, or the option timestamp',
};

/** Counts a dropped record, and logs it with the others of its step and reason. */
export function noteDropped({ counters, throttle, logger }: Context, { step, reason, input }: DroppedRecord): void {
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
    logger[level]('streams.records_dropped', { step, reason, count, ...place, advice: ADVICE[reason] });
  });
}

/** Returns the input as it was read, for `droppedTopic`. The reason and its place follow its own headers. */
export function copyOfDropped({ reason, step, input }: DroppedRecord, wallMs: number): ProducerRecord {
  const place = input && { topic: input.topic, partition: input.partition, offset: input.offset };
  const added = Object.entries({ reason, step, ...place }).map(([name, value]) => ({
    name: `__streams.dropped.${name}`,
    value: utf8Encode(String(value)),
  }));
  return {
    key: input?.key,
    value: input?.value ?? null,
    timestamp: letterTimestamp(input?.timestamp, wallMs),
    headers: [...(input?.headers ?? []), ...added],
  };
}
