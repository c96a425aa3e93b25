import { assert, type MetadataOffset } from '@moldau/base';
import type { Output } from './output.ts';

/**
 * Only the responses of one flush are withheld, so they are few. Beyond this limit the oldest is dropped, as a network
 * may drop it.
 */
const WITHHELD_MAX = 1024;

type Send = Extract<Output, { kind: 'send' }>;

interface PendingPersist {
  readonly persistId: number;
  /** Last index of the log when this write completes, lowered by later truncations. */
  lastIndex: MetadataOffset;
}

/**
 * Tracks what is on stable storage and which messages wait for it. A message that claims a term, a vote or an entry is
 * sent only when a crash cannot take the claim back. {@link persistedIndex} limits claims about entries; messages are
 * withheld until the term and vote are stored.
 */
export class Durability {
  #persistedIndex: MetadataOffset;
  #nextPersistId = 1;
  #hardStateId = 0;
  #doneId = 0;
  #pending: PendingPersist[] = [];
  #withheld: { readonly persistId: number; readonly send: Send }[] = [];

  constructor(persistedIndex: MetadataOffset) {
    this.#persistedIndex = persistedIndex;
  }

  /** Last index whose entry is on stable storage and still part of the log. */
  get persistedIndex(): MetadataOffset {
    return this.#persistedIndex;
  }

  /** Whether the newest term and vote are on stable storage. */
  get hardStatePersisted(): boolean {
    return this.#hardStateId <= this.#doneId;
  }

  begin(options: { readonly lastIndex: MetadataOffset; readonly withHardState: boolean }): number {
    const persistId = this.#nextPersistId++;
    this.#pending.push({ persistId, lastIndex: options.lastIndex });
    if (options.withHardState) this.#hardStateId = persistId;
    return persistId;
  }

  /**
   * A write that began before the truncation may still complete, but its entries from `from` on are no longer part of
   * the log.
   */
  truncated(from: MetadataOffset): void {
    this.#persistedIndex = Math.min(this.#persistedIndex, from - 1);
    for (const pending of this.#pending) pending.lastIndex = Math.min(pending.lastIndex, from - 1);
  }

  /** The log was replaced by a snapshot on stable storage. */
  replaced(index: MetadataOffset): void {
    this.#persistedIndex = index;
    for (const pending of this.#pending) pending.lastIndex = index;
  }

  /** Returns the messages that may be sent now. */
  completed(persistId: number): Send[] {
    assert(persistId > this.#doneId && persistId < this.#nextPersistId, 'a persist completes once', { persistId });
    this.#doneId = persistId;
    while (this.#pending[0] !== undefined && this.#pending[0].persistId <= persistId) {
      this.#persistedIndex = this.#pending[0].lastIndex;
      this.#pending.shift();
    }
    const free = this.#withheld.filter((held) => held.persistId <= persistId);
    this.#withheld = this.#withheld.filter((held) => held.persistId > persistId);
    return free.map((held) => held.send);
  }

  /** Withholds messages until the newest hard state is stored. Returns those that may be sent now. */
  admit(sends: readonly Send[]): readonly Send[] {
    if (this.hardStatePersisted) return sends;
    for (const send of sends) this.#withheld.push({ persistId: this.#hardStateId, send });
    if (this.#withheld.length > WITHHELD_MAX) this.#withheld.splice(0, this.#withheld.length - WITHHELD_MAX);
    return [];
  }
}
