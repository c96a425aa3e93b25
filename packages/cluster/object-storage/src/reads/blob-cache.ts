import {
  concatBytes,
  getOrCreate,
  type ObjectRange,
  type Ports,
  RecentlyUsed,
  release,
  Semaphore,
  type Timer,
} from '@moldau/base';
import type { MessageCodec } from '@moldau/proto';
import type { BlobKind, Bucket } from '../formats/bucket.ts';
import type { TierLimits } from '../formats/limits.ts';
import { nameOf, objectKey, type Pointer } from '../formats/object-key.ts';
import { readEitherWay } from '../formats/second-copy.ts';
import { BlockBudget } from './block-budget.ts';
import type { DownloadPace } from './download-pace.ts';
import { type Loan, Loans } from './loans.ts';

/** The most downloads from the bucket that run at once. */
const DOWNLOADS_MAX = 24;
/** The memory that a cached blob takes in addition to its bytes. */
const SLOT_BYTES = 400;
/**
 * Limits on the decoded roots and pages of partitions' trees in the cache. `sizeMax` counts their encoded bytes. In
 * decoded form they take several times as much memory.
 */
const DECODED = { entriesMax: 256, sizeMax: 1024 * 1024 };
/**
 * A blob that nobody reads leaves the cache after at least this time, and at most twice this time. Most such blobs are
 * tree roots that an upload has replaced.
 */
const IDLE_MS = 30 * 60_000;
/**
 * The fractions of the cache for the roots and pages of trees (`nodes`), for recently used extents (`recent`), and for
 * extents that consumers are still reading (`held`). Read-ahead may fill `held` only up to `ahead`, so that other
 * readers need not wait for room.
 */
const SHARES = { nodes: 1 / 8, recent: 1 / 2, held: 3 / 8, ahead: 1 / 4 };

/** The source from which the blobs of a partition's tree are read. */
export type Blobs = Pick<BlobCache, keyof BlobCache>;

/**
 * A cache of blobs from the bucket. Concurrent readers share one download, and failures are not cached.
 *
 * A consumer reads an extent in several fetches. If it has more partitions than the cache has room for extents, each
 * fetch would download the extent again. So an extent is *held* in the cache until its end is read or a timeout passes,
 * and further consumers wait for room.
 */
export class BlobCache {
  readonly limits: TierLimits;
  readonly #ports: Pick<Ports, 'timers'>;
  readonly #bucket: Bucket;
  /**
   * The roots and pages of partitions' trees. They are cached separately, so that a scan of many extents does not push
   * them out.
   */
  readonly #nodes: RecentlyUsed<string, Uint8Array>;
  /** Recently used extents, and blocks of the objects that many partitions share (packs). */
  readonly #recent: RecentlyUsed<string, Uint8Array>;
  readonly #decoded = new RecentlyUsed<Uint8Array, object>(DECODED);
  readonly #loading = new Map<string, Promise<Uint8Array>>();
  readonly #downloads = new Semaphore(DOWNLOADS_MAX);
  readonly #held = new Map<string, Loan & { readonly timer: Timer }>();
  readonly #loans = new Loans();
  readonly #budget: BlockBudget;
  /** The calls of {@link hold} that are waiting for room in the cache, or for the download of their extent. */
  readonly #holding = new Map<string, Promise<Uint8Array>>();
  readonly #waiting: { readonly bytes: number; readonly admit: () => void }[] = [];
  #heldBytes = 0;
  #evictedMs = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  constructor(ports: Pick<Ports, 'timers'>, bucket: Bucket, limits: TierLimits) {
    this.limits = limits;
    this.#ports = ports;
    this.#bucket = bucket;
    this.#budget = new BlockBudget({ blockBytes: limits.blockBytes, bytesMax: limits.cacheBytes * SHARES.recent });
    this.#nodes = new RecentlyUsed({ sizeMax: limits.cacheBytes * SHARES.nodes });
    this.#recent = new RecentlyUsed({ sizeMax: limits.cacheBytes * SHARES.recent }, (plain) => this.#loans.drop(plain));
  }

  has(at: Pointer): boolean {
    return this.#peek(at) !== undefined;
  }

  /**
   * Returns bytes that stay valid, so only Node's collector frees them.
   *
   * @throws DamagedBlob, MissingSecret, ObjectStoreError
   */
  async get(at: Pointer, kind: BlobKind): Promise<Uint8Array> {
    return (await this.borrow(at, kind)).plain;
  }

  /** Like {@link get}, but the cache may free the bytes once the loan has ended. */
  async borrow(at: Pointer, kind: BlobKind): Promise<Loan> {
    const cache = kind === 'extent' ? this.#recent : this.#nodes;
    const load = (): Promise<Uint8Array> => readEitherWay(at, (each) => this.#download(each, kind));
    const plain = this.#peek(at) ?? (await this.#load(cache, nameOf(at), load));
    return this.#loans.lend(plain) ?? this.borrow(at, kind);
  }

  /**
   * Checks that this blob can be downloaded and decrypted, without falling back to its second copy. The blob is not
   * cached. If it shares its object with other blobs, the downloaded blocks of that object are. Throws as {@link get}
   * does.
   */
  async check(at: Pointer, kind: BlobKind): Promise<void> {
    release(new Uint8Array((await this.#download(at, kind)).buffer));
  }

  /**
   * Decodes a root or page that {@link get} has returned. The result is cached, because each fetch reads several of
   * them to find its extent.
   */
  decoded<Node extends object>(codec: MessageCodec<Node>, plain: Uint8Array): Node {
    const known = this.#decoded.get(plain) as Node | undefined;
    if (known !== undefined) return known;
    const node = codec.decode(plain);
    this.#decoded.set(plain, node, plain.length);
    return node;
  }

  /** Caches a root or page that is being written, so that it need not be downloaded. */
  remember(at: Pointer, plain: Uint8Array): void {
    // Cache a copy, because an encoded message may be a view of a larger buffer.
    this.#nodes.set(nameOf(at), concatBytes([plain]), plain.length + SLOT_BYTES);
  }

  /**
   * Gets an extent for a consumer, and holds it in the cache. The consumer calls {@link release} when it has read to
   * the end.
   */
  async hold(at: Pointer, pace?: DownloadPace): Promise<Loan> {
    const name = nameOf(at);
    const hold = (): Promise<Uint8Array> => this.#hold(at, pace).finally(() => this.#holding.delete(name));
    return this.#loans.lend(this.#peek(at) ?? (await getOrCreate(this.#holding, name, hold))) ?? this.hold(at, pace);
  }

  /**
   * Whether to download the extent ahead of its reader: it is neither cached nor being downloaded, and there is room
   * for it.
   */
  mayPrefetch(at: Pointer): boolean {
    if (this.has(at) || this.#holding.has(nameOf(at))) return false;
    return this.#heldBytes + at.bytes <= this.limits.cacheBytes * SHARES.ahead;
  }

  release(at: Pointer): void {
    const held = this.#held.get(nameOf(at));
    if (held === undefined) return;
    held.timer.cancel();
    held.end();
    this.#held.delete(nameOf(at));
    this.#admit(at.bytes);
  }

  /**
   * Drops the blobs that nobody has read for a while. It must be called periodically, or even a quiet broker fills its
   * cache within days.
   */
  evictIdle(nowMs: number): void {
    if (nowMs - this.#evictedMs < IDLE_MS) return;
    this.#evictedMs = nowMs;
    for (const cache of [this.#nodes, this.#recent, this.#decoded]) cache.evictUnused();
  }

  /** Cancels the timers, and frees the blocks and extents that nobody reads. Consumers that are waiting for room get no answer. */
  close(): void {
    this.#isClosed = true;
    this.#waiting.length = 0;
    for (const { timer } of this.#held.values()) timer.cancel();
    // The first call marks all entries as unused.
    this.#recent.evictUnused();
    this.#recent.evictUnused();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  #peek(at: Pointer): Uint8Array | undefined {
    const name = nameOf(at);
    return this.#nodes.get(name) ?? this.#held.get(name)?.plain ?? this.#recent.get(name);
  }

  async #hold(at: Pointer, pace?: DownloadPace): Promise<Uint8Array> {
    await new Promise<void>((admit) => {
      this.#waiting.push({ bytes: at.bytes, admit });
      this.#admit(0);
    });
    await pace?.take(at.bytes);
    try {
      const { plain, end } = await this.borrow(at, 'extent');
      if (this.#isClosed) return plain;
      const timer = this.#ports.timers.after(this.limits.holdMs, () => this.release(at));
      this.#held.set(nameOf(at), { plain, end, timer });
      return plain;
    } catch (error) {
      this.#admit(at.bytes);
      throw error;
    }
  }

  #admit(freedBytes: number): void {
    this.#heldBytes -= freedBytes;
    while (this.#heldBytes < this.limits.cacheBytes * SHARES.held) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      this.#heldBytes += next.bytes;
      next.admit();
    }
  }

  async #download(at: Pointer, kind: BlobKind): Promise<Uint8Array> {
    const key = objectKey(at);
    const { position, bytes } = at;
    const starts = this.#chooseBlocks(at);
    if (starts.length === 0)
      return this.#bucket.open(kind, await this.#get(key, { position, bytes }), { key, position });
    try {
      const blocks = await Promise.all(starts.map(async (start) => ({ start, ...(await this.#block(key, start)) })));
      const sealed = concatBytes(
        blocks.map(({ start, plain }) => plain.subarray(Math.max(position - start, 0), position + bytes - start)),
      );
      for (const { end } of blocks) end();
      return await this.#bucket.open(kind, sealed, { key, position });
    } catch (error) {
      // Drop the cached blocks, since the next download may be intact.
      for (const start of starts) this.#recent.delete(blockName(key, start));
      throw error;
    }
  }

  /** Returns the positions of the blocks from which the blob is read; none if it is downloaded alone. */
  #chooseBlocks(at: Pointer): number[] {
    const { position, bytes } = at;
    const { blockBytes } = this.limits;
    if (!at.isPack || bytes >= blockBytes) return [];
    const first = position - (position % blockBytes);
    const starts = position + bytes > first + blockBytes ? [first, first + blockBytes] : [first];
    const missing = starts
      .map((start) => blockName(objectKey(at), start))
      .filter((name) => this.#recent.get(name) === undefined && !this.#loading.has(name));
    return this.#budget.spend({ bytes, missingBlocks: missing.length }) ? starts : [];
  }

  async #block(key: string, position: number): Promise<Loan> {
    const [name, bytes] = [blockName(key, position), this.limits.blockBytes];
    const load = async (): Promise<Uint8Array> => {
      const loaded = await this.#get(key, { position, bytes });
      // The last block of a pack costs less than was paid for it.
      this.#budget.add(bytes - loaded.length);
      return loaded;
    };
    const block = this.#recent.get(name) ?? (await this.#load(this.#recent, name, load));
    return this.#loans.lend(block) ?? this.#block(key, position);
  }

  #get(key: string, range: ObjectRange): Promise<Uint8Array> {
    return this.#downloads.run(() => this.#bucket.get(key, range));
  }

  #load(cache: RecentlyUsed<string, Uint8Array>, name: string, load: () => Promise<Uint8Array>): Promise<Uint8Array> {
    return getOrCreate(this.#loading, name, async () => {
      const bytes = await load().finally(() => this.#loading.delete(name));
      cache.set(name, bytes, bytes.length + SLOT_BYTES);
      return bytes;
    });
  }
}

function blockName(key: string, position: number): string {
  return `${key}#${position}`;
}
