/**
 * The keys of a store in order. `ByteStore.range` is synchronous, and LevelDB reads only single keys synchronously, so
 * the order is kept in a B+tree whose pages are such keys.
 *
 * A page is freed when it is empty, and never merged: windows expire in runs, which empties whole pages.
 *
 * Page: count of keys, count of children, length of each key, id of each child (all varlongs), then the keys.
 */
import { ByteReader, ByteWriter } from '@moldau/base';
import { type Binary, fromBinary, toBinary } from './binary.ts';
import type { Write } from './databases.ts';
import { StateCorruptError } from './task-state.ts';

/** A new key rewrites its page, so pages are small. */
const PAGE_KEYS_MAX = 32;
const PAGE_BYTES_MAX = 4096;
/** Keys that a page needs to be split, so that both halves keep a key however long the keys are. */
const SPLIT_KEYS_MIN = 4;
/** Memory of the unchanged pages of one tree. */
const CACHE_BYTES_MAX = 8 * 1024 * 1024;
/** Memory of a string besides its characters. */
const KEY_OVERHEAD_BYTES = 32;
const ROOT = 0;
const LAST_ID = 'last';

/** A leaf has no children. Otherwise child `i` has the keys from `keys[i - 1]` up to `keys[i]`. */
interface Page {
  readonly keys: Binary[];
  readonly children: number[];
}

interface Bounds {
  readonly start: Binary | undefined;
  readonly end: Binary | undefined;
  readonly isReversed: boolean;
  readonly countMax: number;
}

export class KeyTree {
  readonly #read: (key: Binary) => Uint8Array | undefined;
  readonly #cache = new Map<number, Page>();
  /** Pages that changed since `drain`; `null` is a freed one. */
  readonly #changed = new Map<number, Page | null>();
  #cacheBytes = 0;
  #changedBytes = 0;
  /** Set if a page was added since `drain`. */
  #lastId: number | undefined;

  /** @param read returns what `drain` has returned for a key */
  constructor(read: (key: Binary) => Uint8Array | undefined) {
    this.#read = read;
  }

  /** Memory of the pages that wait for `drain`. */
  get changedBytes(): number {
    return this.#changedBytes;
  }

  add(key: Binary): void {
    const split = this.#add(ROOT, key);
    if (split === undefined) return;
    const left = this.#allocate(this.#page(ROOT));
    this.#change(ROOT, { keys: [split.key], children: [left, split.right] });
  }

  delete(key: Binary): void {
    this.#delete(ROOT, key);
  }

  range(bounds: Bounds): Binary[] {
    const found: Binary[] = [];
    this.#collect(ROOT, bounds, found);
    return found;
  }

  /** Returns the changed pages. */
  drain(): Write[] {
    const writes: Write[] = [];
    for (const [id, page] of this.#changed) {
      writes.push([`${id}`, page && encodePage(page)]);
      if (page !== null) this.#remember(id, page);
    }
    if (this.#lastId !== undefined) writes.push([LAST_ID, new ByteWriter(8).int64(this.#lastId).finish()]);
    this.#lastId = undefined;
    this.#changed.clear();
    this.#changedBytes = 0;
    return writes;
  }

  /** Returns the new right sibling, if the page was split. */
  #add(id: number, key: Binary): { readonly key: Binary; readonly right: number } | undefined {
    const page = this.#page(id);
    const { keys, children } = page;
    const at = countUpTo(keys, key);
    const child = children[at];
    if (child === undefined) {
      if (keys[at - 1] === key) return undefined;
      keys.splice(at, 0, key);
    } else {
      const split = this.#add(child, key);
      if (split === undefined) return undefined;
      keys.splice(at, 0, split.key);
      children.splice(at + 1, 0, split.right);
    }
    this.#change(id, page);
    if (!isOverfull(page)) return undefined;
    const middle = keys.length >> 1;
    const right = { keys: keys.splice(middle), children: children.splice(middle + 1) };
    const [first = key] = child === undefined ? right.keys : right.keys.splice(0, 1);
    return { key: first, right: this.#allocate(right) };
  }

  /** Returns whether the page was freed. */
  #delete(id: number, key: Binary): boolean {
    const page = this.#page(id);
    const { keys, children } = page;
    const at = countUpTo(keys, key);
    const child = children[at];
    if (child === undefined ? keys[at - 1] !== key : !this.#delete(child, key)) return false;
    keys.splice(Math.max(at - 1, 0), 1);
    children.splice(at, 1);
    const isEmpty = keys.length === 0 && children.length === 0;
    this.#change(id, isEmpty ? null : page);
    return isEmpty;
  }

  #collect(id: number, bounds: Bounds, found: Binary[]): void {
    const { keys, children } = this.#page(id);
    const { start, end, isReversed, countMax } = bounds;
    const isLeaf = children.length === 0;
    const from = start === undefined ? 0 : (isLeaf ? countBelow : countUpTo)(keys, start);
    const to = (end === undefined ? keys.length : countBelow(keys, end)) + (isLeaf ? 0 : 1);
    for (let step = 0; step < to - from && found.length < countMax; step++) {
      const at = isReversed ? to - 1 - step : from + step;
      const child = children[at];
      if (child === undefined) found.push(keys[at] ?? '');
      else this.#collect(child, bounds, found);
    }
  }

  #page(id: number): Page {
    const known = this.#changed.has(id) ? this.#changed.get(id) : this.#cache.get(id);
    if (known) return known;
    const bytes = known === null ? undefined : this.#read(`${id}`);
    if (bytes === undefined && id !== ROOT) throw new StateCorruptError(`page ${id} of the keys of a store is missing`);
    const page = bytes === undefined ? { keys: [], children: [] } : decodePage(bytes);
    this.#remember(id, page);
    return page;
  }

  #remember(id: number, page: Page): void {
    // The pages near the root return at once, so it does not pay to track which ones are used.
    if (this.#cacheBytes > CACHE_BYTES_MAX) {
      this.#cache.clear();
      this.#cacheBytes = 0;
    }
    this.#cache.set(id, page);
    this.#cacheBytes += memoryOf(page);
  }

  #change(id: number, page: Page | null): void {
    if (page !== null && !this.#changed.has(id)) this.#changedBytes += memoryOf(page);
    this.#cache.delete(id);
    this.#changed.set(id, page);
  }

  #allocate(page: Page): number {
    const stored = this.#lastId === undefined ? this.#read(LAST_ID) : undefined;
    this.#lastId = (stored === undefined ? (this.#lastId ?? ROOT) : new ByteReader(stored).int64()) + 1;
    this.#change(this.#lastId, page);
    return this.#lastId;
  }
}

function countBelow(keys: readonly Binary[], key: Binary): number {
  const count = countUpTo(keys, key);
  return keys[count - 1] === key ? count - 1 : count;
}

function countUpTo(keys: readonly Binary[], key: Binary): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] ?? '') <= key) low = middle + 1;
    else high = middle;
  }
  return low;
}

function keyBytesOf(page: Page): number {
  return page.keys.reduce((sum, key) => sum + key.length, 0);
}

function memoryOf(page: Page): number {
  return keyBytesOf(page) + (page.keys.length + 1) * KEY_OVERHEAD_BYTES;
}

function isOverfull(page: Page): boolean {
  const count = page.keys.length;
  return count > PAGE_KEYS_MAX || (count >= SPLIT_KEYS_MIN && keyBytesOf(page) > PAGE_BYTES_MAX);
}

function encodePage({ keys, children }: Page): Uint8Array {
  const text = keys.join('');
  const writer = new ByteWriter(text.length + 4 * (keys.length + children.length + 1));
  writer.varlong(keys.length).varlong(children.length);
  for (const key of keys) writer.varlong(key.length);
  for (const child of children) writer.varlong(child);
  return writer.bytes(fromBinary(text)).finish();
}

function decodePage(bytes: Uint8Array): Page {
  const reader = new ByteReader(bytes);
  const keyCount = reader.varlong();
  const childCount = reader.varlong();
  const lengths: number[] = [];
  const children: number[] = [];
  while (lengths.length < keyCount) lengths.push(reader.varlong());
  while (children.length < childCount) children.push(reader.varlong());
  const text = toBinary(reader.bytes(reader.remaining));
  let end = 0;
  const keys = lengths.map((length) => {
    end += length;
    return text.slice(end - length, end);
  });
  return { keys, children };
}
