/** A broker's part in a cut. `CutStep` describes the steps. */
import { sleep, type Timer, type TopicId, unreachable, yieldToIo } from '@moldau/base';
import { type Coordinators, DecidedCommits, type Holder, transactionalOffsetsIn } from '@moldau/coordinators';
import { type TopicImage, topicById } from '@moldau/metadata';
import { type CutCoordinator, CutNotes, type CutStepRequest, CutStepResponse } from '@moldau/proto';
import type { Services } from '../services.ts';
import { cutFailure } from './cut-failure.ts';
import { marksOf, type PartitionToMark, partitionsToMark } from './cut-marks.ts';

export const HOLD_MS_MAX = 2000;
/**
 * A broker begins no hold for this many times the length of its last one. So commits wait for under 4 % of the time,
 * whoever drives the cuts and however often.
 */
const REST_FACTOR = 25;
/** The longest wait of a preparation for metadata, and again for markers. */
export const PREPARATION_WAIT_MS = 1000;
const POLL_MS = 1;

interface Attempt {
  readonly id: string;
  readonly partitions: readonly PartitionToMark[];
  readonly topicIds: ReadonlyMap<string, TopicId>;
  hold?: { readonly holder: Holder; readonly beganMs: number; readonly limitMs: number; readonly expiry: Timer };
  /** Set when all their commits have their markers. */
  transactionCoordinators?: readonly CutCoordinator[];
  notes?: CutNotes;
}

type Answer = Partial<CutStepResponse>;

/**
 * Takes part in one attempt at a time. An attempt is forgotten with the end of its hold, so no notes outlive that.
 *
 *   none ──prepare──> prepared ──hold──> holding ──mark──> marked ──release, expiry or another attempt──> none
 */
export class CutSteps {
  readonly #services: Pick<Services, 'requests' | 'observer'>;
  readonly #coordinators: Coordinators;
  #attempt: Attempt | undefined;
  #restEndMs = Number.NEGATIVE_INFINITY;

  constructor(services: Pick<Services, 'requests' | 'observer'>, coordinators: Coordinators) {
    this.#services = services;
    this.#coordinators = coordinators;
  }

  /** @throws RequestError with a clause about this broker */
  async step(request: CutStepRequest): Promise<CutStepResponse> {
    return CutStepResponse.create(await this.#answer(request));
  }

  async #answer(request: CutStepRequest): Promise<Answer> {
    switch (request.step) {
      case 'prepare':
        return await this.#prepare(request);
      case 'hold':
        return await this.#hold(this.#current(request.attempt), Math.min(Math.max(request.holdMs, 1), HOLD_MS_MAX));
      case 'mark':
        return await this.#mark(this.#current(request.attempt));
      case 'release':
        return await this.#release(request.attempt);
      case 'check': {
        const partitions = partitionsToMark(this.#services.requests, await this.#topicsOf(request));
        return { notes: CutNotes.create({ marks: marksOf(partitions) }) };
      }
      case 'unspecified':
        throw cutFailure('it does not know the step');
      default:
        return unreachable(request.step);
    }
  }

  async #prepare(request: CutStepRequest): Promise<Answer> {
    const topics = await this.#topicsOf(request);
    this.#end();
    const restMs = this.#restMs;
    if (restMs > 0) return { restMs };
    const attempt: Attempt = {
      id: request.attempt,
      partitions: partitionsToMark(this.#services.requests, topics),
      topicIds: new Map(topics.flatMap((topic) => (topic === undefined ? [] : [[topic.name, topic.topicId]]))),
    };
    this.#attempt = attempt;
    this.#groupShards();
    // A marker that is stuck would make commits wait in vain.
    const commits = new DecidedCommits(this.#coordinators.transactions.shards);
    return { unmarkedTopic: await this.#awaitMarkers(attempt, commits, PREPARATION_WAIT_MS) };
  }

  async #hold(attempt: Attempt, limitMs: number): Promise<Answer> {
    const { clock, timers } = this.#services.requests;
    const { hold, shards } = this.#coordinators.transactions;
    attempt.hold ??= {
      beganMs: clock.nowMs(),
      limitMs,
      expiry: timers.after(limitMs, () => this.#end()),
      holder: hold.begin(limitMs),
    };
    const commits = new DecidedCommits(shards);
    // The rest of the time is for the other steps.
    const unmarkedTopic = await this.#awaitMarkers(attempt, commits, limitMs * 0.8);
    if (unmarkedTopic === '') attempt.transactionCoordinators = commits.coordinators;
    return { unmarkedTopic };
  }

  async #mark(attempt: Attempt): Promise<Answer> {
    const { transactionCoordinators, partitions, topicIds } = attempt;
    if (transactionCoordinators === undefined) throw cutFailure('it has received the steps out of order');
    const groups = this.#groupShards().map((shard) => ({ shard, end: shard.replica.leader?.highWatermark ?? 0 }));
    while (!groups.every(({ shard, end }) => shard.hasEnded || shard.hasApplied(end))) await this.#pause(attempt);
    const shards = groups.map(({ shard }) => shard).filter(({ fault }) => fault === undefined);
    attempt.notes = {
      transactionCoordinators,
      groupCoordinators: shards.map(({ partition, leaderEpoch }) => ({ partition, leaderEpoch })),
      positions: shards.flatMap((shard) => transactionalOffsetsIn(shard, topicIds)),
      marks: marksOf(partitions),
    };
    return {};
  }

  async #release(id: string): Promise<Answer> {
    const attempt = this.#attempt?.id === id ? this.#attempt : undefined;
    const notes = attempt?.hold?.holder.isOn ? attempt.notes : undefined;
    if (attempt !== undefined) this.#end();
    // The commits that have waited go before the encoding of the notes.
    await yieldToIo(this.#services.requests.timers);
    return { notes, restMs: this.#restMs };
  }

  #end(): void {
    const hold = this.#attempt?.hold;
    this.#attempt = undefined;
    if (hold === undefined) return;
    hold.expiry.cancel();
    hold.holder.end();
    const nowMs = this.#services.requests.clock.nowMs();
    // A longer time means that this broker was frozen, and would not have committed anyway.
    this.#restEndMs = nowMs + REST_FACTOR * Math.min(nowMs - hold.beganMs, hold.limitMs);
  }

  get #restMs(): number {
    return Math.max(0, Math.ceil(this.#restEndMs - this.#services.requests.clock.nowMs()));
  }

  /** Returns a topic that still lacks a marker after the time; empty if none does. */
  async #awaitMarkers(attempt: Attempt, commits: DecidedCommits, waitMs: number): Promise<string> {
    const { clock } = this.#services.requests;
    for (const endMs = clock.nowMs() + waitMs; ; await this.#pause(attempt)) {
      const { unready, unmarkedTopics } = commits;
      if (unready !== undefined) throw cutFailure(`its coordinator of ${unready} is not ready`);
      const [topic = ''] = unmarkedTopics;
      if (topic === '' || clock.nowMs() >= endMs) return topic;
    }
  }

  #groupShards(): NonNullable<ReturnType<Coordinators['groups']['shards']['get']>>[] {
    const shards = [...this.#coordinators.groups.shards];
    const unready = shards.find(({ fault }) => fault !== undefined);
    if (unready === undefined) return shards;
    throw cutFailure(`its coordinator of ${unready.replica.topic}-${unready.partition} is not ready`);
  }

  async #topicsOf({ metadataOffset, topicIds }: CutStepRequest): Promise<(TopicImage | undefined)[]> {
    const { observer, requests } = this.#services;
    if (!(await observer.awaitOffset(metadataOffset, PREPARATION_WAIT_MS))) throw cutFailure('its metadata is behind');
    const image = requests.image();
    return topicIds.map((topicId) => topicById(image, topicId));
  }

  async #pause({ id }: Attempt): Promise<void> {
    await sleep(this.#services.requests.timers, POLL_MS);
    this.#current(id);
  }

  #current(id: string): Attempt {
    if (this.#attempt?.id === id) return this.#attempt;
    throw cutFailure('it has given up the attempt, because commits had waited too long');
  }
}
