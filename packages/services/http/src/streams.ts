/**
 * Responses that are written while they are made. The source is asked for its next part only when the client has taken
 * the earlier ones, so a slow client holds up the source and uses no memory.
 */
import { setImmediate } from 'node:timers/promises';
import { assert } from '@moldau/base';
import type { HttpContext } from './env.ts';
import { errorBody } from './http-error.ts';
import { stringifyJson } from './json/stringify-json.ts';
import { reportFailure } from './server/report-failure.ts';

/** Time after which a stream lets other requests run. A source in memory and a fast client would never wait. */
const TURN_MS = 2;

/** One server-sent event. */
export interface ServerEvent {
  /** Default `message`. */
  readonly event?: string;
  /** A client that connects again sends the last one as Last-Event-ID. */
  readonly id?: string;
  /** Sent as JSON. An event without data only sets the id. */
  readonly data?: unknown;
}

/** Proxies close connections that are silent for 30 or 60 s. */
const HEARTBEAT_MS = 15_000;
/** Tells proxies, and the writer of responses, to pass each part on at once. */
export const UNBUFFERED = 'x-accel-buffering';

/**
 * Answers with server-sent events. The source must end when its signal aborts: the client has left, or the server
 * stops. If it throws, the last event is `failure` with the body of the error. A list is sent in one write, and
 * bytes are those of {@link encodeEvents}.
 */
export function eventStream(
  c: HttpContext,
  source: (signal: AbortSignal) => AsyncIterable<ServerEvent | readonly ServerEvent[] | Uint8Array>,
): Response {
  const { interrupted, logger } = c.env;
  async function* texts(): AsyncGenerator<string | Uint8Array> {
    // Some clients report the stream as open only after its first bytes.
    yield 'retry: 1000\n\n';
    try {
      for await (const events of source(interrupted))
        yield events instanceof Uint8Array ? events : encodeEvents([events].flat());
    } catch (error) {
      if (!interrupted.aborted) yield eventText({ event: 'failure', data: errorBody(reportFailure(error, logger)) });
    }
  }
  return textStream(texts(), { type: 'text/event-stream', heartbeat: ':\n\n' });
}

/** Returns events as they are sent, so that many streams can share them. */
export function encodeEvents(events: readonly ServerEvent[]): Uint8Array {
  return Buffer.from(events.map(eventText).join(''));
}

/** Answers with the texts of a source. If the source throws, the connection is cut, which the client notices. */
export function textStream(
  source: AsyncIterable<string | Uint8Array>,
  { type, heartbeat }: { readonly type: string; readonly heartbeat?: string },
): Response {
  const parts = source[Symbol.asyncIterator]();
  let timer: NodeJS.Timeout | undefined;
  let isCancelled = false;
  let turnEndMs = performance.now() + TURN_MS;
  const body = new ReadableStream<Uint8Array>(
    {
      async pull(controller) {
        if (performance.now() > turnEndMs) turnEndMs = await setImmediate().then(() => performance.now() + TURN_MS);
        if (isCancelled) return;
        if (heartbeat !== undefined)
          timer = setInterval(() => {
            if (controller.desiredSize === 0) controller.enqueue(Buffer.from(heartbeat));
          }, HEARTBEAT_MS);
        const part = await parts.next().finally(() => clearInterval(timer));
        if (isCancelled) return;
        if (part.done) controller.close();
        else controller.enqueue(typeof part.value === 'string' ? Buffer.from(part.value) : part.value);
      },
      async cancel() {
        isCancelled = true;
        clearInterval(timer);
        await parts.return?.();
      },
    },
    { highWaterMark: 0 },
  );
  return new Response(body, { headers: { 'content-type': type, [UNBUFFERED]: 'no' } });
}

function eventText({ event, id, data }: ServerEvent): string {
  assert(!/[\r\n\0]/.test(`${event}${id}`), 'the name and the id of an event are one line');
  const line = (name: string, value: string | undefined): string => (value === undefined ? '' : `${name}: ${value}\n`);
  return `${line('event', event)}${line('id', id)}${line('data', data === undefined ? undefined : stringifyJson(data))}\n`;
}
