/**
 * Order of concurrent work. Items of one lane run one after the other, in the order in which they were added; items of
 * different lanes run at the same time, up to a maximum. Pure: the owner starts the items.
 */
export class RecordLanes<Item> {
  readonly #concurrency: number;
  /** Items that wait for another one of their lane. A lane exists while one of its items is ready or runs. */
  readonly #lanes = new Map<string, Item[]>();
  /** Items that can start as soon as fewer run. */
  readonly #ready: Item[] = [];
  /** Items that keep their turn in their lanes, and leave the room to others. */
  #parked: Item[] = [];
  #runningCount = 0;

  constructor(concurrency: number) {
    this.#concurrency = concurrency;
  }

  get runningCount(): number {
    return this.#runningCount;
  }

  /** Whether an item of this lane is ready or runs. */
  has(lane: string): boolean {
    return this.#lanes.has(lane);
  }

  /** Number of items that could start at once, in addition to those that were added. */
  get room(): number {
    return this.#concurrency - this.#runningCount - this.#ready.length;
  }

  /** @param lane undefined for an item that needs no order */
  add(lane: string | undefined, item: Item): void {
    const waiting = lane === undefined ? undefined : this.#lanes.get(lane);
    if (waiting !== undefined) {
      waiting.push(item);
      return;
    }
    if (lane !== undefined) this.#lanes.set(lane, []);
    this.#ready.push(item);
  }

  /** Returns the next item to start, which then counts as running. */
  start(): Item | undefined {
    if (this.#runningCount >= this.#concurrency) return undefined;
    const item = this.#ready.shift();
    if (item !== undefined) this.#runningCount++;
    return item;
  }

  get hasParked(): boolean {
    return this.#parked.length > 0;
  }

  /** Sets aside an item that {@link start} has returned. */
  park(item: Item): void {
    this.#runningCount--;
    this.#parked.push(item);
  }

  /** Makes the parked items ready, except those that must stay. Returns whether there were any. */
  unpark(stays: (item: Item) => boolean): boolean {
    if (this.#parked.every(stays)) return false;
    for (const item of this.#parked) if (!stays(item)) this.#ready.push(item);
    this.#parked = this.#parked.filter(stays);
    return true;
  }

  /** An item of this lane has ended, so the next one is ready. */
  ended(lane: string | undefined): void {
    this.#runningCount--;
    if (lane === undefined) return;
    const next = this.#lanes.get(lane)?.shift();
    if (next === undefined) this.#lanes.delete(lane);
    else this.#ready.push(next);
  }
}
