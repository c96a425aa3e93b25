/**
 * One of the worker's compacted topics, as a log that every worker follows. It has one partition. Keys and values are
 * JSON, and a header has the number of their format (docs/design/connect.md).
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Logger, utf8Decode, utf8Encode } from '@moldau/base';
import {
  type Client,
  type Consumer,
  type Message,
  MoldauError,
  type Producer,
  type ProducerRecord,
} from '@moldau/client';

const FORMAT_HEADER = 'moldau.connect.format';
const FORMAT = '1';
/** Time for a read to the end, and for a write. It outlasts the election of a new leader. */
const CALL_MS_MAX = 15_000;
const POLL_MS_MAX = 50;

/** Returns a record of such a topic. A value of null deletes the key. */
export function logRecord(key: string, value: object | null): ProducerRecord {
  return {
    key: utf8Encode(key),
    value: value && utf8Encode(JSON.stringify(value)),
    headers: { [FORMAT_HEADER]: FORMAT },
  };
}

export interface LogParts {
  readonly client: Client;
  readonly topic: string;
  readonly logger: Logger;
}

/** Passes each committed record to `apply`, in order. */
export class TopicLog<V extends object> {
  readonly #parts: LogParts;
  readonly #apply: (key: string, value: V | null) => void;
  readonly #reader: Consumer;
  /** Its end includes open transactions. The end of `#reader` hides the commits that follow the first of them. */
  readonly #end: Consumer;
  readonly #writer: Producer;

  constructor(parts: LogParts, apply: (key: string, value: V | null) => void) {
    const { client, topic } = parts;
    this.#parts = parts;
    this.#apply = apply;
    this.#reader = client.consumer({ assignments: [{ topic, partition: 0, from: 'earliest' }] });
    this.#end = client.consumer({
      assignments: [{ topic, partition: 0, from: 'latest' }],
      isolation: 'read-uncommitted',
      prefetchBytes: 65_536,
    });
    this.#writer = client.producer({ deliveryTimeoutMs: CALL_MS_MAX, requestTimeoutMs: CALL_MS_MAX / 3 });
  }

  /** Applies records until the client closes. */
  async follow(): Promise<void> {
    for await (const { messages } of this.#reader.batches()) for (const message of messages) this.#take(message);
  }

  /** Resolves when all that was written before the call is applied. It waits for open transactions. @throws MoldauError */
  async readToEnd(): Promise<void> {
    const { topic } = this.#parts;
    const signal = AbortSignal.timeout(CALL_MS_MAX);
    try {
      const [end] = await this.#end.endOffsets({ signal });
      await this.#reader.start();
      // The markers of transactions move the position without a delivery, so there is no event to wait for.
      for (let waitMs = 1; ; waitMs = Math.min(waitMs * 2, POLL_MS_MAX)) {
        await sleep(waitMs, undefined, { signal });
        if ((this.#reader.position(topic, 0) ?? 0n) >= (end?.offset ?? 0n)) return;
      }
    } catch (cause) {
      if (!signal.aborted) throw cause;
      const message = `the topic ${topic} was not read to its end within ${CALL_MS_MAX} ms: the cluster does not answer, or a transaction is still open`;
      throw new MoldauError('TIMED_OUT', message, { topic });
    }
  }

  /** Resolves when the entries are acknowledged. @throws MoldauError */
  async write(entries: Iterable<readonly [key: string, value: V | null]>): Promise<void> {
    await Promise.all([...entries].map(([key, value]) => this.#writer.send(this.#parts.topic, logRecord(key, value))));
  }

  #take({ key, value, headers, offset }: Message): void {
    const { topic, logger } = this.#parts;
    const format = headers.find(({ name }) => name === FORMAT_HEADER)?.value;
    if (!format || key === null) logger.warn('connect.foreign_record_skipped', { topic, offset: Number(offset) });
    else if (utf8Decode(format) === FORMAT) this.#apply(utf8Decode(key), value && JSON.parse(utf8Decode(value)));
    else
      throw new Error(`the record at offset ${offset} of ${topic} has a format after ${FORMAT}: upgrade this worker`);
  }
}
