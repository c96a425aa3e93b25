/**
 * The member of a group that stands for one HTTP consumer. The committed offsets are its only position: a poll returns
 * the records after them, also if an earlier poll did. So a lost response loses nothing.
 *
 * It is a static member (KIP-345) under the consumer's name. A gateway that gets a request for a consumer which it does
 * not have joins under that name, and takes the partitions over from the other gateway without a rebalance.
 */
import { EventEmitter, once } from 'node:events';
import { refuseJoiningOwned } from '@moldau/admin-plans';
import { Semaphore } from '@moldau/base';
import {
  type Client,
  type Consumer,
  type Isolation,
  MoldauError,
  type OffsetAndMetadata,
  type PartitionName,
  partitionKey,
} from '@moldau/client';
import { HttpError } from '@moldau/http';
import type { Page } from '../consume/page.ts';
import { Unacknowledged } from './unacknowledged.ts';

export interface Subscription {
  readonly group: string;
  readonly name: string;
  readonly topics: readonly string[];
  readonly from: 'earliest' | 'latest';
  readonly isolation: Isolation;
}

/** The partitions of a gateway that has died move after this time. */
const SESSION_MS = 10_000;
const HEARTBEAT_MS = 1_000;
const PREFETCH_BYTES = 1024 * 1024;
/** A request waits this long for a rebalance to end. */
const JOIN_MS_MAX = 30_000;

export class Member {
  readonly subscription: Subscription;
  readonly #consumer: Consumer;
  readonly #held = new Unacknowledged();
  readonly #events = new EventEmitter().setMaxListeners(0);
  /** Runs commits one at a time, so that none acts on committed offsets that another commit has made stale. */
  readonly #commits = new Semaphore(1);
  readonly #reading: Promise<void>;
  #isJoined = false;
  #end: { readonly error: unknown } | undefined;

  /** @throws MoldauError INVALID_ARGUMENT */
  constructor(client: Client, subscription: Subscription, mayJoinOwned: boolean) {
    const { group, name, topics, from, isolation } = subscription;
    const forget = (partitions: readonly PartitionName[]): void => {
      this.#held.forget(partitions);
      this.#regulate();
    };
    // It must not join again by itself: its consumer may have moved to another gateway, and left from there.
    const giveUp = (): never => {
      throw new MoldauError('UNKNOWN_MEMBER_ID', `the group ${group} has removed the consumer ${name}: poll again`);
    };
    this.subscription = subscription;
    this.#consumer = client.consumer({
      group,
      topics,
      isolation,
      instanceId: `http-${name}`,
      leavesOnClose: true,
      autoOffsetReset: from,
      autoCommit: false,
      sessionTimeoutMs: SESSION_MS,
      heartbeatIntervalMs: HEARTBEAT_MS,
      prefetchBytes: PREFETCH_BYTES,
      listener: { onAssigned: forget, onRevoked: forget, onLost: giveUp },
    });
    this.#reading = this.#read(client, mayJoinOwned)
      .then(
        () => new MoldauError('CLOSED', 'the consumer was closed: poll again'),
        (error: unknown) => error,
      )
      .then((error) => {
        this.#end = { error };
        this.#events.emit('change');
      });
  }

  /** Whether it has failed, or was closed. */
  get isOver(): boolean {
    return this.#end !== undefined;
  }

  /** Fills the page, after waiting for a first record. @throws MoldauError */
  async poll(page: Page, { waitMs, signal }: { readonly waitMs: number; readonly signal: AbortSignal }): Promise<void> {
    await this.#joined(signal);
    const deadlineMs = performance.now() + waitMs;
    do {
      await this.#until(() => !this.#held.isEmpty, deadlineMs - performance.now(), signal);
      // Another gateway may have committed for this consumer.
      await this.#commits.run(() => this.#commit([]));
    } while (this.#held.isEmpty && performance.now() < deadlineMs && !signal.aborted);
    this.#held.fill(page);
  }

  /** Commits offsets, unless the group is further already. @throws MoldauError, HttpError */
  async acknowledge(offsets: readonly OffsetAndMetadata[], signal: AbortSignal): Promise<void> {
    await this.#joined(signal);
    await this.#commits.run(() => this.#commit(offsets));
  }

  async close(): Promise<void> {
    await this.#consumer.close();
    await this.#reading;
  }

  /** Reads without end: the client gives up partitions only while a read waits. Full partitions are paused. */
  async #read(client: Client, mayJoinOwned: boolean): Promise<void> {
    // A member would wait for a missing topic without a word.
    await client.admin().describeTopics(this.subscription.topics);
    if (!mayJoinOwned) await refuseJoiningOwned(client.admin(), this.subscription.group, { timeoutMs: JOIN_MS_MAX });
    await this.#consumer.start();
    this.#isJoined = true;
    this.#events.emit('change');
    for await (const batch of this.#consumer.batches()) {
      this.#held.add(batch, batch.messages);
      this.#regulate();
      this.#events.emit('change');
    }
  }

  #regulate(): void {
    const assigned = this.#consumer.assignments();
    const isFull = (partition: PartitionName): boolean => this.#held.isFull(partition, assigned.length);
    this.#consumer.pause(assigned.filter(isFull));
    this.#consumer.resume(assigned.filter((partition) => !isFull(partition)));
  }

  async #commit(offsets: readonly OffsetAndMetadata[]): Promise<void> {
    const known = await this.#committed(offsets);
    const news = offsets.filter((each) => each.offset > (known.get(partitionKey(each)) ?? -1n));
    const assigned = new Set(this.#consumer.assignments().map(partitionKey));
    const own = news.filter((each) => assigned.has(partitionKey(each)));
    await this.#checkEnds(own);
    if (own.length > 0) await this.#consumer.commit(own);
    for (const each of own) this.#held.committed(each, each.offset);
    this.#regulate();
    const moved = news.find((each) => !assigned.has(partitionKey(each)));
    if (moved === undefined) return;
    const message = `this consumer does not have partition ${moved.partition} of topic ${moved.topic} now, so another one gets these records again: go on polling`;
    throw new HttpError(409, 'PARTITION_NOT_ASSIGNED', message);
  }

  /** Returns the committed offsets of the assigned and of further partitions, and drops the records below them. */
  async #committed(further: readonly PartitionName[]): Promise<ReadonlyMap<string, bigint>> {
    const wanted = new Map([...further, ...this.#consumer.assignments()].map((each) => [partitionKey(each), each]));
    const found = await this.#consumer.committed([...wanted.values()]);
    const assigned = new Set(this.#consumer.assignments().map(partitionKey));
    const known = new Map<string, bigint>();
    for (const { offset, ...partition } of found) {
      if (offset === undefined) continue;
      known.set(partitionKey(partition), offset);
      if (assigned.has(partitionKey(partition))) this.#held.committed(partition, offset);
    }
    return known;
  }

  /** Rejects an offset beyond the end, which would skip records that are written later. @throws MoldauError */
  async #checkEnds(offsets: readonly OffsetAndMetadata[]): Promise<void> {
    const ahead = offsets.filter(
      ({ topic, partition, offset }) => offset > (this.#consumer.position(topic, partition) ?? -1n),
    );
    if (ahead.length === 0) return;
    const ends = new Map((await this.#consumer.endOffsets()).map((end) => [partitionKey(end), end.offset]));
    const wrong = ahead.find((each) => each.offset > (ends.get(partitionKey(each)) ?? each.offset));
    if (wrong === undefined) return;
    const message = `partition ${wrong.partition} of topic ${wrong.topic} ends before offset ${wrong.offset}: send the ack of a poll`;
    throw new MoldauError('OFFSET_OUT_OF_RANGE', message);
  }

  async #joined(signal: AbortSignal): Promise<void> {
    await this.#until(() => this.#isJoined, JOIN_MS_MAX, signal);
    if (!this.#isJoined)
      throw new HttpError(503, 'REBALANCE_IN_PROGRESS', 'the consumer has not joined its group yet: try again');
  }

  /** Returns also when the time is over or the signal aborts. @throws the failure of the member */
  async #until(isReached: () => boolean, waitMs: number, signal: AbortSignal): Promise<void> {
    let isOver = waitMs <= 0 || signal.aborted;
    const stop = (): void => {
      isOver = true;
      this.#events.emit('change');
    };
    const timer = setTimeout(stop, Math.max(waitMs, 0));
    signal.addEventListener('abort', stop);
    while (!isOver && this.#end === undefined && !isReached()) await once(this.#events, 'change');
    clearTimeout(timer);
    signal.removeEventListener('abort', stop);
    if (this.#end !== undefined) throw this.#end.error;
  }
}
