// A **run** is a file with the sorted entries of a range of offsets, named `FROM-END-UUID.run`. It never changes. It consists
// of blocks of 4 KiB, each of which ends with a CRC-32C that begins with the block's number:
//
//     the entries, 204 in each block
//     the first entry of each of those blocks, in blocks again; and so on, until one block is left
//     the footer: u8 format (1), i64 entries, i32 leader epoch of the last offset, 16 bytes secret of the digests
//
// So a search reads one block of each level, and needs nothing in memory. Words have the byte order of the machine.
import {
  ByteReader,
  ByteWriter,
  type Checksum,
  DiskError,
  type LeaderEpoch,
  type Offset,
  type Random,
  randomUuid,
} from '@moldau/base';
import { ENTRY_WORDS } from './entry.ts';

export const BLOCK_BYTES = 4096;
export const BLOCK_WORDS: number = BLOCK_BYTES / 4;
export const BLOCK_ENTRIES: number = Math.floor((BLOCK_WORDS - 1) / ENTRY_WORDS);
/** Blocks in one read or write of a merge, whose entries take under a millisecond. */
export const CHUNK_BLOCKS = 64;
export const SECRET_BYTES = 16;
const FORMAT = 1;

/** A range of a log. Two logs that have the same leader epoch at its last offset have the same records up to there. */
export interface Span {
  readonly from: Offset;
  readonly end: Offset;
  readonly leaderEpoch: LeaderEpoch;
}

export interface Footer extends Pick<Span, 'leaderEpoch'> {
  readonly count: number;
  readonly secret: Uint8Array;
}

/** The blocks of one level of a run. */
export interface Level {
  readonly firstBlock: number;
  readonly count: number;
}

export function runName({ from, end }: Span, random: Random): string {
  return `${from}-${end}-${randomUuid(random)}.run`;
}

export interface RunName extends Pick<Span, 'from' | 'end'> {
  readonly name: string;
}

export function parseRunName(name: string): RunName | undefined {
  const [, from, end] = /^(\d+)-(\d+)-.+\.run$/.exec(name) ?? [];
  return Number(from) < Number(end) ? { name, from: Number(from), end: Number(end) } : undefined;
}

/** Returns the levels of a run with so many entries, from the top to the entries themselves. */
export function levelsOf(entryCount: number): Level[] {
  const levels: Level[] = [];
  for (let [firstBlock, count] = [0, entryCount]; count > 0; ) {
    levels.unshift({ firstBlock, count });
    const blockCount = Math.ceil(count / BLOCK_ENTRIES);
    firstBlock += blockCount;
    count = blockCount > 1 ? blockCount : 0;
  }
  return levels;
}

export function encodeFooter({ count, leaderEpoch, secret }: Footer): Uint8Array {
  return new ByteWriter(64).int8(FORMAT).int64(count).int32(leaderEpoch).bytes(secret).finish();
}

/** Returns undefined for another format. */
export function decodeFooter(block: Uint32Array): Footer | undefined {
  const reader = new ByteReader(bytesOf(block));
  if (reader.int8() !== FORMAT) return undefined;
  return { count: reader.int64(), leaderEpoch: reader.int32(), secret: reader.bytes(SECRET_BYTES).slice() };
}

export function checksumOf(checksum: Checksum, block: Uint32Array, number: number): number {
  return checksum.crc32c(bytesOf(block.subarray(0, BLOCK_WORDS - 1)), number + 1);
}

export function bytesOf(words: Uint32Array): Uint8Array {
  return new Uint8Array(words.buffer, words.byteOffset, words.byteLength);
}

export function damaged(path: string): DiskError {
  return new DiskError('EIO', path, 'a file of the index of keys is damaged');
}
