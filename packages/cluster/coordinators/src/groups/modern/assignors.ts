import type { TopicId } from '@moldau/base';
import type { Assignment } from './assignment.ts';
import { spread } from './spread.ts';

/** A member as the assignors see it. */
export interface MemberToAssign {
  readonly memberId: string;
  /** Existing topics that the member subscribes to. Members with equal subscriptions share one array. */
  readonly topics: readonly TopicId[];
  /** The member's part of the previous target assignment. */
  readonly previous: Assignment;
}

/**
 * Computes the target assignment of a group. Returns the partitions of each member, in the order of the members. Pure
 * and sticky: with its own result as the previous assignment, it returns the same again.
 *
 * @param members ordered by member id
 * @param partitions number of partitions of each topic
 */
export type Assignor = (
  members: readonly MemberToAssign[],
  partitions: ReadonlyMap<TopicId, number>,
) => readonly Assignment[];

/** Maximum number of rounds over all topics. Two are enough if all members subscribe to the same topics. */
const ROUNDS_MAX = 8;

/** Gives all members the same number of partitions, as far as their subscriptions allow. */
export const uniformAssignor: Assignor = (members, partitions) => {
  const topics = topicsOf(members, partitions);
  const loads = new Int32Array(members.length);
  const count = (owners: Int32Array, by: 1 | -1): void => {
    for (const owner of owners) if (owner >= 0) loads[owner] = (loads[owner] ?? 0) + by;
  };
  for (const { owners } of topics) count(owners, 1);
  // Each change makes the loads more equal, so the rounds come to an end. What the last one leaves unequal is improved
  // when the group changes again.
  for (let round = 0, isChanged = true; isChanged && round < ROUNDS_MAX; round++) {
    isChanged = false;
    /** By `subscribersKey`: whether these members have equal loads, so that assigned topics can stay as they are. */
    const areEven = new Map<string, boolean>();
    for (const topic of topics) {
      const { owners, subscribers, subscribersKey } = topic;
      let isEven = areEven.get(subscribersKey);
      if (isEven === undefined) {
        isEven = haveEqualLoads(subscribers, loads);
        areEven.set(subscribersKey, isEven);
      }
      if (isEven && !owners.includes(-1)) continue;
      areEven.clear();
      count(owners, -1);
      topic.owners = spread({ owners, subscribers, loads });
      count(topic.owners, 1);
      isChanged ||= topic.owners.some((owner, partition) => owner !== owners[partition]);
    }
  }
  return assignmentsOf(members, topics);
};

/**
 * Spreads each topic by itself. Topics with equal numbers of partitions and the same subscribers are assigned alike, so
 * one member gets the same partition numbers of all of them and can join their records by key.
 */
export const rangeAssignor: Assignor = (members, partitions) => {
  const loads = new Int32Array(members.length);
  const alike = new Map<string, TopicToAssign[]>();
  for (const topic of topicsOf(members, partitions)) {
    const key = `${topic.owners.length}/${topic.subscribersKey}`;
    const others = alike.get(key);
    if (others === undefined) alike.set(key, [topic]);
    else others.push(topic);
  }
  for (const topics of alike.values()) {
    const [first] = topics;
    if (first === undefined) continue;
    const previous = first.owners.map((owner, partition) => {
      return owner >= 0
        ? owner
        : (topics.find(({ owners }) => (owners[partition] ?? -1) >= 0)?.owners[partition] ?? -1);
    });
    const owners = spread({ owners: previous, subscribers: first.subscribers, loads });
    for (const topic of topics) topic.owners = owners;
  }
  return assignmentsOf(members, [...alike.values()].flat());
};

/**
 * The assignor of share groups (KIP-932), whose members may share a partition. Members with the same subscription
 * divide its partitions. If there are more members than partitions, several members get the same partition.
 */
export const simpleAssignor: Assignor = (members, partitions) => {
  const assignments = members.map(() => new Map<TopicId, number[]>());
  for (const [topics, subscribers] of bySubscription(members)) {
    const all = topics.flatMap((topicId) => {
      return Array.from({ length: partitions.get(topicId) ?? 0 }, (_, partition) => ({ topicId, partition }));
    });
    if (all.length === 0) continue;
    for (let turn = 0; turn < Math.max(all.length, subscribers.length); turn++) {
      const given = all[turn % all.length];
      const assignment = assignments[subscribers[turn % subscribers.length] ?? 0];
      if (given !== undefined && assignment !== undefined) assignPartition(assignment, given.topicId, given.partition);
    }
  }
  return assignments;
};

function haveEqualLoads(members: readonly number[], loads: Int32Array): boolean {
  let [least, most] = [Number.POSITIVE_INFINITY, 0];
  for (const member of members) {
    least = Math.min(least, loads[member] ?? 0);
    most = Math.max(most, loads[member] ?? 0);
  }
  return most - least <= 1;
}

interface TopicToAssign {
  readonly topicId: TopicId;
  readonly subscribers: readonly number[];
  /** Equal for topics with the same subscribers. */
  readonly subscribersKey: string;
  /** Owner of each partition; -1 if there is none. */
  owners: Int32Array;
}

function topicsOf(members: readonly MemberToAssign[], partitions: ReadonlyMap<TopicId, number>): TopicToAssign[] {
  const subscriptions = [...bySubscription(members)];
  const subscribed = new Map<TopicId, number[]>();
  for (const [index, [topics]] of subscriptions.entries()) {
    for (const topicId of topics) {
      const others = subscribed.get(topicId);
      if (others === undefined) subscribed.set(topicId, [index]);
      else others.push(index);
    }
  }
  const subscribersByKey = new Map<string, readonly number[]>();
  const found = new Map<TopicId, TopicToAssign>();
  for (const [topicId, count] of partitions) {
    const indices = subscribed.get(topicId);
    if (indices === undefined) continue;
    const subscribersKey = indices.join();
    let subscribers = subscribersByKey.get(subscribersKey);
    if (subscribers === undefined) {
      const all = indices.flatMap((index) => subscriptions[index]?.[1] ?? []);
      subscribers = all.sort((left, right) => left - right);
      subscribersByKey.set(subscribersKey, subscribers);
    }
    found.set(topicId, { topicId, subscribers, subscribersKey, owners: new Int32Array(count).fill(-1) });
  }
  for (const [topics, subscribers] of subscriptions) {
    const own = new Set(topics);
    for (const member of subscribers) {
      for (const [topicId, numbers] of members[member]?.previous ?? []) {
        const owners = own.has(topicId) ? found.get(topicId)?.owners : undefined;
        if (owners === undefined) continue;
        for (const partition of numbers) if (partition < owners.length) owners[partition] = member;
      }
    }
  }
  return [...found.values()];
}

/** Returns the members of each subscription. */
function bySubscription(members: readonly MemberToAssign[]): Map<readonly TopicId[], number[]> {
  const found = new Map<readonly TopicId[], number[]>();
  for (const [member, { topics }] of members.entries()) {
    const others = found.get(topics);
    if (others === undefined) found.set(topics, [member]);
    else others.push(member);
  }
  return found;
}

function assignmentsOf(members: readonly MemberToAssign[], topics: readonly TopicToAssign[]): Assignment[] {
  const assignments = members.map(() => new Map<TopicId, number[]>());
  for (const { topicId, owners } of topics) {
    for (const [partition, owner] of owners.entries()) {
      const assignment = assignments[owner];
      if (assignment !== undefined) assignPartition(assignment, topicId, partition);
    }
  }
  return assignments;
}

function assignPartition(assignment: Map<TopicId, number[]>, topicId: TopicId, partition: number): void {
  const others = assignment.get(topicId);
  if (others === undefined) assignment.set(topicId, [partition]);
  else others.push(partition);
}
