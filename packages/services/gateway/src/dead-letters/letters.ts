import { setImmediate } from 'node:timers/promises';
import type { AbortSignalLike } from '@moldau/base';
import type { Client, Message, PartitionName, RecordHeader } from '@moldau/client';
import { abortable } from '@moldau/client/parts';
import { carriedJobId, type DeadLetterFacts, deadLetterFacts, withDeadLetterFacts } from '@moldau/records';
import { FilterFailure } from '../scan/filter/filter-record.ts';
import { type FilterBudget, messageFilter } from '../scan/filter/message-filter.ts';
import { isOfOtherFormat, otherFactsOf } from './other-formats.ts';
import type { LetterFilter, ResentRange } from './resent-ranges.ts';

/** The offsets `[start, end)` of a partition whose log starts at `first`. */
export interface Place extends PartitionName {
  readonly first: bigint;
  readonly start: bigint;
  readonly end: bigint;
}

interface Selection {
  readonly places: readonly Place[];
  /** By partition. */
  readonly resent: ReadonlyMap<number, readonly ResentRange[]>;
  readonly filter: LetterFilter;
  /** Also the letters that were sent back before. Default false. */
  readonly all?: boolean | undefined;
  /** For the filters of `resent`. Default: no limit. */
  readonly budget?: FilterBudget;
  readonly signal: AbortSignalLike;
}

export interface Letter {
  readonly message: Message;
  /** The topic is empty if it is unknown, or if the input was no record of one, as in a source connector. */
  readonly facts: DeadLetterFacts & { readonly topic: string };
  /** Whether it has the headers of a letter. Kafka Connect writes none by default. */
  readonly hasHeaders: boolean;
}

/** The selected letters of one batch of a partition. */
export interface LetterBatch {
  readonly place: Place;
  readonly letters: readonly Letter[];
  /** All records that were read. */
  readonly messages: readonly Message[];
  /** Size of the values that were read, selected or not. */
  readonly bytes: number;
  /** Offset after the batch. */
  readonly end: bigint;
  /** Of the batch; -1 if it is unknown. */
  readonly leaderEpoch: number;
}

/** Returns whether a letter passes a filter, or why the filter cannot judge it. */
type Judge = (letter: Letter) => Promise<boolean | FilterFailure>;

/** After so much work, other requests get their turn. */
const TURN_MS = 10;
/** Any producer can write a letter, with any origin. */
const ORIGINS_MAX = 100;
const NO_HEADERS = 'no headers of a dead letter';

/** Some letters of a dead-letter topic. */
export class Letters {
  readonly selection: Selection;
  /** Numbers of the records that the last reading has left out, by the reason. Those that the filter rejects do not count. */
  readonly skipped = new Map<string, number>();
  /** The topics of the letters that a reading has met, selected or not. */
  readonly origins = new Set<string>();
  /** Number of the selected letters that the last reading has left out, because they were sent back or discarded before. */
  settledCount = 0;
  readonly #client: Client;
  readonly #judge: Judge;
  /** The ranges whose letters are left out. */
  readonly #leftOut = new Map<number, readonly (ResentRange & { readonly judge: Judge })[]>();

  /** @throws FilterFailure */
  constructor(client: Client, selection: Selection) {
    this.#client = client;
    this.selection = selection;
    this.#judge = judgeOf({ ...selection.filter, withoutHeaders: true });
    for (const [partition, ranges] of selection.all ? [] : selection.resent)
      this.#leftOut.set(
        partition,
        ranges.map((range) => ({ ...range, judge: judgeOf(range.of, selection.budget) })),
      );
  }

  /** Number of the records that the last reading has left out only because the filter lacks `withoutHeaders`. */
  get withoutHeadersCount(): number {
    return this.skipped.get(NO_HEADERS) ?? 0;
  }

  /** @throws MoldauError */
  async *read(): AsyncIterable<LetterBatch> {
    this.skipped.clear();
    this.settledCount = 0;
    let turnEndMs = performance.now() + TURN_MS;
    for (const place of this.selection.places.filter(({ start, end }) => start < end)) {
      const { topic, partition } = place;
      await using consumer = this.#client.consumer({
        assignments: [{ topic, partition, from: place.start }],
        until: [{ topic, partition, offset: place.end }],
        // Retention may delete letters while they are read.
        onOffsetOutOfRange: 'earliest',
        signal: this.selection.signal,
      });
      for await (const { messages, leaderEpoch = -1 } of consumer.batches()) {
        const letters: Letter[] = [];
        let end = place.start;
        for (const message of messages) {
          const letter = await this.#select(message);
          if (letter !== undefined) letters.push(letter);
          end = message.offset + 1n;
          if (performance.now() < turnEndMs) continue;
          await abortable(setImmediate(), this.selection.signal);
          turnEndMs = performance.now() + TURN_MS;
        }
        const bytes = messages.reduce((sum, { value }) => sum + (value?.length ?? 0), 0);
        yield { place, letters, messages, end, leaderEpoch, bytes };
      }
    }
  }

  async #select(message: Message): Promise<Letter | undefined> {
    const { topic, ...facts } = factsOf(message);
    const letter = { message, facts: { ...facts, topic: topic ?? '' }, hasHeaders: topic !== undefined };
    const isLetter = letter.hasHeaders || this.selection.filter.withoutHeaders === true;
    if (isLetter && this.origins.size < ORIGINS_MAX) this.origins.add(letter.facts.topic);
    const verdict = await this.#judge(letter);
    if (verdict instanceof FilterFailure)
      return this.#skip('the filter cannot judge them, as for a missing field or a schema');
    if (!verdict) return undefined;
    for (const { start, end, judge, isDiscarded } of this.#leftOut.get(message.partition) ?? []) {
      const isInRange = message.offset >= start && message.offset < end;
      // No run has sent a letter without its record back.
      if (isInRange && (isDiscarded || hasRecord(letter)) && (await judge(letter)) === true) {
        this.settledCount++;
        return this.#skip(`${isDiscarded ? 'discarded' : 'sent back'} before; --all includes them`);
      }
    }
    return isLetter ? letter : this.#skip(NO_HEADERS);
  }

  #skip(why: string): undefined {
    this.skipped.set(why, (this.skipped.get(why) ?? 0) + 1);
    return undefined;
  }
}

/** Returns what a letter of any format says. The topic is undefined if the record has no headers of a letter. */
export function factsOf(message: Message): DeadLetterFacts {
  const facts = deadLetterFacts(message.headers);
  return facts.topic === undefined ? (otherFactsOf(message) ?? facts) : facts;
}

/** Returns the headers that the record of a letter had. */
export function ownHeaders({ message }: Letter): RecordHeader[] {
  return withDeadLetterFacts(message.headers, {}).filter((header) => !isOfOtherFormat(header));
}

/** Returns the id that the job had in its queue: the one that the letter carries, or else `@PARTITION:OFFSET`. null if the letter tells neither. */
export function jobIdOfLetter(
  { message, facts: { topic, group = '', partition, offset } }: Letter,
  { hidesContent = false } = {},
): string | null {
  const id = carriedJobId({ group, topic }, message);
  // A default id can have a hash of the key and the value.
  if (id !== undefined && !(hidesContent && id.startsWith('@'))) return id;
  const position = `@${partition}:${offset}`;
  return /^@\d{1,10}:\d{1,19}$/.test(position) ? position : null;
}

/** A group copies records only if it is told so. A letter without key and value can be no more than a reference. */
export function hasRecord(letter: Letter): boolean {
  if (letter.facts['content.missing'] !== undefined) return false;
  return letter.message.key !== null || letter.message.value !== null || ownHeaders(letter).length > 0;
}

/** @throws FilterFailure */
function judgeOf({ group, search, filter, withoutHeaders }: LetterFilter, budget?: FilterBudget): Judge {
  const passes = messageFilter({ text: search, cel: filter }, budget);
  return async ({ message, facts, hasHeaders }) => {
    if (!hasHeaders && withoutHeaders !== true) return false;
    if (group !== undefined && facts.group !== group) return false;
    try {
      return await passes(message);
    } catch (error) {
      if (error instanceof FilterFailure) return error;
      throw error;
    }
  };
}
