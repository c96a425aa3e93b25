/**
 * Ends the open transactions of a topic before it is deleted. Otherwise a transaction could still commit in its other
 * topics, although an undelete aborts it in this one. A transaction has ended when its marker is in the log, whichever
 * coordinator sent it.
 */
import { type ProducerId, RequestError } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import { TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { TierCoordinationService } from '@moldau/proto';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { callCoordinator, partitionsByLeader } from './coordinator-calls.ts';

/** The open transactions that were found in logs which accept no new transactions, because a topic is being deleted. */
export interface Look {
  /**
   * The producer of each open transaction. The key stays the same as long as the same transaction is seen in the same
   * closed log, so that the results of two checks can be compared.
   */
  readonly open: ReadonlyMap<string, ProducerId>;
}

export class OpenTransactions {
  readonly #coordinator: ActiveCoordinator;
  readonly #channels: BrokerChannels;

  constructor(coordinator: ActiveCoordinator, channels: BrokerChannels) {
    this.#coordinator = coordinator;
    this.#channels = channels;
  }

  /**
   * Aborts the open transactions that `look` finds, until it finds none that could still commit. Returns the last
   * result; `isSettled` is false if the deadline passed first.
   *
   * @param look returns the open transactions. If it finds any, it must wait a moment, because this method calls it in
   * a loop.
   */
  async settle<T extends Look>(
    look: () => Promise<T>,
    { topics, deadlineMs }: { readonly topics: readonly string[]; readonly deadlineMs: number },
  ): Promise<T & { readonly isSettled: boolean }> {
    // The transactions that no coordinator knows. They hang, and nobody can commit them.
    let hanging: Look['open'] = new Map();
    for (;;) {
      const found = await look();
      const isSettled = [...found.open.keys()].every((key) => hanging.has(key));
      if (isSettled || this.#coordinator.context.clock.nowMs() >= deadlineMs) return { ...found, isSettled };
      if (await this.#abort([...new Set(found.open.values())], topics)) hanging = found.open;
    }
  }

  /** Asks the transaction coordinators to abort these producers' transactions. Returns whether all have ended them. */
  async #abort(producerIds: readonly ProducerId[], topics: readonly string[]): Promise<boolean> {
    const { metadata, logger } = this.#coordinator.context;
    const image = metadata.image();
    const calls = [...partitionsByLeader(image, TRANSACTIONS_TOPIC)].map(async ([brokerId, partitions]) => {
      const request = { metadataOffset: image.offset, partitions, producerIds, topics };
      const answer = await callCoordinator(
        this.#channels,
        brokerId,
        TierCoordinationService.abortTransactions,
        request,
      );
      if (!(answer instanceof RequestError)) return answer.isFinished;
      logger.debug('a transaction coordinator does not answer the storage coordinator', {
        peerId: brokerId,
        err: answer,
      });
      return false;
    });
    return (await Promise.all(calls)).every(Boolean);
  }
}
