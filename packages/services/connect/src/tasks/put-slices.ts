import type { Message, PartitionName } from '@moldau/client';

/** Size of the first put, and the least that a slow sink gets. Its time may not depend on the size at all. */
const RECORDS_MIN = 100;
/** What a put should take at most. It is well below the five minutes after which a group gives up on a member. */
const PUT_MS = 60_000;

export interface Slice extends PartitionName {
  readonly messages: readonly Message[];
  readonly leaderEpoch?: number;
}

/** Divides records into puts by the speed of the sink, so that a slow one commits before it loses its partitions. */
export class PutSlices {
  readonly #recordsMax: number;
  #records = RECORDS_MIN;
  #waiting: readonly Slice[] = [];

  constructor(recordsMax: number) {
    this.#recordsMax = recordsMax;
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  /** Returns the records of the next put. It calls `more` if none are waiting. */
  next(more: () => readonly Slice[]): Slice[] {
    const taken: Slice[] = [];
    const left: Slice[] = [];
    let room = Math.min(this.#records, this.#recordsMax);
    for (const slice of this.isEmpty ? more() : this.#waiting) {
      const { messages } = slice;
      if (room > 0) taken.push({ ...slice, messages: messages.slice(0, room) });
      if (messages.length > room) left.push({ ...slice, messages: messages.slice(room) });
      room = Math.max(room - messages.length, 0);
    }
    this.#waiting = left;
    return taken;
  }

  measured({ records, elapsedMs }: { readonly records: number; readonly elapsedMs: number }): void {
    this.#records = Math.max(RECORDS_MIN, Math.floor((records * PUT_MS) / elapsedMs));
  }

  drop(isUnwanted: (slice: Slice) => boolean): void {
    this.#waiting = this.#waiting.filter((slice) => !isUnwanted(slice));
  }
}
