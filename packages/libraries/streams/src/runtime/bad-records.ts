import type { ProducerRecord } from '@moldau/client';
import { factsOfFailure, withDeadLetterFacts } from '@moldau/records';
import type { BadRecord } from '../task/task.ts';
import type { Context } from './context.ts';
import { isCorruption } from './failures.ts';
import { countIn } from './metrics.ts';
import { checkAction } from './options.ts';

/** The instance has stopped because of a record, with `onBadRecord: 'fail'`. `cause` is the original error. */
export class BadRecordError extends Error {
  override readonly name = 'BadRecordError';
  readonly record: BadRecord;

  constructor(record: BadRecord) {
    const { error } = record;
    const advice = 'correct the step, or set onBadRecord or deadLetterTopic';
    super(`${failedStep(record)} (${messageOf(error)}): ${advice}`, { cause: error });
    this.record = record;
  }
}

/** Says where a record has failed, without any of its content. */
export function failedStep({ stage, step, input }: BadRecord): string {
  const place = input === undefined ? '' : ` at offset ${input.offset} of ${input.topic}/${input.partition}`;
  return `${stage} has failed in ${step}${place}`;
}

/** Returns the function `onBadRecord` of a task. Without `send`, dead letters are only skipped. */
export function badRecordHandler(
  { settings, counters, throttle, logger }: Context,
  send?: (topic: string, record: ProducerRecord) => void,
): (bad: BadRecord) => void {
  const { onBadRecord, deadLetterTopic } = settings;
  return (bad) => {
    const { stage, step, error, input } = bad;
    if (isCorruption(error)) throw error;
    countIn(counters.bad, step, stage);
    const action = typeof onBadRecord === 'function' ? onBadRecord(bad) : onBadRecord;
    checkAction(action, settings);
    if (action === 'fail') throw new BadRecordError(bad);
    if (action === 'dead-letter' && deadLetterTopic !== undefined && send !== undefined) {
      send(deadLetterTopic, deadLetterOf(bad, settings.applicationId));
      counters.deadLetters++;
    }
    const place = input && { topic: input.topic, partition: input.partition, offset: Number(input.offset) };
    throttle.note('bad record', (count) =>
      logger.warn('streams.bad_record', { action, stage, step, count, ...place, err: error }),
    );
  };
}

/** Returns the input as it was read, with the facts after its own headers. */
function deadLetterOf({ error, input, step }: BadRecord, group: string): ProducerRecord {
  const thrown = { message: String(error), stacktrace: error instanceof Error ? error.stack : undefined };
  const headers = withDeadLetterFacts(input?.headers ?? [], factsOfFailure(input, { group, step, ...thrown }));
  return { key: input?.key, value: input?.value ?? null, headers };
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
