/** What the zones that a topic prefers for its leaders mean for a plan that evens out. */
import { leavesPreferredZone, preferenceRank } from '../partition/leader-zones.ts';
import { ChosenSeats, preferredSeat, type Seat, type ZoneSeats } from './place-replicas.ts';
import type { Movable, Shares } from './shares.ts';

type Zoned = Pick<Movable, 'seats' | 'preferredZones'>;

export function rankOfSeat({ preferredZones }: Pick<Zoned, 'preferredZones'>, { zone }: Seat): number {
  return preferenceRank(preferredZones, zone);
}

/** Whether the partition would lose a preferred zone if `taker` replaced `donor`. */
export function losesZone({ seats, preferredZones }: Zoned, donor: Seat, taker: Seat): boolean {
  if (preferredZones.length === 0) return false;
  const zones = seats.map(({ zone }) => zone);
  return leavesPreferredZone(preferredZones, zones, { from: donor.zone, to: taker.zone });
}

/** Moves replicas to preferred zones that have none. Each goes to a new zone, so the partition is spread no less. */
export function reachZones(
  partition: Movable,
  { preferred, seatCount }: { readonly preferred: ZoneSeats; readonly seatCount: number },
  shares: Shares,
): void {
  const { seats } = partition;
  const sharing = (seat: Seat): number => seats.filter(({ rack }) => rack === seat.rack).length;
  for (const inZone of preferred) {
    if (shares.isFull || seats.some(({ rack }) => rack === inZone[0]?.rack)) continue;
    const taken = new ChosenSeats(seatCount);
    for (const seat of seats) taken.add(seat);
    const taker = preferredSeat([inZone], 0, taken);
    if (taker === undefined) continue;
    const [donor] = seats
      .filter((seat) => !losesZone(partition, seat, taker))
      .sort(
        (a, b) =>
          sharing(b) - sharing(a) || rankOfSeat(partition, b) - rankOfSeat(partition, a) || b.replicas - a.replicas,
      );
    if (donor !== undefined) shares.move(partition, seats.indexOf(donor), taker);
  }
}

/** Puts first the replica that the zones make the leader, so that the plan counts the true leaders. */
export function putLeaderFirst(partition: Movable, shares: Shares): void {
  const { seats } = partition;
  const leader = seats.reduce((best, seat) =>
    rankOfSeat(partition, seat) < rankOfSeat(partition, best) ? seat : best,
  );
  if (leader !== seats[0] && !shares.isFull) shares.prefer(partition, leader);
}
