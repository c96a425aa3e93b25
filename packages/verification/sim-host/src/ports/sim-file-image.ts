/**
 * Two versions of one file's bytes: as processes see them (the page cache), and as a loss of power would leave them.
 * The unsynced changes between the two are kept in a list, oldest first.
 *
 * Of the unsynced changes, a loss of power keeps a prefix of the truncations (they are metadata, which a journalling
 * file system orders), a prefix of the growth of the size, and for each sector the state after some prefix of the
 * writes that touched it, chosen independently for each sector. So a write may be torn at any sector border, the size
 * may run ahead of the data (which then reads as zeros), and a later write may survive while an earlier one is lost.
 */
import { assert, randomInteger } from '@moldau/base';
import { pooledCopy } from './pooled-copy.ts';
import type { SimRandom } from './sim-random.ts';

type FileChange =
  | { readonly kind: 'write'; readonly position: number; readonly bytes: Uint8Array }
  | { readonly kind: 'truncate'; readonly size: number };

type FileWrite = Extract<FileChange, { kind: 'write' }>;

export class FileImage {
  readonly #seen = new GrowingBytes();
  readonly #durable = new GrowingBytes();
  #unsynced: FileChange[] = [];
  /** Number of all changes so far. Those not in `unsynced` are durable, or were lost in a failed sync. */
  #changeCount = 0;

  get size(): number {
    return this.#seen.size;
  }

  /** Argument for {@link sync}, which then covers all changes before this was read, and no later ones. */
  get changeCount(): number {
    return this.#changeCount;
  }

  read(position: number, into: Uint8Array): number {
    return this.#seen.read(position, into);
  }

  write(position: number, bytes: Uint8Array): void {
    this.#seen.write(position, bytes);
    this.#unsynced.push({ kind: 'write', position, bytes: pooledCopy([bytes]) });
    this.#changeCount++;
  }

  truncate(size: number): void {
    this.#seen.resize(size);
    this.#unsynced.push({ kind: 'truncate', size });
    this.#changeCount++;
  }

  sync(changeCount: number): void {
    for (const change of this.#take(changeCount)) apply(this.#durable, change);
  }

  /**
   * Fails like a kernel that drops the error with the pages: they count as clean, remain readable, and no later sync
   * writes them.
   */
  failSync(changeCount: number, random: SimRandom): void {
    keepSome(this.#durable, this.#take(changeCount), random);
  }

  /** Writes a random prefix, as when the process is killed during the write. */
  writePrefix(position: number, bytes: Uint8Array, random: SimRandom): void {
    const written = bytes.subarray(0, randomInteger(random, 0, bytes.length + 1));
    if (written.length > 0) this.write(position, written);
  }

  losePower(random: SimRandom): void {
    keepSome(this.#durable, this.#take(this.#changeCount), random);
    this.#seen.become(this.#durable);
  }

  /** Damages the medium itself: neither a read nor a restart restores the old value. */
  flipBit(position: number, bit: number): void {
    assert(position < this.size && bit >= 0 && bit < 8, 'a flipped bit must lie within the file', {
      position,
      bit,
      size: this.size,
    });
    this.#seen.flipBit(position, bit);
    if (position < this.#durable.size) this.#durable.flipBit(position, bit);
    for (const change of this.#unsynced) {
      if (change.kind === 'write') flipWithin(change, position, bit);
    }
  }

  #take(changeCount: number): FileChange[] {
    assert(changeCount <= this.#changeCount, 'a sync must not cover future changes');
    const first = this.#changeCount - this.#unsynced.length;
    return this.#unsynced.splice(0, Math.max(0, changeCount - first));
  }
}

function flipWithin(change: FileWrite, position: number, bit: number): void {
  const at = position - change.position;
  if (at >= 0 && at < change.bytes.length) change.bytes[at] = (change.bytes[at] ?? 0) ^ (1 << bit);
}

function apply(durable: GrowingBytes, change: FileChange): void {
  if (change.kind === 'truncate') durable.resize(change.size);
  else durable.write(change.position, change.bytes);
}

function keepSome(durable: GrowingBytes, changes: readonly FileChange[], random: SimRandom): void {
  const keep = keepProbability(random);
  let writes: FileWrite[] = [];
  for (const change of changes) {
    if (change.kind === 'write') {
      writes.push(change);
    } else if (random.chance(keep)) {
      keepSectors(durable, writes, keep, random);
      durable.resize(change.size);
      writes = [];
    } else {
      // Later changes relied on blocks of the lost truncation, so they are lost too.
      break;
    }
  }
  keepSectors(durable, writes, keep, random);
}

/** Returns the probability that a change is kept: 0, 1 or between. The extremes are most frequent in practice. */
export function keepProbability(random: SimRandom): number {
  const draw = random.between(0, 4);
  if (draw < 1) return 0;
  return draw < 2 ? 1 : random.between(0, 1);
}

function keepSectors(durable: GrowingBytes, writes: readonly FileWrite[], keep: number, random: SimRandom): void {
  if (writes.length === 0) return;
  const sectorBytes = random.chance(0.5) ? 512 : 4096;
  const size = keptSize(durable.size, writes, keep, random);
  const touching = new Map<number, FileWrite[]>();
  for (const write of writes) {
    const end = write.position + write.bytes.length;
    for (let sector = Math.floor(write.position / sectorBytes); sector * sectorBytes < end; sector++) {
      const list = touching.get(sector);
      if (list === undefined) touching.set(sector, [write]);
      else list.push(write);
    }
  }
  if (durable.size < size) durable.resize(size);
  for (const [sector, list] of touching) {
    const end = Math.min(size, (sector + 1) * sectorBytes);
    for (const write of list) {
      if (!random.chance(keep)) break;
      const from = Math.max(write.position, sector * sectorBytes);
      const until = Math.min(write.position + write.bytes.length, end);
      if (from < until) durable.write(from, write.bytes.subarray(from - write.position, until - write.position));
    }
  }
}

function keptSize(size: number, writes: readonly FileWrite[], keep: number, random: SimRandom): number {
  let kept = size;
  for (const write of writes) {
    if (!random.chance(keep)) break;
    kept = Math.max(kept, write.position + write.bytes.length);
  }
  return kept;
}

/** Growable buffer. Bytes beyond `size` are always zero, so a file that grows again reads zeros. */
class GrowingBytes {
  #bytes = new Uint8Array(0);
  size = 0;

  read(position: number, into: Uint8Array): number {
    const count = Math.max(0, Math.min(into.length, this.size - position));
    into.set(this.#bytes.subarray(position, position + count));
    return count;
  }

  write(position: number, bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    if (position + bytes.length > this.size) this.resize(position + bytes.length);
    this.#bytes.set(bytes, position);
  }

  resize(size: number): void {
    if (size > this.#bytes.length) {
      const grown = new Uint8Array(Math.max(size, this.#bytes.length * 2, 64));
      grown.set(this.#bytes.subarray(0, this.size));
      this.#bytes = grown;
    }
    if (size < this.size) this.#bytes.fill(0, size, this.size);
    this.size = size;
  }

  become(other: GrowingBytes): void {
    this.#bytes = other.#bytes.slice(0, other.size);
    this.size = other.size;
  }

  flipBit(position: number, bit: number): void {
    this.#bytes[position] = (this.#bytes[position] ?? 0) ^ (1 << bit);
  }
}
