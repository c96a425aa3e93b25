/**
 * Sends the records of one request in their order, and yields what became of each. It reads on while earlier records
 * are in flight, and while the client does not take the responses yet: most clients read only after they have sent all.
 */
import type { Client, Producer, ProducerRecord, RecordMetadata } from '@moldau/client';
import { type ErrorBody, errorBody, HttpError, reportFailure } from '@moldau/http';
import type { Scope } from '../app/route.ts';
import { OutcomeQueue } from './outcome-queue.ts';

/** A record, and how to report its place. */
interface Draft<Report> {
  readonly record: ProducerRecord;
  readonly report: (place: RecordMetadata) => Report;
}

/** Makes a record. If it throws, only this record fails. */
export type DraftFactory<Report> = () => Promise<Draft<Report>>;

/** Less than proxies and clients wait for a response. */
const DELIVERY_MS_MAX = 25_000;
/** What a record in flight costs besides its bytes. */
const RECORD_BYTES_MIN = 512;
const MESSAGE_LENGTH_MAX = 500;

const producers = new WeakMap<Client, Producer>();

/** Yields the outcomes in lists. If `source` throws, its error is the last outcome. */
export async function* deliveries<Report>(
  { client, signal, c }: Scope,
  topic: string,
  source: AsyncIterable<DraftFactory<Report>> | Iterable<DraftFactory<Report>>,
): AsyncGenerator<readonly (Report | ErrorBody)[]> {
  const producer = producers.get(client) ?? client.producer({ deliveryTimeoutMs: DELIVERY_MS_MAX });
  producers.set(client, producer);
  const failure = (error: unknown): ErrorBody => {
    const body = errorBody(reportFailure(error, c.env.logger));
    return { ...body, message: body.message.slice(0, MESSAGE_LENGTH_MAX) };
  };
  const queue = new OutcomeQueue<Report | ErrorBody>();
  const feed = async (): Promise<void> => {
    for await (const draft of source) {
      if (queue.isAbandoned) return;
      try {
        const { record, report } = await draft();
        queue.add(producer.send(topic, record).then(report, failure), sizeOf(record));
      } catch (error) {
        queue.add(Promise.resolve(failure(error)), RECORD_BYTES_MIN);
      }
      await queue.room();
    }
  };
  const feeding = feed()
    .catch((error: unknown) => {
      if (!signal.aborted) queue.add(Promise.resolve(failure(error)), 0);
    })
    .then(() => queue.end());
  try {
    for (let outcomes = await queue.take(); outcomes.length > 0; outcomes = await queue.take()) yield outcomes;
    await feeding;
  } finally {
    queue.abandon();
  }
}

/** Ends a streamed body when the server stops. Without that, an open stream would hold up the stop. */
export async function* untilInterrupted<T>(chunks: AsyncIterable<T>, interrupted: AbortSignal): AsyncGenerator<T> {
  const iterator = chunks[Symbol.asyncIterator]();
  for (;;) {
    const next = Promise.withResolvers<IteratorResult<T>>();
    const stop = (): void =>
      next.reject(new HttpError(503, 'SERVER_STOPPING', 'the server stops: send the records without a response again'));
    if (interrupted.aborted) stop();
    else iterator.next().then(next.resolve, next.reject);
    interrupted.addEventListener('abort', stop);
    const chunk = await next.promise.finally(() => interrupted.removeEventListener('abort', stop));
    if (chunk.done) return;
    yield chunk.value;
  }
}

function sizeOf({ key, value, headers }: ProducerRecord): number {
  const headerBytes = Array.isArray(headers)
    ? headers.reduce((sum, header) => sum + header.name.length + (header.value?.length ?? 0), 0)
    : 0;
  return RECORD_BYTES_MIN + (key?.length ?? 0) + (value?.length ?? 0) + headerBytes;
}
