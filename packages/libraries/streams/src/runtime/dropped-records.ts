import { type Clock, getOrCreate, type Logger } from '@moldau/base';
import type { DroppedRecord, DropReason } from '../task/task.ts';
import { type Counters, countIn } from './metrics.ts';

/** A topic full of late records must not flood the log. */
const LOG_INTERVAL_MS = 10_000;

const ADVICE: Readonly<Record<DropReason, string>> = {
  late: 'their window had closed: raise its grace, or quietAfterMs if their partition was quiet',
  'no-key': 'the step needs a key: filter them, or give them one',
  'no-value': 'they are tombstones: the option tombstones of stream() passes them on',
  'no-timestamp': 'their time is not whole ms since 1970: correct the producer, or the option timestamp',
};

interface Parts {
  readonly counters: Counters;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface Untold {
  count: number;
  last: DroppedRecord;
  logAtMs: number;
}

/** Counts the dropped records of an instance, and logs them: one line in 10 s for each step and reason. */
export class DropLog {
  readonly #context: Parts;
  readonly #untold = new Map<string, Untold>();

  constructor(context: Parts) {
    this.#context = context;
  }

  note(record: DroppedRecord): void {
    const { step, reason } = record;
    countIn(this.#context.counters.dropped, step, reason);
    const untold = getOrCreate(this.#untold, `${step} ${reason}`, () => ({ count: 0, last: record, logAtMs: 0 }));
    untold.count++;
    untold.last = record;
  }

  /** Logs the counts that are due, or at the end all. */
  tell({ isLast = false }: { readonly isLast?: boolean } = {}): void {
    const { clock, logger } = this.#context;
    for (const untold of this.#untold.values()) {
      if (untold.count === 0 || (!isLast && clock.nowMs() < untold.logAtMs)) continue;
      const { step, reason, input } = untold.last;
      const place = input && {
        topic: input.topic,
        partition: input.partition,
        offset: Number(input.offset),
        timestampMs: input.timestamp,
      };
      const fields = { step, reason, count: untold.count, ...place, advice: ADVICE[reason] };
      // Tombstones are usual in a compacted topic.
      if (reason === 'no-value') logger.info('streams.records_dropped', fields);
      else logger.warn('streams.records_dropped', fields);
      untold.count = 0;
      untold.logAtMs = clock.nowMs() + LOG_INTERVAL_MS;
    }
  }
}
