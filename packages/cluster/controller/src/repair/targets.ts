/**
 * Chooses the broker for a replica. All steps choose here, which keeps them from undoing each other:
 *
 * - No move leaves a partition in fewer zones. Only a new copy may make it share racks or hosts more.
 * - Among equally safe places, a zone that the topic prefers for its leaders comes first.
 * - No move fills a disk up to where it would be relieved, and moves that only even out stay below a relieved disk.
 */
import { getOrCreate, type NodeId } from '@moldau/base';
import {
  bestSeat,
  CALM_MOVE_MARGIN,
  ChosenSeats,
  crowding,
  isCordoned,
  isDemotedIn,
  type MoveReason,
  type PartitionState,
  preferenceRank,
  type Seat,
  takeSeats,
  zonesIn,
  zonesOf,
} from '@moldau/metadata';
import type { RepairFacts } from './repair-facts.ts';

/** How many points below `auto.repair.disk.max.percent` each kind of move leaves the disk of its target. */
export const MARGINS: Readonly<Record<MoveReason, number>> = {
  rebuild: 5,
  grow: 5,
  spread: 5,
  relieve: 5,
  'give-back': CALM_MOVE_MARGIN,
  balance: CALM_MOVE_MARGIN,
};
/**
 * A broker copies what the rate allows in this time, so that urgent replicas do not share the rate with all others. It
 * takes a few in any case, so that one huge partition holds up no other.
 */
const COPY_SECONDS_MAX = 120;
const [COPIES_MIN, COPIES_MAX] = [4, 200];

/** Why a replica has no target. `busy` ends by itself. */
export type NoTarget = 'no-broker' | 'no-zone' | 'kept-zone' | 'room-unknown' | 'room-short' | 'busy';

export interface TargetRequest {
  readonly state: PartitionState;
  readonly reason: MoveReason;
  /** The planned brokers of the partition, among them `fromId`. */
  readonly brokerIds: readonly NodeId[];
  /** Undefined if the replica is a further one. */
  readonly fromId: NodeId | undefined;
  readonly admits?: (brokerId: NodeId) => boolean;
}

export class Targets {
  /** The brokers that may get replicas. */
  readonly open: readonly Seat[];
  readonly #facts: RepairFacts;
  readonly #seats: ReadonlyMap<NodeId, Seat>;
  readonly #copies = new Map<NodeId, { count: number; bytes: number }>();
  /** Many partitions have the same brokers, and then the same candidates. */
  readonly #candidates = new Map<string, readonly Seat[] | NoTarget>();

  constructor(facts: RepairFacts) {
    const { image } = facts;
    const seats = takeSeats([...image.brokers.values()]);
    for (const seat of seats) seat.replicas = facts.replicaCounts.get(seat.brokerId) ?? 0;
    this.#facts = facts;
    this.#seats = new Map(seats.map((seat) => [seat.brokerId, seat]));
    this.open = seats.filter(
      ({ brokerId: id }) =>
        facts.runs(id) && !isCordoned(image, id) && !isDemotedIn(image, id) && !facts.isAboutToStop(id),
    );
  }

  /** Counts a copy that the broker is making. */
  copying(brokerId: NodeId, bytes: number): void {
    const copies = getOrCreate(this.#copies, brokerId, () => ({ count: 0, bytes: 0 }));
    copies.count++;
    copies.bytes += bytes;
  }

  /** Whether any broker could take the replica if it had room. */
  exist(request: TargetRequest): boolean {
    return typeof this.#admitted(request) !== 'string';
  }

  /** Returns the best broker, and books the replica there. */
  take(request: TargetRequest): NodeId | NoTarget {
    const admitted = this.#admitted(request);
    if (typeof admitted === 'string') return admitted;
    const { room, config, input } = this.#facts;
    const sound = admitted.filter(({ brokerId }) => input.reports.get(brokerId)?.impaired !== true);
    if (sound.length === 0) return 'no-broker';
    const bytes = room.bytesOf(request.state);
    if (bytes === undefined) return 'room-unknown';
    const need = { bytes, percentMax: config.diskPercentMax - MARGINS[request.reason] };
    const roomy = sound.filter(({ brokerId }) => room.fits(brokerId, need));
    if (roomy.length === 0)
      return sound.some(({ brokerId }) => room.volumesOf(brokerId).length === 0) ? 'room-unknown' : 'room-short';
    const seat = this.#best(roomy, request);
    if (seat === undefined) return 'busy';
    seat.replicas++;
    room.book(seat.brokerId, bytes);
    this.copying(seat.brokerId, bytes);
    return seat.brokerId;
  }

  /** A better place is worth waiting for: a later step would move the replica there. */
  #best(roomy: readonly Seat[], request: TargetRequest): Seat | undefined {
    if (roomy.every(({ brokerId }) => this.#isBusy(brokerId))) return undefined;
    const others = { seats: this.#others(request) };
    const chosen = new ChosenSeats(this.#seats.size);
    for (const seat of others.seats) chosen.add(seat);
    const least = Math.min(...roomy.map((seat) => crowding(others, seat, seat)));
    const safest = roomy.filter((seat) => crowding(others, seat, seat) === least);
    const lacking = this.#facts
      .preferredZones(request.state)
      .filter((zone) => !others.seats.some((seat) => seat.zone === zone));
    const rank = Math.min(...safest.map(({ zone }) => preferenceRank(lacking, zone)));
    const best = safest.filter(
      ({ brokerId, zone }) => !this.#isBusy(brokerId) && preferenceRank(lacking, zone) === rank,
    );
    return bestSeat(best, request.state.partition, chosen);
  }

  #isBusy(brokerId: NodeId): boolean {
    const { count = 0, bytes = 0 } = this.#copies.get(brokerId) ?? {};
    return count >= (bytes < this.#facts.config.bytesPerSecond * COPY_SECONDS_MAX ? COPIES_MAX : COPIES_MIN);
  }

  #admitted(request: TargetRequest): readonly Seat[] | NoTarget {
    const { state, reason, brokerIds, fromId, admits } = request;
    const { image } = this.#facts;
    const placed = getOrCreate(this.#candidates, `${reason} ${fromId} ${brokerIds}`, () => this.#wellPlaced(request));
    if (typeof placed === 'string') return placed;
    const bucketOf = (id: NodeId): string | undefined => image.brokers.get(id)?.objectStore?.location;
    const isTiered = image.topics.get(state.topicId)?.tierId !== '';
    const admitted = placed.filter(
      ({ brokerId: id }) =>
        admits?.(id) !== false &&
        (!state.removingReplicas.includes(id) || state.isr.includes(id)) &&
        (!isTiered || bucketOf(id) === bucketOf(state.leader)),
    );
    if (admitted.length === 0) return 'no-broker';
    if (!this.#facts.keepsZones(state)) return admitted;
    const zoneOf = zonesIn(image);
    const kept = (fromId === undefined ? brokerIds : [fromId]).map(zoneOf);
    const near = admitted.filter(({ brokerId }) => kept.includes(zoneOf(brokerId)));
    return near.length > 0 ? near : 'kept-zone';
  }

  #wellPlaced(request: TargetRequest): readonly Seat[] | NoTarget {
    const { reason, brokerIds, fromId } = request;
    const others = { seats: this.#others(request) };
    const from = fromId === undefined ? undefined : this.#seats.get(fromId);
    const sharedMax = reason === 'rebuild' || from === undefined ? Number.MAX_VALUE : crowding(others, from, from);
    const apart = this.open.filter(
      (seat) => !brokerIds.includes(seat.brokerId) && crowding(others, seat, seat) <= sharedMax,
    );
    if (apart.length === 0) return 'no-broker';
    const zoneOf = zonesIn(this.#facts.image);
    const zonesMin = zonesOf(brokerIds, zoneOf).length + (reason === 'spread' ? 1 : 0);
    const otherIds = brokerIds.filter((id) => id !== fromId);
    const spread = apart.filter(({ brokerId }) => zonesOf([...otherIds, brokerId], zoneOf).length >= zonesMin);
    return spread.length > 0 ? spread : 'no-zone';
  }

  #others({ brokerIds, fromId }: TargetRequest): Seat[] {
    return brokerIds.flatMap((id) => (id === fromId ? [] : (this.#seats.get(id) ?? [])));
  }
}
