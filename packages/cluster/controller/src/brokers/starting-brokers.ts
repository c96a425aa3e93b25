import type { NodeId } from '@moldau/base';
import { type ClusterImage, isActive } from '@moldau/metadata';

/** A broker counts as starting for this time after its last sign, and a cluster as new after its founding. */
const STARTING_MS = 30_000;
/** Time after the last sign of any broker in which a new cluster expects unknown ones. It delays a true rejection. */
const QUIET_MS = 2000;
/** The id in a sign is only a claim. */
const SIGNS_MAX = 1000;

/** Which brokers a controller expects to become active soon. Pure: fed with events and the time. */
export class StartingBrokers {
  readonly #signMs = new Map<NodeId, number>();
  #lastSignMs = -Infinity;
  #foundedMs = -Infinity;

  founded(nowMs: number): void {
    this.#foundedMs = nowMs;
  }

  /** A broker has registered, or has looked for the controller before its first registration. */
  heard(brokerId: NodeId, nowMs: number): void {
    if (this.#signMs.size >= SIGNS_MAX) this.#signMs.clear();
    this.#signMs.set(brokerId, nowMs);
    this.#lastSignMs = nowMs;
  }

  unfenced(brokerId: NodeId): void {
    this.#signMs.delete(brokerId);
  }

  /** Whether brokers are known to be starting, and the cluster has at least `count` brokers with them. */
  expects(count: number, { brokers }: ClusterImage, voterIds: readonly NodeId[], nowMs: number): boolean {
    const heard = [...this.#signMs].flatMap(([id, signMs]) => (nowMs - signMs < STARTING_MS ? id : []));
    // Where one voter is also a broker, the others usually are too.
    const isCombined = this.#isNew(nowMs) && voterIds.some((id) => brokers.has(id));
    const missing = isCombined ? voterIds.filter((id) => !brokers.has(id)) : [];
    const starting = [...heard, ...missing].filter((id) => !isActive(brokers.get(id)));
    return starting.length > 0 && new Set([...brokers.keys(), ...starting]).size >= count;
  }

  /** Whether brokers that have given no sign yet may have been started together with the others. */
  mayGrow(nowMs: number): boolean {
    return this.#isNew(nowMs) && nowMs - this.#lastSignMs < QUIET_MS;
  }

  #isNew(nowMs: number): boolean {
    return nowMs - this.#foundedMs < STARTING_MS;
  }
}
