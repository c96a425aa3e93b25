import type { Offset, ProducerId } from '@moldau/base';

/** A transaction whose marker may still be truncated. */
export interface EndedTransaction {
  readonly firstOffset: Offset;
  readonly markerOffset: Offset;
}

/**
 * The transactions of a partition that are not final: those without a marker, and those whose marker is not below the
 * high watermark yet. Consumers with `read_committed` read only what lies before all of them.
 */
export class OpenTransactions {
  /**
   * First offset of each open transaction, ascending: a later transaction begins at a higher offset. The map is created
   * on first use, since most logs have no transactions.
   */
  #open: Map<ProducerId, Offset> | undefined;
  /** The ended transactions, in the order of their markers. */
  #ended: EndedTransaction[] = [];
  /** Lowest first offset in `#ended`. */
  #endedFrom: Offset = Number.POSITIVE_INFINITY;

  get size(): number {
    return this.#open?.size ?? 0;
  }

  /** The open transactions, ordered by their first offsets. */
  get open(): { readonly producerId: ProducerId; readonly firstOffset: Offset }[] {
    return Array.from(this.#open ?? [], ([producerId, firstOffset]) => ({ producerId, firstOffset }));
  }

  /** Ended transactions whose marker may still be truncated. */
  get ended(): readonly EndedTransaction[] {
    return this.#ended;
  }

  firstOffsetOf(producerId: ProducerId): Offset | undefined {
    return this.#open?.get(producerId);
  }

  /** Records a transactional batch at this offset. */
  observe(producerId: ProducerId, offset: Offset): void {
    this.#open ??= new Map();
    if (!this.#open.has(producerId)) this.#open.set(producerId, offset);
  }

  end(producerId: ProducerId, markerOffset: Offset): void {
    const firstOffset = this.#open?.get(producerId);
    if (firstOffset === undefined) return;
    this.#open?.delete(producerId);
    this.#ended.push({ firstOffset, markerOffset });
    this.#endedFrom = Math.min(this.#endedFrom, firstOffset);
  }

  /** Forgets the ended transactions whose markers lie below the high watermark. */
  replicated(highWatermark: Offset): void {
    const [first] = this.#ended;
    if (first === undefined || first.markerOffset >= highWatermark) return;
    this.#ended = this.#ended.filter(({ markerOffset }) => markerOffset >= highWatermark);
    this.#endedFrom = this.#ended.reduce(
      (min, { firstOffset }) => Math.min(min, firstOffset),
      Number.POSITIVE_INFINITY,
    );
  }

  /**
   * Returns the lowest first offset of the transactions that are open or whose marker is not replicated yet; Infinity
   * when there are none.
   */
  get firstOffset(): Offset {
    return Math.min(this.#endedFrom, this.firstOpenExcept(undefined));
  }

  /** Returns the lowest first offset of the open transactions of other producers; Infinity when there are none. */
  firstOpenExcept(producerId: ProducerId | undefined): Offset {
    if (this.#open === undefined) return Number.POSITIVE_INFINITY;
    for (const [each, firstOffset] of this.#open) if (each !== producerId) return firstOffset;
    return Number.POSITIVE_INFINITY;
  }

  clear(): void {
    this.replaceWith([], []);
  }

  replaceWith(open: readonly (readonly [ProducerId, Offset])[], ended: readonly EndedTransaction[]): void {
    this.#open = open.length === 0 ? undefined : new Map([...open].sort(([, left], [, right]) => left - right));
    this.#ended = [...ended];
    this.#endedFrom = ended.reduce((min, { firstOffset }) => Math.min(min, firstOffset), Number.POSITIVE_INFINITY);
  }
}
