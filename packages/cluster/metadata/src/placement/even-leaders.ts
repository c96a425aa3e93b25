/**
 * Evens out the preferred leaders by the order of replicas, which moves no data. A broker can hand a partition only to
 * a broker with a replica of it. So a leadership may have to pass along a chain of brokers, each of which takes one
 * partition and gives another. When no such chain leads to a broker with two leaders less, no order is more even.
 */

import { getOrCreate, present } from '@moldau/base';
import type { Seat } from './place-replicas.ts';
import { rankOfSeat } from './preferred-zones.ts';
import { CANDIDATES_MAX, type Movable, type Shares } from './shares.ts';

/** For each preferred leader and each other replica, the partitions that they share. */
type Offers = Map<Seat, Map<Seat, Set<Movable>>>;

/** @param open brokers that give and take */
export function evenLeaders(partitions: readonly Movable[], open: readonly Seat[], shares: Shares): void {
  const counts = open.map(({ leaders }) => leaders);
  if (shares.isFull || Math.max(...counts) - Math.min(...counts) <= 1) return;
  const takers = new Set(open);
  const offers: Offers = new Map();
  for (const partition of partitions) for (const offered of offersOf(offers, partition)) offered.add(partition);
  const donors = [...open];
  while (donors.length > 0 && !shares.isFull) {
    const donor = donors.reduce((fullest, seat) => (seat.leaders > fullest.leaders ? seat : fullest));
    const chain = shortestChain(offers, donor, takers);
    if (chain.length === 0) donors.splice(donors.indexOf(donor), 1);
    for (const link of chain) handOver(offers, link, shares);
  }
}

interface Link {
  readonly from: Seat;
  readonly to: Seat;
}

/** Searches breadth first. Returns the links from the last to the first; none if no broker gains from a chain. */
function shortestChain(offers: Offers, donor: Seat, takers: ReadonlySet<Seat>): Link[] {
  const reached = new Map<Seat, Link | undefined>([[donor, undefined]]);
  let end: Seat | undefined;
  for (let front = [donor]; front.length > 0 && end === undefined; ) {
    const next: Seat[] = [];
    for (const from of front) {
      for (const [to, offered] of offers.get(from) ?? []) {
        if (offered.size === 0 || reached.has(to) || !takers.has(to)) continue;
        reached.set(to, { from, to });
        next.push(to);
        if (to.leaders < (end?.leaders ?? donor.leaders - 1)) end = to;
      }
    }
    front = next;
  }
  const chain: Link[] = [];
  for (let link = end && reached.get(end); link !== undefined; link = reached.get(link.from)) chain.push(link);
  return chain;
}

/** Hands over a partition of the topic of which the giver has most leaders to spare. */
function handOver(offers: Offers, { from, to }: Link, shares: Shares): void {
  let chosen: Movable | undefined;
  let best = Number.NEGATIVE_INFINITY;
  let found = 0;
  for (const partition of offers.get(from)?.get(to) ?? []) {
    const surplus = shares.of(from, partition.topic).leaders - shares.of(to, partition.topic).leaders;
    if (surplus > best) [chosen, best] = [partition, surplus];
    if (++found === CANDIDATES_MAX) break;
  }
  const partition = present(chosen, 'a partition for each link');
  for (const offered of offersOf(offers, partition)) offered.delete(partition);
  shares.prefer(partition, to);
  for (const offered of offersOf(offers, partition)) offered.add(partition);
}

/** A replica in a worse zone would not be elected, so it gets no offer. */
function offersOf(offers: Offers, partition: Movable): Set<Movable>[] {
  const leader = present(partition.seats[0], 'a preferred leader');
  const ofLeader = getOrCreate(offers, leader, () => new Map<Seat, Set<Movable>>());
  return partition.seats
    .filter((seat) => seat !== leader && rankOfSeat(partition, seat) === rankOfSeat(partition, leader))
    .map((seat) => getOrCreate(ofLeader, seat, () => new Set<Movable>()));
}
