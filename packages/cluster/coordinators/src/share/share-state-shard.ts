import { type ErrorCode, getOrCreate, type LeaderEpoch, type Offset } from '@moldau/base';
import { textBytes } from '@moldau/metadata';
import type { ShareEpochStart, StoredRateWindow } from '@moldau/proto';
import type { Budget } from '../runtime/budget.ts';
import type { CoordinatorPorts } from '../runtime/coordinator-log.ts';
import { Ledger } from '../runtime/ledger.ts';
import { Shard, type ShardPartition } from '../runtime/shard.ts';
import { EPOCHS_STORED_MAX } from './diverging-offset.ts';
import { type RateRecord, RateWindows, type RateWrite, SHARE_AND_RATE_RECORDS } from './rate-windows.ts';
import { coordinatorKey, type SharePartitionKey, type ShareRecord } from './share-records.ts';
import type { ShareSettings } from './share-settings.ts';
import { ShareState, type ShareStateChange, type ShareStateValue, type Writer } from './share-state.ts';
import type { StoredRecords } from './state-batch.ts';

const EPOCH_END = 2 ** 31;
/** Heap that a state takes beside the id of its group and its unfinished jobs. */
const STATE_BYTES = 1000;

export interface ShareStateContext extends CoordinatorPorts {
  readonly settings: ShareSettings;
  /** Whether this broker may coordinate another state. */
  readonly hasRoom: () => boolean;
  /** The budget of the states, and of the windows of rate limits. */
  readonly budget: Budget;
  /** Returns the number of a topic's partitions, if this broker knows the topic. */
  readonly partitionCount: (topicId: string) => number | undefined;
  /**
   * Whether the metadata of this broker lacks the topic of a state with this leader epoch. That proves nothing for a
   * state from before a recovery of the quorum, which may have forgotten the topic.
   */
  readonly isDeleted: (topicId: string, leaderEpoch: LeaderEpoch) => boolean;
}

type ShardRecord = ShareRecord | RateRecord;
type Outcome = (error: ErrorCode | undefined) => void;

interface StateEntry {
  readonly key: SharePartitionKey;
  readonly state: ShareState;
  /** Whether the topic was missing in the metadata at the last check. */
  isOrphan: boolean;
}

/**
 * The share states of one partition of `__share_group_state` during one leader epoch of this broker. The states in memory
 * contain all appended changes. Each response waits until the changes before it are replicated.
 */
export class ShareStateShard extends Shard<ShardRecord> {
  readonly #context: ShareStateContext;
  readonly #states = new Map<string, StateEntry>();
  readonly #statesByGroup = new Map<string, Set<StateEntry>>();
  /** The highest part of an update that the log has for a state, also of earlier snapshots. A deletion needs each key. */
  readonly #lastParts = new Map<string, number>();
  readonly #ledger = new Ledger();
  readonly #rates = new RateWindows();
  readonly #unanswered = new Set<Outcome>();
  #lastWrite: Promise<ErrorCode | undefined> | undefined;

  constructor(context: ShareStateContext, of: ShardPartition) {
    super(context, SHARE_AND_RATE_RECORDS, of);
    this.#context = context;
  }

  /** Number of states. */
  get size(): number {
    return this.#states.size;
  }

  get bytes(): number {
    return this.#ledger.bytes + this.#rates.bytes;
  }

  /** Returns the state to a new leader, and rejects the writes of earlier ones. Creates it if there is none. */
  async open(
    key: SharePartitionKey,
    leaderEpoch: LeaderEpoch,
    epochs: readonly ShareEpochStart[],
  ): Promise<ShareStateValue | ErrorCode> {
    const state = this.#states.get(coordinatorKey(key))?.state;
    const stored = epochs.length > 0 ? epochs.slice(-EPOCHS_STORED_MAX) : undefined;
    if (state === undefined) {
      if (!this.#context.hasRoom()) return 'COORDINATOR_NOT_AVAILABLE';
      const created = { ...this.#created(key, -1, leaderEpoch), epochs: stored };
      return (await this.#write(key, { kind: 'snapshot', value: created })) ?? created;
    }
    const value = state.valueFor(leaderEpoch);
    if (leaderEpoch < value.leaderEpoch) return 'FENCED_LEADER_EPOCH';
    const sequence = leaderEpoch === value.leaderEpoch ? value.sequence + 1 : 1;
    const cut = state.truncation({ stateEpoch: value.stateEpoch, leaderEpoch, sequence }, epochs);
    if (cut !== undefined) {
      const fields = { ...key, startOffsetBefore: value.startOffset, startOffset: cut.value.startOffset };
      this.#context.logger.warn('the log has lost records of a share group, whose state is cut back to it', fields);
      return (await this.#write(key, { ...cut, value: { ...cut.value, epochs: stored } })) ?? cut.value;
    }
    // Written although the state does not change: the next coordinator must reject the earlier leaders, too.
    const change = state.change(
      { stateEpoch: value.stateEpoch, leaderEpoch, sequence },
      { ...value, batches: [], fates: undefined },
      stored,
    );
    return (await this.#write(key, change)) ?? { ...value, leaderEpoch, sequence };
  }

  /** See {@link ShareState.isUnused}. */
  isUnused(key: SharePartitionKey): boolean {
    return this.#states.get(coordinatorKey(key))?.state.isUnused === true;
  }

  /** See {@link ShareState.lastLeader}. */
  lastLeader(key: SharePartitionKey): ShareState['lastLeader'] {
    return this.#states.get(coordinatorKey(key))?.state.lastLeader;
  }

  /** Returns what {@link open} would return, as soon as that is replicated. It writes nothing. */
  async read(
    key: SharePartitionKey,
    leaderEpoch: LeaderEpoch,
    epochs: readonly ShareEpochStart[],
  ): Promise<ShareStateValue | ErrorCode> {
    const state = this.#states.get(coordinatorKey(key))?.state;
    if (state === undefined) return this.#created(key, -1, leaderEpoch);
    const value = state.valueFor(leaderEpoch);
    if (leaderEpoch < value.leaderEpoch) return 'FENCED_LEADER_EPOCH';
    const { stateEpoch, sequence } = value;
    const cut = state.truncation({ stateEpoch, leaderEpoch, sequence }, epochs);
    const { endOffset } = this.log;
    if (this.log.highWatermark < endOffset) await this.#lastWrite;
    return this.fault ?? (this.log.highWatermark < endOffset ? 'COORDINATOR_NOT_AVAILABLE' : (cut?.value ?? value));
  }

  /** Resolves when the changes are replicated, or with the error. */
  async write(key: SharePartitionKey, writer: Writer, of: StoredRecords): Promise<ErrorCode | undefined> {
    const state = this.#states.get(coordinatorKey(key))?.state;
    if (state === undefined) return 'FENCED_STATE_EPOCH';
    return state.fault(writer) ?? (await this.#write(key, state.change(writer, of)));
  }

  /** Replaces the state by one that begins at the offset, or deletes it. */
  async reset(key: SharePartitionKey, startOffset: Offset | 'deleted'): Promise<ErrorCode | undefined> {
    const before = this.#states.get(coordinatorKey(key))?.state.value;
    if (startOffset === 'deleted') return before === undefined ? undefined : await this.#write(key, 'deletion');
    if (before === undefined && !this.#context.hasRoom()) return 'COORDINATOR_NOT_AVAILABLE';
    return await this.#write(key, {
      kind: 'snapshot',
      value: this.#created(key, startOffset, before?.leaderEpoch ?? -1),
    });
  }

  /** Creates the state with these records, unless it exists. Returns false if there is no room for it. */
  async restore(key: SharePartitionKey, records: StoredRecords): Promise<ErrorCode | boolean> {
    if (this.#states.has(coordinatorKey(key))) return true;
    if (!this.#context.hasRoom()) return false;
    return (await this.#write(key, { kind: 'snapshot', value: { ...this.#created(key, -1, -1), ...records } })) ?? true;
  }

  /** Stores or deletes the state of a mirror, unless somebody else has used it. Returns the outcome that `MirrorQueue` describes. */
  async mirror(
    key: SharePartitionKey,
    records: StoredRecords | 'deleted',
    expectedEpoch: number,
  ): Promise<ErrorCode | undefined> {
    const before = this.#states.get(coordinatorKey(key))?.state.value;
    if (before !== undefined && !before.isMirrored) return 'POLICY_VIOLATION';
    if ((before?.stateEpoch ?? -1) !== expectedEpoch) return 'INVALID_RECORD_STATE';
    if (records === 'deleted') return await this.reset(key, records);
    if (before === undefined && !this.#context.hasRoom()) return 'COORDINATOR_NOT_AVAILABLE';
    return await this.claim(key, records, before?.leaderEpoch ?? -1);
  }

  /** Replaces the state by one that a mirror may replace. Its leader must open it again. */
  claim(key: SharePartitionKey, records: StoredRecords, leaderEpoch: LeaderEpoch): Promise<ErrorCode | undefined> {
    return this.#write(key, {
      kind: 'snapshot',
      value: { ...this.#created(key, -1, leaderEpoch), ...records, isMirrored: true },
    });
  }

  /** Resolves when the window of a rate limit is replicated, or with the stored one that its writer has not seen. */
  async storeRate(key: SharePartitionKey, write: RateWrite): Promise<StoredRateWindow | ErrorCode | undefined> {
    if (this.#rates.get(key) === undefined && !this.#context.budget.admits()) return 'COORDINATOR_NOT_AVAILABLE';
    return this.#rates.conflict(key, write) ?? (await this.#write(key, { kind: 'rate', key, value: write.window }));
  }

  /** Stores the window that a queue has had in another cluster or topic. It comes with a state, which asks for room. */
  replaceRate(key: SharePartitionKey, value: StoredRateWindow): Promise<ErrorCode | undefined> {
    return this.#write(key, { kind: 'rate', key, value });
  }

  /** Returns the window of a rate limit, unless all its permits are free again. */
  rateOf(key: SharePartitionKey): StoredRateWindow | undefined {
    const window = this.#rates.get(key);
    return window !== undefined && window.expiresMs > this.#context.clock.wallMs() ? window : undefined;
  }

  *list(groupId: string): Iterable<{ readonly key: SharePartitionKey; readonly value: ShareStateValue }> {
    for (const { key, state } of this.#statesByGroup.get(groupId) ?? []) yield { key, value: state.value };
  }

  /** The states of all groups. */
  entries(): Iterable<{ readonly key: SharePartitionKey; readonly state: ShareState }> {
    return this.#states.values();
  }

  /** Must be called periodically. */
  sweep(nowMs: number): void {
    this.log.expire(nowMs);
  }

  /**
   * Deletes states whose topic is missing at two checks in a row. At the first one this broker may not have heard of a
   * new topic yet. Also deletes the windows of rate limits that have passed.
   */
  deleteExpired(): void {
    if (this.fault !== undefined) return;
    for (const record of this.#rates.expired(this.#context.clock.wallMs()))
      this.#append(record.key, record, () => undefined);
    for (const entry of this.#states.values()) {
      const isOrphan = this.#context.isDeleted(entry.key.topicId, entry.state.value.leaderEpoch);
      const concerns = ({ key }: ShardRecord): boolean => coordinatorKey(key) === coordinatorKey(entry.key);
      if (isOrphan && entry.isOrphan)
        this.log.step(concerns, () => this.#append(entry.key, 'deletion', () => undefined));
      entry.isOrphan = isOrphan;
    }
  }

  protected dropState(): void {
    for (const respond of [...this.#unanswered]) respond('NOT_COORDINATOR');
    this.#clear();
  }

  #created({ topicId, partition }: SharePartitionKey, startOffset: Offset, leaderEpoch: LeaderEpoch): ShareStateValue {
    // The offset in the log grows, so that no earlier state of this key had the same epoch.
    const stateEpoch = this.log.endOffset % EPOCH_END;
    const firstPartitionCount = partition === 0 ? this.#context.partitionCount(topicId) : undefined;
    return { snapshotEpoch: 0, stateEpoch, leaderEpoch, sequence: 1, startOffset, batches: [], firstPartitionCount };
  }

  #write(key: SharePartitionKey, change: ShareStateChange | RateRecord | 'deletion'): Promise<ErrorCode | undefined> {
    this.#lastWrite = new Promise((resolve) => this.#append(key, change, resolve));
    return this.#lastWrite;
  }

  #append(key: SharePartitionKey, change: ShareStateChange | RateRecord | 'deletion', done: Outcome): void {
    const records: ShardRecord[] =
      change === 'deletion'
        ? [
            { kind: 'snapshot', key, value: null },
            ...Array.from(
              { length: 1 + (this.#lastParts.get(coordinatorKey(key)) ?? 0) },
              (_, part) => ({ kind: 'update', part, key, value: null }) as const,
            ),
          ]
        : [{ ...change, key }];
    const respond: Outcome = (error) => {
      if (!this.#unanswered.delete(respond)) return;
      done(error === undefined && !this.log.serves ? 'NOT_COORDINATOR' : error);
    };
    const rejected = this.log.append(
      records,
      { committed: () => respond(undefined), timedOut: () => respond('COORDINATOR_NOT_AVAILABLE') },
      this.#context.settings.writeTimeoutMs,
    );
    if (rejected !== undefined) {
      done(rejected);
      return;
    }
    this.#unanswered.add(respond);
    for (const record of records) this.#apply(record);
  }

  protected replayed(record: ShardRecord): void {
    this.#apply(record);
  }

  #apply(record: ShardRecord): void {
    if (record.kind === 'rate') this.#rates.apply(record);
    else this.#applyState(record);
  }

  #applyState({ kind, part = 0, key, value }: ShareRecord): void {
    const name = coordinatorKey(key);
    const entry = this.#states.get(name);
    if (value === null) this.#lastParts.delete(name);
    else if (part > (this.#lastParts.get(name) ?? 0)) this.#lastParts.set(name, part);
    if (value === null) this.#remove(name);
    else if (entry !== undefined) entry.state.apply({ kind, part, value });
    // An update without a snapshot remains of a deleted state.
    else if (kind === 'snapshot') this.#add(name, { key, state: new ShareState(value), isOrphan: false });
    const state = this.#states.get(name)?.state;
    this.#ledger.set(
      name,
      state === undefined ? 0 : STATE_BYTES + textBytes(name) + textBytes(key.groupId) + state.jobBytes,
    );
  }

  #add(name: string, entry: StateEntry): void {
    this.#states.set(name, entry);
    getOrCreate(this.#statesByGroup, entry.key.groupId, () => new Set()).add(entry);
  }

  #remove(name: string): void {
    const entry = this.#states.get(name);
    if (entry === undefined) return;
    this.#states.delete(name);
    const ofGroup = this.#statesByGroup.get(entry.key.groupId);
    ofGroup?.delete(entry);
    if (ofGroup?.size === 0) this.#statesByGroup.delete(entry.key.groupId);
  }

  #clear(): void {
    this.#states.clear();
    this.#statesByGroup.clear();
    this.#ledger.clear();
    this.#lastParts.clear();
    this.#rates.clear();
  }

  protected loadFailed(err: Error): void {
    const fields = { partition: this.partition, err };
    this.#context.logger.error('states of share groups could not be loaded; retrying', fields);
    this.#clear();
  }

  protected loaded(): void {
    const fields = { partition: this.partition, states: this.#states.size, bytes: this.log.bytes };
    this.#context.logger.info('states of share groups are loaded', fields);
  }
}
