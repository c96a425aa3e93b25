import { utf8DecodeLossy, utf8Encode } from '@moldau/base';
import type { RecordHeader } from './record.ts';

// The headers of a dead letter, which brokers write for share groups and the client for `consumer.run`. They are those of
// Kafka 4.4 (KIP-1191), except for `content.missing`.

const PREFIX = '__dlq.errors.';
const FACTS = ['topic', 'partition', 'offset', 'group', 'delivery.count', 'message', 'content.missing'] as const;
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
