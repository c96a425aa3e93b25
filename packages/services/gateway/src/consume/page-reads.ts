/** Reads one page of a partition for a request. No request needs the state of another, so any gateway can serve the next. */
import { present, RecentlyUsed } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import type { Page } from './page.ts';
import { consumerAt, isPosition, type Reading, rangeOf, type Start } from './read-partition.ts';

const ENDS_MAX = 10_000;
/** A page fetches no further ahead than this for each of its records. Less would cost large records more round trips. */
const RECORD_BYTES = 64 * 1024;
/** Time to read records that are there. */
const READ_MS_MAX = 20_000;
/** A leader without records sends nothing. After this time it is asked whether the expected ones are gone. */
const SILENCE_MS = 200;

/** Where the next read continues, and the end of the partition. */
interface PageEnd {
  readonly next: number;
  readonly end: number;
}

interface Filling {
  readonly start: number;
  /** Undefined if records are expected at the start. The leader names its end when it sends them. */
  readonly end: number | undefined;
  readonly waitMs: number;
  /** Asks for the end. @throws MoldauError if the start is not in the partition */
  readonly askEnd: () => Promise<number>;
}

export class PageReads {
  /** The ends that partitions had. They only save questions, and no response is made of them. */
  readonly #ends = new RecentlyUsed<string, number>({ entriesMax: ENDS_MAX });

  /**
   * Fills the page with the records up to the present end. If there are none, it waits for the next ones. An abort of the
   * signal of the reading only ends that wait, and one of `over` ends all.
   *
   * @throws MoldauError
   */
  async read(
    page: Page,
    reading: Reading,
    { from, waitMs, over }: { readonly from: Start; readonly waitMs: number; readonly over: AbortSignal },
  ): Promise<PageEnd> {
    const key = `${reading.topic} ${reading.partition} ${reading.isolation}`;
    const ask = () => rangeOf({ ...reading, signal: over }, from);
    const isExpected = isPosition(from) && from.offset < (this.#ends.get(key) ?? 0) && !reading.signal.aborted;
    const range = isExpected ? { start: from.offset, end: undefined } : await ask();
    const result = await fill(page, reading, { ...range, waitMs, askEnd: async () => (await ask()).end });
    this.#ends.set(key, result.end);
    return result;
  }
}

async function fill(page: Page, reading: Reading, { start, end, waitMs, askEnd }: Filling): Promise<PageEnd> {
  if (end !== undefined && start >= end && waitMs === 0) return { next: start, end: start };
  const consumer = consumerAt(reading, { offset: start, leaderEpoch: -1 }, page.recordsMax * RECORD_BYTES);
  let next = start;
  let isWaitOver = false;
  let isLate = false;
  let closing: Promise<void> | undefined;
  let asking: Promise<number> | undefined;
  const isDone = (): boolean => page.isFull || (next >= (end ?? Infinity) && (page.messages.length > 0 || isWaitOver));
  const stop = (): void => {
    closing = consumer.close();
  };
  const endWait = (): void => {
    isWaitOver = true;
    if (isDone()) stop();
  };
  const endRead = (): void => {
    isLate = next < (end ?? Infinity);
    stop();
  };
  const endSilence = (): void => {
    if (end !== undefined) return;
    asking = askEnd();
    // Its failure is thrown after the loop.
    asking.then((asked) => {
      end ??= asked;
      if (isDone()) stop();
    }, stop);
  };
  const timers = [
    setTimeout(endWait, waitMs),
    setTimeout(endSilence, SILENCE_MS),
    setTimeout(endRead, Math.max(waitMs, READ_MS_MAX)),
  ];
  try {
    for await (const { messages, nextOffset, highWatermark } of consumer.progress()) {
      if (highWatermark >= 0n) end ??= Number(highWatermark);
      page.add(messages);
      // A full page may have taken only some of the messages.
      next = Number(page.isFull ? present(page.messages.at(-1), 'the last record').offset + 1n : nextOffset);
      if (isDone()) break;
    }
  } catch (error) {
    // A rejection of the start says more than the consumer's error.
    end ??= await (asking ?? askEnd());
    // The next read meets the failure again, after the caller has got the records before it.
    if (!reading.signal.aborted && page.messages.length === 0) throw error;
  } finally {
    for (const timer of timers) clearTimeout(timer);
    await (closing ?? consumer.close());
  }
  end ??= await (asking ?? askEnd());
  if (isLate && next === start)
    throw new MoldauError('TIMED_OUT', 'the leader of the partition sent no records in time: try again');
  return { next, end: Math.max(next, end) };
}
