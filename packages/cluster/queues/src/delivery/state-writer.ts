import { Backoff, type Denial, type ErrorCode, Fifo, type Offset, RequestError, sleep } from '@moldau/base';
import type { StoredRecords } from '@moldau/coordinators';
import type { ShareEpochStart } from '@moldau/proto';
import type { PartitionLeader } from '../broker-view.ts';
import { queueStart } from '../state/declared-queues.ts';
import { knowsEpoch } from '../state/known-epochs.ts';
import type { SharePartition } from '../state/share-partition.ts';
import type { Lease } from './lease.ts';
import type { ShareContext, ShareOwner } from './share-context.ts';

/** Time that a member waits for the response to an acknowledgement. The change is stored later if it can be. */
const RESPONSE_MS_MAX = 15_000;
/**
 * Maximum number of leader epochs that are sent with an opening. A truncation is noticed if the group reads again
 * within this many changes of the leader.
 */
const EPOCHS_SENT_MAX = 1000;
const RETRY_MS = { msMin: 50, msMax: 2000 };
/** Time that a request waits for the state to be opened. The opening goes on after it. */
const OPENING_MS_MAX = 2000;

/** Where a group starts if it has never read the partition. Undefined: as its config says. */
export type ShareStart = 'earliest' | 'latest' | undefined;

/** A response that waits until a change of the state is stored. */
interface WaitingResponse {
  readonly change: number;
  readonly count: number;
  readonly deadlineMs: number;
  readonly done: (error: ErrorCode | undefined) => void;
}

/** What a {@link StateWriter} tells the rest of its share partition. */
interface StateEvents {
  /** The stored state was loaded. */
  opened(stored: StoredRecords, of: { readonly hadDeliveries: boolean }): void;
  /** The lease was renewed while a delivery waited for it. */
  leaseRenewed(): void;
  /** Another leader has opened the state, or a tool has replaced it. */
  fenced(reason: Denial): void;
}

interface WriterOptions {
  readonly leader: PartitionLeader;
  readonly lease: Lease;
  readonly start: ShareStart;
  readonly events: StateEvents;
}

/**
 * Opens the state of a share partition at its coordinator, stores its changes, and answers those who wait for them.
 * One write is under way at a time. It contains all changes before it, and is repeated until it succeeds.
 */
export class StateWriter {
  readonly #context: ShareContext;
  readonly #owner: ShareOwner;
  readonly #leader: PartitionLeader;
  readonly #lease: Lease;
  readonly #events: StateEvents;
  readonly #start: ShareStart;
  /** End of the log at the first request. Records that arrive while the state is opened are new to the group. */
  readonly #firstEnd: Offset;
  /** The result for which requests wait while the state is being opened, and their deadline. */
  #opening: (PromiseWithResolvers<Denial | undefined> & { readonly deadlineMs: number }) | undefined;
  readonly #responses = new Fifo<WaitingResponse>();
  #stateEpoch = 0;
  #sequence = 0;
  #isWriting = false;
  #skippedOffsets = 0;

  constructor(context: ShareContext, owner: ShareOwner, { leader, lease, start, events }: WriterOptions) {
    this.#context = context;
    this.#owner = owner;
    this.#leader = leader;
    this.#lease = lease;
    this.#events = events;
    this.#start = start;
    this.#firstEnd = owner.partition.log.endOffset;
  }

  /** Number of offsets in the log before the start of the group, if this leader has fixed that start; otherwise 0. */
  get skippedOffsets(): number {
    return this.#skippedOffsets;
  }

  /** Whether a write is under way, or somebody waits for one. */
  get isBusy(): boolean {
    return this.#responses.length > 0 || this.#isWriting;
  }

  /** Loads the state, and gives a new group its start offset. Tries until it succeeds or the share partition ends. */
  async open(): Promise<void> {
    const backoff = new Backoff(this.#context.broker.random, RETRY_MS);
    const { states } = this.#context.broker;
    const { leaderEpoch } = this.#leader;
    while (!this.#owner.hasEnded) {
      try {
        if (this.#owner.partition.history.startOffset === undefined) await this.#checkEpochs();
        const sentMs = this.#context.broker.clock.nowMs();
        const opened = await states.open(this.#owner.key, leaderEpoch, this.#epochStarts());
        this.#stateEpoch = opened.stateEpoch;
        this.#sequence = opened.sequence;
        let { startOffset } = opened;
        this.#lease.begin(sentMs, { leaderEpoch, hasStartOffset: startOffset >= 0 });
        if (startOffset < 0) {
          // The high watermark may be too low until it has reached the start of this epoch.
          if (!this.#leader.reachedEpochStart)
            throw new RequestError('COORDINATOR_NOT_AVAILABLE', 'the high watermark is not known yet');
          startOffset = await this.#firstOffset();
          if (!this.#isDeclared)
            this.#skippedOffsets = Math.max(startOffset - (this.#owner.partition.history.startOffset ?? 0), 0);
          await states.write(this.#owner.key, this.#nextVersion(), { startOffset, batches: [] });
        }
        if (this.#owner.hasEnded) return;
        this.#events.opened({ ...opened, startOffset }, { hadDeliveries: opened.startOffset >= 0 && !opened.isUnused });
        this.#endOpening(undefined);
        this.#context.broker.turn.send(this.#owner);
        return;
      } catch (error) {
        this.#failed(error);
      }
      await sleep(this.#context.broker.timers, backoff.next());
    }
  }

  /** Resolves when {@link open}, which must be under way, succeeds. If that takes too long, it resolves with the reason. */
  awaitOpened(): Promise<Denial | undefined> {
    this.#opening ??= { ...Promise.withResolvers(), deadlineMs: this.#context.broker.clock.nowMs() + OPENING_MS_MAX };
    return this.#opening.promise;
  }

  /** Begins to store the changes of the state, unless that is under way. */
  write(state: SharePartition): void {
    if (!this.#isWriting) this.#writeAll(state).catch(this.#context.broker.stopProcess);
  }

  /** Tries once to store all changes after the leadership has ended. That fails if the next leader has opened the state. */
  async writeLast(state: SharePartition): Promise<void> {
    // The broker is still applying the metadata, which may also move the coordinator.
    await Promise.resolve();
    const changes = state.changes();
    try {
      if (changes !== undefined) await this.#context.broker.states.write(this.#owner.key, this.#nextVersion(), changes);
    } catch (error) {
      this.#failed(error);
    }
  }

  /** Resolves when the change is stored and no predecessor delivers, or with the error. `count`: acknowledged records. */
  awaitStored(change: number, count: number): Promise<ErrorCode | undefined> {
    return new Promise((done) => {
      this.#responses.push({ change, count, deadlineMs: this.#context.broker.clock.nowMs() + RESPONSE_MS_MAX, done });
    });
  }

  /** Causes a write even if nothing has changed, and waits for it. Success also proves that this leader is not deposed. */
  confirm(state: SharePartition): Promise<ErrorCode | undefined> {
    const stored = this.awaitStored(state.touch(), 0);
    this.#context.broker.turn.send(this.#owner);
    return stored;
  }

  /** Answers those who have waited too long, or only for the predecessor's lease. Must be called periodically. */
  tick(state: SharePartition | undefined, nowMs: number): void {
    while (this.#responses.first !== undefined && this.#responses.first.deadlineMs <= nowMs) {
      this.#responses.shift()?.done('REQUEST_TIMED_OUT');
    }
    if (this.#opening !== undefined && this.#opening.deadlineMs <= nowMs) {
      this.#endOpening({ code: 'COORDINATOR_NOT_AVAILABLE', message: 'the state of the share group is not open yet' });
    }
    if (state !== undefined) this.#answer(state);
  }

  /** Fails all who wait. */
  end(reason: Denial): void {
    this.#endOpening(reason);
    for (const { done } of this.#responses.remove()) done(reason.code);
  }

  /** @throws RequestError if only the manifest, which is not open, can tell whether the state must be cut */
  async #checkEpochs(): Promise<void> {
    const { key, partition } = this.#owner;
    const { lastLeaderEpoch } = await this.#context.broker.states.read(
      key,
      this.#leader.leaderEpoch,
      this.#epochStarts(),
    );
    if (lastLeaderEpoch !== undefined && !knowsEpoch(partition, lastLeaderEpoch)) partition.history.knownStart();
  }

  /**
   * Returns where the epochs of the log begin. After an unclean election they tell the coordinator which offsets have
   * other records now.
   */
  #epochStarts(): ShareEpochStart[] {
    const { leaderEpoch: epoch, epochStart: startOffset } = this.#leader;
    const earlier = this.#owner.partition.history.epochs.entries.filter((each) => each.epoch < epoch);
    return [...earlier.slice(-EPOCHS_SENT_MAX), { epoch, startOffset }];
  }

  get #isDeclared(): boolean {
    return this.#owner.partition.config.queueGroups.includes(this.#owner.key.groupId);
  }

  #endOpening(failure: Denial | undefined): void {
    this.#opening?.resolve(failure);
    this.#opening = undefined;
  }

  /** @throws RequestError */
  async #firstOffset(): Promise<Offset> {
    const offsetReset = this.#start ?? this.#owner.config.offsetReset;
    const { history, highWatermark } = this.#owner.partition;
    // The workers that outlive the deletion of their queue must not run its past again.
    if (this.#isDeclared || offsetReset === 'earliest')
      return Math.max(history.knownStart(), queueStart(this.#owner.partition, this.#owner.key.groupId).offset);
    // All records of an added partition are newer than the group, so the default must skip none.
    const skipsByDefault = this.#start === undefined && !this.#owner.config.hasOwnOffsetReset && this.#firstEnd > 0;
    if (skipsByDefault && (await this.#context.broker.states.isAddedPartition(this.#owner.key)))
      return history.knownStart();
    if (offsetReset === 'latest') return Math.min(this.#firstEnd, highWatermark);
    const sinceMs = Math.max(0, this.#context.broker.clock.wallMs() - offsetReset.agoMs);
    const found = await this.#context.broker.reads.recordByTime(this.#owner.partition, sinceMs);
    return Math.min(found?.offset ?? highWatermark, highWatermark);
  }

  async #writeAll(state: SharePartition): Promise<void> {
    const backoff = new Backoff(this.#context.broker.random, RETRY_MS);
    this.#isWriting = true;
    for (let changes = state.changes(); changes !== undefined; changes = state.changes()) {
      if (this.#owner.hasEnded) break;
      try {
        const sentMs = this.#context.broker.clock.nowMs();
        await this.#context.broker.states.write(this.#owner.key, this.#nextVersion(), changes);
        state.stored(changes);
        // The stored outcomes have freed the next records of their keys.
        if (this.#owner.config.isOrderedByKey) this.#context.broker.turn.send(this.#owner);
        backoff.reset();
        this.#answer(state);
        if (this.#lease.renew(sentMs)) this.#events.leaseRenewed();
      } catch (error) {
        this.#failed(error);
        await sleep(this.#context.broker.timers, backoff.next());
      }
    }
    this.#isWriting = false;
  }

  /** Returns the numbers with which the coordinator rejects a write that is late or comes from a deposed leader. */
  #nextVersion(): { readonly stateEpoch: number; readonly leaderEpoch: number; readonly sequence: number } {
    return { stateEpoch: this.#stateEpoch, leaderEpoch: this.#leader.leaderEpoch, sequence: ++this.#sequence };
  }

  #answer(state: SharePartition): void {
    if (this.#lease.predecessorMayDeliver) return;
    while (this.#responses.first !== undefined && state.isStored(this.#responses.first.change)) {
      const response = this.#responses.shift();
      if (response === undefined) return;
      this.#context.counters.acknowledgements += response.count;
      response.done(this.#owner.partition.servesAsLeader() ? undefined : 'NOT_LEADER_OR_FOLLOWER');
    }
  }

  /** Handles an error of the coordinator. Fencing ends the share partition; after other errors the caller tries again. */
  #failed(error: unknown): void {
    if (!(error instanceof RequestError)) throw error;
    const { code, message } = error;
    const { groupId, topicId, partition } = this.#owner.key;
    this.#context.broker.logger.debug('state of a share group is not available', {
      groupId,
      topicId,
      partition,
      code,
    });
    if (code === 'FENCED_STATE_EPOCH' || code === 'FENCED_LEADER_EPOCH') {
      this.#events.fenced({
        code: 'NOT_LEADER_OR_FOLLOWER',
        message: `the state of the share group was replaced (${message}); try again`,
      });
    }
  }
}
