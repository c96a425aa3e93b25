import { type BackoffBounds, exponentialBackoffMs } from '@moldau/base';

const BACKOFF: BackoffBounds = { msMin: 250, msMax: 30_000 };
/** After a run of this length, the back-off begins again with its first delay. */
const STABLE_MS = 60_000;
/** Starts of a shard in a row that end before it has joined the cluster. After about a minute of them the unit ends. */
const FAILED_STARTS_MAX = 8;

/** What happened to one process of a shard. */
export interface ShardRun {
  readonly durationMs: number;
  /** Whether the controllers had accepted its registration. */
  readonly hasJoined: boolean;
  /** The message for the user, if the shard could not start or the cluster rejected it. */
  readonly refusal: string | undefined;
}

/** Decides whether and when a shard starts again. */
export class RestartPolicy {
  #hasEverJoined = false;
  #shortRuns = 0;
  #failedStarts = 0;

  /** Returns the delay in ms until the next start, or undefined if another start would not help. */
  after({ durationMs, hasJoined, refusal }: ShardRun): number | undefined {
    this.#hasEverJoined ||= hasJoined;
    // Settings that have worked before may be refused for a passing reason, such as a port that is briefly in use.
    if (refusal !== undefined && !this.#hasEverJoined) return undefined;
    this.#failedStarts = hasJoined && refusal === undefined ? 0 : this.#failedStarts + 1;
    if (this.#failedStarts >= FAILED_STARTS_MAX) return undefined;
    this.#shortRuns = durationMs >= STABLE_MS ? 1 : this.#shortRuns + 1;
    return exponentialBackoffMs(BACKOFF, this.#shortRuns);
  }
}
