import { expect, test } from 'vitest';
import { readUpTo } from '../src/bytes/read-up-to.ts';

test('bounded read: a stream of exactly the limit is joined', async () => {
  expect(await readUpTo([Uint8Array.of(1, 2), Uint8Array.of(3)], 3)).toEqual(Uint8Array.of(1, 2, 3));
});

test('bounded read: an endless stream is left at the first byte above the limit', async () => {
  let chunks = 0;
  function* endless(): Iterable<Uint8Array> {
    for (;;) yield Uint8Array.of(++chunks);
  }
  expect(await readUpTo(endless(), 3)).toBeUndefined();
  expect(chunks).toBe(4);
});
