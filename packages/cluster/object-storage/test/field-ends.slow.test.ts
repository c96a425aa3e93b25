// Sends the ends of each field of a batch through all steps that follow its acceptance.
import { errorCodeFromNumber, present, pureChecksum, utf8Decode, utf8Encode } from '@moldau/base';
import { join, type RecordParts, rawBatchOf, sized, varint } from '@moldau/broker/test-support';
import { ApiService, AppendMirroredRequest, MirrorApiService } from '@moldau/proto';
import { assignBatch, BatchBuilder, type Codec, emptiedBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { ForkWorld } from './backups/forks/fork-world.ts';

const SAFE = 2n ** 53n - 1n;
const INT64 = 2n ** 63n - 1n;
const YEAR_1965 = -157_766_400_000n;
const CODECS = [undefined, 'gzip', 'snappy', 'lz4', 'zstd'] as const;
const NULL = varint(-1);

/** A batch of three records: a value that is deleted later, a value that stays, and a tombstone. */
interface End {
  readonly name: string;
  /** Default: the present. */
  readonly base?: bigint;
  /** Of the first two records. */
  readonly delta?: bigint;
  readonly codec?: Codec | undefined;
  /** Other fields of the first two records. */
  readonly parts?: RecordParts;
  readonly header?: (view: DataView) => void;
  /** `unchecked`: only a broker that does not read the records accepts it. `mirrored`: only a mirror does. */
  readonly accepted?: 'never' | 'unchecked' | 'mirrored';
  /** The timestamps are too far from the present for a delete horizon. */
  readonly keepsTombstone?: boolean;
}

const producer = (id: bigint, epoch: number, sequence: number) => (view: DataView) => {
  view.setBigInt64(43, id);
  view.setInt16(51, epoch);
  view.setInt32(53, sequence);
};

const ENDS: readonly End[] = [
  { name: 'the present' },
  ...CODECS.map((codec) => ({ name: `1965 with ${codec}`, base: YEAR_1965, codec })),
  { name: '-2', base: -2n },
  { name: 'none', base: -1n },
  { name: '0', base: 0n },
  { name: 'seconds', base: 1_700_000_000n },
  { name: 'a delta back to 1900', delta: -4_000_000_000_000n },
  { name: 'null header value', parts: { headers: join(varint(1), sized(''), NULL) } },
  { name: 'header name that is not UTF-8', parts: { headers: join(varint(1), varint(2), [0xff, 0xc0], sized('')) } },
  { name: 'many headers', parts: { headers: join(varint(1000), new Uint8Array(2000)) } },
  { name: 'empty value', parts: { value: sized('') } },
  { name: 'large value', parts: { value: sized('v'.repeat(100_000)) }, codec: 'zstd' },
  { name: 'large key '.padEnd(5000, 'k') },
  { name: 'attributes of a record', parts: { attributes: [0xff] } },
  { name: 'unused attributes', header: (view) => view.setUint16(21, 0xff80) },
  { name: 'a delete horizon from the producer', base: 0n, header: (view) => view.setInt16(21, 1 << 6) },
  { name: 'lowest producer', header: producer(0n, 0, 0) },
  { name: 'highest epoch', header: producer(1n, 2 ** 15 - 1, 0) },
  { name: 'producer id beyond 53 bits', header: producer(INT64, 0, 0), accepted: 'mirrored' },
  { name: 'negative epoch', header: producer(2n, -1, 0), accepted: 'mirrored' },
  { name: 'negative sequence', header: producer(3n, 0, -(2 ** 31)), accepted: 'mirrored' },
  { name: 'lowest producer id', header: producer(-INT64 - 1n, 0, 0) },
  { name: 'transaction without a producer', header: (view) => view.setInt16(21, 1 << 4), accepted: 'mirrored' },
  { name: 'highest count', header: (view) => view.setInt32(57, 2 ** 31 - 1), accepted: 'never' },
  { name: 'highest offset delta', header: (view) => view.setInt32(23, 2 ** 31 - 1), accepted: 'never' },
  { name: 'near the lowest safe time', base: -SAFE + 2n ** 42n, keepsTombstone: true },
  { name: 'the year 3000', base: 32_503_680_000_000n },
  { name: 'microseconds', base: 1_700_000_000_000_000n, codec: 'lz4' },
  { name: 'highest delta', base: 0n, delta: 2n ** 52n - 1n },
  { name: 'lowest delta', base: 0n, delta: -(2n ** 52n), keepsTombstone: true },
  { name: '2^52', base: 2n ** 52n, codec: 'gzip' },
  { name: 'highest safe time', base: SAFE, keepsTombstone: true },
  { name: 'nanoseconds', base: 1_700_000_000_000_000_000n, accepted: 'mirrored', keepsTombstone: true },
  { name: 'lowest int64', base: -INT64 - 1n, accepted: 'mirrored', keepsTombstone: true },
  { name: 'highest int64', base: INT64, accepted: 'mirrored', keepsTombstone: true },
  { name: 'sum beyond 53 bits', base: SAFE, delta: 2n ** 51n, accepted: 'unchecked', keepsTombstone: true },
  { name: 'delta of int64', base: 0n, delta: INT64, codec: 'gzip', accepted: 'unchecked', keepsTombstone: true },
  { name: 'delta of -int64', base: 0n, delta: -INT64, accepted: 'unchecked', keepsTombstone: true },
];

const KEEPING = { 'retention.ms': '-1', 'segment.bytes': '1000', 'message.timestamp.after.max.ms': `${INT64}` };
const COMPACTED = { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0', 'delete.retention.ms': '1000' };

/** How batches arrive: from a producer, with or without a check of their records, or from a mirror. */
type Way = 'checked' | 'unchecked' | 'mirrored';

interface Row {
  readonly offset: bigint;
  readonly key: string;
  readonly timestamp: number;
}

const bounded = (time: bigint): bigint => (time > SAFE ? SAFE : time < -SAFE ? -SAFE : time);

class EndsWorld extends ForkWorld {
  /** Returns the rows of the accepted batches. */
  async send(way: Way): Promise<Row[]> {
    const sender = this.producer(this.leaderId);
    const rows: Row[] = [];
    for (const { name, base = BigInt(this.nowMs), delta = 0n, codec, parts, header, accepted } of ENDS) {
      if (way === 'mirrored' && accepted === 'never') continue;
      const keys = ['deleted', 'kept', 'tombstone'].map((role) => `${role} ${name}`);
      const times = [base + delta, base + delta, base];
      const records = keys.map((key, index) => ({
        key: sized(key),
        ...(index < 2 ? { timestamp: varint(delta), ...parts } : { timestamp: varint(0), value: NULL }),
      }));
      const stamp = (view: DataView): void => {
        view.setBigInt64(0, way === 'mirrored' ? BigInt(rows.length) : 0n);
        view.setBigInt64(27, base);
        view.setBigInt64(35, delta > 0n ? bounded(base + delta) : base);
        header?.(view);
      };
      const batch = rawBatchOf(codec, { records, header: stamp }, 0);
      const { errorCode } = await (way === 'mirrored'
        ? this.mirror(batch, rows.length)
        : sender.answer(sender.send(this.topicId, batch)));
      const isRejected = way !== 'mirrored' && accepted !== undefined && accepted !== way;
      const code = errorCode === 0 ? 'accepted' : errorCodeFromNumber(errorCode);
      expect(code, name).toMatch(isRejected ? /^INVALID_(RECORD|TIMESTAMP)$/ : /^accepted$/);
      if (isRejected) continue;
      for (const [index, key] of keys.entries())
        rows.push({ offset: BigInt(rows.length), key, timestamp: Number(times[index]) });
    }
    sender.close();
    return rows;
  }

  mirror(records: Uint8Array, expectedEnd: number) {
    const at = { topicId: this.topicId, partition: 0 };
    return this.call(
      MirrorApiService.appendMirrored,
      AppendMirroredRequest.create({ ...at, expectedEnd, records, logStartOffset: 0 }),
    );
  }

  async promote(): Promise<void> {
    await this.configure({ 'mirror.state': 'stopped' });
    await this.run(100);
    const at = { topicId: this.topicId, partition: 0 };
    expect(await this.call(MirrorApiService.promoteMirrored, at)).toMatchObject({ errorCode: 0 });
    await this.configure({ 'mirror.state': 'none' });
  }

  rows(topic = 't'): Promise<Row[]> {
    const read = async (): Promise<Row[]> => {
      await using consumer = this.user.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end' });
      const rows: Row[] = [];
      for await (const { offset, key, timestamp } of consumer)
        rows.push({ offset, key: utf8Decode(present(key ?? undefined, 'a key')), timestamp });
      return rows;
    };
    return this.settle(read());
  }

  /** Compares a lookup of each time, and of the highest one, with a search of the rows. */
  async expectLookups(rows: readonly Row[]): Promise<void> {
    const timeOf = ({ timestamp }: Row): number => Math.min(timestamp, Number(SAFE));
    const times = [...new Set(rows.map(timeOf))].filter((time) => time >= 0);
    for (const timestamp of [...times, -3]) {
      const items = [{ topicId: this.topicId, partition: 0, leaderEpoch: -1, timestamp }];
      const { results } = await this.call(ApiService.listOffsets, { items, readCommitted: false });
      const fromMs = timestamp < 0 ? Math.max(...times) : timestamp;
      const first = present(
        rows.find((row) => timeOf(row) >= fromMs),
        'a row',
      );
      expect(results[0], `${timestamp}`).toMatchObject({ offset: Number(first.offset), timestamp: timeOf(first) });
    }
  }

  /** Lets several compactions pass, each after the time of a tombstone. */
  async compact(): Promise<void> {
    for (let round = 0; round < 4; round++) {
      for (const _ of [0, 1]) await this.write([`filler=${'v'.repeat(1000)}`]);
      await this.run(5000);
    }
  }
}

async function worldOf(place: 'disk' | 'bucket', way: Way): Promise<EndsWorld> {
  const world = new EndsWorld(place, { extentBytes: 5000 });
  await world.begin({
    ...KEEPING,
    'batch.validation.enable': `${way === 'checked'}`,
    ...(way === 'mirrored' && { 'mirror.state': 'mirroring' }),
  });
  world.controller.setClusterConfig('log.cleaner.backoff.ms', '500');
  // The cleaners have begun to wait for the default time.
  await world.run(15_000);
  if (place === 'disk') return world;
  await world.configure({ 'remote.storage.enable': 'true', 'local.retention.bytes': '0' });
  await world.uploaded();
  return world;
}

describe.each([
  ['disk', 'checked'],
  ['disk', 'unchecked'],
  ['disk', 'mirrored'],
  ['bucket', 'checked'],
  ['bucket', 'unchecked'],
  ['bucket', 'mirrored'],
] as const)('ends of fields: on the %s, %s', (place, way) => {
  test('they are read, found by time, forked, compacted and deleted', async () => {
    const world = await worldOf(place, way);
    const rows = await world.send(way);
    if (way === 'mirrored') {
      await world.promote();
      await world.restart(2);
    }
    await world.expectLookups(rows);
    await (place === 'bucket' ? world.evicted() : world.run(1000));
    await world.moveLeader(2);
    expect(await world.rows()).toEqual(rows);
    await world.expectLookups(rows);
    if (place === 'bucket') {
      const timeMs = world.nowMs;
      await world.fork({ timeMs, configs: { 'segment.bytes': '4096' } });
      const end = rows.findIndex(({ timestamp }) => timestamp > timeMs);
      expect(await world.rows('f')).toEqual(rows.slice(0, end));
    }

    await world.configure(COMPACTED);
    await world.write(rows.flatMap(({ key }) => (key.startsWith('deleted') ? key : [])));
    await world.compact();
    const lasting = ENDS.flatMap(({ name, keepsTombstone }) => (keepsTombstone ? `tombstone ${name}` : []));
    const left = await world.rows();
    expect(left.filter(({ key }) => key !== 'filler')).toEqual(
      rows.filter(({ key }) => key.startsWith('kept') || lasting.includes(key)),
    );
    await world.expectLookups(left);

    await world.configure({ 'cleanup.policy': 'delete', 'retention.ms': '1000' });
    await world.run(20_000);
    expect(await world.rows()).toEqual([]);
  });
});

test.each(['disk', 'bucket'] as const)(
  'ends of fields: tombstones stay after a batch that cannot be read, on the %s',
  async (place) => {
    const world = await worldOf(place, 'unchecked');
    await world.write(['before=1', 'before']);
    const sender = world.producer(world.leaderId);
    const broken = rawBatchOf(undefined, { records: [{}, {}, { sizeError: 5 }] }, world.nowMs);
    expect((await sender.answer(sender.send(world.topicId, broken))).errorCode).toBe(0);
    await world.write(['k']);
    await world.configure(COMPACTED);
    await world.compact();
    const keys = async (): Promise<string[]> => {
      const assignments = [{ topic: 't', from: 'earliest' }] as const;
      await using consumer = world.user.consumer({ assignments, until: 'end', onBadRecord: 'skip' });
      const found: string[] = [];
      for await (const { key } of consumer) found.push(utf8Decode(key ?? new Uint8Array()));
      return found.filter((key) => key !== 'filler');
    };
    expect(await world.settle(keys())).toEqual(['k']);
  },
);

test.each(['disk', 'bucket'] as const)(
  'ends of fields: empty batches are mirrored, and an unknown control record ends no transaction, on the %s',
  async (place) => {
    const world = await worldOf(place, 'mirrored');
    const ann = { producerId: 7, producerEpoch: 0, baseSequence: 0 };
    const batchOf = (key: Uint8Array, control: boolean): Uint8Array => {
      const builder = new BatchBuilder({ producer: ann, transactional: true, control });
      builder.append({ key, value: new Uint8Array(6), headers: [] }, world.nowMs);
      return builder.finish(pureChecksum);
    };
    const data = (key: string): Uint8Array => batchOf(utf8Encode(key), false);
    const control = (type: number): Uint8Array => batchOf(Uint8Array.of(0, 0, 0, type), true);
    const [abort, commit, unknown] = [0, 1, 99];
    const batches = [
      ...[data('aborted'), control(unknown), data('also aborted'), control(abort)],
      ...[emptiedBatch(data('gone'), pureChecksum), data('kept'), control(unknown), control(commit)],
      emptiedBatch(control(commit), pureChecksum),
      ...[data('aborted later'), control(abort)],
    ];
    for (const [baseOffset, batch] of batches.entries()) {
      assignBatch(batch, 0, { baseOffset, leaderEpoch: 0 });
      expect(await world.mirror(batch, baseOffset)).toMatchObject({ errorCode: 0 });
    }
    const keys = async (): Promise<string[]> =>
      (await world.rows()).flatMap(({ key }) => (key === 'filler' ? [] : key));
    expect(await keys()).toEqual(['kept']);
    await world.promote();
    await world.configure(COMPACTED);
    await world.compact();
    await world.restart(2);
    await world.moveLeader(2);
    expect(await keys()).toEqual(['kept']);
  },
);
