import { type Clock, type Offset, type RpcChannel, RpcError } from '@moldau/base';
import { LAG_ITEMS_MAX } from '@moldau/coordinators';
import { type Backlog, type LagPartition, type LagPosition, LagService } from '@moldau/proto';

/** Timeout of one request: the time for which a silent leader delays a scrape. */
const CALL_TIMEOUT_MS = 1_000;

/** The offsets of a partition at its leader. Each is -1 if it is unknown. */
export interface LogBounds {
  readonly start: Offset;
  /** Retention will soon delete the records below this offset. */
  readonly expiringEnd: Offset;
  /** Retention has deleted the finished jobs below this offset. */
  readonly thinnedEnd?: Offset | undefined;
  /** The high watermark. */
  readonly end: Offset;
}

/**
 * Sends one partition leader the requests for one measurement of lag. It sends no more after the deadline, or after a
 * call has failed. Each method returns its results in the order of its input, and fewer results if not all were
 * answered.
 */
export class LeaderQueries {
  readonly #clock: Clock;
  readonly #channel: RpcChannel;
  readonly #deadlineMs: number;
  #hasFailed = false;

  constructor(clock: Clock, channel: RpcChannel, deadlineMs: number) {
    this.#clock = clock;
    this.#channel = channel;
    this.#deadlineMs = deadlineMs;
  }

  bounds(all: readonly LagPartition[]): Promise<readonly LogBounds[]> {
    return this.#inParts(all, async (partitions, options) => {
      const found = await this.#channel.call(LagService.listHighWatermarks, { partitions }, options);
      return found.offsets.map((end, at) => ({
        start: found.starts[at] ?? -1,
        expiringEnd: found.expiringEnds[at] ?? -1,
        thinnedEnd: found.thinnedEnds[at],
        end,
      }));
    });
  }

  /** Returns the timestamp of the next record at each position, `NO_RECORD` or `TIME_UNKNOWN`. */
  recordTimes(all: readonly LagPosition[]): Promise<readonly number[]> {
    return this.#inParts(all, async (positions, options) => {
      return (await this.#channel.call(LagService.findRecordTimes, { positions }, options)).timestamps;
    });
  }

  /**
   * Returns the number of records after each position. It makes only one call, so that counting takes little of the
   * leader's time.
   */
  async backlogs(all: readonly LagPosition[]): Promise<readonly Backlog[]> {
    try {
      const request = { positions: all.slice(0, LAG_ITEMS_MAX) };
      return (await this.#channel.call(LagService.countBacklogs, request, { timeoutMs: CALL_TIMEOUT_MS })).backlogs;
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      return [];
    }
  }

  async #inParts<T, Result>(
    all: readonly T[],
    ask: (part: readonly T[], options: { readonly timeoutMs: number }) => Promise<readonly Result[]>,
  ): Promise<readonly Result[]> {
    const results: Result[] = [];
    while (results.length < all.length && !this.#hasFailed && this.#clock.nowMs() < this.#deadlineMs) {
      try {
        const part = all.slice(results.length, results.length + LAG_ITEMS_MAX);
        results.push(...(await ask(part, { timeoutMs: CALL_TIMEOUT_MS })));
      } catch (error) {
        if (!(error instanceof RpcError)) throw error;
        this.#hasFailed = true;
      }
    }
    return results;
  }
}
