import type { ErrorCode, Offset } from '@moldau/base';
import type { CoordinatorLog } from '../../runtime/coordinator-log.ts';
import { Group, type MemberInGeneration } from '../group.ts';
import type { GroupContext } from '../group-context.ts';
import { bytesOf, protocolsFault } from '../group-joining.ts';
import type { ExpiryRule } from '../group-offsets.ts';
import type { GroupShard } from '../group-shard.ts';
import {
  ENDED_TEXT,
  type GroupNow,
  type JoinRequest,
  type JoinResponse,
  type LeavingMember,
  type MemberIdentity,
  membersText,
  rejectedJoin,
  rejectedSync,
  type SyncRequest,
  type SyncResponse,
} from '../group-types.ts';
import type { GroupRecord } from '../records.ts';
import { heartbeatClassic, joinClassic, leavingClassic, syncClassic } from './classic-members.ts';
import { downgradedGroup, upgradeRecords } from './migration.ts';
import {
  ModernGroup,
  type ModernHeartbeat,
  type ModernHeartbeatResponse,
  type Rejection,
  reject,
} from './modern-group.ts';
import type { ModernGroupType, ModernRecord } from './modern-records.ts';
import { ModernState } from './modern-state.ts';

/** Maximum number of groups in one sweep whose target assignment is computed again. */
const REFRESHES_PER_SWEEP = 100;

const NO_MEMORY = reject(
  'GROUP_MAX_SIZE_REACHED',
  'The groups of this broker fill their share of its heap. Delete unused groups, or give the broker more memory.',
);

type Outcome = (error: ErrorCode | undefined) => void;

/** The last write of a group that is not replicated yet. */
interface GroupWrite {
  endOffset: Offset;
  /** Answers that depend on it. */
  waiting: Outcome[];
}

export type ModernOutcome = Rejection | ({ readonly error: undefined } & ModernHeartbeatResponse);

/**
 * The groups of one partition of the offsets topic whose coordinator assigns the partitions. Like the {@link GroupShard}
 * that it is a part of, it exists for one leader epoch. A group changes when its records are appended, and a response is
 * sent when everything that it depends on is replicated.
 */
export class ModernGroups {
  readonly groups: Map<string, ModernGroup> = new Map();
  readonly #context: GroupContext;
  readonly #shard: GroupShard;
  readonly #log: CoordinatorLog<GroupRecord>;
  readonly #writes = new Map<string, GroupWrite>();

  constructor(context: GroupContext, shard: GroupShard, log: CoordinatorLog<GroupRecord>) {
    this.#context = context;
    this.#shard = shard;
    this.#log = log;
  }

  /** Applies a record that was appended or read from the log. */
  apply(record: ModernRecord, writtenMs: number): void {
    let group = this.groups.get(record.group);
    if (group === undefined) {
      if (record.value === null) return;
      group = this.#newGroup(record.type, record.group);
      this.groups.set(record.group, group);
    }
    group.apply(record, { ms: this.#context.clock.nowMs(), ageMs: writtenMs });
    if (record.part !== 'epoch' || record.value !== null) return;
    this.groups.delete(record.group);
    this.#writes.delete(record.group);
  }

  /** Called when the log has been read. */
  start(): void {
    for (const [groupId, group] of this.groups) this.#shard.step(groupId, () => group.start(this.#now()));
  }

  clear(): void {
    this.groups.clear();
    this.#writes.clear();
  }

  heartbeat(type: ModernGroupType, groupId: string, request: ModernHeartbeat): Promise<ModernOutcome> {
    const fault = this.#patternFault(request);
    if (fault !== undefined) return Promise.resolve(fault);
    const found = this.#groupFor(type, groupId, request.epoch);
    if ('error' in found) return Promise.resolve(found);
    if (request.epoch === 0 && !isMember(found.group, request) && !this.#context.budgets.groups.admits())
      return Promise.resolve(NO_MEMORY);
    const decision = found.group.heartbeat(request, this.#now());
    if (decision.error !== undefined) return Promise.resolve(decision);
    const { response } = decision;
    const records = [...found.before, ...decision.records];
    return new Promise((resolve) => {
      const done: Outcome = (error) => {
        if (error === undefined) resolve({ error, ...response });
        else resolve(reject(error, 'The group could not store the change. Try again.'));
      };
      if (records.length === 0) this.#whenReplicated(groupId, done);
      else if (this.#write(groupId, records, done, causeOf(found.group, request)))
        this.#shard.replaceGroup(groupId, undefined);
    });
  }

  /** Creates a share group without members, unless it exists. Resolves when it is replicated. */
  createShareGroup(groupId: string): Promise<ErrorCode | undefined> {
    const found = this.#groupFor('share', groupId, 0);
    if ('error' in found) return Promise.resolve(found.error);
    return new Promise((resolve) => {
      if (this.groups.has(groupId)) this.#whenReplicated(groupId, resolve);
      else
        this.#write(groupId, [{ kind: 'modern', type: 'share', group: groupId, part: 'epoch', value: 0 }], resolve, '');
    });
  }

  /** Answers a consumer that joins with the classic protocol. */
  join(groupId: string, group: ModernGroup, join: Omit<JoinRequest, 'ticket'>): Promise<JoinResponse> {
    if (group.type !== 'consumer') return Promise.resolve(rejectedJoin('INCONSISTENT_GROUP_PROTOCOL', join.memberId));
    const { patterns, settings } = this.#context;
    // The limits of a classic group, which this one may become again.
    let othersBytes = 0;
    for (const [memberId, { classic }] of group.stored.members)
      if (memberId !== join.memberId) othersBytes += bytesOf(classic?.protocols ?? []);
    const fault = protocolsFault(join.protocols, othersBytes, settings);
    if (fault !== undefined) return Promise.resolve(rejectedJoin(fault, join.memberId));
    const { records, response } = joinClassic(group, patterns, join, settings.consumerGroupSizeMax);
    if (response.error !== undefined) return Promise.resolve(response);
    return new Promise((resolve) => {
      const done: Outcome = (error) => resolve(error === undefined ? response : rejectedJoin(error, join.memberId));
      if (!this.#write(groupId, records, done, causeOf(group, { ...join, memberId: response.memberId, epoch: 0 })))
        return;
      // The member fetches its assignment within the rebalance timeout.
      group.clearRebalanceDeadline(response.memberId);
      group.touch(response.memberId, this.#now());
      group.setRebalanceDeadline(response.memberId, this.#now());
    });
  }

  sync(groupId: string, group: ModernGroup, sync: Omit<SyncRequest, 'ticket'>): Promise<SyncResponse> {
    const response = syncClassic(group, this.#context.patterns, sync, this.#now());
    if (response.error !== undefined) return Promise.resolve(response);
    return new Promise((resolve) => {
      this.#whenReplicated(groupId, (error) => resolve(error === undefined ? response : rejectedSync(error)));
    });
  }

  heartbeatClassic(group: ModernGroup, from: MemberInGeneration): ErrorCode | undefined {
    return heartbeatClassic(group, from, this.#now());
  }

  leave(groupId: string, group: ModernGroup, leaving: readonly LeavingMember[]): readonly (ErrorCode | undefined)[] {
    const found = leaving.map((each) => leavingClassic(group, each));
    const memberIds = new Set(found.flatMap((each) => (each.error === undefined ? [each.memberId] : [])));
    let rejected: ErrorCode | undefined;
    if (memberIds.size > 0) {
      // If it is written, the response does not wait: the member is gone in any case, at the latest when its session ends.
      const done: Outcome = (error) => {
        rejected = error;
      };
      const how = leaving.every(({ hasEnded }) => hasEnded) ? ENDED_TEXT : 'left';
      this.#write(groupId, group.remove([...memberIds]), done, `${membersText([...memberIds])} ${how}`);
    }
    return found.map(({ error }) => error ?? rejected);
  }

  /** Returns why a member cannot commit offsets; undefined if it can. */
  commitFault(group: ModernGroup, { memberId, generation }: MemberInGeneration): ErrorCode | undefined {
    if (group.type !== 'consumer') return 'GROUP_ID_NOT_FOUND';
    if (generation < 0 && group.size === 0) return undefined;
    return group.offsetFault(memberId, generation);
  }

  topicsChanged(names: ReadonlySet<string>): void {
    for (const group of this.groups.values()) group.topicsChanged(names);
  }

  /** Removes members whose time is over, refreshes target assignments, and ends migrations. */
  sweep(stalledMs: number): void {
    const now = this.#now();
    let refreshes = 0;
    for (const [groupId, group] of this.groups) {
      this.#shard.step(groupId, () => {
        this.#removeOverdue(groupId, group, group.overdue(now, stalledMs));
        if (group.needsRefresh(now) && refreshes++ < REFRESHES_PER_SWEEP) this.#refresh(groupId, group);
        if (group.size > 0 && group.stored.classicMembers === group.size) this.#downgrade(groupId, group);
      });
    }
  }

  #removeOverdue(groupId: string, group: ModernGroup, overdue: readonly string[]): void {
    if (overdue.length === 0) return;
    const fields = { group: groupId, members: overdue.length, member: overdue[0] };
    const others = overdue.length > 1 ? `; the time of ${overdue.length - 1} more was over too` : '';
    const cause = `member ${overdue[0]} ${group.failureOf(overdue[0] ?? '')}${others}`;
    if (this.#write(groupId, group.remove(overdue), ignoreOutcome, cause)) {
      this.#context.logger.info('members of a group sent no heartbeat or released no partitions in time', fields);
    }
  }

  /** Returns the rule by which the offsets of a group expire. */
  expiryOf(group: ModernGroup): ExpiryRule {
    if (group.emptySinceMs !== undefined) return { kind: 'since', sinceMs: group.emptySinceMs };
    return { kind: 'unread', topics: group.subscribedTopics() };
  }

  /** Returns the records that delete a group. */
  deletion(groupId: string): readonly ModernRecord[] {
    const records = [...(this.groups.get(groupId)?.stored.records() ?? [])];
    return records.map((record): ModernRecord => ({ ...record, value: null }));
  }

  #now(): GroupNow {
    return { ms: this.#context.clock.nowMs(), ageMs: this.#log.ageMs };
  }

  #newGroup(type: ModernGroupType, groupId: string): ModernGroup {
    const { settings, timesOf, patterns } = this.#context;
    const { consumerGroupSizeMax, shareGroupSizeMax } = settings;
    const sessionTimeoutMs = (): number => timesOf(type, groupId).sessionTimeoutMs;
    const own = { consumerGroupSizeMax, shareGroupSizeMax, sessionTimeoutMs };
    return new ModernGroup(new ModernState(type, groupId), own, patterns);
  }

  #patternFault({ pattern }: ModernHeartbeat): Rejection | undefined {
    const message = pattern === null || pattern === '' ? undefined : this.#context.patterns.fault(pattern);
    return message === undefined ? undefined : reject('INVALID_REGULAR_EXPRESSION', message);
  }

  /**
   * Returns the group of a heartbeat. `before`: records that create it or change its type, which must be written with
   * those of the heartbeat.
   */
  #groupFor(
    type: ModernGroupType,
    groupId: string,
    epoch: number,
  ): Rejection | { readonly group: ModernGroup; readonly before: readonly GroupRecord[] } {
    const found = this.groups.get(groupId);
    if (found !== undefined && found.type !== type) return this.#notOfType(type, groupId);
    if (found !== undefined) return { group: found, before: [] };
    // The group was deleted, or the last member with this protocol expired. A member then joins again.
    if (epoch !== 0) return reject('UNKNOWN_MEMBER_ID', `The group ${groupId} has no such member.`);
    const classic = this.#shard.groups.get(groupId);
    const group = this.#newGroup(type, groupId);
    if (classic === undefined) {
      if (this.#context.hasRoom()) return this.#context.budgets.groups.admits() ? { group, before: [] } : NO_MEMORY;
      return reject('COORDINATOR_NOT_AVAILABLE', 'This broker coordinates its maximum number of groups.');
    }
    if (type === 'share') return this.#notOfType(type, groupId);
    const { migrationPolicy, consumerGroupSizeMax } = this.#context.settings;
    const isAllowed =
      classic.state === 'Empty' ||
      ((migrationPolicy === 'bidirectional' || migrationPolicy === 'upgrade') &&
        classic.protocolType === 'consumer' &&
        classic.size < consumerGroupSizeMax);
    const records = isAllowed ? upgradeRecords(groupId, classic, this.#context.patterns) : undefined;
    if (records === undefined) return this.#notOfType(type, groupId);
    for (const record of records) group.apply(record, this.#now());
    return { group, before: [{ kind: 'group', group: groupId, value: null }, ...records] };
  }

  #notOfType(type: ModernGroupType, groupId: string): Rejection {
    return reject('GROUP_ID_NOT_FOUND', `The group ${groupId} is not a ${type} group and cannot become one now.`);
  }

  #refresh(groupId: string, group: ModernGroup): void {
    const cause = group.refreshCause;
    const records = group.refresh();
    group.isOutdated = records.length > 0 && !this.#write(groupId, records, ignoreOutcome, cause);
  }

  /** Turns a group whose members all use the classic protocol into a classic group. They join it again. */
  #downgrade(groupId: string, group: ModernGroup): void {
    const { migrationPolicy, groupSizeMax } = this.#context.settings;
    if (migrationPolicy === 'upgrade' || migrationPolicy === 'disabled' || group.size > groupSizeMax) return;
    this.toClassic(groupId, group);
  }

  /** Replaces the group by a classic one with the same members. Returns false if the log rejects it. */
  toClassic(groupId: string, group: ModernGroup): boolean {
    const now = this.#now();
    const value = downgradedGroup(group.stored, this.#context.patterns, now.ageMs);
    const records: GroupRecord[] = [...this.deletion(groupId), { kind: 'group', group: groupId, value }];
    if (!this.#shard.write(records, ignoreOutcome)) return false;
    this.#shard.replaceGroup(groupId, Group.restore(this.#context.settings, value, now));
    return true;
  }

  /** @param cause counts if the records begin a new epoch */
  #write(groupId: string, records: readonly GroupRecord[], done: Outcome, cause: string): boolean {
    const write: GroupWrite = { endOffset: -1, waiting: [done] };
    const isWritten = this.#shard.write(records, (error) => {
      const { waiting } = write;
      write.waiting = [];
      if (this.#writes.get(groupId) === write && error === undefined) this.#writes.delete(groupId);
      for (const each of waiting) each(error);
    });
    if (!isWritten) return false;
    if (records.some((record) => record.kind === 'modern' && record.part === 'assignment-epoch')) {
      this.#context.counters.targetAssignments++;
      const summary = `a rebalance began with epoch ${this.groups.get(groupId)?.stored.epoch}`;
      this.#context.events.rebalanced(groupId, { summary, cause });
    }
    write.endOffset = this.#log.endOffset;
    this.#writes.set(groupId, write);
    return true;
  }

  /** Calls `done` when the state of the group is replicated, since a response must not tell more than the log keeps. */
  #whenReplicated(groupId: string, done: Outcome): void {
    const write = this.#writes.get(groupId);
    if (write === undefined || this.#log.highWatermark >= write.endOffset) {
      this.#writes.delete(groupId);
      done(undefined);
    } else if (write.waiting.length > 0) {
      write.waiting.push(done);
    } else {
      // The write has timed out but may still be replicated.
      done('COORDINATOR_NOT_AVAILABLE');
    }
  }
}

/** Returns why a request of a member begins a new epoch, if it does. The group has not applied it yet. */
function causeOf(group: ModernGroup, request: MemberIdentity & { readonly epoch: number }): string {
  const { memberId, epoch } = request;
  if (epoch < 0) return `member ${memberId} left`;
  return `member ${memberId} ${isMember(group, request) ? 'changed its subscription or its assignor' : 'joined'}`;
}

function isMember({ stored }: ModernGroup, { memberId, instanceId }: MemberIdentity): boolean {
  return stored.members.has(memberId) || (instanceId !== null && stored.staticMember(instanceId) !== undefined);
}

/** The callback of a change that the next sweep repeats if it fails. */
function ignoreOutcome(): void {
  return;
}
