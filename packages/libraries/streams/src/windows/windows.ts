import type { Grace } from '../stores/stored-time.ts';
import { GRACE_MS_DEFAULT } from '../task/progress.ts';
import { type Duration, durationMs } from '../topology/duration.ts';
import { TopologyError } from '../topology-error.ts';

/** The most hopping windows that one record updates. */
const OVERLAP_MAX = 10_000;

export interface WindowOptions {
  /** How long a window still takes records after stream time has passed its end. Default 1 minute. */
  readonly grace?: Duration | undefined;
  /** How much longer than needed the store keeps a closed window, for queries. Default 0. */
  readonly keep?: Duration | undefined;
}

interface Closing extends Grace {
  readonly keepMs: number;
}

export interface HoppingWindows extends Closing {
  readonly kind: 'hopping';
  readonly sizeMs: number;
  readonly advanceMs: number;
}

export interface SlidingWindows extends Closing {
  readonly kind: 'sliding';
  readonly sizeMs: number;
}

export interface SessionWindows extends Closing {
  readonly kind: 'session';
  readonly gapMs: number;
}

export type Windows = HoppingWindows | SlidingWindows | SessionWindows;

/** Windows `[start, end)` that follow one another without gaps, counted from 1970. */
export function tumbling(size: Duration, options: WindowOptions = {}): HoppingWindows {
  return hopping(size, { ...options, advance: size });
}

/** Windows `[start, end)` of which one begins every `advance`. */
export function hopping(size: Duration, options: WindowOptions & { readonly advance: Duration }): HoppingWindows {
  const sizeMs = durationMs('the size of a window', size, 1);
  const advanceMs = durationMs('advance', options.advance, 1);
  if (advanceMs > sizeMs || sizeMs > advanceMs * OVERLAP_MAX) {
    throw new TopologyError(`the size of a window must be 1 to ${OVERLAP_MAX} times its advance`);
  }
  return { kind: 'hopping', sizeMs, advanceMs, ...closingTimes(options) };
}

/** A window `[start, end]` for each distinct set of records that are at most `size` apart. */
export function sliding(size: Duration, options: WindowOptions = {}): SlidingWindows {
  return { kind: 'sliding', sizeMs: durationMs('the size of a window', size, 1), ...closingTimes(options) };
}

/** Windows `[first record, last record]` of the records of a key that follow one another within `gap`. */
export function sessions(gap: Duration, options: WindowOptions = {}): SessionWindows {
  return { kind: 'session', gapMs: durationMs('the gap of sessions', gap, 1), ...closingTimes(options) };
}

function closingTimes({ grace, keep = 0 }: WindowOptions): Closing {
  return { ...graceOf(grace), keepMs: durationMs('keep', keep) };
}

/** Checks the option `grace` of windows or of a join. */
export function graceOf(grace: Duration | undefined): Grace {
  if (grace === undefined) return { graceMs: GRACE_MS_DEFAULT, formerGraceMs: 0 };
  const graceMs = durationMs('grace', grace);
  return { graceMs, formerGraceMs: graceMs };
}
