import { assert, DiskError, type KeyValueChange, type KeyValueStore, randomInteger, utf8Encode } from '@moldau/base';
import type { SimDisk } from './sim-disk.ts';
import type { Life } from './sim-process.ts';
import type { SimRandom } from './sim-random.ts';
import type { TreeAttachment } from './sim-tree.ts';

interface StoreOperation {
  readonly access: 'reads' | 'writes';
  readonly latencyMsMax: number;
}

const READ: StoreOperation = { access: 'reads', latencyMsMax: 0.3 };
const WRITE: StoreOperation = { access: 'writes', latencyMsMax: 0.3 };
const SYNCED_WRITE: StoreOperation = { access: 'writes', latencyMsMax: 1.2 };

/** Content of a store's directory: its entries, and the writes that no sync covers yet. */
class StoreContents implements TreeAttachment {
  seen = new Map<string, Uint8Array>();
  readonly durable = new Map<string, Uint8Array>();
  readonly unsynced: (readonly KeyValueChange[])[] = [];
  openedBy: Life | undefined;

  get sizeBytes(): number {
    let sum = 0;
    for (const [key, value] of this.seen) sum += key.length + value.length;
    return sum;
  }

  write(changes: readonly KeyValueChange[], sync: boolean): void {
    applyChanges(this.seen, changes);
    this.unsynced.push(changes);
    if (sync) this.#keep(this.unsynced.length);
  }

  losePower(random: SimRandom): void {
    this.#keep(randomInteger(random, 0, this.unsynced.length + 1));
    this.unsynced.length = 0;
    this.seen = new Map(this.durable);
  }

  #keep(count: number): void {
    for (const changes of this.unsynced.splice(0, count)) applyChanges(this.durable, changes);
  }
}

function applyChanges(entries: Map<string, Uint8Array>, changes: readonly KeyValueChange[]): void {
  for (const { key, value } of changes) {
    if (value === undefined) entries.delete(key);
    else entries.set(key, value);
  }
}

/**
 * Opens the store in this directory for one life of a process, or creates it. A kill loses only writes in progress. A
 * loss of power also loses a suffix of the unsynced writes.
 *
 * @throws DiskError ELOCKED while the store is open
 */
export function openSimStore(disk: SimDisk, life: Life, directory: string): Promise<KeyValueStore> {
  return afterLatency(disk, life, directory, WRITE, () => {
    const isContents = (value: unknown): value is StoreContents => value instanceof StoreContents;
    const contents = disk.attachment(directory, isContents, () => new StoreContents());
    if (contents.openedBy?.alive) throw new DiskError('ELOCKED', directory, 'the store is already open');
    contents.openedBy = life;
    return new SimStore(disk, life, directory, contents);
  });
}

class SimStore implements KeyValueStore {
  readonly #disk: SimDisk;
  readonly #life: Life;
  readonly #directory: string;
  readonly #contents: StoreContents;
  #open = true;
  /** Keeps writes in the order of the calls. */
  #tail: Promise<unknown> = Promise.resolve();

  constructor(disk: SimDisk, life: Life, directory: string, contents: StoreContents) {
    this.#disk = disk;
    this.#life = life;
    this.#directory = directory;
    this.#contents = contents;
  }

  async get(key: string): Promise<Uint8Array | undefined> {
    return this.#submit(READ, () => this.#contents.seen.get(key)?.slice());
  }

  write(changes: readonly KeyValueChange[], options: { readonly sync: boolean }): Promise<void> {
    const copied = changes.map(({ key, value }) => ({ key, value: value?.slice() }));
    const operation = options.sync ? SYNCED_WRITE : WRITE;
    // A write needs space for its full size, even where it replaces entries: they are removed later.
    const bytes = copied.reduce((sum, { key, value }) => sum + key.length + (value?.length ?? 0), 0);
    const perform = (): void => {
      if (bytes > this.#disk.freeBytes()) throw this.#disk.noSpace(this.#directory);
      this.#contents.write(copied, options.sync);
    };
    const written = this.#tail.then(() => this.#submit(operation, perform, perform));
    this.#tail = written.catch(() => undefined);
    return written;
  }

  async *entries(range: { readonly from: string; readonly to: string }): AsyncIterable<readonly [string, Uint8Array]> {
    const within = await this.#submit(READ, () => entriesBetween(this.#contents.seen, range.from, range.to));
    for (const [key, value] of within) yield [key, value.slice()];
  }

  async close(): Promise<void> {
    await this.#tail;
    await this.#submit(WRITE, () => {
      this.#open = false;
      this.#contents.openedBy = undefined;
    });
  }

  #submit<T>(operation: StoreOperation, perform: () => T, atDeath?: () => void): Promise<T> {
    assert(this.#open, 'a closed store must not be used', { directory: this.#directory });
    return afterLatency(this.#disk, this.#life, this.#directory, operation, perform, atDeath);
  }
}

/** Returns the entries with `from <= key < to`, in the order of the keys' UTF-8 bytes. */
export function entriesBetween(
  entries: ReadonlyMap<string, Uint8Array>,
  from: string,
  to: string,
): [string, Uint8Array][] {
  const [first, end] = [utf8Encode(from), utf8Encode(to)];
  return [...entries]
    .map(([key, value]) => ({ key, value, order: utf8Encode(key) }))
    .filter(({ order }) => Buffer.compare(order, first) >= 0 && Buffer.compare(order, end) < 0)
    .sort((left, right) => Buffer.compare(left.order, right.order))
    .map(({ key, value }) => [key, value]);
}

/** Ignores disk errors, because the dead process cannot be told of them. */
function ignoreDiskErrors(perform: () => void): void {
  try {
    perform();
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
  }
}

function afterLatency<T>(
  disk: SimDisk,
  life: Life,
  directory: string,
  { access, latencyMsMax }: StoreOperation,
  perform: () => T,
  atDeath?: () => void,
): Promise<T> {
  if (!life.alive) return new Promise(() => undefined);
  return new Promise<T>((resolve, reject) => {
    const forget = life.onEnd(() => {
      if (atDeath !== undefined && disk.random.chance(0.5)) ignoreDiskErrors(atDeath);
    });
    const begin = (): void =>
      void life.after(disk.random.between(0, latencyMsMax) * disk.slownessAt(directory), 'io', complete);
    const complete = (): void => {
      if (disk.holds(access, directory, begin)) return;
      forget();
      const fault = disk.takeFault('store', directory);
      try {
        if (fault === undefined) resolve(perform());
        else reject(fault);
      } catch (error) {
        reject(error);
      }
    };
    begin();
  });
}
