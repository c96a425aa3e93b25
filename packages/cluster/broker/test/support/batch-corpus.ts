import { constants, gzipSync, zstdCompressSync } from 'node:zlib';
import { concatBytes, type ErrorCode, errorCodeFromNumber, pureChecksum, utf8Encode } from '@moldau/base';
import type { produce, ResponseOf } from '@moldau/kafka-protocol';
import { atOnce, type Codec, compressLz4, compressSnappy, xxhash32 } from '@moldau/records';

// Broken and odd batches, with the responses of Apache Kafka 4.4. test-e2e/interop/apache-kafka.process.test.ts asks
// Kafka again. Unless a case says otherwise, a batch has three records with the values v0, v1 and v2.

/** The error code, followed by the indexes of the record errors. */
type Response = 'accepted' | ErrorCode | `${ErrorCode} ${string}`;

export const CORPUS_TOPICS = {
  plain: {},
  compacted: { 'cleanup.policy': 'compact' },
  stamping: { 'message.timestamp.type': 'LogAppendTime' },
} as const;

export interface CorpusCase {
  readonly name: string;
  readonly topic: keyof typeof CORPUS_TOPICS;
  readonly kafka: Response;
  readonly moldau: Response;
  readonly batch: (nowMs: number) => Uint8Array;
}

type Bytes = readonly number[] | Uint8Array;

/** The encoded fields of a record, where they differ from the usual ones. */
export interface RecordParts {
  readonly sizeError?: number;
  readonly attributes?: Bytes;
  readonly timestamp?: Bytes;
  readonly offset?: Bytes;
  readonly key?: Bytes;
  readonly value?: Bytes;
  readonly headers?: Bytes;
}

interface Oddity {
  readonly topic?: CorpusCase['topic'];
  /** The response of Moldau, if it is not Kafka's. */
  readonly moldau?: Response;
  readonly records?: readonly RecordParts[];
  readonly plain?: (records: Uint8Array) => Uint8Array;
  readonly packed?: (records: Uint8Array) => Uint8Array;
  /** Changes the header before the checksum is computed. */
  readonly header?: (view: DataView) => void;
  readonly sent?: (batch: Uint8Array) => Uint8Array;
}

const CODECS = [undefined, 'gzip', 'snappy', 'lz4', 'zstd'] as const;
const DAY_MS = 86_400_000;
const MIB = 1024 * 1024;
const NULL = varint(-1);
/** Kafka's response when an exception is none of its own. */
const CRASH = 'UNKNOWN_SERVER_ERROR';

const second = (parts: RecordParts): Oddity => ({ records: [{}, parts, {}] });
const offsets = (...deltas: number[]): Oddity => ({ records: deltas.map((delta) => ({ offset: varint(delta) })) });
const counted = (count: number, lastDelta = count - 1): Oddity => ({
  header: (view) => {
    view.setInt32(23, lastDelta);
    view.setInt32(57, count);
  },
});
const flagged = (bits: number): Oddity => ({ header: (view) => view.setInt16(21, view.getInt16(21) | bits) });
const produced = (id: bigint, epoch: number, sequence: number): Oddity => ({
  header: (view) => {
    view.setBigInt64(43, id);
    view.setInt16(51, epoch);
    view.setInt32(53, sequence);
  },
});

/** With each codec. Kafka's response is one for all, or one for uncompressed batches and one for the others. */
const OF_RECORDS: readonly (readonly [string, Response | readonly [Response, Response], Oddity])[] = [
  ['a usual batch', 'accepted', {}],
  [
    'a null key and headers',
    'accepted',
    second({ key: NULL, headers: join([4], sized('a'), NULL, sized(''), sized('b')) }),
  ],
  ['a count above the records', 'INVALID_RECORD', counted(4)],
  ['a count below the records', 'INVALID_RECORD', counted(2)],
  ['no records', 'INVALID_RECORD', { plain: () => new Uint8Array(0) }],
  [
    'bytes that are no records',
    [CRASH, 'INVALID_RECORD'],
    { plain: () => new Uint8Array(60).fill(0xff), moldau: 'INVALID_RECORD' },
  ],
  ['a byte after the records', 'INVALID_RECORD', { plain: (records) => join(records, [0]) }],
  ['a last record that is cut', 'INVALID_RECORD', { plain: (records) => records.subarray(0, -2) }],
  [
    'a record that says it is longer',
    ['INVALID_RECORD', 'accepted'],
    { ...second({ sizeError: 1 }), moldau: 'INVALID_RECORD' },
  ],
  [
    'a record that says it is shorter',
    ['INVALID_RECORD', 'accepted'],
    { ...second({ sizeError: -1 }), moldau: 'INVALID_RECORD' },
  ],
  ['a negative size of a record', 'INVALID_RECORD', second({ sizeError: -99 })],
  ['a key beyond the batch', 'INVALID_RECORD', second({ key: varint(2 ** 31 - 1) })],
  ['a value beyond the batch', 'INVALID_RECORD', second({ value: varint(1000) })],
  ['a key length of -2', 'accepted', second({ key: varint(-2) })],
  ['a length of -5 for the value of a header', 'accepted', second({ headers: join([2], sized('h'), varint(-5)) })],
  ['a negative count of headers', 'INVALID_RECORD', second({ headers: varint(-1) })],
  ['more headers than there are', 'INVALID_RECORD', second({ headers: varint(2 ** 31 - 1) })],
  ['a header without a name', 'INVALID_RECORD', second({ headers: join([2], NULL, NULL) })],
  ['a header whose name is not UTF-8', 'accepted', second({ headers: join([2], [4, 0xff, 0xc0], NULL) })],
  ['attributes of a record', 'accepted', second({ attributes: [0xff] })],
  ['a padded varint', 'accepted', second({ offset: [0x82, 0x80, 0x80, 0x80, 0] })],
  ['a varint of 35 bits', 'accepted', second({ offset: [0x82, 0x80, 0x80, 0x80, 0x70] })],
  ['a varint of 6 bytes', 'INVALID_RECORD', second({ offset: [0x82, 0x80, 0x80, 0x80, 0x80, 0] })],
  ['a timestamp of 11 bytes', 'INVALID_RECORD', second({ timestamp: [...Array(10).fill(0x80), 0] })],
  ['offset deltas that are all 0', ['accepted', CRASH], { ...offsets(0, 0, 0), moldau: 'accepted' }],
  ['offset deltas from 1', ['accepted', CRASH], { ...offsets(1, 2, 3), moldau: 'accepted' }],
  ['offset deltas in disorder', ['accepted', CRASH], { ...offsets(2, -7, 900), moldau: 'accepted' }],
  ['a max timestamp of -1', 'accepted', { header: (view) => view.setBigInt64(35, -1n) }],
  ['a max timestamp far ahead', 'accepted', { header: (view) => view.setBigInt64(35, 2n ** 62n) }],
  ['a record a day ahead', 'INVALID_TIMESTAMP 1', second({ timestamp: varint(DAY_MS) })],
  ['a record 2^62 ms ahead', 'INVALID_TIMESTAMP 1', second({ timestamp: varint(2 ** 62) })],
  ['a record before 1970', 'accepted', second({ timestamp: varint(-(2 ** 42)) })],
  ['a record 2^62 ms ago', 'accepted', { ...second({ timestamp: varint(-(2 ** 62)) }), moldau: 'INVALID_TIMESTAMP 1' }],
  ['the bit of the append time', 'accepted', flagged(8)],
  [
    'a record a day ahead, with append time',
    'accepted',
    { ...second({ timestamp: varint(DAY_MS) }), topic: 'stamping' },
  ],
  ['null keys, compacted', 'INVALID_RECORD 0,2', { records: [{ key: NULL }, {}, { key: NULL }], topic: 'compacted' }],
  ['a key length of -2, compacted', 'INVALID_RECORD 1', { ...second({ key: varint(-2) }), topic: 'compacted' }],
  [
    'a null key and a record a day ahead, compacted',
    'INVALID_TIMESTAMP 0,1',
    { records: [{ key: NULL }, { timestamp: varint(DAY_MS) }, {}], topic: 'compacted' },
  ],
];

/** Uncompressed. */
const OF_HEADERS: readonly (readonly [string, Response, Oddity])[] = [
  ['a count of 0', 'INVALID_RECORD', { ...counted(0, 0), plain: () => new Uint8Array(0) }],
  ['a negative count', 'INVALID_RECORD', counted(-1, 2)],
  ['a count above the offsets', 'INVALID_RECORD', counted(3, 1)],
  ['a gap in the offsets', 'INVALID_RECORD', counted(3, 5)],
  ['a negative last offset delta', 'INVALID_RECORD', counted(3, -1)],
  ['a count of 2^31 - 1', 'INVALID_RECORD', counted(2 ** 31 - 1)],
  ['a base offset of 7', 'INVALID_RECORD', { header: (view) => view.setBigInt64(0, 7n), moldau: 'accepted' }],
  ['a base offset of -1', 'INVALID_RECORD', { header: (view) => view.setBigInt64(0, -1n) }],
  ['a leader epoch of -9', 'accepted', { header: (view) => view.setInt32(12, -9) }],
  ['a leader epoch of 99', 'accepted', { header: (view) => view.setInt32(12, 99) }],
  ['magic 1', 'INVALID_RECORD', { header: (view) => view.setInt8(16, 1) }],
  ['magic 3', 'CORRUPT_MESSAGE', { header: (view) => view.setInt8(16, 3), moldau: 'INVALID_RECORD' }],
  ['codec 5', CRASH, { ...flagged(5), moldau: 'UNSUPPORTED_COMPRESSION_TYPE' }],
  ['the control bit', 'INVALID_RECORD', flagged(32)],
  ['unused attributes', 'accepted', flagged(0x7f80)],
  [
    'the bit of the append time, with append time',
    'INVALID_TIMESTAMP 0,1,2',
    { ...flagged(8), topic: 'stamping', moldau: 'INVALID_TIMESTAMP' },
  ],
  ['a producer without a sequence', 'INVALID_RECORD', produced(71n, 0, -1)],
  ['a producer with a negative epoch', 'accepted', { ...produced(72n, -1, 0), moldau: 'INVALID_RECORD' }],
  ['a producer id of -2', 'accepted', produced(-2n, 0, 0)],
  ['a producer id of 2^62', 'accepted', { ...produced(2n ** 62n, 0, 0), moldau: 'INVALID_RECORD' }],
  ['a sequence without a producer', 'accepted', produced(-1n, 0, 5)],
  ['a wrong checksum', 'CORRUPT_MESSAGE', { sent: (batch) => join(batch.subarray(0, -1), [9]) }],
  [
    'a length of 20',
    CRASH,
    { moldau: 'CORRUPT_MESSAGE', header: (view) => view.setInt32(8, 20), sent: (batch) => batch.subarray(0, 32) },
  ],
  ['a negative length', 'CORRUPT_MESSAGE', { header: (view) => view.setInt32(8, -1) }],
  ['a batch that is cut', 'INVALID_RECORD', { sent: (batch) => batch.subarray(0, -1) }],
  ['five bytes', 'INVALID_RECORD', { sent: (batch) => batch.subarray(0, 5) }],
  ['no bytes', 'INVALID_RECORD', { sent: () => new Uint8Array(0) }],
  ['two batches', 'INVALID_RECORD', { sent: (batch) => join(batch, batch) }],
  ['a batch and three bytes', 'accepted', { sent: (batch) => join(batch, [0, 0, 0]) }],
  [
    'a batch and most of another',
    'accepted',
    { sent: (batch) => join(batch, batch.subarray(0, -1)), moldau: 'INVALID_RECORD' },
  ],
];

const unreadable = (packed: (records: Uint8Array) => Uint8Array): Oddity => ({ packed, moldau: 'INVALID_RECORD' });
const halves = (codec: Codec) => (records: Uint8Array) =>
  join(pack(codec, records.subarray(0, 15)), pack(codec, records.subarray(15)));
const padded = (codec: Codec) => (records: Uint8Array) => join(pack(codec, records), [1, 2, 3]);
const SKIPPABLE = [0x50, 0x2a, 0x4d, 0x18, 1, 0, 0, 0, 9];
const zeros = (bytes: number): Oddity => second({ key: join(varint(bytes), new Uint8Array(bytes)) });

const OF_CODECS: readonly (readonly [Codec, string, Response, Oddity])[] = [
  ...(['gzip', 'snappy', 'lz4', 'zstd'] as const).flatMap((codec) => [
    [codec, 'records that are not compressed', CRASH, unreadable((records) => records)] as const,
    [codec, 'a stream that is cut', CRASH, unreadable((records) => pack(codec, records).subarray(0, -6))] as const,
    [codec, 'a key of 17 MiB of zeros', 'accepted', zeros(17 * MIB)] as const,
  ]),
  ['gzip', 'two members', 'accepted', { packed: halves('gzip') }],
  ['gzip', 'bytes after the stream', 'accepted', unreadable(padded('gzip'))],
  ['gzip', 'a wrong checksum', CRASH, unreadable((records) => join(pack('gzip', records)).fill(0, -8, -4))],
  ['snappy', 'two streams', 'accepted', { packed: halves('snappy') }],
  ['snappy', 'bytes after the stream', 'accepted', unreadable(padded('snappy'))],
  ['snappy', 'one block without a frame', 'accepted', { packed: (records) => pack('snappy', records).subarray(20) }],
  ['snappy', 'version 0', 'accepted', { packed: (records) => pack('snappy', records).fill(0, 8, 16) }],
  ['lz4', 'two frames', 'INVALID_RECORD', { packed: halves('lz4') }],
  ['lz4', 'bytes after the frame', 'accepted', { packed: padded('lz4') }],
  ['lz4', 'a skippable frame first', CRASH, unreadable((records) => join(SKIPPABLE, pack('lz4', records)))],
  ['lz4', 'linked blocks', CRASH, unreadable((records) => lz4Frame([0x40, 0x40], stored(records)))],
  ['lz4', 'a reserved bit', CRASH, unreadable((records) => lz4Frame([0x60, 0x41], stored(records)))],
  ['lz4', 'blocks of 4 MiB', 'accepted', { packed: (records) => lz4Frame([0x60, 0x70], stored(records)) }],
  [
    'lz4',
    'checksums of blocks',
    'accepted',
    { packed: (records) => lz4Frame([0x70, 0x40], join(stored(records), uint32(xxhash32(records)))) },
  ],
  [
    'lz4',
    'a wrong checksum of a block',
    CRASH,
    unreadable((records) => lz4Frame([0x70, 0x40], join(stored(records), uint32(1)))),
  ],
  ['lz4', 'a wrong checksum of the header', CRASH, unreadable((records) => pack('lz4', records).fill(0, 6, 7))],
  [
    'lz4',
    'an empty block first',
    'INVALID_RECORD',
    { packed: (records) => lz4Frame([0x60, 0x40], join(stored(new Uint8Array(0)), stored(records))) },
  ],
  [
    'lz4',
    'a block that ends with a match',
    CRASH,
    { ...unreadable(endingWithMatch), records: [{}, {}, { headers: join([2], sized('h'), sized('aaaaa')) }] },
  ],
  ['zstd', 'two frames', 'accepted', { packed: halves('zstd') }],
  ['zstd', 'bytes after the frame', CRASH, unreadable(padded('zstd'))],
  ['zstd', 'a skippable frame first', 'accepted', { packed: (records) => join(SKIPPABLE, pack('zstd', records)) }],
  [
    'zstd',
    'a wrong checksum',
    CRASH,
    unreadable((records) =>
      join(zstdCompressSync(records, { params: { [constants.ZSTD_c_checksumFlag]: 1 } })).fill(0, -4),
    ),
  ],
];

export const CORPUS: readonly CorpusCase[] = [
  ...OF_RECORDS.flatMap(([name, responses, oddity]) =>
    CODECS.map((codec) =>
      caseOf(codec, name, typeof responses === 'string' ? responses : responses[codec === undefined ? 0 : 1], oddity),
    ),
  ),
  ...OF_HEADERS.map((row) => caseOf(undefined, ...row)),
  ...OF_CODECS.map((row) => caseOf(...row)),
];

/** Returns the response for the only partition of a request. */
export function responseOf({ responses }: ResponseOf<typeof produce>): string {
  const { errorCode = -1, recordErrors = [] } = responses[0]?.partitionResponses[0] ?? {};
  if (errorCode === 0) return 'accepted';
  return `${errorCodeFromNumber(errorCode)} ${recordErrors.map(({ batchIndex }) => batchIndex)}`.trim();
}

function caseOf(codec: Codec | undefined, name: string, kafka: Response, oddity: Oddity): CorpusCase {
  const { topic = 'plain', moldau = kafka } = oddity;
  return { name: `${codec ?? 'none'}: ${name}`, topic, kafka, moldau, batch: (nowMs) => batchOf(codec, oddity, nowMs) };
}

export function batchOf(codec: Codec | undefined, oddity: Oddity, nowMs: number): Uint8Array {
  const usual = concatBytes((oddity.records ?? [{}, {}, {}]).map(recordOf));
  const plain = oddity.plain?.(usual) ?? usual;
  const batch = join(new Uint8Array(61), oddity.packed?.(plain) ?? pack(codec, plain));
  const view = new DataView(batch.buffer, batch.byteOffset);
  view.setInt32(8, batch.length - 12);
  view.setInt32(12, -1);
  view.setInt8(16, 2);
  view.setInt16(21, CODECS.indexOf(codec));
  view.setInt32(23, 2);
  view.setBigInt64(27, BigInt(nowMs));
  view.setBigInt64(35, BigInt(nowMs + 2));
  batch.fill(0xff, 43, 57);
  view.setInt32(57, 3);
  oddity.header?.(view);
  view.setUint32(17, pureChecksum.crc32c(batch.subarray(21)));
  return oddity.sent?.(batch) ?? batch;
}

function recordOf(parts: RecordParts, index: number): Uint8Array {
  const { attributes = [0], timestamp = varint(index), offset = varint(index), headers = [0] } = parts;
  const body = join(attributes, timestamp, offset, parts.key ?? sized('k'), parts.value ?? sized(`v${index}`), headers);
  return join(varint(body.length + (parts.sizeError ?? 0)), body);
}

function pack(codec: Codec | undefined, bytes: Uint8Array): Uint8Array {
  if (codec === undefined) return bytes;
  if (codec === 'gzip') return gzipSync(bytes);
  if (codec === 'zstd') return zstdCompressSync(bytes);
  return atOnce(codec === 'lz4' ? compressLz4(bytes, 1) : compressSnappy(bytes));
}

function lz4Frame(descriptor: Bytes, blocks: Uint8Array): Uint8Array {
  return join(uint32(0x184d_2204), descriptor, [(xxhash32(join(descriptor)) >>> 8) & 0xff], blocks, uint32(0));
}

/** For records whose last five bytes are equal. */
function endingWithMatch(records: Uint8Array): Uint8Array {
  const literals = records.subarray(0, -4);
  const block = join([0xf0, literals.length - 15], literals, [1, 0]);
  return lz4Frame([0x60, 0x40], join(uint32(block.length), block));
}

/** An uncompressed block of LZ4. */
function stored(bytes: Uint8Array): Uint8Array {
  return join(uint32(2 ** 31 + bytes.length), bytes);
}

function uint32(value: number): Bytes {
  return [0, 8, 16, 24].map((shift) => (value >>> shift) & 0xff);
}

export function sized(text: string): Uint8Array {
  return join(varint(text.length), utf8Encode(text));
}

export function varint(value: number | bigint): Bytes {
  const bytes: number[] = [];
  let rest = (BigInt(value) << 1n) ^ (BigInt(value) >> 63n);
  for (; rest >= 128n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return [...bytes, Number(rest)];
}

export function join(...parts: readonly Bytes[]): Uint8Array {
  return concatBytes(parts.map((part) => new Uint8Array(part)));
}
