import type { Message } from '@moldau/client';
import { expect, test } from 'vitest';
import { decodeMetadata, encodeMetadata } from '../../src/runtime/offset-metadata.ts';
import { SortedQueue } from '../../src/runtime/sorted-queue.ts';
import { BEFORE_ALL, comparePlaces, type Place, stampHeader, stampIn } from '../../src/task/place.ts';
import { type Draw, drawing } from './cases.ts';

const SOURCE = { name: 'through', isInternal: true };
const RECORD_COUNT = 120;

interface Sent {
  readonly place: Place;
  readonly message: Message;
}

/** Returns the log of three feeders that race. With `isHonest` false, floors promise too much, and some records have no place. */
function logOf(draw: Draw, isHonest: boolean): Sent[] {
  const times = [0, 0, 0];
  let offset = 0n;
  return Array.from({ length: RECORD_COUNT }, (_, index) => {
    const lane = draw(1 + draw(3));
    const place = { timeMs: (times[lane] ?? 0) + draw(4), lane, offset: index };
    times[lane] = place.timeMs;
    const floorMs = draw(3) > 0 ? -1 : isHonest ? Math.min(...times) : draw(100);
    const headers = !isHonest && draw(10) === 0 ? [] : [stampHeader(place, { floorMs, compactedMs: -1 })];
    offset += BigInt(1 + draw(2));
    const value = Uint8Array.of(index);
    return { place, message: { topic: 't', partition: 0, offset, timestamp: place.timeMs, key: null, value, headers } };
  });
}

/** Reads the log with random fetches, commits and crashes. Returns the numbers of the records with a committed effect. */
function readAll(log: readonly Sent[], draw: Draw, bytesMax: number): number[] {
  const end = (log.at(-1)?.message.offset ?? 0n) + 2n;
  const mark = { offset: end, bound: BEFORE_ALL, clearedAtMs: 1, compactedMs: -1 };
  let commit = { offset: 0n, metadata: '', taken: [] as number[] };
  let fetchAt = 0n;
  const seek = (offset: bigint): void => {
    fetchAt = offset;
  };
  const start = (): SortedQueue => {
    const { offset, metadata } = commit;
    seek(offset);
    return new SortedQueue(
      {
        source: SOURCE,
        topic: 't',
        partition: 0,
        offset,
        end,
        metadata,
        lane: 0,
        order: { aheadMs: 0, slackMs: 0 },
        wallMs: () => Infinity,
      },
      { seek, bytesMax },
    );
  };
  let [queue, taken] = [start(), [] as number[]];
  for (let step = 0; commit.offset < end; step++) {
    if (step > 100_000) throw new Error('the queue is stuck');
    const choice = draw(100);
    if (choice < 35) {
      const batch = log.flatMap(({ message }) => (message.offset >= fetchAt ? message : [])).slice(0, 1 + draw(30));
      fetchAt = (batch.at(-1)?.offset ?? end - 1n) + 1n;
      if (batch.length > 0) queue.push(batch, end, 0);
      queue.skipTo(() => fetchAt);
    } else if (choice < 80) {
      queue.follow(queue.cursor >= end ? mark : undefined);
      for (let count = draw(8); count > 0 && queue.head !== undefined; count--) {
        expect(queue.head.headers).toEqual([]);
        expect(queue.earliestMs()).toBeLessThanOrEqual(queue.head.timestamp);
        taken.push(queue.head.value?.[0] ?? -1);
        queue.shift();
      }
    } else if (choice < 97) {
      const { done } = queue;
      commit = { offset: queue.position, metadata: encodeMetadata({ ...decodeMetadata(''), done }), taken: [...taken] };
    } else [queue, taken] = [start(), [...commit.taken]];
  }
  return commit.taken;
}

test.each([1e9, 4_000])('sorted queue: each record comes once and in order, with crashes; %d bytes', (bytesMax) => {
  for (let seed = 1; seed <= 40; seed++) {
    const draw = drawing(seed);
    const log = logOf(draw, true);
    const expected = log.toSorted((left, right) => comparePlaces(left.place, right.place));
    expect(readAll(log, draw, bytesMax), `seed ${seed}`).toEqual(expected.map(({ place }) => place.offset));
  }
});

test.each([1e9, 4_000])('sorted queue: records that cannot be sorted come once too; %d bytes', (bytesMax) => {
  for (let seed = 1; seed <= 40; seed++) {
    const draw = drawing(seed);
    const log = logOf(draw, false);
    const taken = readAll(log, draw, bytesMax);
    expect(
      taken.toSorted((left, right) => left - right),
      `seed ${seed}`,
    ).toEqual([...log.keys()]);
    for (const lane of [0, 1, 2]) {
      const own = taken.filter((index) => stampIn(log[index]?.message.headers ?? [])?.lane === lane);
      expect(own, `seed ${seed}`).toEqual(own.toSorted((left, right) => left - right));
    }
  }
});

test('order: samples of the header and of the metadata', () => {
  const place = { timeMs: 1_800_000_000_000, lane: 2 ** 24 + 2, offset: 258 };
  const header = stampHeader(place, { floorMs: -1, compactedMs: 6 });
  expect(header.name).toBe('__streams.order');
  expect(Buffer.from(header.value ?? []).toString('hex')).toBe(
    '01a3185c5000000001000002000000000102000000000000000000000007',
  );
  expect(stampIn([header])).toEqual({ ...place, floorMs: -1, compactedMs: 6 });
  const text =
    'streamTimeMs=5 updated=3:1:2 next=5:1:9 sent.a1=5:1:8 done=4:0:7:30:41 compactedMs=2 settledMs=4 moldau.addresses=1';
  expect(decodeMetadata(text).done).toEqual({ through: { timeMs: 4, lane: 0, offset: 7, at: 30 }, end: 41 });
  expect(encodeMetadata(decodeMetadata(text))).toBe(text);
});
