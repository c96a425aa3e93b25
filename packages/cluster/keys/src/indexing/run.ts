import { type DiskFile, type Offset, type Ports, partitionPoint, type RecentlyUsed } from '@moldau/base';
import { compareWords, DIGEST_WORDS, type Digest, ENTRY_WORDS, type Entry, entryAt, writeEntry } from './entry.ts';
import {
  BLOCK_BYTES,
  BLOCK_ENTRIES,
  BLOCK_WORDS,
  bytesOf,
  checksumOf,
  damaged,
  decodeFooter,
  type Footer,
  type Level,
  levelsOf,
  type RunName,
  type Span,
} from './run-format.ts';

/** What the runs of a broker share. */
export interface RunPorts extends Pick<Ports, 'disk' | 'checksum' | 'random'> {
  readonly blocks: RecentlyUsed<string, Promise<Uint32Array>>;
}

const AFTER_ALL: Entry = { offset: Number.MAX_SAFE_INTEGER, isTombstone: true };

/** A file of sorted entries. Only the first entry of a key can be a tombstone. All methods may throw a DiskError. */
export class Run {
  readonly folder: string;
  readonly path: string;
  readonly span: Span;
  readonly footer: Footer;
  readonly #ports: RunPorts;
  readonly #name: string;
  readonly #levels: readonly Level[];
  #file: Promise<DiskFile> | undefined;
  #readCount = 0;

  constructor(ports: RunPorts, { folder, name }: { folder: string; name: string }, span: Span, footer: Footer) {
    this.#ports = ports;
    this.#name = name;
    this.#levels = levelsOf(footer.count);
    this.folder = folder;
    this.path = `${folder}/${name}`;
    this.span = span;
    this.footer = footer;
  }

  static async open(ports: RunPorts, folder: string, { name, from, end }: RunName): Promise<Run> {
    const file = await ports.disk.open(`${folder}/${name}`, { lane: 'read', mode: 'existing' });
    try {
      const lastBlock = Math.max(0, Math.floor((await file.size()) / BLOCK_BYTES) - 1);
      const footer = decodeFooter(await readBlocks(ports, file, lastBlock, 1));
      if (footer === undefined) throw damaged(file.path);
      return new Run(ports, { folder, name }, { from, end, leaderEpoch: footer.leaderEpoch }, footer);
    } finally {
      await file.close();
    }
  }

  get isOpen(): boolean {
    return this.#file !== undefined;
  }

  async last(digest: Digest): Promise<Entry | undefined> {
    const target = writeEntry(new Uint32Array(ENTRY_WORDS), digest, AFTER_ALL);
    const [entry] = await this.#entries(target, (await this.#countBefore(target)) - 1, 1);
    return entry;
  }

  /** Returns the first entries of a key from an offset on. */
  async from(digest: Digest, offset: Offset, countMax: number): Promise<Entry[]> {
    const target = writeEntry(new Uint32Array(ENTRY_WORDS), digest, { offset, isTombstone: false });
    return this.#entries(target, await this.#countBefore(target), countMax);
  }

  /** Closes the file unless it is being read. The next read opens it again. */
  async rest(): Promise<void> {
    const file = this.#file;
    if (this.#readCount > 0 || file === undefined) return;
    this.#file = undefined;
    await (await file).close();
  }

  async #countBefore(target: Uint32Array): Promise<number> {
    let [block, before] = [0, 0];
    for (const { firstBlock, count } of this.#levels) {
      const words = await this.#block(firstBlock + block);
      const isBefore = (index: number): boolean => compareWords(words, index * ENTRY_WORDS, target, 0, ENTRY_WORDS) < 0;
      before = block * BLOCK_ENTRIES;
      before += partitionPoint(Math.min(BLOCK_ENTRIES, count - before), isBefore);
      if (before === 0) break;
      block = before - 1;
    }
    return before;
  }

  /** Returns the entries from an index on, as far as they have the digest of `target`. */
  async #entries(target: Uint32Array, first: number, countMax: number): Promise<Entry[]> {
    const entries: Entry[] = [];
    let words: Uint32Array | undefined;
    for (let index = first; index >= 0 && index < this.footer.count && entries.length < countMax; index++) {
      const at = (index % BLOCK_ENTRIES) * ENTRY_WORDS;
      if (words === undefined || at === 0) words = await this.#block(Math.floor(index / BLOCK_ENTRIES));
      if (compareWords(words, at, target, 0, DIGEST_WORDS) !== 0) break;
      entries.push(entryAt(words, at));
    }
    return entries;
  }

  #block(number: number): Promise<Uint32Array> {
    const { blocks } = this.#ports;
    const key = `${number} ${this.#name}`;
    const known = blocks.get(key);
    if (known !== undefined) return known;
    const block = this.#read(number).catch((error: unknown) => {
      blocks.delete(key);
      throw error;
    });
    blocks.set(key, block);
    return block;
  }

  async #read(number: number): Promise<Uint32Array> {
    this.#readCount++;
    try {
      this.#file ??= this.#ports.disk.open(this.path, { lane: 'read', mode: 'existing' }).catch((error: unknown) => {
        this.#file = undefined;
        throw error;
      });
      return await readBlocks(this.#ports, await this.#file, number, 1);
    } finally {
      this.#readCount--;
    }
  }
}

/** Reads blocks, and checks them. */
export async function readBlocks(
  { checksum }: RunPorts,
  file: DiskFile,
  first: number,
  count: number,
): Promise<Uint32Array> {
  const words = new Uint32Array(count * BLOCK_WORDS);
  await file.read(first * BLOCK_BYTES, bytesOf(words));
  for (let index = 0; index < count; index++) {
    const block = words.subarray(index * BLOCK_WORDS, (index + 1) * BLOCK_WORDS);
    if (block[BLOCK_WORDS - 1] !== checksumOf(checksum, block, first + index)) throw damaged(file.path);
  }
  return words;
}
