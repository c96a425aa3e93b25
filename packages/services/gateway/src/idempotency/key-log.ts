/**
 * The log of the idempotency keys: partition 0 of one topic. The key of a record is its event as four words, and the
 * value of a receipt is the response.
 */

import type { Logger } from '@moldau/base';
import { type Client, type Message, MoldauError } from '@moldau/client';
import { createTopicIfMissing, TopicStore } from '@moldau/client/parts';
import { stopForBug } from '@moldau/host/stop-for-bug';
import { KEY_KEPT_MS, type KeyEvent, KeyTable } from './key-table.ts';

export const KEY_TOPIC = '_moldau-idempotency';
/** Time for a write to the log, and for reading it back. The first read may be that of a whole day. */
const CALL_MS_MAX = 20_000;
/** The log is kept longer than its keys, because the clocks of the gateways and the brokers may differ. */
const SKEW_MS_MAX = 3_600_000;

/** What keeps the keys: a topic, or the memory of a server. */
export type KeyStore = Pick<KeyLog, keyof KeyLog>;

export class KeyLog {
  readonly table = new KeyTable();
  readonly #client: Client;
  readonly #store: TopicStore;
  readonly #following: Promise<void>;

  /** Creates the topic if it is missing. @throws MoldauError */
  static async open(client: Client, logger: Logger): Promise<KeyLog> {
    const configs = {
      'cleanup.policy': 'delete',
      'retention.ms': String(KEY_KEPT_MS + SKEW_MS_MAX),
      'retention.bytes': '-1',
    };
    const preferredConfigs = { 'segment.ms': [String(SKEW_MS_MAX)] };
    await createTopicIfMissing(client, { name: KEY_TOPIC, partitions: 1, configs, preferredConfigs });
    return new KeyLog(client, logger);
  }

  private constructor(client: Client, logger: Logger) {
    this.#client = client;
    this.#store = new TopicStore(client, {
      topic: KEY_TOPIC,
      apply: (message) => this.#apply(message),
      timeoutMs: CALL_MS_MAX,
      producer: { deliveryTimeoutMs: CALL_MS_MAX },
    });
    this.#following = this.#store
      .follow()
      .catch((err: unknown) => logger.warn('gateway.idempotency_log_failed', { err }));
  }

  /** Whether the table has stopped following the log. */
  get isOver(): boolean {
    return this.#store.isStopped;
  }

  /** Resolves when the event is in the log. @throws MoldauError */
  async append(event: KeyEvent, response: Uint8Array | null): Promise<void> {
    await this.#store.write({ key: recordKey(event), value: response });
  }

  /** Resolves when the event is in the log and in the table. @throws MoldauError */
  appendAndRead(event: KeyEvent): Promise<void> {
    return this.#store.writeAndRead({ key: recordKey(event), value: null });
  }

  /** Waits for a state of the table. Returns false if the time is over first. @throws MoldauError */
  until(isReached: () => boolean, waitMs: number): Promise<boolean> {
    return this.#store.until(isReached, waitMs);
  }

  /** Returns the response in a receipt. Answers may be large, so the table has only their places. @throws MoldauError */
  async responseAt(offset: number): Promise<Uint8Array> {
    const assignments = [{ topic: KEY_TOPIC, partition: 0, from: BigInt(offset) }];
    const consumer = this.#client.consumer({ assignments, prefetchBytes: 65_536 });
    const timer = setTimeout(() => void consumer.close().catch(stopForBug), CALL_MS_MAX);
    try {
      for await (const { value } of consumer) if (value !== null) return value;
      throw new MoldauError('TIMED_OUT', `${KEY_TOPIC} was not read in time`);
    } finally {
      clearTimeout(timer);
      await consumer.close();
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.#store.close(), this.#following]);
  }

  #apply(message: Message): void {
    const event = eventOf(message);
    if (event !== undefined) this.table.apply(event, { offset: Number(message.offset), timeMs: message.timestamp });
  }
}

function recordKey({ kind, key, owner, digest }: KeyEvent): Uint8Array {
  return Buffer.from([kind, key, owner, digest].join(' '));
}

/** Returns undefined for a record that no gateway has written. */
function eventOf(message: Message): KeyEvent | undefined {
  const [kind, key, owner, digest] = Buffer.from(message.key ?? [])
    .toString()
    .split(' ');
  if (key === undefined || owner === undefined || digest === undefined) return undefined;
  return kind === 'claim' || kind === 'release' || kind === 'receipt' ? { kind, key, owner, digest } : undefined;
}
