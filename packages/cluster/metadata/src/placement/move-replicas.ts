/**
 * Finds new brokers for replicas that must leave theirs, and evens out replicas and preferred leaders with few moves.
 *
 * A replica that must leave goes where a replica of a new partition would be placed. The moves that even out follow the
 * same order of concerns: racks, then hosts, then the number of replicas.
 */

import { type NodeId, present } from '@moldau/base';
import { evenLeaders } from './even-leaders.ts';
import { evenReplicas } from './even-replicas.ts';
import {
  bestSeat,
  ChosenSeats,
  countReplica,
  countReplicas,
  type PlacementBroker,
  preferredSeat,
  type Seat,
  seatsByZone,
  takeSeats,
  type ZoneSeats,
} from './place-replicas.ts';
import { putLeaderFirst, rankOfSeat, reachZones } from './preferred-zones.ts';
import { type Movable, Shares } from './shares.ts';

export interface MoveRequest {
  /** All brokers of the cluster. Those that keep replicas count for racks and hosts. */
  readonly brokers: readonly PlacementBroker[];
  /** Brokers that may get replicas. */
  readonly targets: ReadonlySet<NodeId>;
  /** Brokers that lose their replicas of these partitions. Replicas on unknown brokers are moved too. */
  readonly leaving: ReadonlySet<NodeId>;
  /** Partitions whose replicas may move, the preferred leader first. */
  readonly partitions: readonly (readonly NodeId[])[];
  /** A number for the topic of each partition. Default: they belong to one topic. */
  readonly topics?: readonly number[] | undefined;
  /** By the number of a topic, the zones that it prefers for its leaders. */
  readonly preferredZones?: readonly (readonly string[])[];
  /** Replicas of the topic's other partitions. */
  readonly existing: readonly (readonly NodeId[])[];
  /** Default: each partition keeps its replication factor. */
  readonly replicationFactor?: number | undefined;
  /** Whether replicas and leaders may also move to even out the brokers. */
  readonly even: boolean;
  /** Evening out ends once it has changed this many partitions and finished its step. Default: no limit. */
  readonly changedMax?: number | undefined;
  /** Start position in the ring of brokers. A different number for each topic spreads small topics. */
  readonly start: number;
}

/**
 * Returns the broker ids of each partition, the preferred leader first; undefined for a partition with too few
 * available brokers.
 */
export function moveReplicas(request: MoveRequest): (readonly NodeId[] | undefined)[] {
  const seats = takeSeats(request.brokers);
  const byId = new Map(seats.map((seat) => [seat.brokerId, seat]));
  const open = seats.filter(({ brokerId }) => request.targets.has(brokerId) && !request.leaving.has(brokerId));
  for (const ids of request.existing) countReplicas(ids.map((id) => byId.get(id)));
  const topicOf = (index: number): number => request.topics?.[index] ?? 0;
  const zonesOf = (index: number): readonly string[] => request.preferredZones?.[topicOf(index)] ?? [];
  const preferred = request.preferredZones?.map((zones) => seatsByZone(open, zones)) ?? [];
  const kept = request.partitions.map((ids, index) => {
    const stays = ids.map((id) => (request.leaving.has(id) ? undefined : byId.get(id)));
    return withFactor(stays, request.replicationFactor ?? ids.length, zonesOf(index));
  });
  for (const slots of kept) countReplicas(slots);
  const filled = kept.map((slots, index) =>
    fill(slots, { seats, open, preferred: preferred[topicOf(index)] ?? [], start: request.start + index }),
  );
  if (request.even) {
    const placed = filled.map(
      (slots, index) => slots && { topic: topicOf(index), seats: slots, preferredZones: zonesOf(index) },
    );
    const movable = scatterPartitions(
      placed.filter((each) => each !== undefined),
      request.start,
    );
    const shares = new Shares(movable, request.changedMax ?? Number.POSITIVE_INFINITY);
    const zoned = movable.filter(({ preferredZones }) => preferredZones.length > 0);
    for (const each of zoned)
      reachZones(each, { preferred: preferred[each.topic] ?? [], seatCount: seats.length }, shares);
    evenReplicas(movable, { seats, open }, shares);
    for (const each of zoned) putLeaderFirst(each, shares);
    evenLeaders(movable, open, shares);
  }
  return filled.map((slots) => slots?.map(({ brokerId }) => brokerId));
}

/** Replicas of a partition in order; undefined where a broker is needed. */
type Slots = readonly (Seat | undefined)[];

function withFactor(slots: Slots, replicationFactor: number, preferredZones: readonly string[]): Slots {
  const result = [...slots];
  while (result.length < replicationFactor) result.push(undefined);
  while (result.length > replicationFactor) {
    // Drop replicas first that would have to move.
    const hole = result.lastIndexOf(undefined);
    // A further replica in a preferred zone is worth no more than one elsewhere.
    const ranks = result.map((seat, at) =>
      seat && result.findIndex((other) => other?.rack === seat.rack) === at
        ? rankOfSeat({ preferredZones }, seat)
        : preferredZones.length,
    );
    result.splice(hole < 0 ? ranks.lastIndexOf(Math.max(...ranks)) : hole, 1);
  }
  return result;
}

interface Ring {
  readonly seats: readonly Seat[];
  readonly open: readonly Seat[];
  readonly preferred: ZoneSeats;
  readonly start: number;
}

/** Assigns a broker to each empty slot. The other replicas keep their positions. */
function fill(slots: Slots, { seats, open, preferred, start }: Ring): Seat[] | undefined {
  if (slots.every((seat) => seat !== undefined)) return [...slots];
  const taken = takenBy(slots, seats.length);
  const result = [...slots];
  for (const [index, slot] of slots.entries()) {
    if (slot !== undefined) continue;
    const seat = preferredSeat(preferred, start, taken) ?? bestSeat(open, start, taken);
    if (seat === undefined) return undefined;
    taken.add(seat);
    result[index] = seat;
    countReplica(seat, index);
  }
  return result.map((seat) => present(seat, 'a broker for each replica'));
}

function takenBy(slots: Slots, seatCount: number): ChosenSeats {
  const taken = new ChosenSeats(seatCount);
  for (const seat of slots) if (seat !== undefined) taken.add(seat);
  return taken;
}

/** A prime above any number of partitions, so that its multiples reach each position once. */
const STRIDE = 15_485_863;

/** Changes the order of partitions, so that any few in a row are a sample of all topics. */
function scatterPartitions(partitions: readonly Movable[], start: number): Movable[] {
  return partitions.map((_, index) => present(partitions[(start + index * STRIDE) % partitions.length], 'a partition'));
}
