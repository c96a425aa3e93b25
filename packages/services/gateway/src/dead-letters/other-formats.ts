/** Reads the dead letters of Kafka Connect and Kafka Streams, which are also those of Moldau's connectors and streams of 0.3.0. */

import { utf8DecodeLossy } from '@moldau/base';
import type { Message, RecordHeader } from '@moldau/client';
import type { DeadLetterFacts } from '@moldau/records';

const CONNECT = '__connect.errors.';
const STREAMS = '__streams.errors.';

/** Returns the facts of a letter in one of those formats; undefined for any other record. */
export function otherFactsOf({ headers, timestamp }: Message): DeadLetterFacts | undefined {
  // Each failure has appended its headers to those of the earlier ones.
  const last = headers.findLast(isOfOtherFormat);
  if (last === undefined) return undefined;
  const prefix = last.name.startsWith(CONNECT) ? CONNECT : STREAMS;
  const text = (fact: string): string | undefined => {
    const value = headers.findLast(({ name }) => name === prefix + fact)?.value;
    return value ? utf8DecodeLossy(value) : undefined;
  };
  const error = prefix === CONNECT ? ['exception.class.name', 'exception.message'] : ['exception', 'message'];
  const connector = text('connector.name');
  return {
    topic: text('topic') ?? '',
    partition: text('partition'),
    offset: text('offset'),
    // Such a letter has the timestamp of its record. Those of streams do not name their application.
    timestamp: `${timestamp}`,
    group: connector && `connect-${connector}`,
    message: error.flatMap((fact) => text(fact) ?? []).join(': '),
  };
}

export function isOfOtherFormat({ name }: RecordHeader): boolean {
  return name.startsWith(CONNECT) || name.startsWith(STREAMS);
}
