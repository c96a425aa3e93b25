import { crc32c, pureChecksum } from '@moldau/base';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { foldedChecksum } from '../src/folded-checksum.ts';

const BYTES = Uint8Array.from({ length: 200_000 }, (_, index) => crc32c(Uint8Array.of(index, index >> 8, index >> 16)));
const REST_BYTES = 209 * 16;

test('folded checksum: it equals the plain one for any range and any previous checksum', async () => {
  const folded = foldedChecksum(pureChecksum);
  const nearWindowEnd = fc
    .tuple(fc.integer({ min: 1, max: 4 }), fc.integer({ min: -33, max: 33 }))
    .map(([windows, more]) => REST_BYTES + windows * 16 * 1024 + more);
  const lengths = fc.oneof(nearWindowEnd, fc.nat(20_000), fc.nat(199_000));
  await fc.assert(
    fc.property(fc.nat(1000), lengths, fc.nat(2 ** 32 - 1), (start, length, previous) => {
      const bytes = BYTES.subarray(start, start + length);
      expect(folded.crc32c(bytes, previous)).toBe(crc32c(bytes, previous));
    }),
    { numRuns: 500 },
  );
});

test('folded checksum: the plain one reads only the rest of a large input', () => {
  const plain = { crc32c: vi.fn(crc32c) };
  expect(foldedChecksum(plain).crc32c(BYTES)).toBe(crc32c(BYTES));
  expect(plain.crc32c.mock.calls.map(([bytes]) => bytes.length)).toEqual([REST_BYTES]);
});

test('folded checksum: without WebAssembly it is the plain one', () => {
  vi.stubGlobal('WebAssembly', undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(foldedChecksum(pureChecksum)).toBe(pureChecksum);
});
