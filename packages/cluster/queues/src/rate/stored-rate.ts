import { RequestError, randomUuid, type TopicId } from '@moldau/base';
import type { RateUse, StoredRateWindow } from '@moldau/proto';
import type { BrokerView } from '../broker-view.ts';
import type { Rate, RateWindow } from './rate-window.ts';

// Keeps a long window at the coordinator of the share state, so that the next leader of partition 0 goes on with it.
//
// The stored window always has at least the permits that were granted, and at no earlier time. So each write reserves some
// more for a few seconds, and grants take only those. A last write gives back what is left.
//
// A write fails if another leader has written since, and returns that window. This is also how a new leader loads it.

/** Shortest window that is stored. A shorter one would spend much of its time on the writes. */
const STORED_WINDOW_MS_MIN = 10_000;
/** A reservation is this part of the limit. A new leader counts it as used. */
const RESERVED_PARTS = 100;
/** Time for which reserved permits may be used. */
const RESERVED_MS = 5_000;
/** Number of slots into which a stored window is divided. All permits of a slot count at the time of its last. */
const SLOTS = 100;
const RETRY_MS = 200;
const WARNING_INTERVAL_MS = 60_000;

interface RateOwner {
  readonly groupId: string;
  readonly topicId: TopicId;
  readonly window: RateWindow;
  /** Called after each write. */
  readonly written: () => void;
}

export class StoredRate {
  readonly #broker: BrokerView;
  readonly #owner: RateOwner;
  #writer: string | undefined;
  #sequence = 0;
  #seen = { seenWriter: '', seenSequence: 0 };
  /** The stored window covers grants up to this value of `RateWindow.spent`, and until this monotonic time. */
  #reserved: { readonly spentMax: number; readonly untilMs: number } | undefined;
  #isWriting = false;
  #retryAtMs = 0;
  #warnedMs = Number.NEGATIVE_INFINITY;

  constructor(broker: BrokerView, owner: RateOwner) {
    this.#broker = broker;
    this.#owner = owner;
  }

  get isIdle(): boolean {
    return !this.#isWriting && this.#reserved === undefined;
  }

  /** Returns how many permits may be granted that are valid until `endMs`. If none, it begins to reserve some. */
  claim(rate: Rate, { free, endMs }: Readonly<Record<'free' | 'endMs', number>>): number {
    const isStored = rate.rateWindowMs >= STORED_WINDOW_MS_MIN;
    if (!isStored || free === 0) return free;
    const reserved = this.#reserved;
    const left = reserved !== undefined && endMs <= reserved.untilMs ? reserved.spentMax - this.#owner.window.spent : 0;
    if (left > 0) return Math.min(left, free);
    this.#begin(rate, Math.min(free, Math.ceil(rate.rateLimit / RESERVED_PARTS)));
    return 0;
  }

  /** Gives back a reservation whose time is over. Must be called periodically. */
  expire(rate: Rate, nowMs: number): void {
    if (this.#reserved !== undefined && this.#reserved.untilMs <= nowMs) this.#begin(rate, 0);
  }

  #begin(rate: Rate, count: number): void {
    if (this.#isWriting || this.#broker.clock.nowMs() < this.#retryAtMs) return;
    this.#write(rate, count).catch(this.#broker.stopProcess);
  }

  /** Stores the window with `count` further permits. */
  async #write({ rateWindowMs }: Rate, count: number): Promise<void> {
    const { clock, random, states } = this.#broker;
    const { groupId, topicId, window, written } = this.#owner;
    const nowMs = clock.nowMs();
    const reserved = { spentMax: window.spent + count, untilMs: nowMs + RESERVED_MS };
    const taken = [...window.uses({ nowMs, openAtMs: reserved.untilMs }), { atMs: reserved.untilMs, count }];
    const uses = joined(taken, { shiftMs: clock.wallMs() - nowMs, slotMs: rateWindowMs / SLOTS });
    this.#writer ??= randomUuid(random);
    const expiresMs = (uses.at(-1)?.atMs ?? 0) + rateWindowMs;
    const stored = { writer: this.#writer, sequence: ++this.#sequence, uses, expiresMs };
    // The write replaces the earlier reservation, even if its response is lost.
    this.#reserved = undefined;
    this.#isWriting = true;
    try {
      const conflict = await states.storeRateWindow({ groupId, topicId, window: stored, ...this.#seen });
      if (conflict !== undefined) this.#adopt(conflict);
      else if (count > 0) this.#reserved = reserved;
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      this.#retryAtMs = clock.nowMs() + RETRY_MS;
      this.#warn(error);
    }
    this.#isWriting = false;
    written();
  }

  /** Goes on with the window of another leader. It includes all that this one has granted. */
  #adopt({ writer, sequence, uses }: StoredRateWindow): void {
    const { clock } = this.#broker;
    const [nowMs, wallMs] = [clock.nowMs(), clock.wallMs()];
    this.#seen = { seenWriter: writer, seenSequence: sequence };
    // A writer whose clock is ahead must not stop the queue for longer than a window.
    this.#owner.window.restore(
      uses.map(({ atMs, count }) => ({ atMs: nowMs + Math.min(atMs - wallMs, RESERVED_MS), count })),
    );
  }

  #warn({ message: reason }: Error): void {
    const { clock, logger } = this.#broker;
    if (clock.nowMs() - this.#warnedMs < WARNING_INTERVAL_MS) return;
    this.#warnedMs = clock.nowMs();
    const { groupId, topicId } = this.#owner;
    logger.warn('jobs wait until the window of their rate limit can be stored', { groupId, topicId, reason });
  }
}

/** Returns the uses with Unix times, in order, and one for each slot. */
function joined(
  uses: readonly RateUse[],
  { shiftMs, slotMs }: Readonly<Record<'shiftMs' | 'slotMs', number>>,
): RateUse[] {
  const slots = new Map<number, RateUse>();
  for (const use of uses.filter(({ count }) => count > 0).sort((left, right) => left.atMs - right.atMs)) {
    const atMs = Math.ceil(use.atMs + shiftMs);
    const slot = Math.floor(atMs / slotMs);
    slots.set(slot, { atMs, count: use.count + (slots.get(slot)?.count ?? 0) });
  }
  return [...slots.values()];
}
