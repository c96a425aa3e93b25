import type { MetadataOffset } from '@moldau/base';

/** Above the interval of heartbeats, and below the time after which the controller demotes a silent broker. */
const SILENCE_MS_MAX = 750;

/** The response to a heartbeat, and when that heartbeat was sent. */
interface Echo {
  readonly sentMs: number;
  readonly sessionTimeoutMs: number;
  readonly committedOffset: MetadataOffset;
  /** The state that the controller had when it answered. */
  readonly fenced: boolean;
  readonly isSuspect: boolean;
}

/**
 * Tells whether the controller may have moved this broker's leadership. The lease counts from the *sending* of the
 * heartbeat that was answered. The controller's session began later than that, so the lease ends first.
 */
export class Lease {
  #endMs = Number.NEGATIVE_INFINITY;
  #halfOverMs = Number.POSITIVE_INFINITY;
  #fenced = true;
  #unfencedMs = Number.NEGATIVE_INFINITY;
  #isDemoted = false;
  #demotedOffset: MetadataOffset = 0;
  /** The last one from the current stream of heartbeats. */
  #echo: Echo | undefined;

  /** Renews the lease after a response. */
  renewed(echo: Echo): void {
    this.#echo = echo;
    this.#endMs = Math.max(this.#endMs, echo.sentMs + echo.sessionTimeoutMs);
    this.#halfOverMs = this.#endMs - echo.sessionTimeoutMs / 2;
    // Metadata may show the unfencing before the response to an earlier heartbeat arrives. That response is outdated.
    if (echo.fenced && echo.sentMs > this.#unfencedMs) this.#fenced = true;
  }

  /** Follows a response. A demotion moves leadership although the lease runs. */
  told({ demoted, committedOffset }: { readonly demoted: boolean; readonly committedOffset: MetadataOffset }): void {
    if (demoted && !this.#isDemoted) this.#demotedOffset = committedOffset;
    this.#isDemoted = demoted;
  }

  /** The heartbeats have lost their controller. The next one may demote this broker soon. */
  disconnected(): void {
    this.#echo = undefined;
  }

  /** Whether a controller may have fenced or demoted this broker, and no response has told of it. */
  mayMissChange(nowMs: number): boolean {
    return this.#echo === undefined || this.over(nowMs) || nowMs - this.#echo.sentMs >= SILENCE_MS_MAX;
  }

  /** Whether the controller has this broker examined. A demotion may then come at any time. */
  get isSuspect(): boolean {
    return this.#echo?.isSuspect === true;
  }

  /** Whether metadata up to this offset has all that the controller had decided at this time. */
  knowsChangesUntil(atMs: number, appliedOffset: MetadataOffset): boolean {
    return this.#echo !== undefined && this.#echo.sentMs > atMs && this.#echo.committedOffset <= appliedOffset;
  }

  /** A metadata offset that includes the last demotion of which a response has told. */
  get demotedOffset(): MetadataOffset {
    return this.#demotedOffset;
  }

  /** Sets the fencing state from applied metadata. */
  setFenced(fenced: boolean, nowMs: number): void {
    if (this.#fenced && !fenced) this.#unfencedMs = nowMs;
    this.#fenced = fenced;
  }

  /** Resets the lease, because the registration is void. */
  reset(): void {
    this.#endMs = Number.NEGATIVE_INFINITY;
    this.#unfencedMs = Number.NEGATIVE_INFINITY;
    this.#fenced = true;
  }

  get fenced(): boolean {
    return this.#fenced;
  }

  /** Whether the broker is unfenced and its lease runs. Otherwise its metadata may be outdated. */
  isInTouch(nowMs: number): boolean {
    return !this.#fenced && !this.over(nowMs);
  }

  /** Whether half of the last lease has passed. False before the first one. */
  isRenewalLate(nowMs: number): boolean {
    return nowMs >= this.#halfOverMs;
  }

  /** Whether the renewal is late, or the broker has no lease at all. */
  lacksController(nowMs: number): boolean {
    return this.isRenewalLate(nowMs) || this.over(nowMs);
  }

  over(nowMs: number): boolean {
    return nowMs >= this.#endMs;
  }
}
