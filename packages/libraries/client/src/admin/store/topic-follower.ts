import { type AbortSignalLike, getOrCreate } from '@moldau/base';
import { MoldauError } from '../../core/base/errors.ts';
import { abortable } from '../../core/base/waiting.ts';
import type { Consumer, ReadProgress } from '../../core/consumer/consumer.ts';
import type { BaseClient } from '../base-client.ts';
import { CopyHistory } from './copy-history.ts';

/** Takes the committed records of one read of a topic, from its start. If it throws, the follower stops. */
export type TakeProgress = (progress: ReadProgress<Uint8Array, Uint8Array>) => Promise<void>;

interface FollowerOptions {
  readonly topic: string;
  /** Default: all that the topic has when a read begins. */
  readonly partition?: number;
  /** Called before each read from the start. */
  readonly begin: (isFirst: boolean) => TakeProgress | Promise<TakeProgress>;
  /** Whether the owner recovers from this failure of a read by another one. */
  readonly readsAgainAfter: (error: MoldauError) => boolean;
}

interface WaitLimits {
  readonly timeoutMs: number;
  readonly signal?: AbortSignalLike | undefined;
}

/**
 * Feeds state that is built from a topic, and lets callers wait for that state. It reads the topic again if the state may
 * have missed deletions. States: created -> following -> stopped.
 */
export class TopicFollower {
  readonly #client: BaseClient;
  readonly #options: FollowerOptions;
  #consumer: Consumer;
  /** Reports of the consumer with a new position. They also count while the topic is read again. */
  #advanceCount = 0;
  /** Why the current read is given up. */
  #outdated: string | undefined;
  #isClosed = false;
  #stop: { readonly error: unknown } | undefined;
  #change: PromiseWithResolvers<void> = Promise.withResolvers();

  /** @throws MoldauError INVALID_ARGUMENT, CLOSED */
  constructor(client: BaseClient, options: FollowerOptions) {
    this.#client = client;
    this.#options = options;
    this.#consumer = this.#newConsumer();
  }

  get isStopped(): boolean {
    return this.#stop !== undefined;
  }

  /** @throws the reason why it has stopped */
  throwIfStopped(): void {
    if (this.#stop !== undefined) throw this.#stop.error;
  }

  /** Reads until it or its client is closed. @throws MoldauError; the error of the owner */
  async follow(): Promise<void> {
    const { topic } = this.#options;
    try {
      for (let reason = await this.#read(true); reason !== undefined; reason = await this.#read(false)) {
        this.#client.ports.logger.warn('store.reloading', { topic, reason });
        await this.#consumer.close();
        if (this.#isClosed) break;
        this.#outdated = undefined;
        this.#consumer = this.#newConsumer();
      }
      this.#stop = { error: new MoldauError('CLOSED', `the reader of the topic ${topic} is closed`, { topic }) };
    } catch (error) {
      this.#stop = { error };
      throw error;
    } finally {
      this.#notify();
    }
  }

  /** Ends the current read, and begins another one from the start. */
  readAgain(reason: string): void {
    this.#outdated ??= reason;
    const failed = (err: unknown): void => this.#client.ports.logger.error('client.close_failed', { err });
    this.#consumer.close({ drain: false }).catch(failed);
  }

  /** Waits until the state meets a condition. Returns false after the timeout. @throws ABORTED; like {@link throwIfStopped} */
  async until(isReached: () => boolean, { timeoutMs, signal }: WaitLimits): Promise<boolean> {
    let isLate = false;
    const timer = this.#client.ports.timers.after(timeoutMs, () => {
      isLate = true;
      this.#notify();
    });
    try {
      for (;;) {
        this.throwIfStopped();
        if (isReached()) return true;
        if (isLate) return false;
        await abortable(this.#change.promise, signal);
      }
    } finally {
      timer.cancel();
    }
  }

  /**
   * Waits until the topic is read far enough. With `restarts`, the time begins again whenever the read advances, so that it
   * does not limit the size of the topic.
   *
   * @throws MoldauError TIMED_OUT; like {@link until}
   */
  async untilRead(
    isRead: () => boolean,
    { timeoutMs, signal, leftMs, restarts }: WaitLimits & { readonly leftMs: number; readonly restarts: boolean },
  ): Promise<void> {
    const { topic } = this.#options;
    for (let waitMs = leftMs; ; waitMs = timeoutMs) {
      const countMax = restarts ? this.#advanceCount : Infinity;
      if (!(await this.until(() => isRead() || this.#advanceCount > countMax, { timeoutMs: waitMs, signal }))) break;
      if (isRead()) return;
    }
    const message = `the topic ${topic} was not read to its end within ${Math.ceil(timeoutMs)} ms: the cluster does not respond, or a transaction is still open`;
    throw new MoldauError('TIMED_OUT', message, { topic });
  }

  /** Ends {@link follow}. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#consumer.close();
  }

  #newConsumer(): Consumer {
    const { topic, partition } = this.#options;
    const histories = new Map<number, CopyHistory>();
    return this.#client.consumer({
      assignments: [{ topic, partition, from: 'earliest' }],
      history: ({ partition }) =>
        getOrCreate(histories, partition, () => new CopyHistory(this.#client, { topic, partition })),
    });
  }

  /** Reads until the consumer is closed. Returns why the topic must be read again, if it must. */
  async #read(isFirst: boolean): Promise<string | undefined> {
    const { begin, readsAgainAfter } = this.#options;
    const positions = new Map<number, bigint>();
    const take = await begin(isFirst);
    try {
      for await (const progress of this.#consumer.progress()) {
        await take(progress);
        if (progress.nextOffset > (positions.get(progress.partition) ?? 0n)) this.#advanceCount++;
        positions.set(progress.partition, progress.nextOffset);
        this.#notify();
      }
      return this.#outdated;
    } catch (error) {
      if (error instanceof MoldauError && readsAgainAfter(error)) return error.message;
      throw error;
    }
  }

  #notify(): void {
    this.#change.resolve();
    this.#change = Promise.withResolvers();
  }
}
