/**
 * The state of the idempotency keys, as a function of their log. All gateways read the same log, so they agree on which
 * request owns a key: the one whose claim comes first.
 *
 *   free -> claimed    a claim; claims of a key that is not free change nothing
 *   claimed -> free    a release by the owner: no record was written
 *   claimed -> done    the receipt of the owner, with the response
 *   any -> free        the key is too old, or too many came after it
 */

export const KEY_KEPT_MS = 24 * 3_600_000;
/** Keys in memory. They take about 150 MB. */
const KEYS_MAX = 500_000;

/** One record of the log. */
export interface KeyEvent {
  readonly kind: 'claim' | 'release' | 'receipt';
  /** A hash of the caller, the topic and the key. */
  readonly key: string;
  /** A random name of the request. */
  readonly owner: string;
  /** A hash of the query and the body. */
  readonly digest: string;
}

export interface KeyState extends Pick<KeyEvent, 'owner' | 'digest'> {
  /** Unix time of the claim. */
  readonly timeMs: number;
  /** The offset of the receipt in the log. */
  readonly receiptOffset: number | undefined;
}

export class KeyTable {
  readonly #states = new Map<string, KeyState>();
  readonly #keysMax: number;
  /** A new iterator would walk over the places of all deleted keys. This one stays at the oldest key. */
  #order: MapIterator<[string, KeyState]> | undefined;

  constructor(keysMax: number = KEYS_MAX) {
    this.#keysMax = keysMax;
  }

  get(key: string, nowMs: number): KeyState | undefined {
    const state = this.#states.get(key);
    return state !== undefined && nowMs - state.timeMs < KEY_KEPT_MS ? state : undefined;
  }

  apply(
    { kind, key, owner, digest }: KeyEvent,
    { offset, timeMs }: { readonly offset: number; readonly timeMs: number },
  ): void {
    const state = this.get(key, timeMs);
    if (kind === 'release') {
      if (state?.owner === owner && state.receiptOffset === undefined) this.#states.delete(key);
      return;
    }
    if (kind === 'claim' && state !== undefined) return;
    // A reader that began after the owner's claim has taken another one for it, or none. The receipt corrects that.
    if (state === undefined) this.#states.delete(key);
    const receiptOffset = kind === 'receipt' ? offset : undefined;
    this.#states.set(key, { owner, digest, timeMs: state?.timeMs ?? timeMs, receiptOffset });
    if (this.#states.size <= this.#keysMax) return;
    this.#order ??= this.#states.entries();
    this.#states.delete(this.#order.next().value?.[0] ?? key);
  }
}
