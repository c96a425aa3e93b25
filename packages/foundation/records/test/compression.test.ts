import { createHash } from 'node:crypto';
import { constants, zstdCompressSync } from 'node:zlib';
import { bytesEqual, concatBytes, MalformedBytesError, pureChecksum, utf8Decode, utf8Encode } from '@moldau/base';
import { NodeTimers, nodeCompression, systemClock } from '@moldau/host';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { compress, decompress } from '../src/compression/compression.ts';
import { compressLz4, decompressLz4 as lz4Steps } from '../src/compression/lz4.ts';
import { compressSnappy, decompressSnappy as snappySteps } from '../src/compression/snappy.ts';
import { BatchBuilder, codecOf, parseBatchHeader, walkRecords, withRecords } from '../src/index.ts';

const TEXT = `${'The Vltava rises in two springs. '.repeat(12)}The end.`;

function bytesOf(hex: string): Uint8Array {
  return Uint8Array.from({ length: hex.length / 2 }, (_, index) =>
    Number.parseInt(hex.slice(2 * index, 2 * index + 2), 16),
  );
}

/** Created with Python's lz4 and snappy. */
const LZ4 = bytesOf(
  '04224d1868409401000000000000c82d000000ff1254686520566c7461766120726973657320696e2074776f20737072696e67732e202100ff5c5020656e642e00000000',
);
const LZ4_LINKED_WITH_CHECKSUMS = bytesOf(
  '04224d187c409401000000000000672d000000ff1254686520566c7461766120726973657320696e2074776f20737072696e67732e202100ff5c5020656e642e88b7627a00000000bf5427f2',
);
const SNAPPY = bytesOf(
  '94038054686520566c7461766120726973657320696e2074776f20737072696e67732e20fe2100fe2100fe2100fe2100fe2100ba21000c656e642e',
);
const FRAME = bytesOf('82534e4150505900000000010000000100000000');
const MIB = 1024 * 1024;

function run<T>(steps: Generator<void, T>): { readonly value: T; readonly steps: number } {
  for (let count = 1; ; count++) {
    const step = steps.next();
    if (step.done === true) return { value: step.value, steps: count };
  }
}

const decompressLz4 = (bytes: Uint8Array, bytesMax: number) => lz4Steps(bytes, { bytesMax });
const decompressSnappy = (bytes: Uint8Array, bytesMax: number) => snappySteps(bytes, { bytesMax });

function framed(...blocks: readonly Uint8Array[]): Uint8Array {
  const bytes = [...FRAME.subarray(0, 16)];
  for (const block of blocks) bytes.push(0, 0, block.length >>> 8, block.length & 0xff, ...block);
  return Uint8Array.from(bytes);
}

const CODECS = [
  ['snappy', (bytes: Uint8Array) => run(compressSnappy(bytes)).value, decompressSnappy],
  ['lz4, level 1', (bytes: Uint8Array) => run(compressLz4(bytes, 1)).value, decompressLz4],
  ['lz4, level 9', (bytes: Uint8Array) => run(compressLz4(bytes, 9)).value, decompressLz4],
  ['lz4, level 17', (bytes: Uint8Array) => run(compressLz4(bytes, 17)).value, decompressLz4],
] as const;

test.each([
  ['lz4', LZ4, decompressLz4],
  ['lz4 with linked blocks and checksums', LZ4_LINKED_WITH_CHECKSUMS, decompressLz4],
  ['snappy', SNAPPY, decompressSnappy],
  ['snappy framed by Java', framed(SNAPPY), decompressSnappy],
] as const)('decompression: output of other libraries, %s', (_, bytes, decompress) => {
  expect(utf8Decode(run(decompress(bytes, TEXT.length)).value)).toBe(TEXT);
  expect(() => run(decompress(bytes, TEXT.length - 1))).toThrow(MalformedBytesError);
});

test('lz4: only a strict decoder rejects a block that ends with a match', () => {
  const bytes = bytesOf('04224d18604082040000001361010000000000');
  expect(utf8Decode(run(decompressLz4(bytes, 100)).value)).toBe('aaaaaaaa');
  expect(() => run(lz4Steps(bytes, { bytesMax: 100, isStrict: true }))).toThrow('does not end with 5 literals');
});

test('snappy: empty blocks do not block the event loop', () => {
  const blocks = new Uint8Array(MIB - 1).map((_, index) => Number(index % 5 === 3));
  expect(run(decompressSnappy(concatBytes([framed(), blocks]), 10)).steps).toBeGreaterThan(3);
});

test('snappy: consecutive blocks are concatenated', () => {
  expect(utf8Decode(run(decompressSnappy(framed(SNAPPY, SNAPPY), 2 * TEXT.length)).value)).toBe(TEXT + TEXT);
});

test('snappy: consecutive streams are concatenated', () => {
  const two = concatBytes([framed(SNAPPY), framed(SNAPPY, SNAPPY)]);
  expect(utf8Decode(run(decompressSnappy(two, 3 * TEXT.length)).value)).toBe(TEXT.repeat(3));
});

describe('several frames', () => {
  /** A skippable frame of zstd and LZ4. */
  const SKIPPABLE = bytesOf('5f2a4d1803000000616263');
  const LZ4_EMPTY = run(compressLz4(new Uint8Array(0), 1)).value;
  const ports = { compression: nodeCompression, timers: new NodeTimers(systemClock) };
  const frames = async (codec: 'gzip' | 'lz4' | 'zstd', texts: readonly string[]): Promise<Uint8Array[]> =>
    Promise.all(texts.map((text) => compress(ports, codec, utf8Encode(text), 3)));

  test.each(['gzip', 'lz4', 'zstd'] as const)('%s: the contents of all frames are concatenated', async (codec) => {
    const texts = ['', 'first', TEXT, '', 'x'.repeat(300), 'y'.repeat(70_000), 'last'];
    const bytes = concatBytes(await frames(codec, texts));
    expect(utf8Decode(await decompress(ports, codec, bytes))).toBe(texts.join(''));
    await expect(decompress(ports, codec, bytes.subarray(0, -2))).rejects.toThrow(MalformedBytesError);
    await expect(decompress(ports, codec, concatBytes([bytes, utf8Encode('else')]))).rejects.toThrow(
      MalformedBytesError,
    );
  });

  test.each(['gzip', 'zstd'] as const)('%s: the size limit applies to all frames together', async (codec) => {
    const half = await compress(ports, codec, new Uint8Array(2 * MIB), 9);
    expect((await decompress(ports, codec, concatBytes([half, half]), { bytesMax: 4 * MIB })).length).toBe(4 * MIB);
    const [one = half] = await frames(codec, ['1']);
    const more = decompress(ports, codec, concatBytes([half, half, one]), { bytesMax: 4 * MIB });
    await expect(more).rejects.toThrow(MalformedBytesError);
  });

  test('lz4: the size limit applies to all frames together', () => {
    expect(utf8Decode(run(decompressLz4(concatBytes([LZ4, LZ4]), 2 * TEXT.length)).value)).toBe(TEXT + TEXT);
    expect(() => run(decompressLz4(concatBytes([LZ4, LZ4]), 2 * TEXT.length - 1))).toThrow(MalformedBytesError);
  });

  test.each(['lz4', 'zstd'] as const)('%s: skippable frames are skipped', async (codec) => {
    const [one = SKIPPABLE, two = SKIPPABLE] = await frames(codec, ['one', 'two']);
    const bytes = concatBytes([SKIPPABLE, one, SKIPPABLE, SKIPPABLE, two, SKIPPABLE]);
    expect(utf8Decode(await decompress(ports, codec, bytes))).toBe('onetwo');
    await expect(decompress(ports, codec, bytes.subarray(0, -1))).rejects.toThrow(MalformedBytesError);
  });

  test('zstd: all forms of the header are read', async () => {
    const forms = [
      {},
      { [constants.ZSTD_c_checksumFlag]: 1 },
      { [constants.ZSTD_c_contentSizeFlag]: 0 },
      { [constants.ZSTD_c_windowLog]: 10 },
    ];
    const texts = [0, 1, 255, 256, 65_791, 65_792, 300_000].map((length) => 'abcdefg'.repeat(length).slice(0, length));
    const made = forms.flatMap((params) =>
      texts.flatMap((text) => [
        zstdCompressSync(text, { params }),
        zstdCompressSync(text, { params, pledgedSrcSize: text.length }),
      ]),
    );
    const expected = forms.map(() => texts.map((text) => text + text).join('')).join('');
    expect(utf8Decode(await decompress(ports, 'zstd', concatBytes(made)))).toBe(expected);
  });

  test('empty frames do not block the event loop', async () => {
    const empty = await compress(ports, 'zstd', new Uint8Array(0), 3);
    const many = (frame: Uint8Array, count: number) => concatBytes(Array<Uint8Array>(count).fill(frame));
    expect(await decompress(ports, 'zstd', many(empty, 1_000))).toEqual(new Uint8Array(0));
    await expect(decompress(ports, 'zstd', many(empty, 1_001))).rejects.toThrow('more than 1000 frames');
    expect(run(decompressLz4(many(LZ4_EMPTY, 100_000), 10)).steps).toBeGreaterThan(3);
  });
});

describe.each(CODECS)('codec %s', (_, compress, decompress) => {
  test('any bytes survive compression and decompression', async () => {
    const repetitive = fc
      .array(fc.tuple(fc.uint8Array({ maxLength: 20 }), fc.integer({ min: 1, max: 400 })), { maxLength: 30 })
      .map((parts) =>
        Uint8Array.from(
          parts.flatMap(([bytes, times]) =>
            Array<number[]>(times)
              .fill([...bytes])
              .flat(),
          ),
        ),
      );
    await fc.assert(
      fc.property(fc.oneof(fc.uint8Array({ maxLength: 3000 }), repetitive), (bytes) => {
        expect(run(decompress(compress(bytes), bytes.length)).value).toEqual(bytes);
      }),
      { numRuns: 200 },
    );
  });

  test('short literals and matches at all distances survive', async () => {
    const piece = fc.tuple(
      fc.oneof(fc.uint8Array({ maxLength: 70 }), fc.uint8Array({ maxLength: 300, size: 'max' })),
      fc.integer({ min: 1, max: 40 }),
      fc.nat(150),
    );
    const property = fc.property(fc.array(piece, { minLength: 5, maxLength: 40 }), (pieces) => {
      const plain: number[] = [];
      for (const [literals, distance, length] of pieces) {
        plain.push(...literals);
        for (let index = 0; index < length; index++) plain.push(plain.at(-distance) ?? 0);
      }
      const bytes = Uint8Array.from(plain);
      expect(bytesEqual(run(decompress(compress(bytes), bytes.length)).value, bytes)).toBe(true);
    });
    await fc.assert(property, { numRuns: 200 });
  });

  test('many blocks survive compression and decompression, in steps', () => {
    const bytes = new Uint8Array(3 * MIB + 5).map((__, index) => (index % 1000 < 500 ? index : (index * index) >>> 7));
    const compressed = compress(bytes);
    expect(compressed.length).toBeLessThan(bytes.length);
    const { value, steps } = run(decompress(compressed, bytes.length));
    expect(bytesEqual(value, bytes)).toBe(true);
    expect(steps).toBeGreaterThan(2);
  });

  test.each([0, 14, 15, 60, 61, 257, 270, 70_000])(
    'bytes that hardly shrink fit, with a match after each %i',
    (gap) => {
      for (const size of [13, 32 * 1024, 64 * 1024, 128 * 1024 + 1]) {
        const bytes = createHash('shake128', { outputLength: size }).digest();
        for (let at = 4096; at + 4 < size; at += gap + 4) bytes.copyWithin(at, at % 1999, (at % 1999) + 4);
        expect(bytesEqual(run(decompress(compress(bytes), size)).value, bytes)).toBe(true);
      }
    },
  );

  test('the result does not depend on earlier input', () => {
    const first = compress(utf8Encode(TEXT));
    compress(utf8Encode(`Later: ${TEXT}`.repeat(200)));
    expect(compress(utf8Encode(TEXT))).toEqual(first);
  });

  test('corrupted bytes cause a MalformedBytesError or stay within the limit', async () => {
    const good = compress(utf8Encode(Array.from({ length: 200 }, (__, index) => `${index ** 2} springs`).join()));
    const spoilt = fc
      .array(fc.tuple(fc.nat(good.length - 1), fc.nat(255)), { minLength: 1, maxLength: 4 })
      .map((changes) => {
        const bytes = good.slice();
        for (const [at, byte] of changes) bytes[at] = byte;
        return bytes;
      });
    await fc.assert(
      fc.property(
        fc.oneof(
          spoilt,
          fc.uint8Array({ maxLength: 200 }),
          fc.nat(good.length).map((end) => good.slice(0, end)),
        ),
        (bytes) => {
          try {
            expect(run(decompress(bytes, MIB)).value.length).toBeLessThanOrEqual(MIB);
          } catch (error) {
            expect(error).toBeInstanceOf(MalformedBytesError);
          }
        },
      ),
      { numRuns: 1000 },
    );
  });
});

test('lz4: a higher level gives fewer bytes, which a strict decoder accepts', () => {
  const bytes = utf8Encode(Array.from({ length: 20_000 }, (_, index) => `${index ** 2} springs`).join());
  const frames = [1, 9, 10, 17].map((level) => run(compressLz4(bytes, level)).value);
  const sizes = frames.map((frame) => frame.length);
  expect(sizes).toEqual([...new Set(sizes)].sort((left, right) => right - left));
  for (const frame of frames)
    expect(bytesEqual(run(lz4Steps(frame, { bytesMax: MIB, isStrict: true })).value, bytes)).toBe(true);
});

test('decompression: a few bytes cannot claim a large buffer', () => {
  // It declares a decompressed size of 128 MiB.
  expect(() => run(decompressSnappy(bytesOf('808080400061'), 1024 * MIB))).toThrow(/cannot become/);
});

test('codecs: numbers above 4 are rejected', () => {
  expect([0, 1, 2, 3, 4].map(codecOf)).toEqual([undefined, 'gzip', 'snappy', 'lz4', 'zstd']);
  expect(() => codecOf(5)).toThrow(MalformedBytesError);
});

function batch(): Uint8Array {
  const builder = new BatchBuilder();
  builder.append({ key: null, value: utf8Encode('a'), headers: [] }, 100);
  builder.append({ key: utf8Encode(''), value: null, headers: [{ name: 'h', value: null }] }, 90);
  builder.append({ key: utf8Encode('k'), value: utf8Encode('c'), headers: [] }, -1);
  return builder.finish(pureChecksum);
}

test('walk records: positions and timestamps are read, and inconsistent counts rejected', () => {
  const bytes = batch();
  const header = parseBatchHeader(bytes);
  const seen: unknown[] = [];
  run(walkRecords(bytes.subarray(61), header, (record) => seen.push(record) < 99));
  expect(seen).toEqual([
    { index: 0, start: 0, end: 8, offsetDelta: 0, timestampMs: 100, key: undefined, valueStart: 6, valueBytes: 1 },
    { index: 1, start: 8, end: 18, offsetDelta: 1, timestampMs: 90, key: [13, 13], valueStart: 14, valueBytes: -1 },
    { index: 2, start: 18, end: 28, offsetDelta: 2, timestampMs: -1, key: [24, 25], valueStart: 26, valueBytes: 1 },
  ]);
  for (const [records, recordCount] of [
    [bytes.subarray(61), 2],
    [bytes.subarray(61), 4],
    [bytes.subarray(61, bytes.length - 1), 3],
  ] as const) {
    expect(() => run(walkRecords(records, { ...header, recordCount }, () => true))).toThrow(MalformedBytesError);
  }
});

test('with records: only codec, size and checksum of a batch change', () => {
  const bytes = batch();
  const header = parseBatchHeader(bytes);
  const other = withRecords(bytes, run(compressLz4(bytes.subarray(61), 9)).value, 'lz4', pureChecksum);
  const { attributes, sizeBytes, crc, ...rest } = parseBatchHeader(other);
  expect({ attributes, sizeBytes }).toEqual({ attributes: 3, sizeBytes: other.length });
  expect(crc).toBe(pureChecksum.crc32c(other.subarray(21)));
  expect(header).toMatchObject(rest);
  const back = withRecords(other, run(decompressLz4(other.subarray(61), MIB)).value, undefined, pureChecksum);
  expect(back).toEqual(bytes);
});
