/**
 * Deletes topics so that they can be brought back: upload, close, upload the rest, save a note that keeps the heads, delete.
 * The first upload comes before the closure, so an outage of the bucket does not stop the producers.
 */
import { errorNumber, NO_ERROR, present, quoted, RequestError, sleep, type TopicId, withTimeout } from '@moldau/base';
import {
  type ClusterImage,
  isKeptAfterDeletion,
  type TopicImage,
  topicById,
  topicsToKeep,
  topicUndeleteMs,
  unkeptText,
} from '@moldau/metadata';
import {
  ControllerService,
  type DeletedNote,
  type DeletedTopicInfo,
  type DeleteTopicsRequest,
  type DeleteTopicsResponse,
  type KeptTopic,
  type TopicTemplate,
} from '@moldau/proto';
import { DELETED_NOTES, isStorageError } from '@moldau/tier';
import { Duty } from '../tier/duty.ts';
import { headName, noteChange } from '../tier/keeper-records.ts';
import type { ActiveKeeper, KeeperTask } from '../tier/keeper-task.ts';
import { LAST_UPLOAD_MS_MAX, type LastUploads } from './last-uploads.ts';
import { templateOf } from './topic-template.ts';

/** Time for which a deletion closes the partitions. It outlasts the uploads, the save and the call to the controller. */
const CLOSURE_MS = 30_000;
/** Time after which a deletion no longer waits for uploads and its catalog. */
const KEEPING_MS_MAX = 12_000;
/** Partitions of deleted topics whose heads the keeper has in memory. */
const DELETED_PARTITIONS_MAX = 100_000;
const BUSY_POLL_MS = 50;
const LAST_DATE_MS = 8.64e15;

type Deleted = DeletedNote & { readonly topicId: TopicId; readonly template: TopicTemplate };

export class Deletions implements KeeperTask {
  readonly #keeper: ActiveKeeper;
  readonly #uploads: LastUploads;
  readonly #expiring: Duty;
  /** Tier ids. A deletion that fails must not open what another has closed. */
  readonly #busy = new Set<string>();
  readonly #returned = new Set<TopicId>();

  constructor(keeper: ActiveKeeper, uploads: LastUploads) {
    this.#keeper = keeper;
    this.#uploads = uploads;
    this.#expiring = new Duty(keeper.context, 'forget deleted topics', { msMin: 100, msMax: 5000 });
  }

  get #image(): ClusterImage {
    return this.#keeper.context.metadata.image();
  }

  runDue(): void {
    const [image, wallMs] = [this.#image, this.#keeper.context.clock.wallMs()];
    const ended: TopicId[] = [];
    for (const [topicId, { tierId, expiresMs, expiresAgeMs }] of this.#keeper.state.notesOf(DELETED_NOTES)) {
      // After a deletion with an unknown outcome, the owner may have decided to erase the topic.
      const living = topicById(image, topicId);
      const isVoid = living !== undefined && (living.tierId !== tierId || !isKeptAfterDeletion(image, living));
      const isOld = expiresMs <= wallMs && expiresAgeMs <= this.#keeper.ageMs;
      if ((isVoid || this.#returned.has(topicId) || isOld) && !this.#busy.has(tierId)) ended.push(topicId);
    }
    if (ended.length > 0) this.#expiring.run(() => this.#forget(ended));
  }

  /** The oldest first. */
  list(): DeletedTopicInfo[] {
    return this.#deleted().map(({ topicId, tierId, deletedMs, expiresMs, template: { name, partitionCount } }) => {
      let bytes = 0;
      for (let partition = 0; partition < partitionCount; partition++)
        bytes += this.#keeper.state.heads.get(headName({ tierId, partition }))?.head?.bytes ?? 0;
      return { name, topicId, deletedMs, expiresMs, partitions: partitionCount, bytes };
    });
  }

  /** Without an id, it is the last topic of that name. @throws RequestError */
  find({ name, topicId }: { readonly name: string; readonly topicId: string }): Deleted {
    const found = this.#deleted().findLast(
      (each) => each.template.name === name && ['', each.topicId].includes(topicId),
    );
    if (found !== undefined) return found;
    const message = `No deleted topic ${quoted(name)}${topicId && ' with that id'} is kept. Only tiered topics are, for their undelete.retention.ms. A restore point may still have it.`;
    throw new RequestError('UNKNOWN_TOPIC_OR_PARTITION', message);
  }

  /** Ends the keeping of a topic that exists again. */
  returned(topicId: TopicId): void {
    this.#returned.add(topicId);
    this.runDue();
  }

  #deleted(): Deleted[] {
    this.#keeper.checkReady();
    return [...this.#keeper.state.notesOf(DELETED_NOTES)]
      .filter(([topicId]) => topicById(this.#image, topicId) === undefined && !this.#returned.has(topicId))
      .map(([topicId, note]) => ({ ...note, topicId, template: present(note.template, 'the template of a note') }))
      .sort((left, right) => left.deletedMs - right.deletedMs);
  }

  /** The next save drops the heads. */
  async #forget(topicIds: readonly TopicId[]): Promise<void> {
    const noted = topicIds.filter((topicId) => this.#keeper.state.notesOf(DELETED_NOTES).has(topicId));
    if (noted.length > 0)
      await this.#keeper.store(noted.map((topicId) => noteChange(DELETED_NOTES, topicId, undefined)));
    for (const topicId of topicIds) this.#returned.delete(topicId);
  }

  /** @throws RequestError */
  async delete(request: DeleteTopicsRequest): Promise<DeleteTopicsResponse> {
    const { clock, timers } = this.#keeper.context;
    const startMs = clock.nowMs();
    const topics = topicsToKeep(this.#image, request);
    while (topics.some(({ tierId }) => this.#busy.has(tierId))) {
      if (clock.nowMs() >= startMs + LAST_UPLOAD_MS_MAX)
        throw new RequestError('REQUEST_TIMED_OUT', 'another request is deleting the topic; check whether it is gone');
      await sleep(timers, BUSY_POLL_MS);
    }
    for (const { tierId } of topics) this.#busy.add(tierId);
    try {
      return await this.#delete(request, topics, startMs);
    } finally {
      for (const { tierId } of topics) this.#busy.delete(tierId);
    }
  }

  async #delete(
    request: DeleteTopicsRequest,
    topics: readonly TopicImage[],
    startMs: number,
  ): Promise<DeleteTopicsResponse> {
    const { logger, metadata, random } = this.#keeper.context;
    const closureId = random.uint32();
    // An earlier deletion of a topic with a note may still reach the controller. It needs the note and a closure.
    let toUndo = topics.filter(({ topicId }) => !this.#keeper.state.notesOf(DELETED_NOTES).has(topicId));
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
      await this.#uploads.reopen(tierIdsOf(toUndo), closureId);
      // A note of a living topic does no harm, and the response may report other topics as deleted.
      await this.#forget(toUndo.map(({ topicId }) => topicId)).catch((err: unknown) => {
        if (!(err instanceof RequestError)) throw err;
        logger.warn('the note of a failed deletion stays until it expires', { err });
      });
    }
  }

  /** Returns the topics that the controller may delete, and why it may not delete another. */
  async #prepare(
    topics: readonly TopicImage[],
    { closureId, startMs }: { readonly closureId: number; readonly startMs: number },
  ): Promise<{ kept: KeptTopic[]; reasonOf: (tierId: string) => string }> {
    const { recoveryId } = this.#keeper.state.summary;
    const open = await this.#uploads.reach({ tierIds: tierIdsOf(topics) }, startMs + LAST_UPLOAD_MS_MAX);
    const closure = { tierIds: tierIdsOf(open.whole), closureId, closureMs: CLOSURE_MS, awaitsMarkers: true };
    const closed = await this.#uploads.reach(closure, startMs + KEEPING_MS_MAX);
    const unkept = await this.#keep(closed.whole, startMs + KEEPING_MS_MAX);
    if (this.#keeper.state.summary.recoveryId !== recoveryId)
      throw new RequestError('NOT_COORDINATOR', 'the keeper has changed; nothing was deleted');
    return {
      kept: (unkept === undefined ? closed.whole : []).map(({ tierId, partitions }) => ({
        tierId,
        leaderEpochs: partitions.map(({ leaderEpoch }) => leaderEpoch),
      })),
      reasonOf: (tierId) => open.lacks.get(tierId) ?? closed.lacks.get(tierId) ?? unkept ?? 'a leader has changed',
    };
  }

  /** Returns why the notes are not in a catalog. */
  async #keep(topics: readonly TopicImage[], deadlineMs: number): Promise<string | undefined> {
    if (topics.length === 0) return undefined;
    const { clock, timers } = this.#keeper.context;
    const [image, deletedMs] = [this.#image, Math.floor(clock.wallMs())];
    const earlier = [...this.#keeper.state.notesOf(DELETED_NOTES).values()];
    if (earlier.reduce((sum, { template }) => sum + (template?.partitionCount ?? 0), 0) >= DELETED_PARTITIONS_MAX)
      return `the cluster already keeps ${DELETED_PARTITIONS_MAX} partitions of deleted topics`;
    const notes = topics.map((topic) => {
      const expiresMs = Math.min(deletedMs + topicUndeleteMs(image, topic.name), LAST_DATE_MS);
      const expiresAgeMs = this.#keeper.ageMs + (expiresMs - deletedMs);
      const note = { tierId: topic.tierId, template: templateOf(image, topic), deletedMs, expiresMs, expiresAgeMs };
      return noteChange(DELETED_NOTES, topic.topicId, note);
    });
    try {
      await this.#keeper.store(notes);
      const late = (): Error => new RequestError('REQUEST_TIMED_OUT', 'the bucket does not answer');
      await withTimeout(timers, this.#keeper.save(), { timeoutMs: deadlineMs - clock.nowMs(), late });
      return undefined;
    } catch (error) {
      if (!isStorageError(error) && !(error instanceof RequestError)) throw error;
      return `the keeper cannot save a catalog (${error.message})`;
    }
  }
}

function tierIdsOf(topics: readonly TopicImage[]): string[] {
  return topics.map(({ tierId }) => tierId);
}
