/**
 * Evens out the number of replicas. The fullest broker gives one to the emptiest broker that can take any of its
 * partitions, so a broker rarely gets a replica and gives one too. Without racks, units and shared hosts it never does, and no
 * plan has fewer moves.
 *
 * The loop ends: a move either spreads a partition over more racks or hosts, or keeps that spread and brings the counts
 * of two brokers closer.
 */

import { getOrCreate, present } from '@moldau/base';
import type { Seat } from './place-replicas.ts';
import { losesZone } from './preferred-zones.ts';
import { CANDIDATES_MAX, type Movable, type Shares } from './shares.ts';

/** Above any number of replicas, so that one neighbour in the rack outweighs all neighbours on the host. */
const RACK_WEIGHT = 2 ** 15;

/** The brokers of a plan. */
export interface Seating {
  readonly seats: readonly Seat[];
  /** Those that give and take. The replicas of the others stay. */
  readonly open: readonly Seat[];
}

/** Moves replicas until no single move improves the spread of a partition or the counts of the brokers. */
export function evenReplicas(partitions: readonly Movable[], seating: Seating, shares: Shares): void {
  do spread(partitions, seating, shares);
  while (level(partitions, seating.open, shares));
}

/** Moves replicas that share a rack or a host although another broker would share less. */
function spread(partitions: readonly Movable[], { seats, open }: Seating, shares: Shares): void {
  const racks = new Set(seats.map(({ rack }) => rack)).size;
  const hosts = new Set(seats.map(({ host }) => host)).size;
  const givers = new Set(open);
  for (const partition of partitions) {
    const others = partition.seats.length - 1;
    // No broker shares less, so most partitions need no search.
    const least = Math.floor(others / racks) * RACK_WEIGHT + Math.floor(others / hosts);
    const isCrowded = (seat: Seat): boolean => givers.has(seat) && crowding(partition, seat, seat) > least;
    while (!shares.isFull && partition.seats.some(isCrowded)) {
      const crowded = partition.seats.filter(isCrowded).sort((left, right) => right.replicas - left.replicas);
      if (!crowded.some((donor) => moveApart(partition, donor, open, shares))) break;
    }
  }
}

function moveApart(partition: Movable, donor: Seat, open: readonly Seat[], shares: Shares): boolean {
  let best = donor;
  let least = crowding(partition, donor, donor);
  for (const seat of open) {
    const shared = crowding(partition, donor, seat);
    if (shared > least || (shared === least && (best === donor || seat.replicas >= best.replicas))) continue;
    if (losesZone(partition, donor, seat)) continue;
    best = seat;
    least = shared;
  }
  if (best !== donor) shares.move(partition, partition.seats.indexOf(donor), best);
  return best !== donor;
}

/** How much `seat`, in the place of `donor`, shares with the other replicas. Infinite if it or its unit has one. */
export function crowding({ seats }: Pick<Movable, 'seats'>, donor: Seat, seat: Seat): number {
  let shared = 0;
  for (const other of seats) {
    if (other === donor) continue;
    if (other.domain === seat.domain) return Number.POSITIVE_INFINITY;
    if (other.rack === seat.rack) shared += RACK_WEIGHT;
    if (other.host === seat.host) shared++;
  }
  return shared;
}

/** A broker that may still give in this round. */
interface Donor {
  readonly seat: Seat;
  readonly held: Movable[];
  /** Position in `held` at which the next search begins. */
  at: number;
  /** Brokers that can take none of `held`. */
  readonly closed: Set<Seat>;
}

/** One round in which each broker gives what it can. Returns whether any replica moved. */
function level(partitions: readonly Movable[], open: readonly Seat[], shares: Shares): boolean {
  const held = new Map<Seat, Movable[]>();
  for (const partition of partitions)
    for (const seat of partition.seats) getOrCreate(held, seat, () => []).push(partition);
  const donors = open.map((seat): Donor => ({ seat, held: held.get(seat) ?? [], at: 0, closed: new Set() }));
  let moved = false;
  while (donors.length > 0 && !shares.isFull) {
    const donor = donors.reduce((fullest, each) => (each.seat.replicas > fullest.seat.replicas ? each : fullest));
    const taker = emptiest(open, donor);
    if (taker === undefined) donors.splice(donors.indexOf(donor), 1);
    else if (give(donor, taker, shares)) moved = true;
    else donor.closed.add(taker);
  }
  return moved;
}

/** A broker with one replica less than the donor would only change places with it. */
function emptiest(open: readonly Seat[], { seat: donor, closed }: Donor): Seat | undefined {
  let found: Seat | undefined;
  for (const seat of open)
    if (seat.replicas < (found?.replicas ?? donor.replicas - 1) && !closed.has(seat)) found = seat;
  return found;
}

/** Moves the most suitable of the donor's next partitions. Returns false if the taker can have none at all. */
function give(donor: Donor, taker: Seat, shares: Shares): boolean {
  const { seat, held } = donor;
  let bestAt = -1;
  let best = Number.NEGATIVE_INFINITY;
  for (let step = 0, found = 0; step < held.length && found < CANDIDATES_MAX; step++, donor.at++) {
    donor.at %= held.length;
    const partition = present(held[donor.at], 'a partition of the donor');
    if (crowding(partition, seat, taker) > crowding(partition, seat, seat)) continue;
    if (losesZone(partition, seat, taker)) continue;
    found++;
    const merit = meritOf(partition, seat, taker, shares);
    if (merit <= best) continue;
    bestAt = donor.at;
    best = merit;
  }
  const partition = held[bestAt];
  if (partition === undefined) return false;
  held[bestAt] = present(held.at(-1), 'a partition of the donor');
  held.pop();
  shares.move(partition, partition.seats.indexOf(seat), taker);
  return true;
}

/**
 * The topic of which the donor has most to spare comes first: a new broker should not get all of one busy topic. Among
 * equals the preferred leader moves if the taker lacks leaders, which saves the change of another partition.
 */
function meritOf({ topic, seats }: Movable, donor: Seat, taker: Seat, shares: Shares): number {
  const given = shares.of(donor, topic);
  const taken = shares.of(taker, topic);
  const lacksLeaders = given.leaders > taken.leaders && donor.leaders > taker.leaders + 1;
  return 2 * (given.replicas - taken.replicas) + (lacksLeaders === (seats[0] === donor) ? 1 : 0);
}
