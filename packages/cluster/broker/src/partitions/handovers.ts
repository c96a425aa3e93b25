import { NO_LEADER, type NodeId, type Timer, type Timers } from '@moldau/base';
import { isInternalTopic } from '@moldau/metadata';
import type { Partition } from './partition.ts';
import type { PartitionContext } from './partition-context.ts';

// A leader acknowledges acks=1 before its followers have the records, and until its metadata names a successor. So when
// the leadership leaves a broker that is alive, two replicas put off their change of role:
//
//   the old leader   serves no more clients, and pushes until the successor has reported all that it has acknowledged
//   the successor    follows until the old leader ends the subscription
//
// A leader that chooses to leave has waited for its successors before: see Partition.successorsHave.
//
// For the log, each delay is the same as metadata that arrives late, so the rules of replication hold as they are.

/** Time in which a successor that lags must catch up. Clients wait meanwhile. */
const HANDOVER_MS_MAX = 5000;
/** A handover without progress is given up after this time. The other broker may be sick, and not yet known as such. */
const SILENCE_MS_MAX = 500;
/** A demoted leader may never answer. It gets only the time that a healthy broker needs to apply its metadata. */
const DEMOTED_MS_MAX = 50;
/** The limits count these checks, so a stall of this process does not use them up. */
const CHECK_MS = 25;

interface Handover {
  successorId: NodeId;
  /** The successor's end, as far as this replica knows. */
  end: number;
  waitedMs: number;
  silentMs: number;
}

/** The replicas of this broker that keep their role for a moment, although the metadata names another leader. */
export class Handovers {
  readonly #timers: Timers;
  readonly #context: PartitionContext;
  readonly #running = new Map<Partition, Handover>();
  #timer: Timer | undefined;
  #allEnded: PromiseWithResolvers<void> | undefined;

  constructor(timers: Timers, context: PartitionContext) {
    this.#timers = timers;
    this.#context = context;
  }

  /** Returns whether the replica must keep its role. {@link PartitionContext.changed} is called when that may have ended. */
  delays(partition: Partition, successorId: NodeId): boolean {
    const end = this.#successorEnd(partition, successorId);
    if (end !== undefined) {
      const handover = this.#running.get(partition) ?? { successorId, end, waitedMs: 0, silentMs: 0 };
      handover.successorId = successorId;
      if (this.#hasTime(partition, handover)) {
        this.#running.set(partition, handover);
        partition.isHandingOver = true;
        this.#timer ??= this.#timers.after(CHECK_MS, () => this.#check());
        return true;
      }
    }
    this.end(partition);
    return false;
  }

  end(partition: Partition): void {
    if (!this.#running.delete(partition)) return;
    partition.isHandingOver = false;
    if (this.#running.size > 0) return;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#allEnded?.resolve();
    this.#allEnded = undefined;
  }

  /** Resolves when no handover runs. */
  async allEnded(): Promise<void> {
    if (this.#running.size === 0) return;
    this.#allEnded ??= Promise.withResolvers();
    await this.#allEnded.promise;
  }

  /** Returns how far the successor has come; undefined if this replica has nothing to wait for. */
  #successorEnd(partition: Partition, successorId: NodeId): number | undefined {
    const { leader, nodeId, topic } = partition;
    // Only brokers write to internal topics, and they wait for the replicas.
    if (successorId === NO_LEADER || isInternalTopic(topic)) return undefined;
    if (successorId === nodeId) return this.#context.expectsPushes(partition) ? partition.log.endOffset : undefined;
    if (leader === undefined || !leader.isFollowedBy(successorId)) return undefined;
    const end = leader.knownEndOf(successorId);
    return end < leader.promisedEnd ? end : undefined;
  }

  #hasTime({ role, nodeId }: Partition, { waitedMs, silentMs }: Handover): boolean {
    const leaderId = role.kind === 'follower' ? role.leader : nodeId;
    if (this.#context.broker(leaderId)?.fenced !== false || silentMs >= SILENCE_MS_MAX) return false;
    if (this.#context.demotionOf(leaderId) === 'none') return waitedMs < HANDOVER_MS_MAX;
    // Even a short wait costs the clients a round of retries.
    return waitedMs < DEMOTED_MS_MAX && !this.#context.isStalling(leaderId);
  }

  #check(): void {
    this.#timer = this.#timers.after(CHECK_MS, () => this.#check());
    for (const [partition, handover] of this.#running) {
      const end = this.#successorEnd(partition, handover.successorId);
      handover.waitedMs += CHECK_MS;
      handover.silentMs = end === handover.end ? handover.silentMs + CHECK_MS : 0;
      handover.end = end ?? handover.end;
      if (end === undefined || !this.#hasTime(partition, handover)) this.#context.changed(partition);
    }
  }
}
