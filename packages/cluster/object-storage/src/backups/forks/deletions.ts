/**
 * Deletes tiered topics so that they can be undeleted. The steps are: upload their records, close them to producers,
 * end their transactions, upload the rest, collect the offsets of their groups, save an entry that keeps all this, and
 * delete. The first upload comes before the closing, so an outage of the bucket does not stop the producers.
 */
import { errorNumber, NO_ERROR, RequestError, sleep, type TopicId, withTimeout } from '@moldau/base';
import { type ClusterImage, type TopicImage, topicsToKeep, unkeptText } from '@moldau/metadata';
import {
  ControllerService,
  type DeleteTopicsRequest,
  type DeleteTopicsResponse,
  type GroupPositions,
  type KeptTopic,
} from '@moldau/proto';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { isStorageError } from '../../formats/storage-error.ts';
import type { DeletedTopics } from './deleted-topics.ts';
import type { Closure, Positions } from './group-positions.ts';
import { LAST_UPLOAD_MS_MAX, type LastUploads } from './last-uploads.ts';
import type { OpenTransactions } from './open-transactions.ts';

/**
 * How long the leaders of a topic that is being deleted reject batches without hearing more of the deletion. After that
 * they ask for a new leader epoch, which cancels the deletion. It is longer than all steps of a deletion together.
 */
const CLOSURE_MS = 30_000;
/**
 * The time limits of three steps of a topic's deletion: closing its partitions, collecting the offsets of its groups,
 * and saving the cluster manifest. Each step has its own limit, so one slow topic leaves time for the others. The
 * limits are short enough that the reason for a failure usually reaches the client before it retries.
 */
const CLOSING_MS_MAX = 6000;
const POSITIONS_MS_MAX = 4000;
const SAVING_MS_MAX = 5000;
const BUSY_POLL_MS = 50;

interface DeletionParts {
  readonly deleted: DeletedTopics;
  readonly uploads: LastUploads;
  readonly transactions: OpenTransactions;
  readonly positions: Positions;
}

export class Deletions {
  readonly #coordinator: ActiveCoordinator;
  readonly #parts: DeletionParts;

  constructor(coordinator: ActiveCoordinator, parts: DeletionParts) {
    this.#coordinator = coordinator;
    this.#parts = parts;
  }

  get #image(): ClusterImage {
    return this.#coordinator.context.metadata.image();
  }

  /** @throws RequestError */
  async delete(request: DeleteTopicsRequest): Promise<DeleteTopicsResponse> {
    const { clock, timers } = this.#coordinator.context;
    const startMs = clock.nowMs();
    const topics = topicsToKeep(this.#image, request);
    // Wait for other deletions of the same topics. A deletion that fails must not reopen partitions that another has
    // closed.
    const { busy } = this.#parts.deleted;
    while (topics.some(({ tierId }) => busy.has(tierId))) {
      if (clock.nowMs() >= startMs + LAST_UPLOAD_MS_MAX)
        throw new RequestError('REQUEST_TIMED_OUT', 'another request is deleting the topic; check whether it is gone');
      await sleep(timers, BUSY_POLL_MS);
    }
    for (const { tierId } of topics) busy.add(tierId);
    try {
      return await this.#delete(request, topics, startMs);
    } finally {
      for (const { tierId } of topics) busy.delete(tierId);
    }
  }

  async #delete(
    request: DeleteTopicsRequest,
    topics: readonly TopicImage[],
    startMs: number,
  ): Promise<DeleteTopicsResponse> {
    const { logger, metadata, random } = this.#coordinator.context;
    const { deleted, uploads, positions } = this.#parts;
    const closureId = random.uint32();
    // After a failure, undo the deletion only for the topics that had no entry for undelete yet. If a topic has one, an
    // earlier deletion may still reach the controller. So its entry must stay, and its partitions must stay closed.
    let toUndo = topics.filter(({ topicId }) => !deleted.hasEntry(topicId));
    try {
      const { kept, reasonOf } = await this.#prepare(topics, { closureId, startMs });
      const response = await metadata
        .askController(ControllerService.deleteKeptTopics, { ...request, kept })
        .catch((error: unknown) => {
          if (error instanceof RequestError && error.code === 'REQUEST_TIMED_OUT') toUndo = [];
          throw error;
        });
      const [tierIds, refused] = [new Map(topics.map(({ topicId, tierId }) => [topicId, tierId])), new Set<TopicId>()];
      const outcomes = response.outcomes.map((outcome, index) => {
        const { name = '', topicId = '' } = response.topics[index] ?? {};
        if (outcome.errorCode !== NO_ERROR && name !== '') refused.add(topicId);
        if (outcome.errorCode !== errorNumber('KAFKA_STORAGE_ERROR')) return outcome;
        return { ...outcome, message: unkeptText(name, reasonOf(tierIds.get(topicId) ?? '')) };
      });
      toUndo = toUndo.filter(({ topicId }) => refused.has(topicId));
      return { ...response, outcomes };
    } finally {
      const topicIds = toUndo.map(({ topicId }) => topicId);
      await Promise.all([uploads.reopen(tierIdsOf(toUndo), closureId), positions.reopen(topicIds, closureId)]);
      // Remove the entries for undelete of the topics that were not deleted, and only log a failure. Such an entry does
      // no harm, and the response may have to report other topics as deleted.
      await deleted.forget(topicIds).catch((err: unknown) => {
        if (!(err instanceof RequestError)) throw err;
        logger.warn(
          'a topic was not deleted, and its entry for undelete could not be removed; the entry stays until it expires',
          { err },
        );
      });
    }
  }

  /**
   * Uploads the topics' records, makes their partitions reject new batches, and saves their entries for undelete.
   * Returns the topics that the controller may now delete, and a function that says why another topic may not be
   * deleted.
   */
  async #prepare(
    topics: readonly TopicImage[],
    { closureId, startMs }: { readonly closureId: number; readonly startMs: number },
  ): Promise<{ kept: KeptTopic[]; reasonOf: (tierId: string) => string }> {
    const { recoveryId } = this.#coordinator.state.summary;
    const { uploads, transactions } = this.#parts;
    const open = await uploads.reach({ tierIds: tierIdsOf(topics) }, startMs + LAST_UPLOAD_MS_MAX);
    const [closure, deadlineMs] = [
      { closureId, closureMs: CLOSURE_MS },
      this.#coordinator.context.clock.nowMs() + CLOSING_MS_MAX,
    ];
    const closed = await transactions.settle(
      () => uploads.reach({ ...closure, tierIds: tierIdsOf(open.whole), awaitsMarkers: true }, deadlineMs),
      { topics: open.whole.map(({ name }) => name), deadlineMs },
    );
    const isUndecided = (tierId: string): boolean => !closed.isSettled && closed.undecided.has(tierId);
    const ready = closed.whole.filter(({ tierId }) => !isUndecided(tierId));
    const unkept = await this.#keep(ready, closure);
    if (this.#coordinator.state.summary.recoveryId !== recoveryId)
      throw new RequestError('NOT_COORDINATOR', 'the storage coordinator has changed; nothing was deleted');
    return {
      kept: (unkept === undefined ? ready : []).map(({ tierId, partitions }) => ({
        tierId,
        leaderEpochs: partitions.map(({ leaderEpoch }) => leaderEpoch),
      })),
      reasonOf: (tierId) =>
        isUndecided(tierId)
          ? 'a transaction in it has not ended (see moldau txn list)'
          : (open.lacks.get(tierId) ?? closed.lacks.get(tierId) ?? unkept ?? 'a leader has changed'),
    };
  }

  /**
   * Collects the offsets of the topics' groups, and saves the topics' entries for undelete in a cluster manifest.
   * Returns the reason if that fails.
   */
  async #keep(topics: readonly TopicImage[], closure: Closure): Promise<string | undefined> {
    if (topics.length === 0) return undefined;
    const { clock, timers } = this.#coordinator.context;
    let positions: GroupPositions[];
    try {
      positions = await this.#parts.positions.close(topics, closure, clock.nowMs() + POSITIONS_MS_MAX);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return `the offsets of its groups cannot be read (${error.message})`;
    }
    try {
      await this.#parts.deleted.keep(topics, positions);
      const late = (): Error => new RequestError('REQUEST_TIMED_OUT', 'the bucket does not answer');
      await withTimeout(timers, this.#coordinator.save(), { timeoutMs: SAVING_MS_MAX, late });
      return undefined;
    } catch (error) {
      if (!isStorageError(error) && !(error instanceof RequestError)) throw error;
      if (error instanceof RequestError && error.code === 'POLICY_VIOLATION') return error.message;
      return `the storage coordinator cannot write to the bucket (${error.message})`;
    }
  }
}

function tierIdsOf(topics: readonly TopicImage[]): string[] {
  return topics.map(({ tierId }) => tierId);
}
