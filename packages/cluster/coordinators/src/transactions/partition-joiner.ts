import {
  Backoff,
  type Clock,
  type ErrorCode,
  errorCodeFromNumber,
  isRetriable,
  NO_ERROR,
  type NodeId,
  type Random,
  RequestError,
  RpcError,
  sleep,
  type Timers,
} from '@moldau/base';
import { CoordinationService } from '@moldau/proto';
import type { BrokerChannels } from '../runtime/broker-channels.ts';
import type { PartitionInTransaction, TransactionPartitions } from '../runtime/transaction-partitions.ts';
import type { TransactionCoordinator } from './transaction-coordinator.ts';

/**
 * Time limit for a response of the coordinator. It outlasts the end of the previous transaction and most failovers, so
 * that the producer need not send its batch again.
 */
const WAIT_MS_MAX = 5000;
const PARTITIONS_PER_REQUEST_MAX = 1000;
const RETRY_MS_MIN = 2;
const RETRY_MS_MAX = 200;

interface Waiting {
  readonly partition: PartitionInTransaction;
  readonly deadlineMs: number;
  readonly response: (error: ErrorCode | undefined) => void;
}

export interface PartitionJoinerPorts {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly stopProcess: (reason: unknown) => void;
  readonly channels: BrokerChannels;
}

/**
 * Asks the coordinators of transactions, for the partitions that this broker leads. Partitions that a transaction
 * reaches while a request is open are sent together in the next one.
 */
export class PartitionJoiner implements TransactionPartitions {
  readonly #ports: PartitionJoinerPorts;
  readonly #nodeId: NodeId;
  readonly #coordinator: TransactionCoordinator;
  /** Partitions that wait for the next request, by transaction. There is a list as long as a request is open. */
  readonly #queues = new Map<string, Waiting[]>();

  constructor(ports: PartitionJoinerPorts, nodeId: NodeId, coordinator: TransactionCoordinator) {
    this.#ports = ports;
    this.#nodeId = nodeId;
    this.#coordinator = coordinator;
  }

  add(partition: PartitionInTransaction): Promise<ErrorCode | undefined> {
    const { transactionalId, producerId, producerEpoch, verifyOnly } = partition;
    const key = `${producerId}:${producerEpoch}:${verifyOnly}:${transactionalId}`;
    const deadlineMs = this.#ports.clock.nowMs() + WAIT_MS_MAX;
    return new Promise((response) => {
      const waiting = { partition, deadlineMs, response };
      const queue = this.#queues.get(key);
      if (queue !== undefined) {
        queue.push(waiting);
        return;
      }
      const opened = [waiting];
      this.#queues.set(key, opened);
      this.#run(key, opened).catch(this.#ports.stopProcess);
    });
  }

  async #run(key: string, queue: Waiting[]): Promise<void> {
    const backoff = new Backoff(this.#ports.random, { msMin: RETRY_MS_MIN, msMax: RETRY_MS_MAX });
    while (queue.length > 0) {
      const asked = queue.splice(0, PARTITIONS_PER_REQUEST_MAX);
      const errors = await this.#ask(asked.map(({ partition }) => partition));
      const nowMs = this.#ports.clock.nowMs();
      const again = asked.filter(({ deadlineMs, response: respond }, index) => {
        const error = errors[index];
        if (error !== undefined && isRetriable(error) && nowMs < deadlineMs) return true;
        respond(error);
        return false;
      });
      queue.unshift(...again);
      if (again.length > 0) await sleep(this.#ports.timers, backoff.next());
    }
    this.#queues.delete(key);
  }

  /** Returns the error codes in the order of the partitions, which belong to one transaction. */
  async #ask(partitions: readonly PartitionInTransaction[]): Promise<readonly (ErrorCode | undefined)[]> {
    const [first] = partitions;
    if (first === undefined) return [];
    const { transactionalId, producerId, producerEpoch, verifyOnly } = first;
    const request = {
      transactionalId,
      producerId,
      producerEpoch,
      verifyOnly,
      partitions: partitions.map(({ topicId, partition }) => ({ topicId, partition })),
    };
    try {
      const { brokerId } = await this.#coordinator.find(transactionalId);
      if (brokerId === this.#nodeId) return await this.#coordinator.join(transactionalId, request);
      const channel = this.#ports.channels.to(brokerId);
      if (channel === undefined) return partitions.map(() => 'COORDINATOR_NOT_AVAILABLE');
      const options = { timeoutMs: WAIT_MS_MAX };
      const response = await channel.call(CoordinationService.addPartitionsToTransaction, request, options);
      const { errorCode, partitionErrorCodes } = response;
      return partitions.map((_, index) => {
        const code = errorCode === NO_ERROR ? (partitionErrorCodes[index] ?? -1) : errorCode;
        return code === NO_ERROR ? undefined : errorCodeFromNumber(code);
      });
    } catch (error) {
      if (error instanceof RequestError) return partitions.map(() => error.code);
      if (error instanceof RpcError) return partitions.map(() => 'COORDINATOR_NOT_AVAILABLE');
      throw error;
    }
  }
}
