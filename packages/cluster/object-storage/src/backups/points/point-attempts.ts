/**
 * Decides how long restore points wait for what is not healthy. Each point begins with a strict attempt, so a short
 * disturbance only delays it. After a minute of failures a lenient one follows, which leaves topics out.
 */
import { RequestError } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { isStorageError } from '../../formats/storage-error.ts';
import { type AttemptTerms, PointAttempt, type TimedContent } from './point-attempt.ts';
import { abandoned, isChosen } from './point-content.ts';

/** Time for which a commit waits for a restore point, unless the last hold needed more. */
const HOLD_MS_MIN = 250;
/** Time for which a commit waits for a restore point at most. */
export const HOLD_MS_MAX = 2000;
/** Time for which restore points wait for an unhealthy topic, before they leave it out. */
const TOPIC_WAIT_MS_MAX = 60_000;
/** Time for which a restore point waits for a topic that the point before has left out. */
const KNOWN_WAIT_MS_MAX = 3000;
/** The step takes longer than the broker's own wait for an upload. */
const LENIENT: AttemptTerms = { isLenient: true, holdMs: HOLD_MS_MAX, stepMs: TOPIC_WAIT_MS_MAX + 10_000 };

export class PointAttempts {
  /** The one that runs, or the last. */
  current: PointAttempt | undefined;
  readonly #coordinator: ActiveCoordinator;
  readonly #channels: BrokerChannels;
  #holdMs = HOLD_MS_MIN;
  /** Monotonic time of the first attempt since the last success. */
  #sinceMs: number | undefined;
  /** The topics that the last point lacks because a lenient attempt has left them out. */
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
    // An outage of the whole bucket is no fault of any topic. The wait begins anew after it.
    this.#sinceMs = undefined;
    await this.#coordinator.save().catch((error: unknown) => {
      throw isStorageError(error) ? abandoned(`${failure.message}, and the bucket fails too: ${error.message}`) : error;
    });
    const content = await this.#begin(LENIENT).run();
    this.#unhealthy = new Set(omissionsOf(content));
    return content;
  }

  /** Topics that were left out before get no further minute. All others do. */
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
