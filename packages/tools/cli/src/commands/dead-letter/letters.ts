import type { Message } from '@moldau/client';
import { FilterFailure, messageFilter } from '@moldau/gateway';
import { type DeadLetterFacts, deadLetterFacts, withDeadLetterFacts } from '@moldau/records';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { parseStartOffset } from '../../input/start-offset.ts';
import { counted } from '../../output/counted.ts';
import { type Place, placesOf } from '../../partitions/record-places.ts';
import { type LetterFilter, type ResentRange, readRanges } from './resent-ranges.ts';

export interface LetterOptions extends LetterFilter {
  readonly offset: string;
  readonly partitions?: readonly number[];
  readonly all?: boolean;
}

export interface Letter {
  readonly message: Message;
  readonly facts: DeadLetterFacts & { readonly topic: string };
}

/** The selected letters of one batch of a partition. */
export interface LetterBatch {
  readonly place: Place;
  readonly letters: readonly Letter[];
  /** Offset after the batch. */
  readonly end: bigint;
}

/** Returns whether a letter passes a filter, or why the filter cannot judge it. */
type Judge = (letter: Letter) => Promise<boolean | FilterFailure>;

/** Characters of an error that a table shows. */
const SHOWN_LENGTH_MAX = 100;

/** The letters of a topic that a command is about, up to the end of the topic at its start. */
export class Letters {
  readonly places: readonly Place[];
  /** By partition. */
  readonly resent: ReadonlyMap<number, readonly ResentRange[]>;
  readonly #context: Context;
  readonly #judge: Judge;
  /** The ranges whose letters are left out. */
  readonly #leftOut = new Map<number, readonly (ResentRange & { readonly judge: Judge })[]>();
  /** Numbers of the records that the last reading has left out, by the reason. */
  readonly #skipped = new Map<string, number>();

  /** @throws CliError, MoldauError */
  static async find(context: Context, topic: string, options: LetterOptions): Promise<Letters> {
    const judge = judgeOf(options);
    const places = await placesOf(context, [topic], options.partitions, parseStartOffset(options.offset, Date.now()));
    return new Letters(context, { places, judge, resent: await readRanges(context, topic) }, options);
  }

  constructor(
    context: Context,
    { places, judge, resent }: Pick<Letters, 'places' | 'resent'> & { readonly judge: Judge },
    { all = false }: LetterOptions,
  ) {
    this.#context = context;
    this.places = places;
    this.resent = resent;
    this.#judge = judge;
    for (const [partition, ranges] of all ? [] : resent)
      this.#leftOut.set(
        partition,
        ranges.map((range) => ({ ...range, judge: judgeOf(range.of) })),
      );
  }

  /** @throws MoldauError */
  async *read(): AsyncIterable<LetterBatch> {
    this.#skipped.clear();
    const client = await this.#context.client();
    for (const place of this.places.filter(({ start, end }) => start < end)) {
      const { topic, partition } = place;
      await using consumer = client.consumer({
        assignments: [{ topic, partition, from: place.start }],
        until: [{ topic, partition, offset: place.end }],
        // Retention may delete letters while they are read.
        onOffsetOutOfRange: 'earliest',
        signal: this.#context.call.signal,
      });
      for await (const { messages } of consumer.batches()) {
        const letters: Letter[] = [];
        let end = place.start;
        for (const message of messages) {
          const letter = await this.#select(message);
          if (letter !== undefined) letters.push(letter);
          end = message.offset + 1n;
        }
        yield { place, letters, end };
      }
    }
  }

  /** Tells the user what the last reading has left out, apart from the letters that the filter rejects. */
  noteSkipped(): void {
    for (const [why, count] of this.#skipped) this.#context.note(`left out ${counted(count, 'record')}: ${why}`);
  }

  async #select(message: Message): Promise<Letter | undefined> {
    const { topic, ...facts } = deadLetterFacts(message.headers);
    if (topic === undefined) return this.#skip('no dead letter of a worker or of consumer.run');
    const letter = { message, facts: { ...facts, topic } };
    const verdict = await this.#judge(letter);
    if (verdict instanceof FilterFailure)
      return this.#skip('the filter cannot judge them, as for a missing field or a schema');
    if (!verdict) return undefined;
    // No run has sent it back.
    if (!hasRecord(letter)) return letter;
    for (const { start, end, judge } of this.#leftOut.get(message.partition) ?? []) {
      const isInRange = message.offset >= start && message.offset < end;
      if (isInRange && (await judge(letter)) === true) return this.#skip('sent back before; --all includes them');
    }
    return letter;
  }

  #skip(why: string): undefined {
    this.#skipped.set(why, (this.#skipped.get(why) ?? 0) + 1);
    return undefined;
  }
}

/** A group copies records only if it is told so. A letter without key and value can be no more than a reference. */
export function hasRecord({ message: { key, value, headers }, facts }: Letter): boolean {
  if (facts['content.missing'] !== undefined) return false;
  return key !== null || value !== null || withDeadLetterFacts(headers, {}).length > 0;
}

/** Returns the start of an error, for a table. */
export function shownError(error: string): string {
  return error.length > SHOWN_LENGTH_MAX ? `${error.slice(0, SHOWN_LENGTH_MAX)}…` : error;
}

/** @throws CliError */
function judgeOf({ group, search, filter }: LetterFilter): Judge {
  let passes: ReturnType<typeof messageFilter>;
  try {
    passes = messageFilter({ text: search, cel: filter });
  } catch (error) {
    throw error instanceof FilterFailure ? usageError(error.message) : error;
  }
  return async ({ message, facts }) => {
    if (group !== undefined && facts.group !== group) return false;
    try {
      return await passes(message);
    } catch (error) {
      if (error instanceof FilterFailure) return error;
      throw error;
    }
  };
}
