import { getOrCreate, type Offset, type Ports, yieldToIo } from '@moldau/base';
import type { GroupActivity, GroupProgress } from '@moldau/coordinators';
import { normalWaitMs, type Timeline, topicByName, topicConfig } from '@moldau/metadata';
import type { ClusterEvent } from '@moldau/proto';
import type { BrokerView } from '../broker-view.ts';
import { GroupLag, type MeasuredLag } from '../lag/group-lag.ts';
import type { GroupPositions } from '../lag/lag-metrics.ts';
import { BacklogCounts, type CommittedOffset } from './backlog-counts.ts';
import type { WatchedPosition } from './group-facts.ts';
import { GroupRules } from './group-rules.ts';

/** Partitions that are checked in one turn of the event loop. They take a few milliseconds. */
const PARTITIONS_PER_TURN = 2_000;

interface GroupParts extends Pick<BrokerView, 'nodeId' | 'image' | 'groups'> {
  readonly timeline: Timeline;
}

/**
 * Checks each consumer group that this broker coordinates for problems: it collects the group's state, and passes it to
 * `GroupRules`.
 */
export class GroupWatch {
  rules: ReadonlyMap<string, GroupRules> = new Map();
  readonly #ports: Ports;
  readonly #parts: GroupParts;
  /**
   * Measures the lag in partitions that are assigned but have no committed offset. A consumer may hang at its first
   * record.
   */
  readonly #uncommitted: GroupLag;
  readonly #backlogs: BacklogCounts;
  /**
   * For each assigned partition without a committed offset: where its log ended when the broker first saw it assigned.
   */
  #firstEnds = new Map<string, Offset>();

  constructor(ports: Ports, parts: GroupParts) {
    this.#ports = ports;
    this.#parts = parts;
    this.#uncommitted = new GroupLag(ports, parts.nodeId, parts.image);
    this.#backlogs = new BacklogCounts(ports.clock, this.#uncommitted);
  }

  async step({ groups, dormant, wallMs }: MeasuredLag): Promise<void> {
    const image = this.#parts.image();
    const nowMs = this.#ports.clock.nowMs();
    const assumed = await this.#assumedPositions(groups);
    const positionsOf = ({ groupId, topics: committed }: GroupPositions): Map<string, readonly WatchedPosition[]> => {
      const topics = new Map<string, readonly WatchedPosition[]>(committed);
      for (const [topic, more] of assumed.get(groupId) ?? [])
        topics.set(topic, [...(topics.get(topic) ?? []), ...more]);
      return topics;
    };
    await this.#backlogs.step(await this.#placesToCount(groups, positionsOf), image);
    const rebalances = new Map<string, ClusterEvent[]>();
    for (const { event } of this.#parts.timeline.events(['group-rebalanced']))
      getOrCreate(rebalances, event.groupId, () => []).push(event);
    const next = new Map<string, GroupRules>();
    await this.#forEach([...groups, ...dormant], (group, activity) => {
      const { groupId } = group;
      const topics = positionsOf(group);
      if (topics.size === 0) return;
      for (const [topic, all] of topics)
        topics.set(
          topic,
          all.map((each) => this.#withBacklog(topic, each)),
        );
      const rules = this.rules.get(groupId) ?? new GroupRules();
      next.set(groupId, rules);
      rules.step({
        groupId,
        nowMs,
        wallMs,
        normalMs: normalWaitMs(image, groupId),
        activity,
        topics,
        rebalances: rebalances.get(groupId)?.sort((left, right) => left.timeMs - right.timeMs) ?? [],
        hasLeader: (topic, partition) => (topicByName(image, topic)?.partitions[partition]?.leader ?? -1) >= 0,
        isMirrored: (topic) => topicConfig(image, topic).mirrorState !== 'none',
        retentionMs: (topic) => topicConfig(image, topic).retentionMs,
      });
    });
    this.rules = next;
  }

  close(): void {
    this.#uncommitted.close();
  }

  async #placesToCount(
    groups: readonly GroupPositions[],
    positionsOf: (group: GroupPositions) => ReadonlyMap<string, readonly WatchedPosition[]>,
  ): Promise<CommittedOffset[]> {
    const places: CommittedOffset[] = [];
    await this.#forEach(groups, (group) => {
      const rules = this.rules.get(group.groupId);
      const normalMs = normalWaitMs(this.#parts.image(), group.groupId);
      for (const [topic, all] of positionsOf(group))
        for (const position of all) {
          const { partition, offset, lag = 0 } = position;
          if (rules?.needsCount(topic, position, normalMs))
            places.push({ topic, partition, offset, end: offset + lag });
        }
    });
    return places;
  }

  #withBacklog(topic: string, position: WatchedPosition): WatchedPosition {
    const backlog = position.lag ? this.#backlogs.at({ topic, ...position }) : undefined;
    return backlog === undefined ? position : { ...position, backlog };
  }

  /** Returns positions for the assigned partitions without a committed offset, by group and topic. */
  async #assumedPositions(groups: readonly GroupPositions[]): Promise<Map<string, Map<string, WatchedPosition[]>>> {
    const keyOf = (groupId: string, topic: string, partition: number): string => `${topic}/${partition}/${groupId}`;
    const before = this.#firstEnds;
    const held: GroupProgress[] = [];
    await this.#forEach(groups, ({ groupId, topics }, { members }) => {
      const committed = new Map([...topics].map(([topic, all]) => [topic, new Set(all.map((each) => each.partition))]));
      const offsets = members
        .flatMap((member) => member.topics ?? [])
        .flatMap(({ topic, partitions }) =>
          partitions
            .filter((partition) => !committed.get(topic)?.has(partition))
            .map((partition) => ({
              topic,
              topicId: '',
              partition,
              offset: before.get(keyOf(groupId, topic, partition)) ?? 0,
            })),
        );
      if (offsets.length > 0) held.push({ groupId, members: members.length, idleMs: 0, offsets });
    });
    this.#firstEnds = new Map();
    const assume = (key: string, position: WatchedPosition): WatchedPosition => {
      const offset = before.get(key) ?? position.lag;
      if (offset !== undefined) this.#firstEnds.set(key, offset);
      const isFirst = offset !== undefined && !before.has(key);
      return { ...position, ...(isFirst && { offset, lag: 0 }), isAssumed: true };
    };
    const found = new Map<string, Map<string, WatchedPosition[]>>();
    for (const { groupId, topics } of (await this.#uncommitted.measure(held)).groups) {
      const own = getOrCreate(found, groupId, () => new Map());
      for (const [topic, all] of topics)
        own.set(
          topic,
          all.map((each) => assume(keyOf(groupId, topic, each.partition), each)),
        );
    }
    return found;
  }

  async #forEach(
    groups: readonly GroupPositions[],
    visit: (group: GroupPositions, activity: GroupActivity) => void,
  ): Promise<void> {
    let inTurn = 0;
    for (const group of groups) {
      const activity = this.#parts.groups.activity(group.groupId);
      if (activity !== undefined) visit(group, activity);
      inTurn += [...group.topics.values()].reduce((sum, { length }) => sum + length, 1 + group.members);
      if (inTurn < PARTITIONS_PER_TURN) continue;
      inTurn = 0;
      await yieldToIo(this.#ports.timers);
    }
  }
}
