// A coordinator cannot know whether the owner of an idle group or transactional id will return. So by default no timer
// deletes them. They go only when the broker needs their room, the longest idle first.
import type { Ports } from '@moldau/base';
import { HEAP_PERCENTS, shareBytes } from '@moldau/metadata';

/** Whatever was used within this time stays. So a flood of new names cannot push out a program that merely pauses. */
export const IDLE_MS_MIN: number = 7 * 86_400_000;
/** The share of a coordinator's limit above which idle entries go. The rest admits new ones until the next check. */
const BUDGET_SHARE = 0.9;
/** A coordinator that has written nothing for this time writes the time to its log. Its successor counts on from there. */
const UNNOTED_MS_MAX = 3_600_000;
/** With a short expiry time, it does that more often: this many times within it. */
const TIME_NOTES_PER_EXPIRY = 100;

type StateKind = 'offsets' | 'groups' | 'transactional ids' | 'share states';

const WARNING_INTERVAL_MS = 60_000;
/** A budget is short above this share, at which the idle entries have gone, and for a while after a refusal. */
const SHORT_SHARE = 0.95;
const REFUSAL_REPORTED_MS = 300_000;

export interface Shortage {
  readonly kind: StateKind;
  readonly bytes: number;
  readonly bytesMax: number;
  readonly hasRefused: boolean;
}

interface BudgetOptions {
  readonly kind: StateKind;
  readonly heapBytes: number;
  readonly usedBytes: () => number;
}

/** The memory that one kind of state may take on a broker. Only requests that add to that state ask it. */
export class Budget {
  readonly #ports: Pick<Ports, 'clock' | 'logger'>;
  readonly #options: BudgetOptions;
  readonly #bytesMax: number;
  #warnedMs = Number.NEGATIVE_INFINITY;

  constructor(ports: Pick<Ports, 'clock' | 'logger'>, options: BudgetOptions) {
    this.#ports = ports;
    this.#options = options;
    this.#bytesMax = shareBytes(options.heapBytes, HEAP_PERCENTS.broker[options.kind]);
  }

  /** The size above which idle entries go. */
  get idleBytesMax(): number {
    return Math.floor(this.#bytesMax * BUDGET_SHARE);
  }

  get shortage(): Shortage | undefined {
    const [{ kind }, bytes, bytesMax] = [this.#options, this.#options.usedBytes(), this.#bytesMax];
    const hasRefused = this.#ports.clock.nowMs() - this.#warnedMs < REFUSAL_REPORTED_MS && bytes > this.idleBytesMax;
    return hasRefused || bytes > bytesMax * SHORT_SHARE ? { kind, bytes, bytesMax, hasRefused } : undefined;
  }

  /** Returns how many of the present entries stay if the others are idle: by their number, and by their average size. */
  keptCount({ count, countMax }: Readonly<Record<'count' | 'countMax', number>>): number {
    const usedBytes = this.#options.usedBytes();
    const byNumber = Math.floor(countMax * BUDGET_SHARE);
    if (usedBytes <= this.idleBytesMax) return byNumber;
    return Math.min(byNumber, Math.floor((count * this.idleBytesMax) / usedBytes));
  }

  /** Whether the state may grow. Logs a refusal, because most responses have no room for its reason. */
  admits(addedBytes = 0): boolean {
    const [bytes, bytesMax] = [this.#options.usedBytes(), this.#bytesMax];
    if (bytes + addedBytes <= bytesMax) return true;
    const nowMs = this.#ports.clock.nowMs();
    if (nowMs - this.#warnedMs < WARNING_INTERVAL_MS) return false;
    this.#warnedMs = nowMs;
    const { kind } = this.#options;
    const toDo = 'delete unused groups, give the broker a larger heap, or add brokers';
    this.#ports.logger.warn('a budget of memory is used up', { refused: `more ${kind}`, bytes, bytesMax, toDo });
    return false;
  }
}

/** A group or a transactional id that may be deleted. */
export interface IdleEntry {
  readonly idleMs: number;
  readonly bytes: number;
}

/** Returns the entries whose deletion removes the excess over both budgets, or all that are idle for long enough. */
export function longestIdle<T extends IdleEntry>(
  entries: readonly T[],
  excess: { readonly count: number; readonly bytes: number },
): T[] {
  const going: T[] = [];
  let freedBytes = 0;
  const oldestFirst = entries.filter(({ idleMs }) => idleMs >= IDLE_MS_MIN).sort((a, b) => b.idleMs - a.idleMs);
  for (const entry of oldestFirst) {
    if (going.length >= excess.count && freedBytes >= excess.bytes) break;
    going.push(entry);
    freedBytes += entry.bytes;
  }
  return going;
}

/** Returns how much idle time a change of the coordinator may lose. */
export function unnotedMsMax(expiryMs: number): number {
  return Math.min(expiryMs / TIME_NOTES_PER_EXPIRY, UNNOTED_MS_MAX);
}
