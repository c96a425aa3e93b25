/**
 * Placement of the replicas of new partitions.
 *
 * Brokers form a ring in which racks and units alternate. Leaders follow the ring from a random start and go to the broker that
 * leads the fewest partitions of the topic, then to one whose unit does. Each further replica goes to the broker whose
 * rack has the fewest replicas of the partition, then whose host has the fewest, then to the one with the fewest
 * replicas of the topic, then to the next in the ring. Racks come before hosts, because losing a rack also loses its
 * hosts. Neither is required: three brokers on one host still get three replicas. But a unit never gets two.
 * The first replicas go to the zones that the topic prefers for its leaders, one to each.
 */
import { assert, getOrCreate, type NodeId, present, type Random, randomFraction } from '@moldau/base';
import { countDomains, type DomainMember, failureDomain } from '../failure-domains.ts';
import { Successors } from './successors.ts';

/** A broker that may get replicas. */
export interface PlacementBroker extends DomainMember {
  /** Empty when unknown. All such brokers count as one rack. */
  readonly rack: string;
  /** Empty when unknown. Such a broker, or its unit, counts as its own host. */
  readonly host: string;
}

export interface PlacementRequest {
  readonly brokers: readonly PlacementBroker[];
  /** They get only the replicas for which `brokers` are too few, and those are the last of each partition. */
  readonly reserves?: readonly PlacementBroker[];
  /** Number of partitions to place. */
  readonly partitionCount: number;
  /** At most the number of failure domains among brokers and reserves. */
  readonly replicationFactor: number;
  /** Replicas of the topic's existing partitions, so that the topic stays even as it grows. */
  readonly existing: readonly (readonly NodeId[])[];
  /** The zones that the topic prefers for its leaders. */
  readonly preferredZones?: readonly string[];
}

/** Returns the broker ids of each new partition, the preferred leader first. */
export function placeReplicas(request: PlacementRequest, random: Random): NodeId[][] {
  const { reserves = [], replicationFactor } = request;
  const brokers = [...request.brokers, ...reserves];
  const domainCount = countDomains(brokers);
  assert(replicationFactor >= 1 && replicationFactor <= domainCount, 'each replica has its own failure domain', {
    replicationFactor,
    domainCount,
  });
  const all = takeSeats(brokers);
  const reserveIds = new Set(reserves.map(({ brokerId }) => brokerId));
  const ring = all.filter(({ brokerId }) => !reserveIds.has(brokerId));
  const seats = new Map(all.map((seat) => [seat.brokerId, seat]));
  for (const ids of request.existing) countReplicas(ids.map((id) => seats.get(id)));

  const preferred = seatsByZone(ring, request.preferredZones ?? []);
  const position = randomFraction(random) * ring.length;
  const start = Math.floor(position);
  const successors = new Successors(request.existing, position - start);
  const placed: NodeId[][] = [];
  for (let partition = 0; partition < request.partitionCount; partition++) {
    const chosen = placePartition({ preferred, ring, all }, start + partition, replicationFactor);
    const active = chosen.filter(({ brokerId }) => !reserveIds.has(brokerId));
    const ids = [...successors.order(active), ...chosen.slice(active.length).map(({ brokerId }) => brokerId)];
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
  /** The shards of a unit share one object. */
  readonly domain: Domain;
  readonly rack: number;
  /** The name of the rack. */
  readonly zone: string;
  /** A number of its domain alone when the host is unknown. */
  readonly host: number;
  /** Leaders and replicas of the topic on this broker. */
  leaders: number;
  replicas: number;
}

/** A failure domain, which takes one replica of a partition. */
interface Domain {
  /** Leaders of the topic that were placed on its brokers. */
  leaders: number;
}

/** Returns the ring of these brokers, without any replicas. */
export function takeSeats(brokers: readonly PlacementBroker[]): Seat[] {
  const ring = alternateRacks(brokers);
  const racks = new Map<string, number>();
  const hosts = new Map<string, number>();
  const domains = new Map<NodeId, Domain>();
  const numberOf = (name: string, numbers: Map<string, number>): number => {
    const number = numbers.get(name) ?? numbers.size;
    numbers.set(name, number);
    return number;
  };
  return ring.map((broker) => ({
    brokerId: broker.brokerId,
    domain: getOrCreate(domains, failureDomain(broker), () => ({ leaders: 0 })),
    rack: numberOf(broker.rack, racks),
    zone: broker.rack,
    host: numberOf(broker.host === '' ? `of domain ${failureDomain(broker)} alone` : `host ${broker.host}`, hosts),
    leaders: 0,
    replicas: 0,
  }));
}

/** @param seats `all` has the seats of `ring` and those of the reserves */
function placePartition(
  {
    preferred,
    ring,
    all,
  }: { readonly preferred: ZoneSeats; readonly ring: readonly Seat[]; readonly all: readonly Seat[] },
  start: number,
  replicationFactor: number,
): Seat[] {
  const taken = new ChosenSeats(all.length);
  while (taken.chosen.length < replicationFactor) {
    const seat = preferredSeat(preferred, start, taken) ?? bestSeat(ring, start, taken) ?? bestSeat(all, start, taken);
    taken.add(present(seat, 'a broker in a domain that is not chosen'));
  }
  return taken.chosen;
}

/** The seats in each preferred zone, the best zone first. */
export type ZoneSeats = readonly (readonly Seat[])[];

export function seatsByZone(ring: readonly Seat[], zones: readonly string[]): ZoneSeats {
  return zones.map((zone) => ring.filter((seat) => seat.zone === zone));
}

/** Returns a seat in the best preferred zone that has no replica yet, and can take one. */
export function preferredSeat(preferred: ZoneSeats, start: number, taken: ChosenSeats): Seat | undefined {
  for (const seats of preferred) {
    const seat = bestSeat(seats, start, taken);
    if (seat !== undefined && taken.inRack[seat.rack] === 0) return seat;
  }
  return undefined;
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
 * Returns the seat for the next replica, the first from `start` on among equals; undefined when all domains are taken.
 */
export function bestSeat(
  ring: readonly Seat[],
  start: number,
  { chosen, inRack, onHost }: ChosenSeats,
): Seat | undefined {
  const isLeader = chosen.length === 0;
  const taken = new Set(chosen.map(({ domain }) => domain));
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
        (isLeader ? seat.leaders - best.leaders || seat.domain.leaders - best.domain.leaders : 0) ||
        seat.replicas - best.replicas;
      if (worse >= 0) continue;
    }
    if (taken.has(seat.domain)) continue;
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
  if (index > 0) return;
  seat.leaders++;
  seat.domain.leaders++;
}

/**
 * Takes one broker of each rack in turn, and within a rack one shard of each unit. Racks and brokers are sorted, so the
 * ring does not depend on the order of registration.
 */
function alternateRacks(brokers: readonly PlacementBroker[]): PlacementBroker[] {
  const sorted = [...brokers].sort((left, right) => left.brokerId - right.brokerId);
  const racks = [...Map.groupBy(sorted, ({ rack }) => rack)].sort(([left], [right]) => (left < right ? -1 : 1));
  return interleave(racks.map(([, members]) => interleave([...Map.groupBy(members, failureDomain).values()])));
}

/** Returns the first broker of each group, then the second of each, and so on. */
function interleave(groups: readonly (readonly PlacementBroker[])[]): PlacementBroker[] {
  const turns: PlacementBroker[][] = [];
  for (const group of groups) {
    for (const [turn, broker] of group.entries()) {
      turns[turn] ??= [];
      turns[turn].push(broker);
    }
  }
  return turns.flat();
}
