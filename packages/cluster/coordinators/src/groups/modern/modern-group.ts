import type { ErrorCode } from '@moldau/base';
import { secondsText } from '@moldau/metadata';
import type { GroupSettings } from '../group-settings.ts';
import type { GroupNow } from '../group-types.ts';
import { type Assignment, isPartOf, NO_PARTITIONS, sameAssignment } from './assignment.ts';
import {
  type ClusterTopics,
  GroupDraft,
  hasPattern,
  SMALL_GROUP_SIZE_MAX,
  sameNames,
  type TopicView,
} from './group-draft.ts';
import type { MemberMetadata, ModernGroupType, ModernRecord } from './modern-records.ts';
import type { ModernState } from './modern-state.ts';
import { type CurrentAssignment, NOTHING_ASSIGNED } from './reconciliation.ts';

// One group whose coordinator assigns the partitions (KIP-848), or one share group (KIP-932). Pure: a request leads to
// records and a response. The records are applied when they are in the log, and the response is sent when they are
// replicated.
//
//   group:   each change of members, subscriptions or topics computes the target assignment in a new group epoch
//            In a large group a member's change only raises the epoch. One assignment for all of them follows.
//   member:  stable ── new epoch ──> unrevoked ── has given up ──> unreleased ── all are free ──> stable
//            A step is skipped if there is nothing to give up or to wait for. Each heartbeat takes at most one step.
//
// A member does not wait for others, except for partitions that they still have. So a new member does not stop the
// group.

/** Epoch of a member that leaves for good. */
export const LEAVING = -1;
/** Epoch of a static member that will come back before its session ends. */
export const LEAVING_FOR_A_WHILE = -2;

/** A large group collects joins and leaves for this time, which is well below the usual heartbeat interval. */
const ASSIGNMENT_DELAY_MS = 1000;

const NEVER = Number.POSITIVE_INFINITY;

export type ModernGroupState = 'Empty' | 'Reconciling' | 'Stable';

export interface ModernSettings extends Pick<GroupSettings, 'consumerGroupSizeMax' | 'shareGroupSizeMax'> {
  /** Asked at each heartbeat, because the configs of the group may change. */
  readonly sessionTimeoutMs: () => number;
}

/** A heartbeat. Null and -1 mean that a value has not changed since the last one. */
export interface ModernHeartbeat {
  readonly memberId: string;
  /** 0 to join, {@link LEAVING} or {@link LEAVING_FOR_A_WHILE} to leave. */
  readonly epoch: number;
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  readonly topics: readonly string[] | null;
  readonly pattern: string | null;
  readonly assignor: string | null;
  /** The partitions that the member has. */
  readonly owned: Assignment | null;
  /** Limits what the pattern matches. Undefined without an authorizer. */
  readonly view?: TopicView | undefined;
}

export interface ModernHeartbeatResponse {
  readonly memberId: string;
  readonly epoch: number;
  /** Null if it has not changed. */
  readonly assignment: Assignment | null;
}

export interface Rejection {
  readonly error: ErrorCode;
  readonly message: string;
}

/** The outcome of a request: a rejection, or records to write and the response once they are replicated. */
export type Decision<T> =
  Rejection | { readonly error: undefined; readonly records: readonly ModernRecord[]; readonly response: T };

export function reject(error: ErrorCode, message: string): Rejection {
  return { error, message };
}

/** The time by which a member must take its next step of a rebalance. */
interface RebalanceDeadline {
  readonly epoch: number;
  readonly deadlineMs: number;
}

export class ModernGroup {
  readonly stored: ModernState;
  readonly #settings: ModernSettings;
  readonly #topics: ClusterTopics;
  /** End of the session of each member. */
  readonly #sessions = new Map<string, number>();
  readonly #rebalanceDeadlines = new Map<string, RebalanceDeadline>();
  /** The topics that each member with a pattern may see, from its last heartbeat. */
  readonly #views = new Map<string, TopicView>();
  /** {@link overdue} has no work before this time. It is not exact: a heartbeat moves a deadline without updating it. */
  #dueMs: number = NEVER;
  /** Time at which a large group is assigned after changes of its members. */
  #assignmentDueMs: number = NEVER;
  #emptySinceMs: number | undefined;
  /** Whether the next sweep must compute the target assignment, for example because topics have changed. */
  isOutdated = false;
  /** Why, for the timeline. */
  #outdatedBy = '';

  constructor(stored: ModernState, settings: ModernSettings, topics: ClusterTopics) {
    this.stored = stored;
    this.#settings = settings;
    this.#topics = topics;
  }

  get type(): ModernGroupType {
    return this.stored.type;
  }

  get protocolType(): ModernGroupType {
    return this.type;
  }

  get size(): number {
    return this.stored.members.size;
  }

  /** Age-clock time at which the last member left; undefined if the group has members. */
  get emptySinceMs(): number | undefined {
    return this.#emptySinceMs;
  }

  /** Visits all members, so use it for descriptions and metrics only. */
  get state(): ModernGroupState {
    if (this.size === 0) return 'Empty';
    if (this.#assignmentDueMs !== NEVER) return 'Reconciling';
    for (const memberId of this.stored.members.keys()) {
      const { state, epoch } = this.stored.current(memberId);
      if (state !== 'stable' || epoch !== this.stored.epoch) return 'Reconciling';
    }
    return 'Stable';
  }

  /** Starts the sessions after a replay of the log. Every member gets a full one to send a heartbeat. */
  start(now: GroupNow): void {
    for (const memberId of this.stored.members.keys()) {
      this.touch(memberId, now);
      if (this.stored.current(memberId).state === 'unrevoked') this.setRebalanceDeadline(memberId, now);
    }
    if (this.size === 0) this.#emptySinceMs = Math.min(this.#emptySinceMs ?? now.ageMs, now.ageMs);
    this.isOutdated = true;
    this.#outdatedBy = 'a new coordinator has loaded the group, and its assignment was not current';
  }

  /** Applies a record that was appended to the log. */
  apply(record: ModernRecord, now: GroupNow): void {
    this.stored.apply(record);
    if (record.part === 'member' && this.size > SMALL_GROUP_SIZE_MAX) {
      this.#assignmentDueMs = Math.min(this.#assignmentDueMs, now.ms + ASSIGNMENT_DELAY_MS);
    }
    if (record.part === 'member') {
      if (record.value === null) {
        this.#sessions.delete(record.member);
        this.#rebalanceDeadlines.delete(record.member);
        this.#views.delete(record.member);
      } else if (!this.#sessions.has(record.member)) {
        this.touch(record.member, now);
      }
      this.#emptySinceMs = this.size === 0 ? now.ageMs : undefined;
    }
    if (record.part === 'epoch' && this.size === 0) this.#emptySinceMs ??= now.ageMs;
    if (record.part !== 'current' || record.value === null) return;
    if (record.value.state === 'unrevoked') this.setRebalanceDeadline(record.member, now);
    else this.clearRebalanceDeadline(record.member);
  }

  /** Restarts the session of a member. */
  touch(memberId: string, now: GroupNow): void {
    const deadlineMs = now.ms + this.#sessionMs(memberId);
    this.#sessions.set(memberId, deadlineMs);
    this.#dueMs = Math.min(this.#dueMs, deadlineMs);
  }

  /** Gives the member its rebalance timeout for its next step. */
  setRebalanceDeadline(memberId: string, now: GroupNow): void {
    const { epoch } = this.stored.current(memberId);
    if (this.#rebalanceDeadlines.get(memberId)?.epoch === epoch) return;
    const deadlineMs = now.ms + (this.stored.members.get(memberId)?.rebalanceTimeoutMs ?? 0);
    this.#rebalanceDeadlines.set(memberId, { epoch, deadlineMs });
    this.#dueMs = Math.min(this.#dueMs, deadlineMs);
  }

  /** Called when the member has taken the step that {@link setRebalanceDeadline} waits for. */
  clearRebalanceDeadline(memberId: string): void {
    this.#rebalanceDeadlines.delete(memberId);
  }

  draft(sender?: ModernHeartbeat): GroupDraft {
    return new GroupDraft(this.stored, (memberId) =>
      memberId === sender?.memberId ? sender.view : this.#views.get(memberId),
    );
  }

  heartbeat(request: ModernHeartbeat, now: GroupNow): Decision<ModernHeartbeatResponse> {
    if (request.epoch < 0) return this.#leave(request);
    const { stored } = this;
    const from = this.#sender(request);
    if ('error' in from) return from;
    const { memberId } = request;
    const before = stored.members.get(from.takesOver ?? memberId);
    if (before === undefined && this.size >= this.#sizeMax) {
      return reject('GROUP_MAX_SIZE_REACHED', `The group has its maximum of ${this.#sizeMax} members.`);
    }
    const metadata = updateMetadata(before, request);
    if (hasPattern(metadata)) this.#keepView(request);
    const draft = this.draft(request);
    if (from.takesOver !== undefined && from.takesOver !== memberId) {
      draft.removeMember(from.takesOver);
      draft.setTarget(memberId, stored.target(from.takesOver));
    }
    if (metadata !== before || from.takesOver !== undefined) draft.setMember(memberId, metadata);
    draft.assignIfChanged(memberId, before, this.#topics);
    const next = draft.reconcile(memberId, from.current, from.owned);
    if (stored.members.has(memberId)) this.touch(memberId, now);
    const isFull = request.epoch === 0 || (request.rebalanceTimeoutMs >= 0 && request.owned !== null);
    const hasChanged = request.epoch !== from.current.epoch || !sameAssignment(next.assigned, from.current.assigned);
    const assignment = isFull || hasChanged ? next.assigned : null;
    return { error: undefined, records: draft.records, response: { memberId, epoch: next.epoch, assignment } };
  }

  /** Returns the names of the topics that the members subscribe to, and that exist. */
  subscribedTopics(): ReadonlySet<string> {
    const names = new Set<string>();
    const patterns = new Set<string>();
    for (const { topics, pattern } of this.stored.members.values()) {
      for (const name of topics) names.add(name);
      if (pattern !== null && pattern !== '') patterns.add(pattern);
    }
    for (const pattern of patterns) for (const name of this.#topics.matching(pattern)) names.add(name);
    return names;
  }

  /** The target assignment may have to change if a member subscribes to one of the topics. */
  topicsChanged(names: ReadonlySet<string>): void {
    for (const { topics, pattern } of this.stored.members.values()) {
      if (this.isOutdated) return;
      this.isOutdated = (pattern !== null && pattern !== '') || topics.some((name) => names.has(name));
      this.#outdatedBy =
        names.size > 0
          ? 'a subscribed topic was created, deleted or extended'
          : 'ACLs of subscribed topics have changed';
    }
  }

  /** Returns why offsets cannot be committed or fetched with this epoch; undefined if they can. */
  offsetFault(memberId: string, epoch: number): ErrorCode | undefined {
    const member = this.stored.members.get(memberId);
    if (member === undefined) return 'UNKNOWN_MEMBER_ID';
    if (epoch === this.stored.current(memberId).epoch) return undefined;
    return member.classic === null ? 'STALE_MEMBER_EPOCH' : 'ILLEGAL_GENERATION';
  }

  /** Returns the records that remove members in a new epoch. */
  remove(memberIds: readonly string[]): readonly ModernRecord[] {
    const draft = this.draft();
    for (const memberId of memberIds) draft.removeMember(memberId);
    draft.resize(this.size - memberIds.length, this.#topics);
    return draft.records;
  }

  needsRefresh(now: GroupNow): boolean {
    return this.isOutdated || now.ms >= this.#assignmentDueMs;
  }

  /** Why {@link needsRefresh} holds. */
  get refreshCause(): string {
    return this.isOutdated
      ? this.#outdatedBy
      : 'members have joined, left or changed; a large group is assigned for them together';
  }

  /** Returns what a member that is {@link overdue} has failed to do. */
  failureOf(memberId: string): string {
    const sessionEndMs = this.#sessions.get(memberId) ?? NEVER;
    if (sessionEndMs <= (this.#rebalanceDeadlines.get(memberId)?.deadlineMs ?? NEVER))
      return `sent no heartbeat for ${secondsText(this.#sessionMs(memberId))}`;
    const timeoutMs = this.stored.members.get(memberId)?.rebalanceTimeoutMs ?? 0;
    const duty =
      this.stored.current(memberId).state === 'unrevoked' ? 'gave up no partitions' : 'fetched no assignment';
    return `${duty} within the rebalance timeout of ${secondsText(timeoutMs)}`;
  }

  /** Returns the records of a new target assignment, if there is one. Set {@link isOutdated} if the log rejects them. */
  refresh(): readonly ModernRecord[] {
    this.#assignmentDueMs = NEVER;
    const draft = this.draft();
    draft.refresh(this.#topics);
    return draft.records;
  }

  /**
   * Returns the members whose session or rebalance timeout has ended. @param stalledMs time in which no requests were
   * read; it does not count for the members
   */
  overdue(now: GroupNow, stalledMs: number): readonly string[] {
    if (now.ms < this.#dueMs) return [];
    const judgedMs = now.ms - stalledMs;
    const found: string[] = [];
    this.#dueMs = NEVER;
    for (const [memberId, sessionMs] of this.#sessions) {
      const deadlineMs = Math.min(sessionMs, this.#rebalanceDeadlines.get(memberId)?.deadlineMs ?? NEVER);
      if (deadlineMs <= judgedMs) found.push(memberId);
      this.#dueMs = Math.min(this.#dueMs, deadlineMs);
    }
    return found;
  }

  #keepView({ memberId, view }: ModernHeartbeat): void {
    if (view === undefined || !this.stored.members.has(memberId) || this.#views.get(memberId)?.key === view.key) return;
    this.#views.set(memberId, view);
    this.isOutdated = true;
    this.#outdatedBy = `the pattern of member ${memberId} matches other topics with its ACLs`;
  }

  get #sizeMax(): number {
    return this.type === 'share' ? this.#settings.shareGroupSizeMax : this.#settings.consumerGroupSizeMax;
  }

  #sessionMs(memberId: string): number {
    return this.stored.members.get(memberId)?.classic?.sessionTimeoutMs ?? this.#settings.sessionTimeoutMs();
  }

  /** Finds out who sends a heartbeat, and whether its epoch is the right one. */
  #sender(request: ModernHeartbeat): Sender | Rejection {
    const { stored } = this;
    const { memberId, instanceId, epoch, owned } = request;
    const named = instanceId === null ? undefined : stored.staticMember(instanceId);
    if (epoch === 0) {
      if (named === undefined && !stored.members.has(memberId)) return { current: NOTHING_ASSIGNED, owned };
      if (named !== undefined) {
        const current = stored.current(named);
        const isClassic = stored.members.get(named)?.classic !== null;
        if (current.epoch === LEAVING_FOR_A_WHILE || isClassic) {
          // The new run of the member starts with the partitions of the previous one, and has none of them open.
          return { current: { ...current, epoch: 0, previousEpoch: 0 }, owned, takesOver: named };
        }
        if (named !== memberId) {
          return reject('UNRELEASED_INSTANCE_ID', `Member ${named} still uses the instance id ${instanceId}.`);
        }
      }
      // The member joins again, or the response to its first request was lost. A late copy of that request looks the same,
      // so it does not prove that the member has given up its partitions.
      return { current: stored.current(memberId), owned: null };
    }
    if (instanceId !== null && named !== undefined && named !== memberId) {
      return reject('FENCED_INSTANCE_ID', `Member ${named} now uses the instance id ${instanceId}.`);
    }
    if (!stored.members.has(memberId) || (instanceId !== null && named === undefined)) return unknownMember(memberId);
    const current = stored.current(memberId);
    const isRepeated = epoch === current.previousEpoch && (this.type === 'share' || hasOnly(owned, current));
    if (epoch !== current.epoch && !isRepeated) {
      const message = `The member epoch is ${current.epoch}, not ${epoch}. The member must join again.`;
      return reject('FENCED_MEMBER_EPOCH', message);
    }
    return { current, owned };
  }

  #leave({ memberId, instanceId, epoch }: ModernHeartbeat): Decision<ModernHeartbeatResponse> {
    const named = instanceId === null ? memberId : this.stored.staticMember(instanceId);
    if (named === undefined || !this.stored.members.has(named)) return unknownMember(memberId);
    if (named !== memberId) {
      return reject('FENCED_INSTANCE_ID', `Member ${named} now uses the instance id ${instanceId}.`);
    }
    const response = { memberId, epoch, assignment: null };
    if (epoch === LEAVING) return { error: undefined, records: this.remove([memberId]), response };
    const draft = this.draft();
    const current = this.stored.current(memberId);
    draft.setCurrent(memberId, { ...current, epoch: LEAVING_FOR_A_WHILE, state: 'stable', revoking: NO_PARTITIONS });
    return { error: undefined, records: draft.records, response };
  }
}

interface Sender {
  readonly current: CurrentAssignment;
  /** The partitions that the sender certainly has, and no others; null if that is not known. */
  readonly owned: Assignment | null;
  /** The earlier run of the same static member. */
  readonly takesOver?: string;
}

function unknownMember(memberId: string): Rejection {
  return reject('UNKNOWN_MEMBER_ID', `The group has no member ${memberId}.`);
}

function hasOnly(owned: Assignment | null, { assigned }: CurrentAssignment): boolean {
  return owned !== null && isPartOf(owned, assigned);
}

/** Returns the metadata after a heartbeat: `before` itself if nothing has changed. */
function updateMetadata(before: MemberMetadata | undefined, request: ModernHeartbeat): MemberMetadata {
  const { instanceId, rackId, clientId, clientHost, rebalanceTimeoutMs, topics, pattern, assignor } = request;
  const next: MemberMetadata = {
    instanceId: instanceId ?? before?.instanceId ?? null,
    rackId: rackId ?? before?.rackId ?? null,
    clientId,
    clientHost,
    topics: topics === null ? (before?.topics ?? []) : [...new Set(topics)].sort(),
    pattern: pattern ?? before?.pattern ?? null,
    rebalanceTimeoutMs: rebalanceTimeoutMs < 0 ? (before?.rebalanceTimeoutMs ?? 0) : rebalanceTimeoutMs,
    assignor: assignor ?? before?.assignor ?? null,
    classic: null,
  };
  const isSame =
    before !== undefined &&
    before.classic === null &&
    MEMBER_FIELDS.every((name) => before[name] === next[name]) &&
    sameNames(before.topics, next.topics);
  return isSame ? before : next;
}

const MEMBER_FIELDS = [
  'instanceId',
  'rackId',
  'clientId',
  'clientHost',
  'pattern',
  'rebalanceTimeoutMs',
  'assignor',
] as const satisfies readonly (keyof MemberMetadata)[];
