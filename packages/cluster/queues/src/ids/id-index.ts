import { assert, type Offset } from '@moldau/base';

// The ids of a partition, in hash tables of a fixed size that are filled one after the other and dropped as a whole. So
// nothing is ever rehashed or deleted singly, and the garbage collector has no object for each id.

/** 96 bits of a keyed hash of a job's group and id. */
export interface IdDigest {
  readonly high: number;
  readonly middle: number;
  readonly low: number;
}

/** A job in the log, and the time at which its leader accepted it. */
export interface AcceptedJob {
  readonly offset: Offset;
  readonly timeMs: number;
}

/** The memory that the indexes of a topic share. */
export interface IdMemory {
  freeBytes(): number;
  /** A negative number gives memory back. */
  take(bytes: number): void;
}

/** Memory of one id: its digest, offset and time, a link and a bucket. */
const ID_BYTES = 36;
/**
 * Bounds for the capacity of a new table, which is otherwise half the number of ids in the index. A lookup visits every
 * table.
 */
const TABLE_IDS_MIN = 64;
const TABLE_IDS_MAX = 512 * 1024;

/** The accepted jobs of one partition by their ids. Jobs are added in the order of their offsets. */
export class IdIndex {
  readonly #memory: IdMemory;
  /** The hash tables, the newest first. */
  readonly #tables: IdTable[] = [];
  /** The table that takes new ids. */
  #open: IdTable | undefined;

  constructor(memory: IdMemory) {
    this.#memory = memory;
  }

  get count(): number {
    return this.#tables.reduce((sum, { count }) => sum + count, 0);
  }

  /** Returns the newest job with this id at or below the offset. */
  find(digest: IdDigest, offsetMax: Offset = Infinity): AcceptedJob | undefined {
    for (const table of this.#tables) {
      const job = table.find(digest, offsetMax);
      if (job !== undefined) return job;
    }
    return undefined;
  }

  /** Makes room for this many ids, until the next {@link expire}. Returns false if the broker has too little memory. */
  reserve(count: number): boolean {
    if (count <= (this.#open?.room ?? 0)) return true;
    const room = Math.floor(this.#memory.freeBytes() / ID_BYTES);
    if (count > room) return false;
    // Near the limit, an empty table must not take the room that other partitions need.
    const wanted = Math.min(Math.max(this.count / 2, TABLE_IDS_MIN), TABLE_IDS_MAX, room / 2);
    this.#open = new IdTable(Math.max(count, Math.floor(wanted)));
    this.#tables.unshift(this.#open);
    this.#memory.take(this.#open.capacity * ID_BYTES);
    return true;
  }

  add(digest: IdDigest, job: AcceptedJob): void {
    assert(this.#open !== undefined, 'room for an id is reserved');
    this.#open.add(digest, job);
  }

  /** Frees the oldest tables as far as all their jobs were accepted before this time. */
  expire(beforeMs: number): void {
    // An old table takes no more ids. Otherwise a few new ones could keep a large table in memory forever.
    if (this.#open !== undefined && this.#open.firstMs < beforeMs) this.#open = undefined;
    for (let last = this.#tables.at(-1); last !== undefined && last.latestMs < beforeMs; last = this.#tables.at(-1)) {
      this.#tables.pop();
      this.#memory.take(-last.capacity * ID_BYTES);
    }
  }
}

/** A hash table with chains, newest entry first. A link is the number of an entry plus 1, and 0 ends a chain. */
class IdTable {
  readonly capacity: number;
  count = 0;
  firstMs = -Infinity;
  latestMs = -Infinity;
  readonly #buckets: Int32Array;
  /** For each entry: the three words of its digest, and the link to the next entry. */
  readonly #words: Int32Array;
  /** For each entry: its offset and its time. */
  readonly #jobs: Float64Array;

  constructor(capacity: number) {
    this.capacity = capacity;
    this.#buckets = new Int32Array(capacity);
    this.#words = new Int32Array(capacity * 4);
    this.#jobs = new Float64Array(capacity * 2);
  }

  get room(): number {
    return this.capacity - this.count;
  }

  find({ high, middle, low }: IdDigest, offsetMax: Offset): AcceptedJob | undefined {
    const words = this.#words;
    for (let link = this.#buckets[(low >>> 1) % this.capacity] ?? 0; link !== 0; link = words[link * 4 - 1] ?? 0) {
      const entry = link - 1;
      if (words[entry * 4] !== high || words[entry * 4 + 1] !== middle || words[entry * 4 + 2] !== low) continue;
      const offset = this.#jobs[entry * 2] ?? 0;
      if (offset <= offsetMax) return { offset, timeMs: this.#jobs[entry * 2 + 1] ?? 0 };
    }
    return undefined;
  }

  add({ high, middle, low }: IdDigest, { offset, timeMs }: AcceptedJob): void {
    assert(this.room > 0, 'a table has room for a new id');
    const entry = this.count++;
    const bucket = (low >>> 1) % this.capacity;
    this.#words[entry * 4] = high;
    this.#words[entry * 4 + 1] = middle;
    this.#words[entry * 4 + 2] = low;
    this.#words[entry * 4 + 3] = this.#buckets[bucket] ?? 0;
    this.#buckets[bucket] = entry + 1;
    this.#jobs[entry * 2] = offset;
    this.#jobs[entry * 2 + 1] = timeMs;
    if (entry === 0) this.firstMs = timeMs;
    this.latestMs = Math.max(this.latestMs, timeMs);
  }
}
