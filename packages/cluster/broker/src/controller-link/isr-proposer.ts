import {
  type BrokerEpoch,
  type Clock,
  errorCodeFromNumber,
  exponentialBackoffMs,
  type Logger,
  NO_ERROR,
  type NodeId,
  RequestError,
  RpcError,
  type Timers,
} from '@moldau/base';
import {
  type AlterPartitionItem,
  AlterPartitionRequest,
  type AlterPartitionResult,
  ControllerService,
} from '@moldau/proto';
import type { BrokerCounters } from '../partitions/counters.ts';
import type { Partition } from '../partitions/partition.ts';
import type { IsrProposal, PartitionLeader } from '../partitions/partition-leader.ts';
import type { Turn, TurnTask } from '../turn.ts';
import type { ControllerLink } from './controller-link.ts';

/** Short, because a controller that hangs must not delay an ISR shrink. Sending a proposal twice is harmless. */
const REQUEST_TIMEOUT_MS = 1500;
/** Proposals of one request. The controller must decide and commit them well within the timeout. */
const PROPOSALS_MAX = 5_000;
const RETRY_MS_MIN = 20;
const RETRY_MS_MAX = 500;

interface Sent {
  readonly partition: Partition;
  readonly leader: PartitionLeader;
  readonly proposal: IsrProposal;
}

/**
 * Sends proposed ISR changes to the controller. One request is in flight at a time; it holds the proposals that wait.
 */
export class IsrProposer implements TurnTask {
  queued = false;
  readonly #nodeId: NodeId;
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #logger: Logger;
  readonly #link: ControllerLink;
  readonly #turn: Turn;
  readonly #brokerEpoch: () => BrokerEpoch | undefined;
  readonly #counters: BrokerCounters;
  readonly #patienceMs: () => number;
  readonly #waiting = new Set<Partition>();
  #inFlight = false;
  #failures = 0;
  #closed = false;

  constructor(of: {
    readonly nodeId: NodeId;
    readonly clock: Clock;
    readonly timers: Timers;
    readonly logger: Logger;
    readonly link: ControllerLink;
    readonly turn: Turn;
    readonly brokerEpoch: () => BrokerEpoch | undefined;
    readonly counters: BrokerCounters;
    readonly patienceMs: () => number;
  }) {
    this.#nodeId = of.nodeId;
    this.#clock = of.clock;
    this.#timers = of.timers;
    this.#logger = of.logger;
    this.#link = of.link;
    this.#turn = of.turn;
    this.#brokerEpoch = of.brokerEpoch;
    this.#counters = of.counters;
    this.#patienceMs = of.patienceMs;
  }

  propose(partition: Partition): void {
    this.#waiting.add(partition);
    this.#turn.send(this);
  }

  runTurn(): void {
    const brokerEpoch = this.#brokerEpoch();
    if (this.#inFlight || this.#closed || brokerEpoch === undefined) return;
    const sent: Sent[] = [];
    for (const partition of this.#waiting) {
      if (sent.length === PROPOSALS_MAX) break;
      this.#waiting.delete(partition);
      const { leader } = partition;
      if (leader?.proposal !== undefined) sent.push({ partition, leader, proposal: leader.proposal });
    }
    if (sent.length === 0) return;
    this.#inFlight = true;
    this.#send(sent, brokerEpoch).then(
      (again) => this.#answered(again),
      (error: unknown) => {
        this.#logger.error('ISR change could not be proposed', { err: error });
        this.#answered(sent);
      },
    );
  }

  close(): void {
    this.#closed = true;
  }

  /** @returns the proposals that must be sent again */
  async #send(sent: readonly Sent[], brokerEpoch: BrokerEpoch): Promise<readonly Sent[]> {
    const request = AlterPartitionRequest.create({
      brokerId: this.#nodeId,
      brokerEpoch,
      partitions: sent.map(toItem),
    });
    try {
      const timeoutMs = REQUEST_TIMEOUT_MS + this.#patienceMs();
      const response = await this.#link.call(ControllerService.alterPartition, request, timeoutMs);
      return sent.filter((each, index) => this.#apply(each, response.partitions[index]) === 'again');
    } catch (error) {
      // The outcome is unknown. The proposals stay open, and their members count until it is known.
      if (error instanceof RpcError || error instanceof RequestError) {
        this.#logger.debug('ISR proposals will be sent again', { err: error });
        return sent;
      }
      throw error;
    }
  }

  #apply({ partition, leader, proposal }: Sent, result: AlterPartitionResult | undefined): 'again' | 'settled' {
    // The leadership or the metadata may have changed during the request.
    if (partition.leader !== leader || leader.proposal !== proposal) return 'settled';
    if (result === undefined) return 'again';
    // The change is committed, but the proposal stays open until the metadata with it arrives. That metadata also
    // includes all earlier decisions, such as a raised `min.insync.replicas`, which this leader may not know yet but by
    // which the controller decides who may lead.
    if (result.errorCode === NO_ERROR) {
      return result.partitionEpoch > proposal.partitionEpoch ? 'settled' : 'again';
    }
    this.#counters.failedIsrUpdates++;
    const outcome = leader.reject(errorCodeFromNumber(result.errorCode), this.#clock.nowMs());
    partition.progressed();
    return outcome === 'again' ? 'again' : 'settled';
  }

  #answered(again: readonly Sent[]): void {
    this.#inFlight = false;
    if (this.#closed) return;
    if (again.length === 0) {
      this.#failures = 0;
      if (this.#waiting.size > 0) this.#turn.send(this);
      return;
    }
    for (const { partition } of again) this.#waiting.add(partition);
    const retryMs = exponentialBackoffMs({ msMin: RETRY_MS_MIN, msMax: RETRY_MS_MAX }, ++this.#failures);
    this.#timers.after(retryMs, () => this.#turn.send(this));
  }
}

function toItem({ partition, proposal }: Sent): AlterPartitionItem {
  return {
    topicId: partition.topicId,
    partition: partition.partition,
    leaderEpoch: proposal.leaderEpoch,
    partitionEpoch: proposal.partitionEpoch,
    isr: proposal.isr.map(({ brokerId, brokerEpoch }) => ({ brokerId, brokerEpoch })),
  };
}
