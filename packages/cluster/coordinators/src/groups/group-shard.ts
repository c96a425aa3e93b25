import { assert, type ErrorCode, type ProducerId } from '@moldau/base';
import { heapBytesOf, textBytes } from '@moldau/metadata';
import { topicOfResentGroup } from '@moldau/records';
import { unnotedMsMax } from '../runtime/budget.ts';
import type { CoordinatorWrite, JoinedProducer, RecordPlace } from '../runtime/coordinator-log.ts';
import { Ledger } from '../runtime/ledger.ts';
import { Shard, type ShardPartition } from '../runtime/shard.ts';
import { Group, type MemberInGeneration } from './group.ts';
import type { GroupContext } from './group-context.ts';
import { type ExpiryRule, GroupOffsets, type NamedPartition } from './group-offsets.ts';
import {
  type GroupEffect,
  type GroupNow,
  type GroupSnapshot,
  type JoinRequest,
  type JoinResponse,
  type LeavingMember,
  type MemberIdentity,
  rejectedJoin,
  rejectedSync,
  type SyncRequest,
  type SyncResponse,
} from './group-types.ts';
import type { ModernGroup } from './modern/modern-group.ts';
import { ModernGroups } from './modern/modern-groups.ts';
import { GROUP_RECORDS, type GroupRecord, isOfGroup, type OffsetEntry } from './records.ts';

/** Maximum number of records in a batch of deletions. They are rejected or lost together. */
const DELETIONS_PER_BATCH = 1000;
/**
 * Time that an empty group without offsets is kept. If it were deleted, its generations would start at 1 again, and a
 * restarting member could find a generation number that it had before.
 */
const BLANK_MS_MAX = 3_600_000;
/** Heap that a group takes beside its id, its members and its offsets. */
const GROUP_BYTES = 2500;

/** An offset that a client commits. */
export interface CommittedOffset extends NamedPartition {
  readonly entry: OffsetEntry;
}

type OffsetPlace = Pick<RecordPlace, 'offset' | 'producerId'>;
type Outcome = (error: ErrorCode | undefined) => void;

/**
 * The groups of one partition of the offsets topic during one leader epoch of this broker. Only this object changes
 * them.
 */
export class GroupShard extends Shard<GroupRecord> {
  /** Groups that use the classic protocol, or only store offsets. */
  readonly groups: Map<string, Group> = new Map();
  /** Groups whose coordinator assigns the partitions, and share groups. */
  readonly modern: ModernGroups;
  readonly offsets: Map<string, GroupOffsets> = new Map();
  /** The latest snapshot of each group in the log. */
  readonly snapshots: Map<string, GroupSnapshot> = new Map();
  readonly #context: GroupContext;
  readonly #joins = new Map<number, (response: JoinResponse) => void>();
  readonly #syncs = new Map<number, (response: SyncResponse) => void>();
  /** Callbacks of writes that are not answered yet. */
  readonly #unanswered = new Set<Outcome>();
  /** Groups with offsets of a producer's open transaction. */
  readonly #transactions = new Map<ProducerId, Set<string>>();
  /** Groups that may have a deadline. */
  readonly #active = new Set<string>();
  readonly #ledgers = { offsets: new Ledger(), groups: new Ledger(), snapshots: new Ledger() };
  readonly #openedMs: number;
  #nextTicket = 0;

  constructor(context: GroupContext, of: ShardPartition) {
    super(context, GROUP_RECORDS, of);
    this.#context = context;
    this.#openedMs = context.clock.nowMs();
    this.modern = new ModernGroups(context, this, this.log);
  }

  get size(): number {
    return this.groups.size + this.modern.groups.size;
  }

  /** Estimates of the memory of the offsets, and of the groups with their members. */
  get bytes(): Readonly<Record<'offsets' | 'groups', number>> {
    const { offsets, groups, snapshots } = this.#ledgers;
    return { offsets: offsets.bytes, groups: groups.bytes + snapshots.bytes };
  }

  join(groupId: string, join: Omit<JoinRequest, 'ticket'>): Promise<JoinResponse> {
    if (this.#addsMember(groupId, join) && !this.#context.budgets.groups.admits())
      return Promise.resolve(rejectedJoin('GROUP_MAX_SIZE_REACHED', join.memberId));
    const modern = this.modern.groups.get(groupId);
    if (modern !== undefined && !this.#becomesClassic(groupId, modern)) return this.modern.join(groupId, modern, join);
    let group = this.groups.get(groupId);
    if (group === undefined) {
      if (join.memberId !== '') return Promise.resolve(rejectedJoin('UNKNOWN_MEMBER_ID', join.memberId));
      group = this.#create(groupId);
      if (group === undefined) return Promise.resolve(rejectedJoin('COORDINATOR_NOT_AVAILABLE', join.memberId));
    }
    const ticket = ++this.#nextTicket;
    const found = group;
    return new Promise((resolve) => {
      this.#joins.set(ticket, resolve);
      this.#carryOut(groupId, found, found.join({ ...join, ticket }, this.#now()));
    });
  }

  sync(groupId: string, sync: Omit<SyncRequest, 'ticket'>): Promise<SyncResponse> {
    const modern = this.modern.groups.get(groupId);
    if (modern !== undefined) return this.modern.sync(groupId, modern, sync);
    const group = this.groups.get(groupId);
    if (group === undefined) return Promise.resolve(rejectedSync('UNKNOWN_MEMBER_ID'));
    const ticket = ++this.#nextTicket;
    return new Promise((resolve) => {
      this.#syncs.set(ticket, resolve);
      this.#carryOut(groupId, group, group.sync({ ...sync, ticket }, this.#now()));
    });
  }

  heartbeat(groupId: string, from: MemberInGeneration): ErrorCode | undefined {
    const modern = this.modern.groups.get(groupId);
    if (modern !== undefined) return this.modern.heartbeatClassic(modern, from);
    const group = this.groups.get(groupId);
    return group === undefined ? 'UNKNOWN_MEMBER_ID' : group.heartbeat(from, this.#now());
  }

  leave(groupId: string, leaving: readonly LeavingMember[]): readonly (ErrorCode | undefined)[] {
    const modern = this.modern.groups.get(groupId);
    if (modern !== undefined) return this.modern.leave(groupId, modern, leaving);
    const group = this.groups.get(groupId);
    if (group === undefined) return leaving.map(() => 'UNKNOWN_MEMBER_ID');
    const { outcomes, effects } = group.leave(leaving, this.#now());
    this.#carryOut(groupId, group, effects);
    return outcomes;
  }

  /** Commits offsets. `done` is called when they are replicated, or with the error. */
  commit(groupId: string, from: MemberInGeneration, offsets: readonly CommittedOffset[], done: Outcome): void {
    this.#commit(groupId, offsets, { error: this.#checkCommit(groupId, from), done });
  }

  /** Commits offsets that count when the producer's transaction commits. `done` is called as by {@link commit}. */
  commitInTransaction(
    groupId: string,
    from: MemberInGeneration,
    producer: JoinedProducer,
    offsets: readonly CommittedOffset[],
    done: Outcome,
  ): void {
    this.#commit(groupId, offsets, { error: this.transactionFault(groupId, from), done, producer });
  }

  /** Returns why the member cannot commit offsets in a transaction; undefined if it can. */
  transactionFault(groupId: string, from: MemberInGeneration): ErrorCode | undefined {
    const isNamed = from.generation >= 0 || from.memberId !== '' || from.instanceId !== null;
    // Producers before KIP-447 do not send their member. The epoch of the producer protects the offsets.
    if (!isNamed && this.groups.has(groupId)) return undefined;
    const error = this.#checkCommit(groupId, from);
    // Producers treat these two as fatal. They abort the transaction after the other.
    return error === 'REBALANCE_IN_PROGRESS' || error === 'STALE_MEMBER_EPOCH' ? 'ILLEGAL_GENERATION' : error;
  }

  /** @param of the offsets to delete; undefined: the group and all its offsets */
  delete(groupId: string, of: readonly NamedPartition[] | undefined, done: Outcome): void {
    const going = of ?? [...(this.offsets.get(groupId)?.latest() ?? [])];
    const records = going.map(({ topic, partition }): GroupRecord => {
      return { kind: 'offset', group: groupId, topic, partition, value: null };
    });
    // Delete the group last. If this fails, the group still exists and the deletion can be repeated.
    if (of === undefined && this.snapshots.has(groupId)) records.push({ kind: 'group', group: groupId, value: null });
    if (of === undefined) records.push(...this.modern.deletion(groupId));
    let left = 1;
    const one: Outcome = (error) => {
      if (left > 0 && (--left === 0 || error !== undefined)) {
        left = 0;
        done(error);
      }
    };
    for (let at = 0; at < records.length; at += DELETIONS_PER_BATCH) {
      left++;
      if (!this.write(records.slice(at, at + DELETIONS_PER_BATCH), one)) return;
    }
    if (of === undefined) this.#forget(groupId);
    one(undefined);
  }

  /**
   * Writes one batch. Returns false if it was rejected, after calling `done` with the error. Otherwise it is in the log,
   * and `done` is called when it is replicated or after the timeout.
   */
  write(records: readonly GroupRecord[], done: Outcome, producer?: JoinedProducer): boolean {
    let isAnswered = false;
    const respond: Outcome = (error) => {
      if (isAnswered) return;
      isAnswered = true;
      this.#unanswered.delete(respond);
      done(error === undefined && !this.log.serves ? 'NOT_COORDINATOR' : error);
    };
    const write: CoordinatorWrite = {
      committed: (baseOffset) => {
        for (const [index, record] of records.entries()) {
          this.#apply(record, { offset: baseOffset + index, producerId: producer?.producerId });
        }
        respond(undefined);
      },
      timedOut: () => respond('COORDINATOR_NOT_AVAILABLE'),
    };
    const rejected = this.log.append(records, write, this.#context.settings.commitTimeoutMs, producer);
    if (rejected !== undefined) {
      done(rejected);
      return false;
    }
    this.#unanswered.add(respond);
    for (const record of records) this.#appended(record, producer);
    return true;
  }

  /** Ends a classic group that has changed its type, and starts the one that replaces it, if there is one. */
  replaceGroup(groupId: string, next: Group | undefined): void {
    const before = this.groups.get(groupId);
    this.groups.delete(groupId);
    if (before !== undefined) this.#carryOut(groupId, before, before.end('REBALANCE_IN_PROGRESS'));
    if (next === undefined) return;
    this.groups.set(groupId, next);
    this.#carryOut(groupId, next, next.rebalance(this.#now()));
  }

  /** Runs a step on the members of a group, which leaves its offsets alone. See {@link CoordinatorLog.step}. */
  step(groupId: string, run: () => void): void {
    this.log.step(({ kind, group }) => kind !== 'offset' && group === groupId, run);
  }

  /** Called periodically. Handles deadlines. */
  sweep(nowMs: number, stalledMs: number): void {
    this.log.expire(nowMs);
    if (!this.log.isLoaded || this.hasEnded) return;
    for (const groupId of this.#active) {
      const group = this.groups.get(groupId);
      if (group === undefined || group.dueMs === Number.POSITIVE_INFINITY) this.#active.delete(groupId);
      if (group === undefined || group.dueMs > nowMs) continue;
      this.step(groupId, () => this.#carryOut(groupId, group, group.tick(this.#now(), stalledMs)));
    }
    this.modern.sweep(stalledMs);
  }

  /** Deletes the offsets for which an operator or a client has set a time, and groups that have nothing left. */
  deleteExpired(): void {
    if (this.fault !== undefined) return;
    for (const [groupId, group] of this.groups) {
      const emptySinceMs = group.state === 'Empty' ? group.stateSinceMs : undefined;
      this.log.step(isOfGroup(groupId), () => this.#expire(groupId, expiryRule(group), emptySinceMs));
    }
    for (const [groupId, group] of this.modern.groups)
      this.log.step(isOfGroup(groupId), () => this.#expire(groupId, this.modern.expiryOf(group), group.emptySinceMs));
    if (this.log.unnotedMs >= unnotedMsMax(this.#context.settings.offsetsRetentionMs)) this.#noteTime();
  }

  #expire(groupId: string, rule: ExpiryRule, emptySinceMs: number | undefined): void {
    const offsets = this.offsets.get(groupId);
    // These offsets are no position. Without them, the next resend would repeat every dead letter.
    if (offsets !== undefined && topicOfResentGroup(groupId) !== undefined) return;
    const { ageMs: nowMs } = this;
    const expired = offsets?.expired(rule, { nowMs, retentionMs: this.#context.settings.offsetsRetentionMs }) ?? [];
    // A rejected deletion is repeated at the next check.
    const done: Outcome = (error) => {
      if (error === undefined) this.#context.counters.expirations += expired.length;
    };
    const isOver =
      emptySinceMs !== undefined &&
      (offsets === undefined ? nowMs - emptySinceMs >= BLANK_MS_MAX : expired.length === offsets.size);
    if (isOver) this.delete(groupId, undefined, done);
    else if (expired.length > 0) this.delete(groupId, expired, done);
  }

  /** Returns the time since the group last had a member or a commit. An open transaction counts as a member. */
  idleMs(groupId: string): number {
    const [classic, modern] = [this.groups.get(groupId), this.modern.groups.get(groupId)];
    const offsets = this.offsets.get(groupId);
    const emptySinceMs = classic?.state === 'Empty' ? classic.stateSinceMs : modern?.emptySinceMs;
    if (emptySinceMs === undefined || offsets?.hasPending === true) return 0;
    let usedMs = emptySinceMs;
    for (const { entry } of offsets?.latest() ?? []) usedMs = Math.max(usedMs, entry.committedMs);
    return usedMs < 0 ? 0 : Math.max(0, this.ageMs - usedMs);
  }

  /** Deletes an idle group with its offsets. A rejected deletion is repeated at the next check. */
  evict(groupId: string, deleted: () => void): void {
    this.log.step(isOfGroup(groupId), () =>
      this.delete(groupId, undefined, (error) => {
        if (error === undefined) deleted();
      }),
    );
  }

  /** Writes an existing record again unchanged, because the timestamp of its batch stores the current time. */
  #noteTime(): void {
    const [snapshot] = this.snapshots;
    if (snapshot !== undefined) {
      const [group, value] = snapshot;
      this.step(group, () => this.write([{ kind: 'group', group, value }], ignoreOutcome));
      return;
    }
    for (const [group, offsets] of this.offsets) {
      for (const { topic, partition, entry } of offsets.latest()) {
        // The copy would replace the offset of an open transaction, which is before it in the log.
        if (offsets.isPending(topic, partition)) continue;
        const concerns = (record: GroupRecord): boolean =>
          record.kind === 'offset' &&
          record.group === group &&
          record.topic === topic &&
          record.partition === partition;
        this.log.step(concerns, () =>
          this.write([{ kind: 'offset', group, topic, partition, value: entry }], ignoreOutcome),
        );
        return;
      }
    }
  }

  /** Deletes the offsets of deleted topics, so that consumers of a new topic with the same name do not start there. */
  topicsDeleted(names: ReadonlySet<string>): void {
    if (this.fault !== undefined) return;
    for (const [groupId, offsets] of this.offsets) {
      const gone = [...offsets.latest()].filter(
        ({ topic, partition }) => names.has(topic) && !offsets.isPending(topic, partition),
      );
      if (gone.length > 0) this.log.step(isOfGroup(groupId), () => this.delete(groupId, gone, ignoreOutcome));
    }
  }

  protected dropState(): void {
    // The effects are not used: after a failed step, a group may have lost a ticket, or may answer one twice.
    for (const group of this.groups.values()) group.end('NOT_COORDINATOR');
    for (const respond of this.#joins.values()) respond(rejectedJoin('NOT_COORDINATOR', ''));
    for (const respond of this.#syncs.values()) respond(rejectedSync('NOT_COORDINATOR'));
    for (const respond of [...this.#unanswered]) respond('NOT_COORDINATOR');
    this.groups.clear();
    this.offsets.clear();
    this.#transactions.clear();
    this.snapshots.clear();
    this.modern.clear();
    for (const ledger of Object.values(this.#ledgers)) ledger.clear();
    this.#active.clear();
  }

  protected loadFailed(err: Error): void {
    this.#context.logger.error('groups could not be loaded; retrying', { partition: this.partition, err });
    this.offsets.clear();
    this.#transactions.clear();
    this.snapshots.clear();
    this.modern.clear();
    for (const ledger of Object.values(this.#ledgers)) ledger.clear();
  }

  protected loaded(): void {
    const now = this.#now();
    for (const [groupId, snapshot] of this.snapshots) {
      this.step(groupId, () => this.groups.set(groupId, Group.restore(this.#context.settings, snapshot, now)));
      this.#active.add(groupId);
    }
    this.modern.start();
    for (const groupId of this.offsets.keys()) {
      if (!this.#has(groupId)) this.groups.set(groupId, new Group(this.#context.settings));
    }
    for (const groupId of this.groups.keys()) this.#count(groupId);
    if (this.hasEnded) return;
    const { counters } = this.#context;
    counters.loads++;
    counters.loadMs += now.ms - this.#openedMs;
    const groups = this.groups.size + this.modern.groups.size;
    const fields = { partition: this.partition, groups, bytes: this.log.bytes };
    this.#context.logger.info('groups are loaded', fields);
  }

  protected replayed(record: GroupRecord, place: RecordPlace): void {
    if (record.kind === 'offset') this.#applyOffset(record, place);
    else if (record.kind === 'modern') this.modern.apply(record, place.writtenMs);
    else this.#setSnapshot(record.group, record.value);
    this.#count(record.group);
  }

  #appended(record: GroupRecord, producer: JoinedProducer | undefined): void {
    if (record.kind === 'offset' && producer !== undefined)
      this.#pendingOffsetsOf(record.group, producer.producerId).appendPending(record, producer.producerId);
    else if (record.kind === 'offset') this.#offsetsOf(record.group).append(record, record.value);
    else if (record.kind === 'modern') this.modern.apply(record, this.ageMs);
    else this.#setSnapshot(record.group, record.value);
    this.#count(record.group);
  }

  #apply(record: GroupRecord, place: OffsetPlace): void {
    if (record.kind !== 'offset') return;
    const { group } = record;
    if (record.value === null) this.#context.counters.deletions++;
    else this.#context.counters.commits++;
    this.#applyOffset(record, place);
    this.#count(group);
    if (record.value === null || this.#has(group)) return;
    // The group was deleted while this commit was on its way. It returns, unless the log deletes the offset later.
    const stays = place.producerId !== undefined || this.offsets.get(group)?.last(record, record.value.topicId);
    if (stays) this.groups.set(group, new Group(this.#context.settings));
    this.#count(group);
  }

  #setSnapshot(groupId: string, snapshot: GroupSnapshot | null): void {
    if (snapshot === null) this.snapshots.delete(groupId);
    else this.snapshots.set(groupId, snapshot);
    this.#ledgers.snapshots.set(groupId, heapBytesOf(snapshot));
  }

  /** Must follow each change of a group or of its offsets. */
  #count(groupId: string): void {
    const members = this.groups.get(groupId) ?? this.modern.groups.get(groupId)?.stored;
    this.#ledgers.groups.set(groupId, members === undefined ? 0 : GROUP_BYTES + textBytes(groupId) + members.bytes);
    this.#ledgers.offsets.set(groupId, this.offsets.get(groupId)?.bytes ?? 0);
  }

  /** A member with an id has been admitted before, and a static one that restarts takes its old place. */
  #addsMember(groupId: string, { memberId, instanceId }: MemberIdentity): boolean {
    if (memberId !== '' || instanceId === null) return memberId === '';
    const modern = this.modern.groups.get(groupId);
    if (modern !== undefined) return modern.stored.staticMember(instanceId) === undefined;
    return this.groups.get(groupId)?.hasStaticMember(instanceId) !== true;
  }

  #applyOffset(record: GroupRecord & { readonly kind: 'offset' }, { offset, producerId }: OffsetPlace): void {
    const { group, value } = record;
    if (producerId === undefined || value === null) this.#offsetsOf(group).apply(record, value, offset);
    else this.#pendingOffsetsOf(group, producerId).applyPending(record, producerId, value, offset);
    this.#dropIfNone(record.group);
  }

  protected override transactionEnded(producerId: ProducerId, outcome: 'abort' | 'commit'): void {
    const groups = this.#transactions.get(producerId) ?? new Set();
    for (const groupId of groups) {
      if (this.offsets.get(groupId)?.endTransaction(producerId, outcome) !== true) groups.delete(groupId);
      this.#dropIfNone(groupId);
      this.#dropIfBlank(groupId);
    }
    if (groups.size === 0) this.#transactions.delete(producerId);
  }

  #offsetsOf(groupId: string): GroupOffsets {
    let offsets = this.offsets.get(groupId);
    if (offsets === undefined) {
      offsets = new GroupOffsets();
      this.offsets.set(groupId, offsets);
    }
    return offsets;
  }

  #pendingOffsetsOf(groupId: string, producerId: ProducerId): GroupOffsets {
    const groups = this.#transactions.get(producerId) ?? new Set();
    this.#transactions.set(producerId, groups.add(groupId));
    return this.#offsetsOf(groupId);
  }

  #dropIfNone(groupId: string): void {
    if (this.offsets.get(groupId)?.size === 0) this.offsets.delete(groupId);
  }

  #commit(
    groupId: string,
    offsets: readonly CommittedOffset[],
    { error, done, producer }: { error: ErrorCode | undefined; done: Outcome; producer?: JoinedProducer },
  ): void {
    if (error !== undefined) {
      done(error);
      return;
    }
    const records = offsets.map(({ topic, partition, entry }): GroupRecord => {
      return { kind: 'offset', group: groupId, topic, partition, value: entry };
    });
    if (records.length > 0) this.write(records, done, producer);
    else done(undefined);
    this.#dropIfBlank(groupId);
  }

  #checkCommit(groupId: string, from: MemberInGeneration): ErrorCode | undefined {
    const modern = this.modern.groups.get(groupId);
    if (modern !== undefined) return this.modern.commitFault(modern, from);
    const group = this.groups.get(groupId);
    if (group !== undefined) return group.checkCommit(from, this.#now());
    if (from.generation >= 0) return 'ILLEGAL_GENERATION';
    if (!this.#context.budgets.groups.admits()) return 'INVALID_COMMIT_OFFSET_SIZE';
    // A consumer without a group stores its offsets under a group id: this is a group without members.
    return this.#create(groupId) === undefined ? 'COORDINATOR_NOT_AVAILABLE' : undefined;
  }

  #create(groupId: string): Group | undefined {
    if (!this.#context.hasRoom()) return undefined;
    const group = new Group(this.#context.settings);
    this.groups.set(groupId, group);
    return group;
  }

  #forget(groupId: string): void {
    const group = this.groups.get(groupId);
    if (group === undefined) return;
    this.groups.delete(groupId);
    this.#carryOut(groupId, group, group.end('UNKNOWN_MEMBER_ID'));
  }

  #carryOut(groupId: string, group: Group, effects: readonly GroupEffect[]): void {
    for (const effect of effects) {
      if (effect.kind === 'persist') this.#persist(groupId, group, effect);
      else if (effect.kind === 'rebalanced') this.#context.events.rebalanced(groupId, effect);
      else if (effect.kind === 'joined') this.#answer(this.#joins, effect.ticket, effect.response, rejectedJoin);
      else this.#answer(this.#syncs, effect.ticket, effect.response, rejectedSync);
    }
    if (group.dueMs !== Number.POSITIVE_INFINITY) this.#active.add(groupId);
    this.#dropIfBlank(groupId);
  }

  /** Drops a group for which only a member id was requested, or whose first request was rejected. Counts the others. */
  #dropIfBlank(groupId: string): void {
    if (this.groups.get(groupId)?.isBlank && !this.offsets.has(groupId)) this.groups.delete(groupId);
    this.#count(groupId);
  }

  #persist(groupId: string, group: Group, { token, snapshot }: GroupEffect & { kind: 'persist' }): void {
    this.write([{ kind: 'group', group: groupId, value: snapshot }], (error) => {
      if (group.state === 'Dead') return;
      const before = group.state;
      this.#carryOut(groupId, group, group.persisted(token, error, this.#now()));
      if (before === 'CompletingRebalance' && group.state === 'Stable') this.#context.counters.rebalances++;
    });
  }

  #answer<T extends JoinResponse | SyncResponse>(
    waiting: Map<number, (response: T) => void>,
    ticket: number,
    response: T,
    rejected: (error: ErrorCode, memberId: string) => T,
  ): void {
    const resolve = waiting.get(ticket);
    assert(resolve !== undefined, 'a ticket is answered once', { ticket });
    waiting.delete(ticket);
    // Another broker may have become leader, so this decision must not take effect.
    const isStale = response.error === undefined && !this.log.serves;
    resolve(isStale ? rejected('NOT_COORDINATOR', 'memberId' in response ? response.memberId : '') : response);
  }

  #has(groupId: string): boolean {
    return this.groups.has(groupId) || this.modern.groups.has(groupId);
  }

  /** Turns an empty consumer group into a classic one, because a member of the classic protocol joins it. */
  #becomesClassic(groupId: string, group: ModernGroup): boolean {
    return group.type === 'consumer' && group.size === 0 && this.modern.toClassic(groupId, group);
  }

  #now(): GroupNow {
    return { ms: this.#context.clock.nowMs(), ageMs: this.ageMs };
  }
}

/**
 * As in Kafka, a group with members keeps the offsets of the topics that it reads. An empty group keeps all offsets for
 * the retention time, counted from when it became empty.
 */
function expiryRule(group: Group): ExpiryRule {
  if (group.protocolType === null) return { kind: 'since-commit' };
  if (group.state === 'Empty') return { kind: 'since', sinceMs: group.stateSinceMs };
  const topics = group.state === 'Stable' ? group.subscribedTopics() : undefined;
  return topics === undefined ? { kind: 'never' } : { kind: 'unread', topics };
}

/** The callback of a write that the next check repeats if it fails. */
function ignoreOutcome(): void {
  return;
}
