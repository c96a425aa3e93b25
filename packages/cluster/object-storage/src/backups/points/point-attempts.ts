/**
 * Decides how long a restore point waits for unhealthy topics and brokers. Each point begins with a strict attempt,
 * which fails on any disturbance and is then repeated. So a short disturbance only delays the point. After a minute of
 * failures a lenient attempt follows, which leaves the affected topics out.
 */
import { RequestError } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { isStorageError } from '../../formats/storage-error.ts';
import { type AttemptTerms, PointAttempt, type TimedContent } from './point-attempt.ts';
import { abandoned, isChosen } from './point-content.ts';

/** How long a restore point may delay a transaction's commit, unless the previous attempt needed more. */
const HOLD_MS_MIN = 250;
/** The longest time for which a restore point delays a transaction's commit. */
export const HOLD_MS_MAX = 2000;
/** How long a restore point waits for an unhealthy topic before it leaves the topic out. */
const TOPIC_WAIT_MS_MAX = 60_000;
/** How long a restore point waits for a topic that the previous point has already left out. */
const KNOWN_WAIT_MS_MAX = 3000;
/**
 * The settings for an attempt at a restore point that leaves out unhealthy topics. The storage coordinator waits longer
 * for each step than a broker waits for an upload, so the broker can leave out a slow topic first.
 */
const LENIENT: AttemptTerms = { isLenient: true, holdMs: HOLD_MS_MAX, stepMs: TOPIC_WAIT_MS_MAX + 10_000 };

export class PointAttempts {
  /** The attempt that is running, or else the last one. */
  current: PointAttempt | undefined;
  readonly #coordinator: ActiveCoordinator;
  readonly #channels: BrokerChannels;
  #holdMs = HOLD_MS_MIN;
  /** The monotonic time of the first attempt since the last success. */
  #sinceMs: number | undefined;
  /** The topics that the last restore point has left out because they were unhealthy. */
  #unhealthy: ReadonlySet<string> | undefined;

  constructor(coordinator: ActiveCoordinator, channels: BrokerChannels) {
    this.#coordinator = coordinator;
    this.#channels = channels;
  }

  /** @throws RequestError, errors of the storage */
  async run(): Promise<TimedContent> {
    const { clock } = this.#coordinator.context;
    const sinceMs = this.#sinceMs ?? clock.nowMs();
    this.#sinceMs = sinceMs;
    const content = await this.#strict().catch((failure: unknown) => {
      if (!(failure instanceof RequestError)) throw failure;
      return clock.nowMs() - sinceMs >= TOPIC_WAIT_MS_MAX ? this.#afterWait(failure) : this.#withoutKnown(failure);
    });
    this.#sinceMs = undefined;
    return content;
  }

  async #strict(): Promise<TimedContent> {
    const stepMs = this.#unhealthy === undefined ? TOPIC_WAIT_MS_MAX : KNOWN_WAIT_MS_MAX;
    const attempt = this.#begin({ isLenient: false, holdMs: this.#holdMs, stepMs });
    const content = await attempt.run().finally(() => {
      if (attempt.heldMs !== undefined)
        this.#holdMs = Math.min(Math.max(Math.ceil(4 * attempt.heldMs), HOLD_MS_MIN), HOLD_MS_MAX);
    });
    this.#unhealthy = undefined;
    return content;
  }

  async #afterWait(failure: RequestError): Promise<TimedContent> {
    // Check that the bucket works before leaving out topics. An outage of the bucket is not the fault of any topic, so
    // the minute of waiting for unhealthy topics starts again after it.
    this.#sinceMs = undefined;
    await this.#coordinator.save().catch((error: unknown) => {
      throw isStorageError(error) ? abandoned(`${failure.message}, and the bucket fails too: ${error.message}`) : error;
    });
    const content = await this.#begin(LENIENT).run();
    this.#unhealthy = new Set(omissionsOf(content));
    return content;
  }

  /**
   * Tries at once to make a restore point that leaves out unhealthy topics. The result is accepted only if the previous
   * restore point left out those topics too. Any other topic is left out only after a minute of failed attempts.
   */
  async #withoutKnown(failure: RequestError): Promise<TimedContent> {
    const known = this.#unhealthy;
    if (known === undefined) throw failure;
    const content = await this.#begin(LENIENT).run();
    const omissions = omissionsOf(content);
    if (!omissions.every((topic) => known.has(topic))) throw failure;
    this.#unhealthy = new Set(omissions);
    return content;
  }

  #begin(terms: AttemptTerms): PointAttempt {
    this.current = new PointAttempt(this.#coordinator, this.#channels, terms);
    return this.current;
  }
}

function omissionsOf({ leftOut }: TimedContent): string[] {
  return leftOut.flatMap((each) => (isChosen(each) ? [] : each.topic));
}
