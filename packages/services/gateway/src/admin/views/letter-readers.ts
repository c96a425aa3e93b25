/** Who gets a letter that is sent back. Share groups obey its address, and so do consumer groups whose offsets say so. */

import { setTimeout as sleep } from 'node:timers/promises';
import { type Call, topicsOf } from '@moldau/admin-plans';
import { listValue, type TopicCompaction, topicCompaction } from '@moldau/base';
import type { Admin, GroupDescription, QueueDescription } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import { obeysAddresses, resentGroupOf } from '@moldau/records';
import type { Destination } from '../../dead-letters/resend.ts';
import type { Gaps } from './gaps.ts';
import { readableConfigs } from './topic-configs.ts';

/** How long a group that has just begun to read is given for its first commit, which by default follows within 5 s. */
const FIRST_COMMIT = { waitMs: 500, attemptsMax: 14 };

/** The way of some letters. */
interface Delivery extends Destination {
  /** The group that has failed; empty if the letters name none. */
  readonly group: string;
  /** Where the letters go. Default: anywhere in the topic. */
  readonly partitions?: readonly number[] | undefined;
}

/** Those that get letters besides the group that has failed. */
interface OtherReaders {
  readonly consumerGroups: string[];
  readonly queues: string[];
}

/** What the configs of a topic mean for the letters that it gets. */
export interface LetterTarget {
  /** The declared ones. Without the right to the configs, those that the caller may describe. */
  readonly queues: readonly string[];
  /** Unless it is `none`, a letter changes the state of its key. undefined if the caller may not know. */
  readonly compaction: TopicCompaction | undefined;
  /** Whether it is known to have `key.index`, and so to take no transactions. */
  readonly hasKeyIndex: boolean;
}

/** @throws MoldauError */
export async function describeTarget(admin: Admin, topic: string, call: Call): Promise<LetterTarget> {
  const [configs] = await readableConfigs(admin, [topic], call);
  if (configs !== undefined) {
    const configOf = (setting: string) => configs.entries.find(({ name }) => name === setting)?.value;
    return {
      queues: listValue(configOf('queue.groups') ?? ''),
      compaction: topicCompaction(configOf),
      hasKeyIndex: (configOf('key.index') ?? 'none') !== 'none',
    };
  }
  const all = (await unlessError('UNSUPPORTED_VERSION', admin.describeQueues('all', call))) ?? [];
  const queues = all.filter(({ declaredTopics }) => declaredTopics.includes(topic)).map(({ groupId }) => groupId);
  // The topic of a declared queue is never compacted.
  return { queues, compaction: queues.length > 0 ? 'none' : undefined, hasKeyIndex: false };
}

/** The groups of some topics, as far as the caller may describe them. */
export class LetterReaders {
  readonly #groups: readonly GroupDescription[];
  readonly #queues: readonly QueueDescription[];
  readonly #gaps: Gaps;

  /** `gaps` gets what is missing. */
  static async find(admin: Admin, deliveries: readonly Delivery[], gaps: Gaps): Promise<LetterReaders> {
    const queues =
      (await gaps.optional('queues', admin.describeQueues('all', gaps.partial('queues', ['queues'])))) ?? [];
    const isStarting = (group: GroupDescription): boolean =>
      deliveries.some(
        ({ topic, addressee }) =>
          group.groupId !== (addressee ?? group.groupId) && reads(group, topic) && offsetsIn(group, topic).length === 0,
      );
    for (let attempts = 1; ; attempts++) {
      const listing = admin.describeGroups('all', gaps.partial('consumer groups', ['consumer_groups']));
      const { groups = [], failures = [] } = (await gaps.optional('consumer groups', listing)) ?? {};
      for (const { error } of failures) if (error.code !== 'GROUP_ID_NOT_FOUND') gaps.add('consumer groups', error);
      if (attempts === FIRST_COMMIT.attemptsMax || !groups.some(isStarting))
        return new LetterReaders(groups, queues, gaps);
      await sleep(FIRST_COMMIT.waitMs);
    }
  }

  private constructor(groups: readonly GroupDescription[], queues: readonly QueueDescription[], gaps: Gaps) {
    this.#groups = groups;
    this.#queues = queues;
    this.#gaps = gaps;
  }

  others(deliveries: readonly Delivery[]): OtherReaders {
    const otherQueues = ({ topic, group, addressee }: Delivery) =>
      addressee === null ? this.#queuesOf(topic).filter((id) => id !== group) : [];
    const otherGroups = (delivery: Delivery) => {
      const { topic, group, addressee } = delivery;
      const meant = addressee ?? group;
      return this.#groupsOf(topic)
        .filter((each) =>
          // A consumer group may have the id of a queue, and an address then names both.
          each.groupId === meant ? this.#queuesOf(topic).includes(meant) : addressee === null || !obeys(each, delivery),
        )
        .map(({ groupId }) => groupId);
    };
    return {
      consumerGroups: [...new Set(deliveries.flatMap(otherGroups))].sort(),
      queues: [...new Set(deliveries.flatMap(otherQueues))].sort(),
    };
  }

  /** Returns why letters might affect others than the group that is meant; undefined if they do not. */
  objection(delivery: Delivery, { compaction }: LetterTarget): string | undefined {
    const { topic, addressee } = delivery;
    if (compaction === undefined) return `${topic} may be compacted, and you lack DescribeConfigs on it to find out`;
    if (compaction === 'history') return `${topic} keeps the history of each key, so a letter would be in it twice`;
    if (compaction === 'last')
      return `${topic} is compacted, so a letter would replace a newer value of its key for every reader`;
    const gap = this.#gaps.all.find(({ part }) => part === 'consumer groups');
    if (gap !== undefined) return `the consumer groups of ${topic} cannot all be listed (${gap.message})`;
    const others = readerNames(this.others([delivery]));
    if (others === '') return undefined;
    const why =
      addressee === null
        ? 'The letters name no group'
        : 'A group is spared only after it has committed with @moldau/client 0.4 or later, without metadata of its own';
    return `in ${topic} the letters would also go to: ${others}. ${why}`;
  }

  /** Returns whether the letters are addressed to a group that is not seen to read their topic, so that nobody might get them. */
  isUnread({ topic, addressee }: Delivery, { queues }: LetterTarget): boolean {
    const known = [...queues, ...this.#queuesOf(topic), ...this.#groupsOf(topic).map(({ groupId }) => groupId)];
    return addressee !== null && !known.includes(addressee) && this.#gaps.all.length === 0;
  }

  #queuesOf(topic: string): string[] {
    return this.#queues.filter((queue) => topicsOf(queue).includes(topic)).map(({ groupId }) => groupId);
  }

  #groupsOf(topic: string): GroupDescription[] {
    return this.#groups.filter((group) => reads(group, topic));
  }
}

export function readerNames({ consumerGroups, queues }: OtherReaders): string {
  return [...queues.map((name) => `queue ${name}`), ...consumerGroups.map((name) => `consumer group ${name}`)].join(
    ', ',
  );
}

function reads({ groupId, partitions, members }: GroupDescription, topic: string): boolean {
  if (groupId === resentGroupOf(topic)) return false;
  return partitions.some((each) => each.topic === topic) || members.some(({ topics }) => topics.includes(topic));
}

function offsetsIn({ partitions }: GroupDescription, topic: string): GroupDescription['partitions'] {
  return partitions.filter((each) => each.topic === topic && each.committedOffset !== undefined);
}

/** The partitions of the letters decide, because an idle one keeps the offset of an earlier client. */
function obeys(group: GroupDescription, { topic, partitions }: Delivery): boolean {
  const all = offsetsIn(group, topic);
  const own = all.filter(({ partition }) => partitions?.includes(partition));
  const telling = own.length > 0 && own.length === partitions?.length ? own : all;
  return telling.length > 0 && telling.every(({ metadata }) => obeysAddresses(metadata));
}
