import { randomUuid, type Timer, utf8DecodeLossy } from '@moldau/base';
import type { BaseClient } from '../../admin/base-client.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { within } from '../../core/base/waiting.ts';
import { partsOf } from '../../core/cluster/parts-of.ts';
import type { Consumer } from '../../core/consumer/consumer.ts';
import type { Message } from '../../core/records/record.ts';
import { REPLY_PARTITIONS } from './reply-topic.ts';
import type { ReplyAddress } from './request-records.ts';

/** Time for which a reader without requests stays open for the next one. Meanwhile it gets the replies of others. */
const IDLE_MS = 1_000;
/** Time in which every broker learns of a new topic. */
const TOPIC_TIMEOUT_MS = 5_000;
/** Time in which the partition must have a leader. The next reader chooses a partition again. */
const START_TIMEOUT_MS = 30_000;

/**
 * Reads one partition of a queue's replies from its end, and gives each request its first reply.
 *
 *     starting -> reading -> ended: it was idle or closed, or has failed
 */
export class ReplyReader {
  /** Resolves when the position is fixed, so that no later reply is missed. After a failure it stays pending. */
  readonly started: Promise<void>;
  readonly #client: BaseClient;
  readonly #topic: string;
  readonly #partition: number;
  readonly #id: string;
  readonly #waiting = new Map<string, PromiseWithResolvers<Message>>();
  #count = 0;
  #consumer: Consumer | undefined;
  #idleTimer: Timer | undefined;
  #hasEnded = false;

  /** @param setUp resolves when the topic exists, or with the reason why it does not */
  constructor(client: BaseClient, topic: string, setUp: Promise<MoldauError | undefined> | undefined) {
    this.#client = client;
    this.#topic = topic;
    this.#partition = client.ports.random.uint32() % REPLY_PARTITIONS;
    this.#id = randomUuid(client.ports.random);
    const { promise, resolve } = Promise.withResolvers<void>();
    this.started = promise;
    this.#read(setUp, resolve).catch((error: unknown) => this.#end(error));
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Returns a new address, and the promise of its reply, which rejects if the reader ends. Call {@link forget} afterwards. */
  expect(): { readonly address: ReplyAddress; readonly reply: Promise<Message> } {
    this.#idleTimer?.cancel();
    const [key, reply] = [`${this.#id}:${++this.#count}`, Promise.withResolvers<Message>()];
    this.#waiting.set(key, reply);
    return { address: { partition: this.#partition, key }, reply: reply.promise };
  }

  forget({ key }: ReplyAddress): void {
    this.#waiting.delete(key);
    if (this.#waiting.size === 0 && !this.#hasEnded)
      this.#idleTimer = this.#client.ports.timers.after(IDLE_MS, () => this.close());
  }

  close(): void {
    this.#end(new MoldauError('CLOSED', 'the queue or its client was closed before the reply came; the job may run'));
  }

  async #read(setUp: Promise<MoldauError | undefined> | undefined, onStarted: () => void): Promise<void> {
    const failure = await setUp;
    if (failure !== undefined) throw failure;
    if (this.#hasEnded) return;
    const stay = partsOf(this.#client).standby?.stay;
    this.#consumer = this.#client.consumer({
      assignments: [{ topic: this.#topic, partition: this.#partition, from: 'latest' }],
      onOffsetOutOfRange: 'earliest',
      topicTimeoutMs: TOPIC_TIMEOUT_MS,
      // The position means nothing in another cluster.
      ...(stay && { signal: stay }),
    });
    const late = (): MoldauError =>
      new MoldauError('TIMED_OUT', `the request was not sent, because no leader of ${this.#topic} has answered`);
    try {
      await within(this.#client.ports.timers, this.#consumer.start(), {
        timeoutMs: START_TIMEOUT_MS,
        signal: undefined,
        late,
      });
      onStarted();
      for await (const { messages } of this.#consumer.batches())
        for (const message of messages)
          if (message.key !== null) this.#waiting.get(utf8DecodeLossy(message.key))?.resolve(message);
    } catch (cause) {
      if (stay?.aborted) throw new MoldauError('FAILOVER', 'the client has moved to its standby', { cause });
      if (!(cause instanceof MoldauError && cause.code === 'UNKNOWN_TOPIC_OR_PARTITION')) throw cause;
      const message = `topic ${this.#topic} was deleted: call client.ensureQueue to create it again`;
      throw new MoldauError(cause.code, message, { topic: this.#topic, cause });
    }
    this.close();
  }

  #end(reason: unknown): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#idleTimer?.cancel();
    for (const { reject } of this.#waiting.values()) reject(reason);
    this.#consumer?.close().catch((err: unknown) => this.#client.ports.logger.error('client.close_failed', { err }));
  }
}
