import { utf8DecodeLossy, utf8Encode } from '@moldau/base';
import type { RecordHeader } from './record.ts';

// The headers of a dead letter, which brokers write for share groups, and consumers, streams and connectors for themselves.
// Those from `topic` to `message` are Kafka 4.4's (KIP-1191). The topic is empty if the input was no record of one.

const PREFIX = '__dlq.errors.';
const FACTS = [
  'topic',
  'partition',
  'offset',
  'group',
  'delivery.count',
  'message',
  'content.missing',
  'timestamp',
  'step',
  'stacktrace',
  'dropped',
] as const;
/** Characters of an error that a letter keeps. An error may quote a whole record. */
const ERROR_LENGTH_MAX = 1000;

/** Where the record of a dead letter comes from, and why it was given up. */
export type DeadLetterFacts = { readonly [Fact in (typeof FACTS)[number]]?: string | undefined };

/** Returns the headers of a record with the facts after them. They replace those of an earlier letter. */
export function withDeadLetterFacts(headers: readonly RecordHeader[], facts: DeadLetterFacts): RecordHeader[] {
  const added = FACTS.flatMap((fact) => {
    const text = facts[fact];
    return text === undefined ? [] : [{ name: PREFIX + fact, value: utf8Encode(text) }];
  });
  return [...headers.filter(({ name }) => !FACTS.some((fact) => name === PREFIX + fact)), ...added];
}

/** A record that a program has read. */
interface LetterOrigin {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
  /** Unix ms. A resend gives it back to the record. */
  readonly timestamp: number;
}

/** Returns the facts about a record that a program gives up; `origin` is undefined for any other input. */
export function factsOfFailure(
  origin: LetterOrigin | undefined,
  {
    message,
    stacktrace,
    ...others
  }: Pick<DeadLetterFacts, 'group' | 'delivery.count' | 'message' | 'step' | 'stacktrace'>,
): DeadLetterFacts {
  return {
    topic: origin?.topic ?? '',
    ...(origin && { partition: `${origin.partition}`, offset: `${origin.offset}`, timestamp: `${origin.timestamp}` }),
    'delivery.count': '1',
    ...others,
    message: message && cutError(message),
    stacktrace: stacktrace && cutError(stacktrace),
  };
}

export function deadLetterFacts(headers: readonly RecordHeader[]): DeadLetterFacts {
  return Object.fromEntries(
    FACTS.map((fact) => {
      const value = headers.find(({ name }) => name === PREFIX + fact)?.value;
      return [fact, value ? utf8DecodeLossy(value) : undefined];
    }),
  );
}

/** Returns as much of the text of an error as a letter keeps. */
export function cutError(text: string): string {
  // The round trip mends half a surrogate pair, and keeps no reference to the long text.
  return utf8DecodeLossy(utf8Encode(text.slice(0, ERROR_LENGTH_MAX)));
}
