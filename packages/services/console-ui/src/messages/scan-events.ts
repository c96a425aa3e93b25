import type { ScanEvent } from '@moldau/gateway';
import { EventSourceParserStream } from 'eventsource-parser/stream';
import { request } from '../api/request.ts';
import { encoded, type Query, queryOf } from '../state/address.ts';

/**
 * The silence after which a connection counts as lost. The server sends an event every second, and a connection can die
 * without an error.
 */
const SILENCE_MS_MAX = 45_000;
const LOST = 'The connection to the console was lost before the search had ended.';

/**
 * Requests a scan of a topic, and yields its events up to the event `end`. Keys and values arrive as text. EventSource
 * is not used, because it does not tell why a request was rejected.
 * @throws ApiError, and Error if the stream ends early
 */
export async function* scanEvents(topic: string, query: Query, signal: AbortSignal): AsyncGenerator<ScanEvent> {
  const ending = new AbortController();
  let timer = setTimeout(() => ending.abort(), SILENCE_MS_MAX);
  try {
    const path = encoded`/topics/${topic}/scan` + queryOf({ ...query, json_as_text: true });
    const { body } = await request(path, { signal: AbortSignal.any([signal, ending.signal]) });
    for await (const each of eventsOf(body ?? new ReadableStream())) {
      clearTimeout(timer);
      timer = setTimeout(() => ending.abort(), SILENCE_MS_MAX);
      if (each.event === 'failure') throw new Error(each.data.message);
      yield each;
      if (each.event === 'end') return;
    }
    throw new Error(LOST);
  } finally {
    clearTimeout(timer);
    ending.abort();
  }
}

type Received = ScanEvent | { readonly event: 'failure'; readonly data: { readonly message: string } };

async function* eventsOf(body: ReadableStream<Uint8Array<ArrayBuffer>>): AsyncGenerator<Received> {
  const reader = body.pipeThrough(new TextDecoderStream()).pipeThrough(new EventSourceParserStream()).getReader();
  for (;;) {
    const { value } = await reader.read().catch((cause: unknown) => Promise.reject(new Error(LOST, { cause })));
    if (value === undefined) return;
    yield { event: value.event, data: JSON.parse(value.data) } as Received;
  }
}
