/**
 * An undeleted topic aborts the transactions that were open in it. So each must have ended before the deletion: otherwise it
 * could still commit in its other topics. What counts is the marker in the closed log, whichever coordinator sends it.
 */
import { type ProducerId, RequestError } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import { TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { TierCoordinationService } from '@moldau/proto';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { callCoordinator, partitionsByLeader } from './coordinator-calls.ts';

/** What was found in logs that accept no new transactions. */
export interface Look {
  /** The producers of open transactions. A key names a transaction, and the closure in which it was seen. */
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
   * Aborts what a look finds, until one finds nothing that could commit. Returns the last; it is not settled after the deadline.
   *
   * @param look waits a moment if it finds a transaction
   */
  async settle<T extends Look>(
    look: () => Promise<T>,
    { topics, deadlineMs }: { readonly topics: readonly string[]; readonly deadlineMs: number },
  ): Promise<T & { readonly isSettled: boolean }> {
    // No coordinator knows these, so they hang, and nobody commits them.
    let hanging: Look['open'] = new Map();
    for (;;) {
      const found = await look();
      const isSettled = [...found.open.keys()].every((key) => hanging.has(key));
      if (isSettled || this.#coordinator.context.clock.nowMs() >= deadlineMs) return { ...found, isSettled };
      if (await this.#abort([...new Set(found.open.values())], topics)) hanging = found.open;
    }
  }

  /** Returns whether every coordinator has finished these transactions. */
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
      logger.debug('a coordinator of transactions does not answer the keeper', { peerId: brokerId, err: answer });
      return false;
    });
    return (await Promise.all(calls)).every(Boolean);
  }
}
