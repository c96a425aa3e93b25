import {
  type Clock,
  type ErrorCode,
  errorCodeFromNumber,
  exponentialBackoffMs,
  type LeaderEpoch,
  type Logger,
  NO_ERROR,
  type NodeId,
  type PartitionId,
  RpcError,
  type Timers,
} from '@moldau/base';
import { type ClusterImage, isActive, topicByName } from '@moldau/metadata';
import { CoordinationService, type PartitionById } from '@moldau/proto';
import type { BrokerChannels } from '../runtime/broker-channels.ts';
import type { PartitionsByTopic, ProducerIdentity } from './transaction.ts';

/** Maximum number of partitions in a request. */
const PARTITIONS_PER_REQUEST_MAX = 5000;
/** Open requests per broker. With only one, a partition that cannot replicate its marker now would delay all others. */
const REQUESTS_PER_BROKER_MAX = 4;
/** Time limit for a response, which comes after the markers are replicated. */
const REQUEST_TIMEOUT_MS = 10_000;
/** Delays before a marker is sent again. They double. */
const RETRY_MS_MIN = 50;
const RETRY_MS_MAX = 1000;

/**
 * The partition has seen a higher epoch of this producer, so the transaction of the marker is not open there. Sending
 * the marker again cannot succeed.
 */
const OUTDATED: ReadonlySet<ErrorCode> = new Set(['INVALID_PRODUCER_EPOCH', 'PRODUCER_FENCED']);

/** The end of a transaction, which each of its partitions gets as a marker. */
export interface TransactionEnd extends ProducerIdentity {
  readonly coordinatorEpoch: LeaderEpoch;
  readonly committed: boolean;
  /** Whether the epoch is that of the transaction's records, and not a higher one. */
  readonly keepsEpoch: boolean;
  readonly partitions: PartitionsByTopic;
}

interface OpenEnd {
  readonly end: TransactionEnd;
  readonly coordinator: { readonly hasEnded: boolean };
  readonly written: () => void;
  partitionsLeft: number;
  readonly unwritten: Set<Marker>;
}

/** A marker that is not written yet. */
interface Marker {
  readonly of: OpenEnd;
  readonly topic: string;
  readonly partition: PartitionId;
  failures: number;
  dueMs: number;
}

export interface MarkerSenderPorts {
  readonly clock: Clock;
  readonly timers: Pick<Timers, 'endOfTurn'>;
  readonly stopProcess: (reason: unknown) => void;
  readonly logger: Logger;
  readonly image: () => ClusterImage;
  readonly channels: BrokerChannels;
}

/**
 * Sends the ends of transactions to the leaders of their partitions. One request contains all markers that wait for a
 * broker. A marker is sent until it is written or its topic is deleted.
 */
export class MarkerSender {
  readonly #ports: MarkerSenderPorts;
  /** Markers that can be sent, by leader. */
  readonly #queues = new Map<NodeId, Marker[]>();
  readonly #requests = new Map<NodeId, number>();
  #delayed: Marker[] = [];
  #waiting = 0;
  #isFlushing = false;

  constructor(ports: MarkerSenderPorts) {
    this.#ports = ports;
  }

  /** Number of markers that are not written yet. */
  get waiting(): number {
    return this.#waiting;
  }

  /**
   * Calls `written` when all partitions have their markers. Returns a function that lists the topics that still lack one.
   *
   * @param coordinator the markers are dropped when it has ended, because another broker then sends them
   */
  send(end: TransactionEnd, coordinator: { readonly hasEnded: boolean }, written: () => void): () => string[] {
    const open: OpenEnd = { end, coordinator, written, partitionsLeft: 1, unwritten: new Set() };
    for (const [topic, partitions] of end.partitions) {
      for (const partition of partitions) {
        open.partitionsLeft++;
        this.#waiting++;
        const marker = { of: open, topic, partition, failures: 0, dueMs: 0 };
        open.unwritten.add(marker);
        this.#route(marker);
      }
    }
    this.#settle(open);
    return () => [...open.unwritten].map(({ topic }) => topic);
  }

  /** Must be called about ten times a second. */
  sweep(): void {
    const nowMs = this.#ports.clock.nowMs();
    const due = this.#delayed.filter(({ dueMs }) => dueMs <= nowMs);
    if (due.length > 0) this.#delayed = this.#delayed.filter(({ dueMs }) => dueMs > nowMs);
    for (const marker of due) this.#route(marker);
  }

  /** Sends the waiting markers of a fenced broker to the new leaders. */
  fenced(brokerId: NodeId): void {
    const markers = this.#queues.get(brokerId) ?? [];
    this.#queues.delete(brokerId);
    for (const marker of markers) this.#route(marker);
  }

  #route(marker: Marker): void {
    const { of, topic, partition } = marker;
    const image = this.#ports.image();
    const state = topicByName(image, topic)?.partitions[partition];
    // The topic is deleted. It cannot be too new for this metadata: who added it to the transaction knew it, and was
    // elected before this broker.
    if (of.coordinator.hasEnded || state === undefined) this.#finish(marker);
    else if (isActive(image.brokers.get(state.leader))) {
      const queue = this.#queues.get(state.leader);
      if (queue === undefined) this.#queues.set(state.leader, [marker]);
      else queue.push(marker);
      this.#flushSoon();
    } else this.#delay(marker);
  }

  #delay(marker: Marker): void {
    marker.dueMs =
      this.#ports.clock.nowMs() + exponentialBackoffMs({ msMin: RETRY_MS_MIN, msMax: RETRY_MS_MAX }, ++marker.failures);
    this.#delayed.push(marker);
  }

  #finish(marker: Marker): void {
    this.#waiting--;
    marker.of.unwritten.delete(marker);
    this.#settle(marker.of);
  }

  #settle(open: OpenEnd): void {
    if (--open.partitionsLeft === 0 && !open.coordinator.hasEnded) open.written();
  }

  /** Collects the markers of all transactions that end in this turn. */
  #flushSoon(): void {
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    this.#ports.timers.endOfTurn(() => {
      this.#isFlushing = false;
      for (const brokerId of [...this.#queues.keys()]) this.#flush(brokerId);
    });
  }

  #flush(brokerId: NodeId): void {
    for (;;) {
      const queue = this.#queues.get(brokerId) ?? [];
      const open = this.#requests.get(brokerId) ?? 0;
      if (queue.length === 0) this.#queues.delete(brokerId);
      if (queue.length === 0 || open >= REQUESTS_PER_BROKER_MAX) return;
      const markers = queue.splice(0, PARTITIONS_PER_REQUEST_MAX);
      this.#requests.set(brokerId, open + 1);
      this.#exchange(brokerId, markers).catch(this.#ports.stopProcess);
    }
  }

  async #exchange(brokerId: NodeId, markers: readonly Marker[]): Promise<void> {
    const codes = await this.#request(brokerId, markers);
    this.#requests.set(brokerId, (this.#requests.get(brokerId) ?? 1) - 1);
    for (const [index, marker] of markers.entries()) this.#answered(marker, codes[index]);
    this.#flushSoon();
  }

  #answered(marker: Marker, error: ErrorCode | undefined): void {
    if (error === undefined || marker.of.coordinator.hasEnded) {
      this.#finish(marker);
      return;
    }
    const { topic, partition } = marker;
    const { producerId, producerEpoch } = marker.of.end;
    if (OUTDATED.has(error)) {
      const fields = { topic, partition, producerId, producerEpoch, code: error };
      this.#ports.logger.error('the partition has a newer epoch of the producer than the marker', fields);
      this.#finish(marker);
      return;
    }
    this.#delay(marker);
  }

  /** Returns the error codes in the order of the markers. */
  async #request(brokerId: NodeId, markers: readonly Marker[]): Promise<readonly (ErrorCode | undefined)[]> {
    const image = this.#ports.image();
    const groups = new Map<OpenEnd, PartitionById[]>();
    const places = markers.map(({ of, topic, partition }) => {
      const partitions = groups.get(of) ?? [];
      groups.set(of, partitions);
      partitions.push({ topicId: image.topicIds.get(topic) ?? '', partition });
      return { of, index: partitions.length - 1 };
    });
    const failed = markers.map((): ErrorCode => 'NETWORK_EXCEPTION');
    const channel = this.#ports.channels.to(brokerId);
    if (channel === undefined) return failed;
    const request = { markers: [...groups].map(([{ end }, partitions]) => ({ ...end, partitions })) };
    const options = { timeoutMs: REQUEST_TIMEOUT_MS };
    try {
      const { results } = await channel.call(CoordinationService.writeTransactionMarkers, request, options);
      const byEnd = new Map([...groups.keys()].map((of, index) => [of, results[index]]));
      return places.map(({ of, index }) => {
        const code = byEnd.get(of)?.errorCodes[index] ?? -1;
        return code === NO_ERROR ? undefined : errorCodeFromNumber(code);
      });
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      this.#ports.logger.debug('markers could not be sent; trying again', { brokerId, err: error });
      return failed;
    }
  }
}
