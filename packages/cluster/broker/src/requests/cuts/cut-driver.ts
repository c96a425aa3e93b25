/**
 * Answers mirrors that ask for a cut: a moment at which each transaction is whole or absent (docs/design/mirror.md). A cut
 * delays commits, so one broker takes all cuts, one at a time, and the callers that have waited for one share it.
 */
import { checkCount, RequestError, sleep } from '@moldau/base';
import { allowsMirrorPoints, type ClusterImage } from '@moldau/metadata';
import { Cut, type CutRequest } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import { CutAttempt, type CutParts } from './cut-attempt.ts';
import { type CutCaller, checkLeaders, coordinatorTopics, cutOf, type Selection, selectionOf } from './cut-content.ts';
import { cutFailure, MissingMarker } from './cut-failure.ts';
import { HOLD_MS_MAX } from './cut-steps.ts';

/** Requests that wait for a cut or a check. A copier has one of each. */
const CALLERS_MAX = 128;
/** Patterns and topics of one request, as for a fence. */
const ITEMS_MAX = 40_000;
/** The least time between two attempts. One with a short hold or with none still costs the brokers some work. */
const PAUSE_MS_MIN = 100;

/** A hold may last some times as long as the last one. So a slow cluster gets cuts, and a fast one waits little for a dead broker. */
const HOLD_FACTOR = 4;
const HOLD_MS_MIN = 250;

interface Waiter extends CutCaller {
  readonly answer: PromiseWithResolvers<Cut>;
}

export class CutDriver {
  readonly #parts: CutParts;
  /** They share the next attempt. The one that runs has begun before they came. */
  readonly #waiting: Waiter[] = [];
  #callers = 0;
  #isDriving = false;
  #holdMs = HOLD_MS_MIN;
  #nextAttemptMs = Number.NEGATIVE_INFINITY;

  constructor(parts: CutParts) {
    this.#parts = parts;
  }

  /** @throws RequestError */
  async answer(access: Access, request: CutRequest): Promise<Cut> {
    const { scope, topicIds, isCheck } = request;
    if (!allowsMirrorPoints(this.#parts.requests.image().features))
      throw new RequestError(
        'UNSUPPORTED_VERSION',
        'consistent points need level 19 of metadata.version in the source',
      );
    const lists = [topicIds, scope?.topics, scope?.excludedTopics, scope?.groups, scope?.excludedGroups];
    const itemCount = lists.reduce((sum, list) => sum + (list?.length ?? 0), 0);
    checkCount(itemCount, ITEMS_MAX, 'topics and groups');
    if (isCheck && itemCount === 0) return Cut.create({});
    if (this.#callers >= CALLERS_MAX) throw cutFailure(`${CALLERS_MAX} requests already wait for a cut`);
    this.#callers++;
    try {
      return await (isCheck ? this.#check({ access, request }) : this.#cut({ access, request }));
    } finally {
      this.#callers--;
    }
  }

  async #check(caller: CutCaller): Promise<Cut> {
    const before = this.#parts.requests.image();
    const selection = selectionOf(before, caller);
    checkLeaders(before, selection.read);
    const { image, noted } = await new CutAttempt(this.#parts, before, [selection]).check();
    return cutOf(image, noted, caller);
  }

  #cut(caller: CutCaller): Promise<Cut> {
    const { requests } = this.#parts;
    this.#checkDriver(requests.image());
    const answer = Promise.withResolvers<Cut>();
    this.#waiting.push({ ...caller, answer });
    if (!this.#isDriving) this.#drive().catch(requests.stopProcess);
    return answer.promise;
  }

  async #drive(): Promise<void> {
    const { clock, timers } = this.#parts.requests;
    this.#isDriving = true;
    while (this.#waiting.length > 0) {
      const pauseMs = this.#nextAttemptMs - clock.nowMs();
      // The added millisecond is for timers that fire early.
      if (pauseMs > 0) await sleep(timers, Math.ceil(pauseMs) + 1);
      const restEndMs = await this.#serve(this.#waiting.splice(0));
      this.#nextAttemptMs = Math.max(restEndMs, clock.nowMs() + PAUSE_MS_MIN);
    }
    this.#isDriving = false;
  }

  /** Answers all waiters. Returns the time from which the brokers allow another hold. */
  async #serve(all: readonly Waiter[]): Promise<number> {
    const before = this.#parts.requests.image();
    const selections = new Map<Waiter, Selection>();
    for (const waiter of all) orReject(waiter, () => selections.set(waiter, this.#select(before, waiter)));
    if (selections.size === 0) return Number.NEGATIVE_INFINITY;
    const attempt = new CutAttempt(this.#parts, before, [...selections.values()]);
    try {
      const { image, noted } = await attempt.cut(this.#holdMs);
      for (const waiter of selections.keys())
        orReject(waiter, () => waiter.answer.resolve(cutOf(image, noted, waiter)));
    } catch (error) {
      if (!(error instanceof RequestError || error instanceof MissingMarker)) throw error;
      for (const { access, answer } of selections.keys())
        answer.reject(error instanceof MissingMarker ? error.shownTo(access) : error);
    }
    if (attempt.heldMs !== undefined)
      this.#holdMs = Math.min(Math.max(Math.ceil(HOLD_FACTOR * attempt.heldMs), HOLD_MS_MIN), HOLD_MS_MAX);
    return attempt.restEndMs;
  }

  /** @throws RequestError if the metadata shows that the caller cannot get a cut */
  #select(image: ClusterImage, caller: CutCaller): Selection {
    this.#checkDriver(image);
    const selection = selectionOf(image, caller);
    checkLeaders(image, [...selection.read, ...coordinatorTopics(image)]);
    return selection;
  }

  /** The metadata that Kafka's clients get lists the same brokers. */
  #checkDriver({ brokers }: ClusterImage): void {
    const lowestId = Math.min(...[...brokers.values()].flatMap(({ brokerId, fenced }) => (fenced ? [] : brokerId)));
    const { nodeId } = this.#parts.requests;
    if (lowestId !== nodeId)
      throw new RequestError('NOT_COORDINATOR', `broker ${nodeId} takes no cuts; ask the broker with the lowest id`);
  }
}

/** What is wrong with the topics or rights of one caller does not concern the others. */
function orReject({ answer }: Waiter, work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    answer.reject(error);
  }
}
