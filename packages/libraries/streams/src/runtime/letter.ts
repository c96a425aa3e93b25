import { utf8Encode } from '@moldau/base';
import type { Message, ProducerRecord } from '@moldau/client';
import { letterTimestamp } from '@moldau/records';

/** Keeps a letter within the size that its record had, plus a little. */
const HEADER_LENGTH_MAX = 4_096;

/** Returns the input as it was read. The facts and its place follow its own headers, as `<prefix>.<name>`. */
export function letterOf(
  input: Message | undefined,
  prefix: string,
  facts: Readonly<Record<string, string>>,
  wallMs: number,
): ProducerRecord {
  const place = input && { topic: input.topic, partition: input.partition, offset: input.offset };
  const added = Object.entries({ ...facts, ...place }).map(([name, value]) => ({
    name: `${prefix}.${name}`,
    value: utf8Encode(String(value).slice(0, HEADER_LENGTH_MAX)),
  }));
  return {
    key: input?.key,
    value: input?.value ?? null,
    timestamp: letterTimestamp(input?.timestamp, wallMs),
    headers: [...(input?.headers ?? []), ...added],
  };
}
