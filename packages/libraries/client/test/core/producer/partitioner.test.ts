import { utf8Encode } from '@moldau/base';
import { murmur2 } from '@moldau/records';
import { SimRandom } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';
import { StickyPartition } from '../../../src/core/producer/partitioner.ts';
import { partitionOfKey } from '../../../src/index.ts';

describe('partitioner', () => {
  // Test vectors of Kafka's own clients (signed 32 bits).
  test.each([
    ['21', -973932308],
    ['foobar', -790332482],
    ['a-little-bit-long-string', -985981536],
    ['a-little-bit-longer-string', -1486304829],
    ['lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8', -58897971],
    ['abc', 479470107],
  ])('murmur2 of %j is %i', (text, hash) => {
    expect(murmur2(utf8Encode(text)) | 0).toBe(hash);
  });

  test('a key always has the same partition, and the sign bit is dropped, not folded', () => {
    expect(partitionOfKey(utf8Encode('21'), 1000)).toBe((-973932308 & 0x7fffffff) % 1000);
    expect(partitionOfKey(utf8Encode('21'), 1000)).toBe(partitionOfKey(utf8Encode('21'), 1000));
  });

  test('only the bytes of the key are hashed if it is a view of a larger buffer', () => {
    const around = utf8Encode('__foobar__');
    expect(murmur2(around.subarray(2, 8))).toBe(murmur2(utf8Encode('foobar')));
  });

  test('records without a key use one partition that has a leader until its batch is closed', () => {
    const sticky = new StickyPartition(new SimRandom(1));
    const first = sticky.choose(6, () => [2, 4]);
    expect([2, 4]).toContain(first);
    expect(sticky.choose(6, () => [0, 1, 3, 5])).toBe(first);
    sticky.batchClosed((first + 1) % 6);
    expect(sticky.choose(6, () => [0])).toBe(first);
    sticky.batchClosed(first);
    expect(sticky.choose(6, () => [5])).toBe(5);
  });

  test('a record gets a partition even if none has a leader', () => {
    const sticky = new StickyPartition(new SimRandom(2));
    expect([0, 1, 2]).toContain(sticky.choose(3, () => []));
  });
});
