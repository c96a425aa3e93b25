import { refuseOwnedAsLetters } from '@moldau/admin-plans';
import { counted, present, topicConflict } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import {
  clearSettled,
  FilterFailure,
  type LetterFilter,
  type LetterSender,
  Letters,
  readRanges,
} from '@moldau/gateway';
import { EXIT, explain, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { InternalOptions } from '../../input/allow-internal.ts';
import { parseStartOffset } from '../../input/start-offset.ts';
import { placesToRead } from '../../partitions/record-places.ts';
import { rejectQueueName } from './queue-name.ts';

export interface LetterOptions extends Omit<LetterFilter, 'withoutHeaders'>, InternalOptions {
  readonly withoutHeaders?: boolean | undefined;
  readonly offset: string;
  readonly partitions?: readonly number[];
  readonly all?: boolean;
}

/** Characters of an error that a table shows. */
const SHOWN_LENGTH_MAX = 100;
/** Only the name tells a topic of letters without headers from one whose records must not be deleted. */
const LETTER_TOPIC_PREFIX = 'dlq.';

/** Returns the letters that a command is about, up to the end of the topic now. @throws CliError, MoldauError */
export async function findLetters(
  context: Context,
  topic: string,
  options: LetterOptions,
): Promise<{ readonly found: Letters; readonly topicId: string }> {
  const { group, search, filter, all, withoutHeaders = topic.startsWith(LETTER_TOPIC_PREFIX) } = options;
  for (const [name, text] of Object.entries({ group, search, filter }))
    if (text === '') throw usageError(`--${name} is empty`, 'to select all letters, leave it out');
  // A record without headers has no group.
  const chosen: LetterFilter = {
    group,
    search,
    filter,
    withoutHeaders: (withoutHeaders && group === undefined) || undefined,
  };
  const start = parseStartOffset(options.offset, Date.now());
  // The id comes first, so that it cannot belong to a newer topic than the offsets do.
  const topicId = await topicIdOf(context, topic).catch(async (error: unknown) => {
    if (explain(error)?.code === 'UNKNOWN_TOPIC_OR_PARTITION') await rejectQueueName(context, topic);
    throw error;
  });
  const places = await placesToRead(context, [topic], start, options);
  const client = await context.client();
  const resent = await readRanges(client, topic, places, context.call);
  try {
    return {
      found: new Letters(client, { places, resent, filter: chosen, all, signal: context.call.signal }),
      topicId,
    };
  } catch (error) {
    throw error instanceof FilterFailure ? usageError(error.message) : error;
  }
}

/** @throws MoldauError POLICY_VIOLATION if the records are waiting jobs or other state, and the options do not allow that */
export async function checkOnlyLetters(context: Context, topic: string, options: InternalOptions): Promise<void> {
  if (options.allowInternal !== true) await refuseOwnedAsLetters(await context.admin(), topic, context.call);
}

/** In a topic that was created again, the offsets that were shown have other letters. @throws MoldauError CONFLICT */
export async function checkSameTopic(
  context: Context,
  { topic, topicId }: Readonly<Record<'topic' | 'topicId', string>>,
): Promise<void> {
  const conflict = topicConflict(topic, { expected: topicId, present: await topicIdOf(context, topic) });
  if (conflict !== undefined) throw new MoldauError('CONFLICT', conflict);
}

async function topicIdOf(context: Context, topic: string): Promise<string> {
  const [described] = await (await context.admin()).describeTopics([topic], context.call);
  return present(described, 'the described topic').topicId;
}

/** Deletes the letters that were sent back or discarded, and tells the user of those that must stay. */
export async function clearLetters(
  context: Context,
  sender: LetterSender,
  { selection: { places, signal } }: Letters,
  topic: string,
): Promise<void> {
  const kept = await clearSettled(await context.client(), sender, { topic, places, signal }, context.call);
  for (const { partition, offset } of kept)
    context.note(
      `the record at offset ${offset} of partition ${partition} is neither sent back nor discarded: until it is, no later letter is deleted from ${topic}`,
    );
}

/** Tells the user what the last reading has left out. */
export function noteSkipped(context: Context, { skipped }: Letters): void {
  for (const [why, count] of skipped) context.note(`left out ${counted(count, 'record')}: ${why}`);
}

/** Returns the exit code after a reading. Records without headers that stay are a failure, because they keep all later letters. */
export function reportWithoutHeaders(context: Context, { withoutHeadersCount }: Letters, topic: string): number {
  if (withoutHeadersCount === 0) return EXIT.done;
  const message = `${topic} keeps ${counted(withoutHeadersCount, 'record')} without the headers of a letter`;
  const hint = 'if it is a dead-letter topic, use discard --without-headers, or resend --without-headers --to TOPIC';
  context.tellError({ code: 'FAILED', message, hint });
  return EXIT.someFailed;
}

/** Returns the start of an error, for a table. */
export function shownError(error: string): string {
  return error.length > SHOWN_LENGTH_MAX ? `${error.slice(0, SHOWN_LENGTH_MAX)}…` : error;
}
