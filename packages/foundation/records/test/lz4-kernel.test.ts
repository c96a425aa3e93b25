import { concatBytes, type Lz4BlockDecoder, MalformedBytesError, present } from '@moldau/base';
import { nodeCompression } from '@moldau/host';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { atOnce } from '../src/compression/compression.ts';
import type { Decoding } from '../src/compression/decoding.ts';
import { decompressLz4 } from '../src/compression/lz4.ts';

const kernel = present(nodeCompression.decodeLz4Block, 'the decoder in WebAssembly');
const MIB = 1024 * 1024;
/** Headers of frames with blocks of 64 KiB, and one with blocks of 4 MiB. */
const INDEPENDENT = '04224d18604082';
const LINKED = '04224d184040c0';
const LARGE = '04224d18607073';

interface Sequence {
  readonly literals: number;
  readonly distance: number;
  /** Length of the match minus 4. */
  readonly match: number;
}

/** Encodes the sequences whether they are valid or not. */
function blockOf(sequences: readonly Sequence[], lastLiterals: number): Uint8Array {
  const bytes: number[] = [];
  const pushRest = (count: number): void => {
    for (let left = count - 15; left >= 0; left -= 255) bytes.push(Math.min(left, 255));
  };
  for (const { literals, distance, match } of [...sequences, { literals: lastLiterals, distance: 0, match: 0 }]) {
    bytes.push((Math.min(literals, 15) << 4) | Math.min(match, 15));
    pushRest(literals);
    for (let index = 0; index < literals; index++) bytes.push(bytes.length % 251);
    bytes.push(distance & 255, distance >>> 8);
    pushRest(match);
  }
  return Uint8Array.from(bytes).subarray(0, -2);
}

function frameOf(header: string, blocks: readonly Uint8Array[]): Uint8Array {
  const sized = blocks.flatMap((each) => [Uint8Array.of(each.length, each.length >>> 8, each.length >>> 16, 0), each]);
  return concatBytes([Buffer.from(header, 'hex'), ...sized, new Uint8Array(4)]);
}

/** Returns the decoded bytes, or the error. */
function verdict(frame: Uint8Array, decoding: Decoding, decodeFast?: Lz4BlockDecoder): string {
  try {
    return Buffer.from(atOnce(decompressLz4(frame, decoding, decodeFast))).toString('base64');
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    return `rejected: ${error.message}`;
  }
}

test('lz4 kernel: valid and damaged frames get the same bytes or the same error with and without it', async () => {
  const count = fc.oneof(fc.nat(20), fc.nat(70), fc.constantFrom(14, 15, 16, 269, 270, 271, 600));
  const sequences = fc.array(fc.record({ literals: count, distance: fc.nat(40), match: count }));
  const valid = fc.tuple(sequences, count).map(([each, last]) => blockOf(each, last));
  const changed = fc.tuple(valid, fc.nat(), fc.nat(255)).map(([bytes, at, to]) => bytes.with(at % bytes.length, to));
  const cut = fc.tuple(valid, fc.nat()).map(([bytes, at]) => bytes.subarray(0, at % bytes.length));
  const blocks = fc.array(fc.oneof(valid, valid, changed, cut, fc.uint8Array()), { minLength: 1, maxLength: 2 });
  const decodings = fc.record({ bytesMax: fc.oneof(fc.constant(MIB), fc.nat(3_000)), isStrict: fc.boolean() });
  const seen = { decoded: 0, left: 0 };
  const counting: Lz4BlockDecoder = (block, bytesMax) => {
    const plain = kernel(block, bytesMax);
    seen[plain === undefined ? 'left' : 'decoded']++;
    return plain;
  };
  const agrees = fc.property(fc.constantFrom(INDEPENDENT, LINKED, LARGE), blocks, decodings, (header, all, how) => {
    const frame = frameOf(header, all);
    expect(verdict(frame, how, counting)).toBe(verdict(frame, how));
  });
  await fc.assert(agrees, { numRuns: 5_000 });
  expect(Math.min(seen.decoded, seen.left)).toBeGreaterThan(1_000);
});

test.each([
  [INDEPENDENT, 64 * 1024, 'kernel'],
  [LINKED, 64 * 1024, 'kernel'],
  [INDEPENDENT, 64 * 1024 + 1, 'nobody'],
  [LARGE, MIB, 'kernel'],
  [LARGE, MIB + 1, 'fallback'],
  [LARGE, 200 * MIB, 'nobody'],
])('lz4 kernel: in the frame %s, a block that expands to %i bytes is decoded by: %s', (header, bytes, decoder) => {
  for (const last of [5, 40]) {
    const block = blockOf([{ literals: 3, distance: 3, match: bytes - 7 - last }], last);
    const [frame, decoding] = [frameOf(header, [block]), { bytesMax: 256 * MIB }];
    const found = verdict(frame, decoding, kernel);
    expect(found === verdict(frame, decoding)).toBe(true);
    expect(found.startsWith('rejected: ')).toBe(decoder === 'nobody');
    expect(kernel(block, header === LARGE ? 4 * MIB : 64 * 1024) !== undefined).toBe(decoder === 'kernel');
  }
});

test('lz4 kernel: a length without an end stays within the memory', () => {
  const endless = new Uint8Array(MIB).fill(255);
  expect(kernel(endless, MIB)).toBeUndefined();
  endless.set([0x1f, 7, 1, 0]);
  expect(kernel(endless, MIB)).toBeUndefined();
});
