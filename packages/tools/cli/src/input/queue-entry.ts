import { type DeclaredQueue, defineQueue, defineTopic, MoldauError, type QueueRules, string } from '@moldau/client';
import { wholeNumber } from '@moldau/shapes';
import { z } from 'zod';
import { usageError } from '../cli-error.ts';
import { quotable } from './quotable.ts';

const NAME = z.string('a name').min(1);
const NUMBER = quotable(wholeNumber(0, Number.MAX_SAFE_INTEGER));
const DURATION = z.union([NUMBER, z.string()], 'a number of ms, or text such as 30s');

/** A queue in the file of `cluster apply`. It has those options of `defineQueue` that the cluster stores. */
export const QUEUE_ENTRY: z.ZodType<QueueEntry> = z.strictObject({
  name: NAME,
  topic: NAME.optional(),
  from: z.enum(['earliest', 'latest']).optional(),
  orderBy: z.enum(['key']).optional(),
  retries: NUMBER.optional(),
  timeout: DURATION.optional(),
  rateLimit: z.strictObject({ jobs: NUMBER, per: DURATION }).optional(),
  idWindow: DURATION.optional(),
  maxBytes: NUMBER.optional(),
  maxFailed: NUMBER.optional(),
  fateWindow: DURATION.optional(),
  deadLetterTopic: NAME.optional(),
});

interface QueueEntry {
  readonly name: string;
  readonly topic?: string | undefined;
}

/** `defineQueue` checks the values, so a file and a program mean the same by them. @throws CliError */
export function queueOf({ name, topic = name, ...rules }: QueueEntry): DeclaredQueue {
  try {
    const queue = defineQueue(name, { ...(rules as QueueRules), topic: defineTopic(topic, { value: string() }) });
    return { ...queue, declaration: { ...queue.declaration, isFixed: true } };
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    throw usageError(`queue ${name}: ${error.message}`);
  }
}
