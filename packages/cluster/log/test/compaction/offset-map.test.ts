import { utf8Encode } from '@moldau/base';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { KeyDigest } from '../../src/compaction/key-digest.ts';
import { OffsetMap } from '../../src/compaction/offset-map.ts';

const upTo = (length: number): Uint8Array => Uint8Array.from({ length }, (_, index) => index);

/** Vectors of the reference implementation: secret and key are 00 01 02 and so on. */
test.each([
  [0, 'a3817f04ba25a8e66df67214c7550293'],
  [1, 'da87c1d86b99af44347659119b22fc45'],
  [7, 'a1f1ebbed8dbc153c0b84aa61ff08239'],
  [8, '3b62a9ba6258f5610f83e264f31497b4'],
  [15, '5493e99933b0a8117e08ec0f97cfc3d9'],
  [63, '5150d1772f50834a503e069a973fbd7c'],
])('key digest: SipHash-2-4 of %i bytes', (length, expected) => {
  const digest = new KeyDigest(upTo(16));
  digest.update(upTo(length));
  const [high0 = 0, low0 = 0, high1 = 0, low1 = 0] = digest.words;
  const bytes = new DataView(new ArrayBuffer(16));
  for (const [index, word] of [low0, high0, low1, high1].entries()) bytes.setInt32(index * 4, word, true);
  expect(Buffer.from(bytes.buffer).toString('hex')).toBe(expected);
});

test('offset map: has the last offset of each key, and rejects new keys when it is full', () => {
  const map = new OffsetMap(KeyDigest.random(new SimRandom('map')), { bytesMax: 24 * 1_000, keysMax: 1e9 });
  const model = new Map<string, number>();
  let rejected = 0;
  for (let offset = 0; offset < 5_000; offset++) {
    const key = `key-${(offset * 7919) % 900}`;
    const isPut = map.put(utf8Encode(key), offset);
    expect(isPut).toBe(model.has(key) || model.size < 750);
    if (isPut) model.set(key, offset);
    else rejected++;
  }
  expect([map.size, map.utilization, rejected > 0]).toEqual([750, 1, true]);
  for (let key = 0; key < 900; key++)
    expect(map.lastOffset(utf8Encode(`key-${key}`))).toBe(model.get(`key-${key}`) ?? -1);
});

test('offset map: a small range needs little memory and has room for all of its keys', () => {
  const map = new OffsetMap(KeyDigest.random(new SimRandom('small')), { bytesMax: 2 ** 30, keysMax: 3 });
  for (const key of ['a', 'b', 'c']) expect(map.put(utf8Encode(key), 0)).toBe(true);
  expect(map.utilization).toBeLessThanOrEqual(1);
  expect(map.lastOffset(utf8Encode('a'))).toBe(0);
});
