/**
 * The log of the idempotency keys: partition 0 of one topic. The key of a record is its event as four words, and the
 * value of a receipt is the answer.
 */
import { EventEmitter, once } from 'node:events';
import type { Logger } from '@moldau/base';
import { type Client, type Consumer, type Message, MoldauError, type Producer } from '@moldau/client';
import { KEY_KEPT_MS, type KeyEvent, KeyTable } from './key-table.ts';

export const KEY_TOPIC = '_moldau-idempotency';
/** Time for a write to the log, and for reading it back. The first read may be that of a whole day. */
const CALL_MS_MAX = 20_000;
/** The log is kept longer than its keys, because the clocks of the gateways and the brokers may differ. */
const SKEW_MS_MAX = 3_600_000;

export class KeyLog {
  readonly table = new KeyTable();
  readonly #client: Client;
  readonly #producer: Producer;
  readonly #consumer: Consumer;
  readonly #following: Promise<void>;
  readonly #events = new EventEmitter().setMaxListeners(0);
  #endOffset = 0n;
  #isOver = false;

  /** Creates the topic if it is missing. @throws MoldauError */
  static async open(client: Client, logger: Logger): Promise<KeyLog> {
    const admin = client.admin();
    const configs = {
      'cleanup.policy': 'delete',
      'retention.ms': String(KEY_KEPT_MS + SKEW_MS_MAX),
      'retention.bytes': '-1',
      'segment.ms': String(SKEW_MS_MAX),
    };
    const unless = (code: string) => (error: unknown) => {
      if (!(error instanceof MoldauError && error.code === code)) throw error;
    };
    // A login that may use the topic need not have the right to create it.
    if (!(await admin.describeTopics([KEY_TOPIC]).catch(unless('UNKNOWN_TOPIC_OR_PARTITION'))))
      await admin.createTopics([{ name: KEY_TOPIC, partitions: 1, configs }]).catch(unless('TOPIC_ALREADY_EXISTS'));
    return new KeyLog(client, logger);
  }

  private constructor(client: Client, logger: Logger) {
    this.#client = client;
    this.#producer = client.producer({ deliveryTimeoutMs: CALL_MS_MAX });
    this.#consumer = client.consumer({ assignments: [{ topic: KEY_TOPIC, partition: 0, from: 'earliest' }] });
    this.#following = this.#follow()
      .catch((err: unknown) => logger.warn('gateway.idempotency_log_failed', { err }))
      .finally(() => {
        this.#isOver = true;
        this.#events.emit('change');
      });
  }

  /** Whether the table no longer follows the log. */
  get isOver(): boolean {
    return this.#isOver;
  }

  /** Returns the offset of the event. @throws MoldauError */
  async append({ kind, key, owner, digest }: KeyEvent, answer: Uint8Array | null = null): Promise<bigint> {
    const record = { partition: 0, key: Buffer.from([kind, key, owner, digest].join(' ')), value: answer };
    const { offset } = await this.#producer.send(KEY_TOPIC, record);
    if (offset < 0n) throw new MoldauError('OUTCOME_UNKNOWN', `the brokers did not name an offset in ${KEY_TOPIC}`);
    return offset;
  }

  /** Waits until the table has the event at this offset. @throws MoldauError */
  async reach(offset: bigint): Promise<void> {
    if (!(await this.until(() => this.#endOffset > offset, CALL_MS_MAX)))
      throw new MoldauError('TIMED_OUT', `${KEY_TOPIC} was not read in time`);
  }

  /** Waits for a state of the table. Returns false if the time is over first. @throws MoldauError */
  async until(isReached: () => boolean, waitMs: number): Promise<boolean> {
    const deadlineMs = performance.now() + waitMs;
    const timer = setTimeout(() => this.#events.emit('change'), waitMs + 10);
    try {
      while (!isReached()) {
        if (this.#isOver)
          throw new MoldauError('CLOSED', `${KEY_TOPIC} cannot be read: the log of the server has the reason`);
        if (performance.now() >= deadlineMs) return false;
        await once(this.#events, 'change');
      }
      return true;
    } finally {
      clearTimeout(timer);
    }
  }

  /** Returns the answer in a receipt. Answers may be large, so the table has only their places. @throws MoldauError */
  async answerAt(offset: number): Promise<Uint8Array> {
    const assignments = [{ topic: KEY_TOPIC, partition: 0, from: BigInt(offset) }];
    const consumer = this.#client.consumer({ assignments, prefetchBytes: 65_536 });
    const timer = setTimeout(() => void consumer.close(), CALL_MS_MAX);
    try {
      for await (const { value } of consumer) if (value !== null) return value;
      throw new MoldauError('TIMED_OUT', `${KEY_TOPIC} was not read in time`);
    } finally {
      clearTimeout(timer);
      await consumer.close();
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.#producer.close(), this.#consumer.close(), this.#following]);
  }

  async #follow(): Promise<void> {
    for await (const { messages } of this.#consumer.batches()) {
      for (const message of messages) {
        const event = eventOf(message);
        if (event !== undefined) this.table.apply(event, { offset: Number(message.offset), timeMs: message.timestamp });
        this.#endOffset = message.offset + 1n;
      }
      this.#events.emit('change');
    }
  }
}

/** Returns undefined for a record that no gateway has written. */
function eventOf(message: Message): KeyEvent | undefined {
  const [kind, key, owner, digest] = Buffer.from(message.key ?? [])
    .toString()
    .split(' ');
  if (key === undefined || owner === undefined || digest === undefined) return undefined;
  return kind === 'claim' || kind === 'release' || kind === 'receipt' ? { kind, key, owner, digest } : undefined;
}
