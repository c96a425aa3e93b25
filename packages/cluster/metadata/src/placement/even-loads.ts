/**
 * Evens out bytes and traffic by swaps: two brokers change places in two partitions, in opposite directions. A swap
 * keeps the numbers of replicas and of leaders, so the balancing of those does not undo it.
 *
 * The loop ends, because each swap lowers the sum of the squares of all loads.
 */

import { type NodeId, present } from '@moldau/base';
import { crowding } from './even-replicas.ts';
import { type PlacementBroker, type Seat, takeSeats } from './place-replicas.ts';
import { rankOfSeat } from './preferred-zones.ts';

/** Swaps begin if two brokers differ by the first share of the mean, and go on down to the second. */
const [GAP_TO_BEGIN, GAP_TO_END] = [0.15, 0.05];
/** A swap must also pay if each measure is wrong by this share. */
const NOISE = 0.1;
/** A lower mean counts as this one: a quiet cluster is not worth a move. */
const MEAN_MIN: Load = { bytes: 2 ** 30, bytesIn: 2 ** 20, bytesOut: 2 ** 20 };
/** Partitions that are tried in exchange for one. */
const OFFERS_MAX = 16;
/** Replicas of a broker that one visit compares. The next visit takes the next ones. */
const SAMPLE_MAX = 1_000;
/** Replicas and swaps that one plan looks at. The next plan continues. */
const STEPS_MAX = 3_000_000;
const MEASURES = ['bytes', 'bytesIn', 'bytesOut'] as const;

/** Stored bytes, and bytes per second. */
export type Load = Record<(typeof MEASURES)[number], number>;

interface LoadedPartition {
  /** The planned brokers, the preferred leader first. */
  readonly replicas: readonly NodeId[];
  /** The brokers that need no copy. */
  readonly holders: readonly NodeId[];
  /** Its size, and the traffic of its clients. */
  readonly load: Load;
  /** Only brokers whose zones rank alike change places in it. */
  readonly preferredZones?: readonly string[];
}

export interface BrokerSpace {
  /** What its replicas could take in all. */
  readonly capacityBytes: number;
  /** What it may copy. Old replicas make no room, because they stay until their moves end. */
  readonly roomBytes: number;
}

export interface LoadRequest {
  readonly brokers: readonly PlacementBroker[];
  /** The brokers that give and take. */
  readonly targets: ReadonlyMap<NodeId, BrokerSpace>;
  readonly partitions: readonly LoadedPartition[];
}

interface Placed extends Required<Omit<LoadedPartition, 'replicas'>> {
  readonly index: number;
  seats: Seat[];
}

interface Trader {
  readonly seat: Seat;
  readonly held: Set<Placed>;
  readonly load: Load;
  /** Its share of each measure, where the mean is 1. */
  readonly share: Load;
  roomBytes: number;
}

/** Half a swap: the giver and the taker change places in one partition. */
interface Offer {
  readonly partition: Placed;
  /** The load that passes to the taker. */
  readonly load: Load;
  /** How much a little of that load helps. */
  readonly merit: number;
}

/** Returns what a partition costs the broker at this index of its replicas. A leader also feeds the followers. */
export function replicaLoad({ bytes, bytesIn, bytesOut }: Load, index: number, replicaCount: number): Load {
  return { bytes, bytesIn, bytesOut: index === 0 ? bytesOut + bytesIn * (replicaCount - 1) : 0 };
}

export function addLoad(sum: Load, load: Load, times = 1): void {
  for (const measure of MEASURES) sum[measure] += times * load[measure];
}

export function noLoad(): Load {
  return { bytes: 0, bytesIn: 0, bytesOut: 0 };
}

/** Returns the brokers of each partition, and whether the search has ended within its limit. */
export function evenLoads(
  { brokers, targets, partitions }: LoadRequest,
  stepsMax: number = STEPS_MAX,
): { readonly placed: NodeId[][]; readonly isComplete: boolean } {
  const seats = new Map(takeSeats(brokers).map((seat) => [seat.brokerId, seat]));
  const seatOf = (id: NodeId): Seat => present(seats.get(id), 'a known broker');
  const placed = partitions.map(({ replicas, holders, load, preferredZones = [] }, index) => ({
    preferredZones,
    index,
    holders,
    load,
    seats: replicas.map(seatOf),
  }));
  const capacity = [...targets.values()].reduce((sum, { capacityBytes }) => sum + capacityBytes, 0) / targets.size;
  const traders = new Map<Seat, Trader>();
  for (const [id, { capacityBytes, roomBytes }] of targets) {
    const share = { bytes: capacityBytes / capacity, bytesIn: 1, bytesOut: 1 };
    traders.set(seatOf(id), { seat: seatOf(id), held: new Set(), load: noLoad(), share, roomBytes });
  }
  for (const partition of placed) for (const seat of partition.seats) book(traders.get(seat), partition, 1);
  const swaps = new Swaps([...traders.values()], stepsMax);
  let hasSwapped = swaps.round(GAP_TO_BEGIN);
  while (hasSwapped) hasSwapped = swaps.round(GAP_TO_END);
  return {
    placed: placed.map((partition) => partition.seats.map(({ brokerId }) => brokerId)),
    isComplete: swaps.stepsLeft > 0,
  };
}

class Swaps {
  readonly #pairs: (readonly [Trader, Trader])[];
  readonly #mean = noLoad();
  #gapMin = 0;
  stepsLeft: number;

  constructor(traders: readonly Trader[], stepsMax: number) {
    this.stepsLeft = stepsMax;
    this.#pairs = traders.flatMap((one, at) => traders.slice(at + 1).map((other) => [one, other] as const));
    for (const { load } of traders) addLoad(this.#mean, load, 1 / traders.length);
    for (const measure of MEASURES) this.#mean[measure] = Math.max(this.#mean[measure], MEAN_MIN[measure]);
  }

  /** Visits all pairs of brokers, the most unequal first. Returns whether any has swapped. */
  round(gapMin: number): boolean {
    this.#gapMin = gapMin;
    let count = 0;
    for (const [one, other] of this.#pairs.sort((a, b) => this.#widestGap(...b) - this.#widestGap(...a))) {
      if (!this.#isOpen(one, other)) continue;
      const [given, taken] = [this.#offers(one, other), this.#offers(other, one)];
      for (const kind of ['leadership', 'follower', 'leader'] as const) {
        // The broker with the most useful offer goes through its list, and the other answers.
        const isFirst = (given[kind][0]?.merit ?? 0) >= (taken[kind][0]?.merit ?? 0);
        count += isFirst
          ? this.#trade(one, other, given[kind], taken[kind])
          : this.#trade(other, one, taken[kind], given[kind]);
      }
    }
    return count > 0;
  }

  #isOpen(one: Trader, other: Trader): boolean {
    return this.stepsLeft > 0 && this.#widestGap(one, other) > this.#gapMin;
  }

  #widestGap(one: Trader, other: Trader): number {
    return Math.max(...MEASURES.map((measure) => Math.abs(this.#gap(one, other, measure))));
  }

  #gap(one: Trader, other: Trader, measure: keyof Load): number {
    return (one.load[measure] / one.share[measure] - other.load[measure] / other.share[measure]) / this.#mean[measure];
  }

  /** Returns what the giver can hand over, the most useful first. A leadership needs no copy. */
  #offers(giver: Trader, taker: Trader): Record<'leadership' | 'follower' | 'leader', Offer[]> {
    const offers = { leadership: [] as Offer[], follower: [] as Offer[], leader: [] as Offer[] };
    const worth = noLoad();
    for (const measure of MEASURES) worth[measure] = this.#gap(giver, taker, measure) / this.#mean[measure];
    for (const partition of nextSample(giver)) {
      this.stepsLeft--;
      if (rankOfSeat(partition, giver.seat) !== rankOfSeat(partition, taker.seat)) continue;
      const { seats } = partition;
      const [index, isShared] = [seats.indexOf(giver.seat), seats.includes(taker.seat)];
      if (
        isShared ? index > 0 : crowding(partition, giver.seat, taker.seat) > crowding(partition, giver.seat, giver.seat)
      )
        continue;
      const whole = replicaLoad(partition.load, index, seats.length);
      const load = isShared ? { bytes: 0, bytesIn: 0, bytesOut: whole.bytesOut } : whole;
      const merit = load.bytes * worth.bytes + load.bytesIn * worth.bytesIn + load.bytesOut * worth.bytesOut;
      offers[isShared ? 'leadership' : index > 0 ? 'follower' : 'leader'].push({ partition, load, merit });
    }
    for (const list of Object.values(offers))
      list.sort((a, b) => b.merit - a.merit || a.partition.index - b.partition.index);
    return offers;
  }

  /** Returns the number of swaps. */
  #trade(giver: Trader, taker: Trader, offers: readonly Offer[], answers: Offer[]): number {
    const before = answers.length;
    // A copy that is only planned can go elsewhere at no cost.
    const isPlanned = ({ partition }: Offer): number => Number(copyBytes(giver, partition) > 0);
    for (const offer of [...offers].sort((a, b) => isPlanned(b) - isPlanned(a))) {
      if (!this.#isOpen(giver, taker)) break;
      const at = this.#answerTo(offer, answers, giver, taker);
      if (at !== undefined)
        for (const { partition } of [offer, ...answers.splice(at, 1)]) exchange(partition, giver, taker);
    }
    return before - answers.length;
  }

  /** Returns the index of the first answer that pays. The lightest come first, so they copy least. */
  #answerTo(offer: Offer, answers: readonly Offer[], giver: Trader, taker: Trader): number | undefined {
    for (let at = 0; at < answers.length; at += Math.ceil(answers.length / OFFERS_MAX)) {
      const answer = present(answers[at], 'an answer');
      if (offer.merit + answer.merit <= 0) break;
      this.stepsLeft--;
      if (hasRoom(taker, offer, answer) && hasRoom(giver, answer, offer) && this.#gain(offer, answer, giver, taker) > 0)
        return at;
    }
    return undefined;
  }

  /** Returns by how much the sum of squares falls at least. A gain in a measure that is even enough does not count. */
  #gain(offer: Offer, answer: Offer, giver: Trader, taker: Trader): number {
    let sum = 0;
    for (const measure of MEASURES) {
      const given = offer.load[measure] / this.#mean[measure];
      const taken = answer.load[measure] / this.#mean[measure];
      const gap = this.#gap(giver, taker, measure);
      const gainOf = (shift: number): number =>
        shift * (2 * gap - shift / giver.share[measure] - shift / taker.share[measure]);
      const noise = NOISE * (given + taken);
      const gain = Math.min(gainOf(given - taken - noise), gainOf(given - taken + noise));
      if (gain < 0 || Math.abs(gap) > this.#gapMin) sum += gain;
    }
    return sum;
  }
}

function nextSample({ held }: Trader): Placed[] {
  const sample: Placed[] = [];
  for (const partition of held) if (sample.push(partition) === SAMPLE_MAX) break;
  for (const partition of sample) if (held.delete(partition)) held.add(partition);
  return sample;
}

function hasRoom(trader: Trader, comes: Offer, goes: Offer): boolean {
  if (trader.held.has(comes.partition)) return true;
  return copyBytes(trader, comes.partition) - copyBytes(trader, goes.partition) <= Math.max(trader.roomBytes, 0);
}

function copyBytes({ seat }: Trader, { holders, load }: Placed): number {
  return holders.includes(seat.brokerId) ? 0 : load.bytes;
}

function exchange(partition: Placed, one: Trader, other: Trader): void {
  for (const trader of [one, other]) book(trader, partition, -1);
  partition.seats = partition.seats.map((seat) =>
    seat === one.seat ? other.seat : seat === other.seat ? one.seat : seat,
  );
  for (const trader of [one, other]) book(trader, partition, 1);
}

/** Adds a broker's replica of the partition to its sums, or takes it out. */
function book(trader: Trader | undefined, partition: Placed, sign: 1 | -1): void {
  const { seats, load } = partition;
  if (trader === undefined || !seats.includes(trader.seat)) return;
  addLoad(trader.load, replicaLoad(load, seats.indexOf(trader.seat), seats.length), sign);
  trader.roomBytes -= sign * copyBytes(trader, partition);
  trader.held[sign > 0 ? 'add' : 'delete'](partition);
}
