import { getOrCreate, present } from '@moldau/base';
import type { Seat } from './place-replicas.ts';

/** A partition whose replicas may move. */
export interface Movable {
  /** Any number that only the partitions of its topic have. */
  readonly topic: number;
  /** The preferred leader first. */
  readonly seats: Seat[];
  readonly preferredZones: readonly string[];
}

interface Share {
  replicas: number;
  leaders: number;
}

/** Partitions that are compared for one move. More spread each topic slightly better, and take longer. */
export const CANDIDATES_MAX = 16;

const NO_SHARE: Readonly<Share> = { replicas: 0, leaders: 0 };

/** Each broker's share of each topic while a plan is made. All changes go through it, so the counts stay right. */
export class Shares {
  readonly #shares = new Map<Seat, Map<number, Share>>();
  readonly #changed = new Set<Movable>();
  readonly #changedMax: number;

  /** The seats have counted these partitions already. */
  constructor(partitions: readonly Movable[], changedMax: number) {
    this.#changedMax = changedMax;
    for (const partition of partitions)
      for (let index = 0; index < partition.seats.length; index++) this.#countInTopic(partition, index, 1);
  }

  /** Whether the plan changes as many partitions as it may. */
  get isFull(): boolean {
    return this.#changed.size >= this.#changedMax;
  }

  of(seat: Seat, topic: number): Readonly<Share> {
    return this.#shares.get(seat)?.get(topic) ?? NO_SHARE;
  }

  /** Puts the replica at this position on another broker. */
  move(partition: Movable, index: number, to: Seat): void {
    this.#count(partition, index, -1);
    partition.seats[index] = to;
    this.#count(partition, index, 1);
    this.#changed.add(partition);
  }

  /** Makes one of the replicas the preferred leader. The others keep their order. */
  prefer(partition: Movable, leader: Seat): void {
    const order = [leader, ...partition.seats.filter((seat) => seat !== leader)];
    for (const [index, seat] of order.entries()) this.move(partition, index, seat);
  }

  #count(partition: Movable, index: number, by: number): void {
    const seat = present(partition.seats[index], 'a replica');
    seat.replicas += by;
    if (index === 0) seat.leaders += by;
    this.#countInTopic(partition, index, by);
  }

  #countInTopic({ topic, seats }: Movable, index: number, by: number): void {
    const seat = present(seats[index], 'a replica');
    const topics = getOrCreate(this.#shares, seat, () => new Map<number, Share>());
    const share = getOrCreate(topics, topic, () => ({ replicas: 0, leaders: 0 }));
    share.replicas += by;
    if (index === 0) share.leaders += by;
  }
}
