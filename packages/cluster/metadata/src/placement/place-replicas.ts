/**
 * Placement of the replicas of new partitions.
 *
 * Brokers form a ring in which racks alternate. Leaders follow the ring from a random start and go to the broker that
 * leads the fewest partitions of the topic, so they are spread evenly. Each further replica goes to the broker whose
 * rack has the fewest replicas of the partition, then whose host has the fewest, then to the one with the fewest
 * replicas of the topic, then to the next in the ring. Racks come before hosts, because losing a rack also loses its
 * hosts. Neither is required: three brokers on one host still get three replicas.
 */
import { assert, type NodeId, present, type Random, randomInteger } from '@moldau/base';

/** A broker that may get replicas. */
export interface PlacementBroker {
  readonly brokerId: NodeId;
  /** Empty when unknown. All such brokers count as one rack. */
  readonly rack: string;
  /** Empty when unknown. Such a broker counts as its own host. */
  readonly host: string;
}

export interface PlacementRequest {
  readonly brokers: readonly PlacementBroker[];
  /** They get only the replicas for which `brokers` are too few, and those are the last of each partition. */
  readonly reserves?: readonly PlacementBroker[];
  /** Number of partitions to place. */
  readonly partitionCount: number;
  /** At most the number of brokers and reserves. */
  readonly replicationFactor: number;
  /** Replicas of the topic's existing partitions, so that the topic stays even as it grows. */
  readonly existing: readonly (readonly NodeId[])[];
}

/** Returns the broker ids of each new partition, the preferred leader first. */
export function placeReplicas(request: PlacementRequest, random: Random): NodeId[][] {
  const { reserves = [], replicationFactor } = request;
  const brokers = [...request.brokers, ...reserves];
  assert(replicationFactor >= 1 && replicationFactor <= brokers.length, 'each replica has its own broker', {
    replicationFactor,
    brokerCount: brokers.length,
  });
  const all = takeSeats(brokers);
  const reserveIds = new Set(reserves.map(({ brokerId }) => brokerId));
  const ring = all.filter(({ brokerId }) => !reserveIds.has(brokerId));
  const seats = new Map(all.map((seat) => [seat.brokerId, seat]));
  for (const ids of request.existing) countReplicas(ids.map((id) => seats.get(id)));

  const start = randomInteger(random, 0, ring.length);
  const placed: NodeId[][] = [];
  for (let partition = 0; partition < request.partitionCount; partition++) {
    const ids = placePartition({ ring, all }, start + partition, replicationFactor);
    countReplicas(ids.map((id) => seats.get(id)));
    placed.push(ids);
  }
  return placed;
}

/**
 * A broker in the ring, with numbers instead of names for speed: placing 5,000 partitions with 16 replicas on 1,000
 * brokers compares 80 million seats.
 */
export interface Seat {
  readonly brokerId: NodeId;
  readonly rack: number;
  /** A unique number when the host is unknown. */
  readonly host: number;
  /** Leaders and replicas of the topic on this broker. */
  leaders: number;
  replicas: number;
}

/** Returns the ring of these brokers, without any replicas. */
export function takeSeats(brokers: readonly PlacementBroker[]): Seat[] {
  const ring = alternateRacks(brokers);
  const racks = new Map<string, number>();
  const hosts = new Map<string, number>();
  const numberOf = (name: string, numbers: Map<string, number>): number => {
    const number = numbers.get(name) ?? numbers.size;
    numbers.set(name, number);
    return number;
  };
  return ring.map(({ brokerId, rack, host }) => ({
    brokerId,
    rack: numberOf(rack, racks),
    host: numberOf(host === '' ? `of broker ${brokerId} alone` : `host ${host}`, hosts),
    leaders: 0,
    replicas: 0,
  }));
}

/** @param seats `all` has the seats of `ring` and those of the reserves */
function placePartition(
  { ring, all }: { readonly ring: readonly Seat[]; readonly all: readonly Seat[] },
  start: number,
  replicationFactor: number,
): NodeId[] {
  const taken = new ChosenSeats(all.length);
  while (taken.chosen.length < replicationFactor) {
    const seats = taken.chosen.length < ring.length ? ring : all;
    taken.add(present(bestSeat(seats, start, taken), 'a broker that is not chosen'));
  }
  return taken.chosen.map(({ brokerId }) => brokerId);
}

/** The seats chosen for a partition, and their number per rack and per host. */
export class ChosenSeats {
  readonly chosen: Seat[] = [];
  readonly inRack: Uint16Array;
  readonly onHost: Uint16Array;

  /** @param seatCount number of all seats, which no rack or host number exceeds */
  constructor(seatCount: number) {
    this.inRack = new Uint16Array(seatCount);
    this.onHost = new Uint16Array(seatCount);
  }

  add(seat: Seat): void {
    this.chosen.push(seat);
    this.inRack[seat.rack] = (this.inRack[seat.rack] ?? 0) + 1;
    this.onHost[seat.host] = (this.onHost[seat.host] ?? 0) + 1;
  }
}

/**
 * Returns the seat for the next replica, the first from `start` on among equals; undefined when all seats are taken.
 */
export function bestSeat(
  ring: readonly Seat[],
  start: number,
  { chosen, inRack, onHost }: ChosenSeats,
): Seat | undefined {
  const isLeader = chosen.length === 0;
  const taken = new Set(chosen);
  let best: Seat | undefined;
  let bestRack = 0;
  let bestHost = 0;
  for (let step = 0; step < ring.length; step++) {
    const seat = present(ring[(start + step) % ring.length], 'a seat of the ring');
    const rack = inRack[seat.rack] ?? 0;
    const host = onHost[seat.host] ?? 0;
    // Most seats are worse than the best so far, and cost only these comparisons. Among equals the first one wins.
    if (best !== undefined) {
      const worse =
        rack - bestRack ||
        host - bestHost ||
        (isLeader ? seat.leaders - best.leaders : 0) ||
        seat.replicas - best.replicas;
      if (worse >= 0) continue;
    }
    if (taken.has(seat)) continue;
    best = seat;
    bestRack = rack;
    bestHost = host;
  }
  return best;
}

/** Counts the replicas of one partition, the preferred leader first. Replicas without a seat are ignored. */
export function countReplicas(replicas: readonly (Seat | undefined)[]): void {
  for (const [index, seat] of replicas.entries()) if (seat !== undefined) countReplica(seat, index);
}

/** Counts one replica. `index` is its position in the partition. */
export function countReplica(seat: Seat, index: number): void {
  seat.replicas++;
  if (index === 0) seat.leaders++;
}

/**
 * Takes one broker of each rack in turn. Racks and brokers are sorted, so the ring does not depend on the order of
 * registration.
 */
function alternateRacks(brokers: readonly PlacementBroker[]): PlacementBroker[] {
  const racks = new Map<string, PlacementBroker[]>();
  for (const broker of [...brokers].sort((left, right) => left.brokerId - right.brokerId)) {
    const rack = racks.get(broker.rack);
    if (rack === undefined) racks.set(broker.rack, [broker]);
    else rack.push(broker);
  }
  const ordered = [...racks].sort(([left], [right]) => (left < right ? -1 : 1)).map(([, members]) => members);
  const ring: PlacementBroker[] = [];
  for (let turn = 0; ring.length < brokers.length; turn++) {
    for (const members of ordered) {
      const broker = members[turn];
      if (broker !== undefined) ring.push(broker);
    }
  }
  return ring;
}
