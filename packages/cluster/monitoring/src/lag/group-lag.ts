import { getOrCreate, type NodeId, type Offset, type Ports, type TopicId, yieldToIo } from '@moldau/base';
import { BrokerChannels, type GroupProgress } from '@moldau/coordinators';
import {
  type ClusterImage,
  dormantAfterMs,
  HEAP_BYTES_DEFAULT,
  HEAP_PERCENTS,
  isBookkeepingGroup,
  normalWaitMs,
  type PartitionState,
  shareBytes,
  topicByName,
} from '@moldau/metadata';
import type { Backlog, LagPosition } from '@moldau/proto';
import type { GroupPositions, Position } from './lag-metrics.ts';
import { NO_RECORD, TIME_UNKNOWN } from './lag-protocol.ts';
import { LeaderQueries, type LogBounds } from './leader-queries.ts';

// Finds the lag of the groups that this broker coordinates, for each scrape and each step of the series.
//
//   1. Copy the committed offsets. Groups at the same offset of a partition share one position.
//   2. Ask each leader for its high watermarks. They are newer than the offsets, so a lag is never too low.
//   3. Ask it for the timestamps at the positions that lag, the largest lag first, until the time is over.
//   4. Where it has found no record, ask for the log start again. Records that were deleted between the two questions
//      would otherwise pass for markers of transactions, and their loss would never be reported.
//
// Dormant groups may stay for ever. They get only the room that the others leave, and no timestamps.

/** Maximum number of committed offsets in one scrape. The lag of further groups is unknown. */
const OFFSETS_MAX = 200_000;
/** Heap for the lag of one offset, and for what the rules of problems remember of it. */
const OFFSET_BYTES = 700;
/** Offsets that are copied in one turn of the event loop. They take a few milliseconds. */
const OFFSETS_PER_TURN = 5_000;
/** Time after which a scrape sends no more requests to leaders. */
const QUERIES_MS_MAX = 2_000;
/**
 * Time for which the timestamp at a position is cached. It is long enough that a stopped group causes few disk reads,
 * and short enough that a record deleted by retention soon stops counting.
 */
const TIMESTAMP_KEPT_MS = 300_000;

/**
 * Time for which a leader is not asked again after it found no timestamp at an offset. The record may have no
 * timestamp, or the leader may have changed.
 */
const NO_TIMESTAMP_KEPT_MS = 60_000;

/** The lag of the groups that this broker coordinates, from one measurement. */
export interface MeasuredLag {
  readonly groups: readonly GroupPositions[];
  /** The further groups that have long been idle. They have no metrics, and the numbers below leave them out. */
  readonly dormant: readonly GroupPositions[];
  /** Number of committed offsets whose lag in records or seconds is unknown. */
  readonly unknown: number;
  /** Number of committed offsets that were not measured at all, because there are too many. `unknown` includes them. */
  readonly skipped: number;
  readonly wallMs: number;
}

interface TimedPosition extends Position {
  readonly topicId: TopicId;
  /** Number of groups that have committed this offset, without dormant ones. */
  groupCount: number;
  /** Monotonic time at which the leader answered with the timestamp. */
  foundMs: number | undefined;
}

/** The offsets that groups have committed in one partition, with their lag. */
interface PartitionPositions {
  readonly state: PartitionState;
  readonly byOffset: Map<Offset, TimedPosition>;
}

/** The committed offsets of all partitions, by topic id and partition. */
type Positions = Map<TopicId, Map<number, PartitionPositions>>;

type LagPorts = Pick<Ports, 'clock' | 'timers' | 'rpc' | 'logger' | 'stopProcess'>;

/** Measures the lag of consumer groups. */
export class GroupLag {
  readonly #ports: LagPorts;
  readonly #image: () => ClusterImage;
  readonly #channels: BrokerChannels;
  readonly #offsetsMax: number;
  /** The committed offsets of the previous measurement. They serve as a cache of the records' timestamps. */
  #last: Positions = new Map();
  #isClosed = false;

  constructor(ports: LagPorts, nodeId: NodeId, image: () => ClusterImage, heapBytes: number = HEAP_BYTES_DEFAULT) {
    this.#ports = ports;
    this.#offsetsMax = Math.min(OFFSETS_MAX, shareBytes(heapBytes, HEAP_PERCENTS.broker.lags) / OFFSET_BYTES);
    this.#image = image;
    this.#channels = new BrokerChannels(ports, { purpose: 'lag', clientId: `broker-${nodeId}` }, (id) => {
      const broker = image().brokers.get(id);
      return this.#isClosed || broker?.fenced !== false ? undefined : broker.grpcAddress;
    });
  }

  /** Measures the lag of these groups. Resolves within seconds, even if leaders do not answer. */
  async measure(progress: Iterable<GroupProgress>): Promise<MeasuredLag> {
    const { clock } = this.#ports;
    const { groups, dormant, positions, skipped } = await this.#copy(progress);
    const deadlineMs = clock.nowMs() + QUERIES_MS_MAX;
    const asked = [...byLeader(positions)].map(async ([leader, partitions]) => {
      const channel = this.#channels.to(leader);
      if (channel !== undefined) await this.#askLeader(new LeaderQueries(clock, channel, deadlineMs), partitions);
      return unknownCount(partitions);
    });
    const unknown = (await Promise.all(asked)).reduce((sum, count) => sum + count, skipped);
    this.#last = positions;
    return { groups, dormant, unknown, skipped, wallMs: clock.wallMs() };
  }

  /**
   * Asks a partition leader to count the records after each of these offsets. The result may cover only the first few
   * offsets. It is empty if the leader does not answer.
   */
  async backlogs(leader: NodeId, positions: readonly LagPosition[]): Promise<readonly Backlog[]> {
    const { clock } = this.#ports;
    const channel = this.#channels.to(leader);
    if (channel === undefined) return [];
    return await new LeaderQueries(clock, channel, clock.nowMs() + QUERIES_MS_MAX).backlogs(positions);
  }

  close(): void {
    this.#isClosed = true;
    this.#channels.close();
  }

  async #copy(
    progress: Iterable<GroupProgress>,
  ): Promise<Pick<MeasuredLag, 'groups' | 'dormant' | 'skipped'> & { readonly positions: Positions }> {
    const image = this.#image();
    const groups: GroupPositions[] = [];
    const idle: GroupProgress[] = [];
    const positions: Positions = new Map();
    let [copied, skipped, inTurn] = [0, 0, 0];
    const endsTurn = ({ offsets }: GroupProgress): boolean => {
      inTurn = (inTurn < OFFSETS_PER_TURN ? inTurn : 0) + offsets.length + 1;
      return inTurn >= OFFSETS_PER_TURN;
    };
    for (const group of progress) {
      if (isBookkeepingGroup(group.groupId)) continue;
      const { length } = group.offsets;
      if (group.idleMs > 0 && group.idleMs >= dormantAfterMs(normalWaitMs(image, group.groupId))) idle.push(group);
      else if (copied + length > this.#offsetsMax) skipped += length;
      else {
        copied += length;
        groups.push(addGroupPositions(group, image, positions, false));
      }
      if (endsTurn(group)) await yieldToIo(this.#ports.timers);
    }
    const dormant: GroupPositions[] = [];
    for (const group of idle) {
      const offsets = copied + group.offsets.length > this.#offsetsMax ? [] : group.offsets;
      copied += offsets.length;
      dormant.push(addGroupPositions({ ...group, offsets }, image, positions, true));
      if (endsTurn(group)) await yieldToIo(this.#ports.timers);
    }
    return { groups, dormant, positions, skipped };
  }

  async #askLeader(queries: LeaderQueries, partitions: readonly PartitionPositions[]): Promise<void> {
    const bounds = await queries.bounds(partitions.map(({ state }) => state));
    const nowMs = this.#ports.clock.nowMs();
    const untimed: TimedPosition[] = [];
    for (const [index, { state, byOffset }] of partitions.entries()) {
      const end = bounds[index]?.end ?? -1;
      if (end < 0) continue;
      const last = this.#last.get(state.topicId)?.get(state.partition)?.byOffset;
      for (const position of byOffset.values()) {
        const before = last?.get(position.offset);
        position.lag = Math.max(0, end - position.offset);
        setRetained(position, bounds[index]);
        if (position.lag === 0) position.timestampMs = NO_RECORD;
        else if (before !== undefined && isStillTrue(before, position.lag, nowMs)) {
          position.timestampMs = before.timestampMs;
          position.foundMs = before.foundMs;
        } else if (position.groupCount > 0) untimed.push(position);
      }
    }
    untimed.sort((left, right) => (right.lag ?? 0) - (left.lag ?? 0));
    const timestamps = await queries.recordTimes(untimed);
    for (const [index, position] of untimed.entries()) {
      position.timestampMs = timestamps[index] ?? TIME_UNKNOWN;
      if (index < timestamps.length) position.foundMs = nowMs;
    }
    const empty = untimed.filter(({ timestampMs }) => timestampMs === NO_RECORD);
    const later = await queries.bounds(empty);
    for (const [index, position] of empty.entries()) setRetained(position, later[index]);
  }
}

/** Notes how far retention has come in the partition of a position. */
function setRetained(position: TimedPosition, bounds: LogBounds | undefined): void {
  const { start = -1, expiringEnd = -1, thinnedEnd } = bounds ?? {};
  position.start = start < 0 ? undefined : start;
  position.expiringEnd = expiringEnd < 0 ? undefined : expiringEnd;
  position.thinnedEnd = thinnedEnd;
}

/** Whether a cached timestamp is still valid, so that the leader need not be asked again. */
function isStillTrue({ timestampMs, foundMs, lag: lagBefore = 0 }: TimedPosition, lag: number, nowMs: number): boolean {
  if (foundMs === undefined) return false;
  if (timestampMs === NO_RECORD) return lag === lagBefore;
  // Ask again if the log has grown by exactly one offset, which may be a marker that aborts the record's transaction.
  if (lag === lagBefore + 1) return false;
  return nowMs - foundMs < (timestampMs === TIME_UNKNOWN ? NO_TIMESTAMP_KEPT_MS : TIMESTAMP_KEPT_MS);
}

/** Adds the offsets of the group to the positions. Offsets of deleted topics are left out. */
function addGroupPositions(
  { groupId, members, offsets }: GroupProgress,
  image: ClusterImage,
  all: Positions,
  isDormant: boolean,
): GroupPositions {
  const topics = new Map<string, Position[]>();
  for (const { topic, topicId: committedId, partition, offset } of offsets) {
    const state = topicByName(image, topic)?.partitions[partition];
    if (state === undefined || (committedId !== '' && committedId !== state.topicId)) continue;
    const { topicId } = state;
    const partitions = getOrCreate(all, topicId, () => new Map<number, PartitionPositions>());
    const { byOffset } = getOrCreate(partitions, partition, () => ({ state, byOffset: new Map() }));
    const position = getOrCreate(byOffset, offset, () => {
      return {
        topicId,
        partition,
        offset,
        lag: undefined,
        timestampMs: TIME_UNKNOWN,
        start: undefined,
        expiringEnd: undefined,
        thinnedEnd: undefined,
        groupCount: 0,
        foundMs: undefined,
      };
    });
    if (!isDormant) position.groupCount++;
    getOrCreate(topics, topic, () => []).push(position);
  }
  return { groupId, members, topics };
}

function byLeader(positions: Positions): Map<NodeId, PartitionPositions[]> {
  const leaders = new Map<NodeId, PartitionPositions[]>();
  for (const partitions of positions.values()) {
    for (const each of partitions.values()) getOrCreate(leaders, each.state.leader, () => []).push(each);
  }
  return leaders;
}

function unknownCount(partitions: readonly PartitionPositions[]): number {
  let count = 0;
  for (const { byOffset } of partitions) {
    for (const { timestampMs, groupCount } of byOffset.values()) if (timestampMs === TIME_UNKNOWN) count += groupCount;
  }
  return count;
}
