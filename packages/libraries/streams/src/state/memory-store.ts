import type { ByteEntry, ByteStore, KeyRange } from '../task/byte-store.ts';
import { toBinary } from './binary.ts';

/** An insertion moves at most this many keys. */
const CHUNK_COUNT_MAX = 512;

/** A store in memory. Its keys are sorted in chunks, none of which is empty. */
export class MemoryStore implements ByteStore {
  readonly #entries = new Map<string, ByteEntry>();
  readonly #chunks: string[][] = [];

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#entries.get(toBinary(key))?.[1];
  }

  put(key: Uint8Array, value: Uint8Array): void {
    const text = toBinary(key);
    if (!this.#entries.has(text)) {
      const [index, at] = this.#find(text);
      const chunk = this.#chunks[index] ?? [];
      this.#chunks[index] = chunk;
      chunk.splice(at, 0, text);
      if (chunk.length > CHUNK_COUNT_MAX) this.#chunks.splice(index + 1, 0, chunk.splice(CHUNK_COUNT_MAX / 2));
    }
    this.#entries.set(text, [key, value]);
  }

  delete(key: Uint8Array): void {
    const text = toBinary(key);
    if (!this.#entries.delete(text)) return;
    const [index, at] = this.#find(text);
    this.#chunks[index]?.splice(at, 1);
    if (this.#chunks[index]?.length === 0) this.#chunks.splice(index, 1);
  }

  range({ start, end, isReversed }: KeyRange, countMax: number): readonly ByteEntry[] {
    const [low, high] = [start ? toBinary(start) : '', end ? toBinary(end) : '\uffff'];
    const found: ByteEntry[] = [];
    const direction = isReversed ? -1 : 1;
    let [index, at] = this.#find(isReversed ? high : low);
    if (isReversed) at--;
    for (let chunk = this.#chunks[index]; chunk !== undefined; ) {
      for (let text = chunk[at]; text !== undefined; text = chunk[at]) {
        const entry = this.#entries.get(text);
        if (entry === undefined || text < low || text >= high || found.length >= countMax) return found;
        found.push(entry);
        at += direction;
      }
      index += direction;
      chunk = this.#chunks[index];
      at = isReversed ? (chunk?.length ?? 0) - 1 : 0;
    }
    return found;
  }

  /** Returns the chunk and the place in it where a key is or belongs. */
  #find(text: string): [index: number, at: number] {
    const index = firstWhere(this.#chunks.length - 1, (it) => (this.#chunks[it]?.at(-1) ?? '') >= text);
    const chunk = this.#chunks[index] ?? [];
    return [index, firstWhere(chunk.length, (it) => (chunk[it] ?? '') >= text)];
  }
}

/** Returns the first index below `end` from which on the test holds; else `end`, and at least 0. */
function firstWhere(end: number, holds: (index: number) => boolean): number {
  let [low, high] = [0, end];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
