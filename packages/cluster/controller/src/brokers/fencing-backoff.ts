/**
 * Keeps a broker fenced whose session expires again and again, until its heartbeats are steady. Each return and each
 * fencing is work for all nodes. Pure: fed with events and the time.
 */
import { DoublingDelay, type NodeId } from '@moldau/base';
import { type BrokerState, type ClusterImage, hasReplica, inSyncMinimum, partitionProblems } from '@moldau/metadata';

/** Time of steady heartbeats before a return. The maximum bounds the recovery after an overload. */
const STEADY = { msMin: 2_000, msMax: 6_000 } as const;
/** Three intervals of heartbeats. */
const GAP_MS_MAX = 1_500;
/** An expiry counts as the first again after this time without one. */
const FORGIVEN_AFTER_MS = 120_000;

type Run = Pick<BrokerState, 'brokerId' | 'brokerEpoch'>;

interface Expiries extends Run {
  /** The first expiry does not raise it. */
  readonly steady: DoublingDelay;
  readonly lastMs: number;
  heardMs: number;
  returnMs: number;
  /** When its heartbeats last resumed after a gap that did not end its session. */
  resumedMs: number;
}

export class FencingBackoff {
  readonly #expiries = new Map<NodeId, Expiries>();

  /** Counts an expired session. Returns for how long the heartbeats must be steady; 0 the first time. */
  expired({ brokerId, brokerEpoch }: Run, nowMs: number): number {
    const known = this.#expiries.get(brokerId);
    const isRepeated = known?.brokerEpoch === brokerEpoch && !known.steady.forgives(nowMs - known.lastMs);
    const steady = isRepeated ? known.steady : new DoublingDelay(STEADY, FORGIVEN_AFTER_MS);
    const steadyMs = isRepeated ? steady.raise(nowMs - known.lastMs) : 0;
    const times = { lastMs: nowMs, heardMs: nowMs, returnMs: nowMs + steadyMs, resumedMs: Number.NEGATIVE_INFINITY };
    this.#expiries.set(brokerId, { brokerId, brokerEpoch, steady, ...times });
    return steadyMs;
  }

  /** Records a heartbeat of a fenced broker, and returns whether it may be unfenced. */
  admits(image: ClusterImage, { brokerId, brokerEpoch }: Run, nowMs: number): boolean {
    const known = this.#expiries.get(brokerId);
    if (known?.brokerEpoch !== brokerEpoch) return true;
    if (nowMs - known.heardMs > GAP_MS_MAX) known.returnMs = nowMs + known.steady.ms;
    known.heardMs = nowMs;
    return nowMs >= known.returnMs || isNeeded(image, brokerId);
  }

  /** Records a heartbeat of a broker that is not fenced. */
  heard({ brokerId, brokerEpoch }: Run, nowMs: number): void {
    const known = this.#expiries.get(brokerId);
    if (known?.brokerEpoch !== brokerEpoch) return;
    if (nowMs - known.heardMs > GAP_MS_MAX) known.resumedMs = nowMs;
    known.heardMs = nowMs;
  }

  /** Whether a broker has returned from an expired session, and its heartbeats have just had a gap again. */
  isUnsteady({ brokerId, brokerEpoch, fenced }: BrokerState, nowMs: number): boolean {
    const known = this.#expiries.get(brokerId);
    if (fenced || known?.brokerEpoch !== brokerEpoch || known.steady.forgives(nowMs - known.lastMs)) return false;
    return nowMs - known.heardMs > GAP_MS_MAX || nowMs - known.resumedMs < STEADY.msMax;
  }
}

/** Whether a partition of this broker has no leader, or rejects records. */
function isNeeded(image: ClusterImage, brokerId: NodeId): boolean {
  return [...image.topics.values()].some(({ name, partitions }) => {
    const minimum = inSyncMinimum(image, name);
    return partitions.some(
      (each) =>
        hasReplica(each, brokerId) && partitionProblems(each, minimum).some((kind) => kind !== 'under-replicated'),
    );
  });
}
