import type { TopicId } from '@moldau/base';
import { nextGeneration } from '../generation.ts';
import { type Assignment, filterAssignment, NO_PARTITIONS, sameAssignment } from './assignment.ts';
import { type Assignor, type MemberToAssign, rangeAssignor, simpleAssignor, uniformAssignor } from './assignors.ts';
import type { MemberMetadata, ModernRecord } from './modern-records.ts';
import type { ModernState } from './modern-state.ts';
import { type CurrentAssignment, reconcile } from './reconciliation.ts';

/** The topics of the cluster, as groups see them. */
export interface ClusterTopics {
  /** Returns undefined if the topic does not exist. */
  topic(name: string): { readonly topicId: TopicId; readonly partitions: number } | undefined;
  nameOf(topicId: TopicId): string | undefined;
  /** Returns the names of the topics that a regular expression matches. */
  matching(pattern: string): readonly string[];
  /** Whether ACLs may hide topics from members. */
  readonly mayBeHidden?: boolean;
}

/** The topics that a member may describe. */
export interface TopicView {
  /** Equal for members that see the same topics. */
  readonly key: string;
  sees(topic: string): boolean;
}

/** Returns undefined for a member that has sent no heartbeat to this coordinator yet. */
type ViewOf = (memberId: string) => TopicView | undefined;

/** Kafka's names of the assignors. The first one is the default. */
export const CONSUMER_ASSIGNORS: ReadonlyMap<string, Assignor> = new Map([
  ['uniform', uniformAssignor],
  ['range', rangeAssignor],
]);

/** A larger group collects changes of its members for one assignment, because each assignment visits all members. */
export const SMALL_GROUP_SIZE_MAX = 100;

/**
 * The changes that an event makes to a group, as records. The group itself changes only when they are in the log, so a
 * rejected write has no effect.
 */
export class GroupDraft {
  readonly records: ModernRecord[] = [];
  readonly #state: ModernState;
  readonly #viewOf: ViewOf;
  /** Changed members; null for removed ones. */
  readonly #members = new Map<string, MemberMetadata | null>();
  readonly #targets = new Map<string, Assignment>();
  #epoch: number;

  constructor(state: ModernState, viewOf: ViewOf) {
    this.#viewOf = viewOf;
    this.#state = state;
    this.#epoch = state.epoch;
  }

  setMember(memberId: string, metadata: MemberMetadata): void {
    this.#members.set(memberId, metadata);
    this.records.push({ ...this.#of, part: 'member', member: memberId, value: metadata });
  }

  removeMember(memberId: string): void {
    this.#members.set(memberId, null);
    this.records.push(
      { ...this.#of, part: 'current', member: memberId, value: null },
      { ...this.#of, part: 'target', member: memberId, value: null },
      { ...this.#of, part: 'member', member: memberId, value: null },
    );
  }

  setTarget(memberId: string, target: Assignment): void {
    this.#targets.set(memberId, target);
    this.records.push({ ...this.#of, part: 'target', member: memberId, value: target });
  }

  setCurrent(memberId: string, current: CurrentAssignment): void {
    this.records.push({ ...this.#of, part: 'current', member: memberId, value: current });
  }

  /** Begins a new epoch if the member is new or has changed its subscription. */
  assignIfChanged(memberId: string, before: MemberMetadata | undefined, topics: ClusterTopics): void {
    const after = this.#members.get(memberId);
    if (!after || (before !== undefined && sameSubscription(before, after))) return;
    const size = this.#state.members.size + (before === undefined ? 1 : 0);
    if (after.classic === null && this.#assignsLater(size)) this.#dropUnsubscribed(memberId, after, topics);
    else this.#assign(topics);
    this.#raiseEpoch();
  }

  /** Begins a new epoch after members have left. */
  resize(size: number, topics: ClusterTopics): void {
    if (!this.#assignsLater(size)) this.#assign(topics);
    this.#raiseEpoch();
  }

  /** Computes the target assignment for the present topics and members. The epoch rises only if the target changes. */
  refresh(topics: ClusterTopics): void {
    this.#assign(topics);
    if (this.records.length > 0) this.#raiseEpoch();
  }

  /** Takes a member one step towards its target, and returns what it has then. */
  reconcile(memberId: string, current: CurrentAssignment, owned: Assignment | null): CurrentAssignment {
    const target = this.#targetOf(memberId);
    if (this.#state.type === 'share') {
      if (current.epoch === this.#epoch) return current;
      const next = { ...current, epoch: this.#epoch, previousEpoch: current.epoch, assigned: target };
      this.setCurrent(memberId, next);
      return next;
    }
    const next = reconcile(current, {
      target,
      targetEpoch: this.#epoch,
      owned,
      isFree: (topicId, partition) => {
        const owner = this.#state.ownerOf(topicId, partition);
        return owner === undefined || owner === memberId || this.#members.get(owner) === null;
      },
    });
    if (next !== current) this.setCurrent(memberId, next);
    return next;
  }

  get #of(): { readonly kind: 'modern'; readonly type: ModernState['type']; readonly group: string } {
    return { kind: 'modern', type: this.#state.type, group: this.#state.groupId };
  }

  #targetOf(memberId: string): Assignment {
    return this.#targets.get(memberId) ?? this.#state.target(memberId);
  }

  #raiseEpoch(): void {
    this.#epoch = nextGeneration(this.#epoch);
    this.records.push(
      { ...this.#of, part: 'epoch', value: this.#epoch },
      { ...this.#of, part: 'assignment-epoch', value: this.#epoch },
    );
  }

  /**
   * A large group keeps its targets until the next {@link refresh}, unless it has classic members: the additional epoch
   * would make them join once more.
   */
  #assignsLater(size: number): boolean {
    return size > SMALL_GROUP_SIZE_MAX && this.#state.classicMembers === 0;
  }

  #dropUnsubscribed(memberId: string, metadata: MemberMetadata, topics: ClusterTopics): void {
    const member = this.#toAssign(memberId, metadata, new Subscriptions(topics), topics);
    const subscribed = new Set(member.topics);
    const target = filterAssignment(member.previous, (topicId) => subscribed.has(topicId));
    if (!sameAssignment(member.previous, target)) this.setTarget(memberId, target);
  }

  #toAssign(
    memberId: string,
    metadata: MemberMetadata,
    subscriptions: Subscriptions,
    topics: ClusterTopics,
  ): MemberToAssign {
    const previous = this.#targetOf(memberId);
    const isFiltered = topics.mayBeHidden === true && hasPattern(metadata);
    const view = isFiltered ? (this.#viewOf(memberId) ?? viewOfAssigned(previous, topics)) : undefined;
    return { memberId, topics: subscriptions.of(metadata, view), previous };
  }

  #assign(topics: ClusterTopics): void {
    const members = this.#allMembers();
    const subscriptions = new Subscriptions(topics);
    const toAssign = members.map(([memberId, metadata]) => this.#toAssign(memberId, metadata, subscriptions, topics));
    const assignor = this.#state.type === 'share' ? simpleAssignor : consumerAssignor(members);
    const assignments = assignor(toAssign, subscriptions.partitions());
    for (const [index, { memberId, previous }] of toAssign.entries()) {
      const target = assignments[index] ?? NO_PARTITIONS;
      if (!sameAssignment(previous, target)) this.setTarget(memberId, target);
    }
  }

  /** Returns the members in the order of their ids. */
  #allMembers(): [memberId: string, MemberMetadata][] {
    const members = new Map<string, MemberMetadata | null>([...this.#state.members, ...this.#members]);
    const all = [...members].filter((each): each is [string, MemberMetadata] => each[1] !== null);
    return all.sort(([left], [right]) => (left < right ? -1 : 1));
  }
}

/** The subscriptions of a group, resolved to existing topics. */
class Subscriptions {
  readonly #topics: ClusterTopics;
  readonly #found = new Map<string, readonly TopicId[]>();
  readonly #partitions = new Map<string, { readonly topicId: TopicId; readonly partitions: number }>();

  constructor(topics: ClusterTopics) {
    this.#topics = topics;
  }

  /** Returns the same array for equal subscriptions. */
  of({ topics, pattern }: MemberMetadata, view: TopicView | undefined): readonly TopicId[] {
    const key = JSON.stringify([pattern, topics, view?.key]);
    let found = this.#found.get(key);
    if (found === undefined) {
      const names = new Set(topics);
      const matching = pattern === null || pattern === '' ? [] : this.#topics.matching(pattern);
      for (const name of matching) if (view?.sees(name) ?? true) names.add(name);
      found = [...names].sort().flatMap((name) => this.#topicOf(name) ?? []);
      this.#found.set(key, found);
    }
    return found;
  }

  /** Returns the number of partitions of each subscribed topic, in the order of the names. */
  partitions(): ReadonlyMap<TopicId, number> {
    const all = [...this.#partitions].sort(([left], [right]) => (left < right ? -1 : 1));
    return new Map(all.map(([, { topicId, partitions }]) => [topicId, partitions]));
  }

  #topicOf(name: string): TopicId | undefined {
    const found = this.#partitions.get(name) ?? this.#topics.topic(name);
    if (found !== undefined) this.#partitions.set(name, found);
    return found?.topicId;
  }
}

export function hasPattern({ pattern }: MemberMetadata): boolean {
  return pattern !== null && pattern !== '';
}

/** Principals are not stored. Until its next heartbeat a member keeps its topics and gets no others. */
function viewOfAssigned(assigned: Assignment, topics: ClusterTopics): TopicView {
  const topicIds = [...assigned.keys()];
  const names = new Set(topicIds.map((topicId) => topics.nameOf(topicId)));
  return { key: topicIds.join(), sees: (topic) => names.has(topic) };
}

function sameSubscription(one: MemberMetadata, other: MemberMetadata): boolean {
  if (one.pattern !== other.pattern || one.assignor !== other.assignor) return false;
  return sameNames(one.topics, other.topics);
}

export function sameNames(one: readonly string[], other: readonly string[]): boolean {
  if (one === other) return true;
  return one.length === other.length && one.every((name, index) => name === other[index]);
}

function consumerAssignor(members: readonly [memberId: string, MemberMetadata][]): Assignor {
  return CONSUMER_ASSIGNORS.get(assignorName(members.map(([, metadata]) => metadata))) ?? uniformAssignor;
}

/** Returns the name of the assignor that most members prefer. */
export function assignorName(members: readonly MemberMetadata[]): string {
  const votes = new Map<string, number>();
  for (const { assignor } of members) if (assignor !== null) votes.set(assignor, (votes.get(assignor) ?? 0) + 1);
  const [first = ''] = CONSUMER_ASSIGNORS.keys();
  let best = first;
  for (const name of CONSUMER_ASSIGNORS.keys()) if ((votes.get(name) ?? 0) > (votes.get(best) ?? 0)) best = name;
  return best;
}
