import { present } from '@moldau/base';
import { LogTruncatedError, MissedDeletionsError, MoldauError } from '../../core/base/errors.ts';
import type { Isolation } from '../../core/cluster/isolation.ts';
import type { Producer } from '../../core/producer/producer.ts';
import type { ProducerOptions } from '../../core/producer/producer-options.ts';
import type { Message, ProducerRecord } from '../../core/records/record.ts';
import type { BaseClient } from '../base-client.ts';
import { LatestRecords } from './latest-records.ts';
import { type TakeProgress, TopicFollower } from './topic-follower.ts';

/** Options of a {@link TopicStore}. */
export interface TopicStoreOptions {
  readonly topic: string;
  /**
   * Gets each committed record of partition 0, in order. If it throws, the store stops with that error. `isRepeated`: it
   * has had this record before a `reset`.
   */
  readonly apply: (message: Message, isRepeated: boolean) => void;
  /**
   * Empties the state. A store that may have missed deletions reads the topic again, and then calls this and `apply` in
   * one turn. Without it, such a store stops.
   */
  readonly reset?: () => void;
  /** Whether the state has the records of an earlier store. The first read then replaces them in the same way. */
  readonly replacesState?: boolean;
  /** Maximum time of a read, in ms. */
  readonly timeoutMs: number;
  /** Whether that time starts again whenever the read advances, so that it does not limit the size of the topic. */
  readonly progressRestartsTimeout?: boolean;
  readonly producer?: ProducerOptions;
}

/**
 * A topic as a store that several processes share: each one applies the records of partition 0 to its own state. The
 * owner defines the records and the state. States: created -> following -> stopped. Reads need {@link follow}.
 */
export class TopicStore {
  readonly #client: BaseClient;
  readonly #options: TopicStoreOptions;
  readonly #follower: TopicFollower;
  readonly #producer: Producer;
  /** All committed records below this offset are applied. */
  #appliedEnd = 0n;
  /** Whether the state is still that of an earlier store. */
  #isInherited: boolean;

  /** @throws MoldauError INVALID_ARGUMENT, CLOSED */
  constructor(client: BaseClient, options: TopicStoreOptions) {
    this.#client = client;
    this.#options = options;
    this.#isInherited = options.replacesState ?? false;
    this.#follower = new TopicFollower(client, {
      topic: options.topic,
      partition: 0,
      begin: (isFirst) => this.#begin(isFirst && !this.#isInherited ? undefined : new LatestRecords()),
      readsAgainAfter: (error) => error instanceof MissedDeletionsError && options.reset !== undefined,
    });
    this.#producer = client.producer(options.producer);
  }

  /** Whether the state has stopped following the topic. All reads then throw the reason. */
  get isStopped(): boolean {
    return this.#follower.isStopped;
  }

  /** Applies records until the store or its client is closed. @throws MoldauError; the error of `apply` */
  follow(): Promise<void> {
    return this.#follower.follow();
  }

  /** Requests the end of the topic. With `read-committed` it is before the first open transaction. @throws MoldauError */
  async endOffset(isolation: Isolation): Promise<bigint> {
    const { topic, timeoutMs } = this.#options;
    const spec = { topic, partition: 0, at: 'latest' } as const;
    const appliedEnd = this.#appliedEnd;
    const [end] = await this.#client.admin().listOffsets([spec], { timeoutMs, isolation });
    const { offset } = present(end, 'the end of the topic');
    if (isolation === 'read-uncommitted') this.#checkNotBefore(offset, appliedEnd);
    return offset;
  }

  /**
   * Resolves when all that was written before the call is applied. It waits for open transactions, because they hide
   * the commits that follow them.
   *
   * @throws like {@link readTo}
   */
  async readToEnd(): Promise<void> {
    const { clock } = this.#client.ports;
    const deadlineMs = clock.nowMs() + this.#options.timeoutMs;
    const end = await this.endOffset('read-uncommitted');
    await this.#readTo(end, Math.max(deadlineMs - clock.nowMs(), 0));
  }

  /** Resolves when the committed records below `end` are applied. @throws MoldauError TIMED_OUT; like {@link until} */
  readTo(end: bigint): Promise<void> {
    return this.#readTo(end, this.#options.timeoutMs);
  }

  /** Waits until the state meets a condition. Returns false after the timeout. @throws the reason why the store stopped */
  until(isReached: () => boolean, timeoutMs: number): Promise<boolean> {
    return this.#follower.until(isReached, { timeoutMs });
  }

  /** Resolves with the offset of the record when it is acknowledged; -1 if the broker names none. @throws MoldauError */
  async write(record: ProducerRecord): Promise<bigint> {
    const appliedEnd = this.#appliedEnd;
    const { offset } = await this.#producer.send(this.#options.topic, { ...record, partition: 0 });
    if (offset >= 0n) this.#checkNotBefore(offset, appliedEnd);
    return offset;
  }

  /** Resolves when the record is written and applied. @throws MoldauError OUTCOME_UNKNOWN; like {@link readTo} */
  async writeAndRead(record: ProducerRecord): Promise<void> {
    const { topic } = this.#options;
    const offset = await this.write(record);
    if (offset < 0n) throw new MoldauError('OUTCOME_UNKNOWN', `the brokers did not name an offset in ${topic}`);
    await this.readTo(offset + 1n);
  }

  /** Delivers the records that are being written, unless `drain` is false, and ends {@link follow}. */
  async close(options: { readonly drain?: boolean } = {}): Promise<void> {
    await Promise.all([this.#producer.close(options), this.#follower.close()]);
  }

  /** @param anew collects the records that replace the state, once they reach the end of the topic */
  #begin(anew: LatestRecords | undefined): TakeProgress {
    const { apply, reset, topic } = this.#options;
    let collected = anew;
    let end: bigint | undefined;
    return async ({ messages, nextOffset, highWatermark }) => {
      for (const message of messages) {
        if (collected === undefined) apply(message, false);
        else collected.add(message);
      }
      if (highWatermark >= this.#appliedEnd) end ??= highWatermark;
      // The consumer of an empty topic learns no high watermark.
      else if (this.#isInherited && nextOffset >= (await this.endOffset('read-committed'))) end = nextOffset;
      if (collected !== undefined && end !== undefined && nextOffset >= end) {
        reset?.();
        for (const message of collected.values()) apply(message, message.offset < this.#appliedEnd);
        collected = undefined;
        this.#isInherited = false;
        this.#client.ports.logger.info('store.reloaded', { topic });
      }
      if (collected === undefined) this.#appliedEnd = nextOffset;
    };
  }

  #readTo(end: bigint, leftMs: number): Promise<void> {
    const { timeoutMs, progressRestartsTimeout: restarts = false } = this.#options;
    const isRead = (): boolean => !this.#isInherited && this.#appliedEnd >= end;
    return this.#follower.untilRead(isRead, { timeoutMs, leftMs, restarts });
  }

  /**
   * The consumer notices a truncation only with its next fetch. Until then, an offset that was given out again would
   * count as applied. @throws LogTruncatedError
   */
  #checkNotBefore(offset: bigint, appliedEnd: bigint): void {
    if (offset >= appliedEnd) return;
    const { topic } = this.#options;
    const message = `the topic ${topic} has lost records that this process has read: it ends at ${offset}, not ${appliedEnd}; restart the process`;
    throw new LogTruncatedError(message, { topic, partition: 0, divergentOffset: offset });
  }
}
