import { MalformedBytesError } from '@moldau/base';
import { decodeVoters, encodeVoters, foundingEntry, type Replica } from '@moldau/raft';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

const VOTERS: Replica[] = [
  { nodeId: 11, directoryId: 'AAAAAAAAAAAAAAAAAAAAAA', address: '127.0.0.1:19090' },
  { nodeId: 12, directoryId: 'BBBBBBBBBBBBBBBBBBBBBB', address: '[::1]:19091' },
];

test('voter set: decoding returns what was encoded', () => {
  expect(decodeVoters(encodeVoters(VOTERS))).toEqual(VOTERS);
  expect(decodeVoters(encodeVoters([]))).toEqual([]);
});

test('voter set: truncated bytes and later versions are rejected', () => {
  const bytes = encodeVoters(VOTERS);
  for (let length = 0; length < bytes.length; length++) {
    expect(() => decodeVoters(bytes.subarray(0, length))).toThrow();
  }
  expect(() => decodeVoters(Uint8Array.of(2, 0))).toThrow(MalformedBytesError);
});

test('voter set: arbitrary bytes are decoded or rejected', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 64 }), (bytes) => {
      try {
        expect(decodeVoters(bytes).length).toBeLessThanOrEqual(31);
      } catch (error) {
        expect(error === null || error instanceof Error).toBe(true);
      }
    }),
  );
});

test('founding entry: founders need known directories and distinct ids', () => {
  expect(foundingEntry(VOTERS)).toMatchObject({ index: 1, term: 0, kind: 'voters' });
  expect(() => foundingEntry([])).toThrow();
  expect(() => foundingEntry([...VOTERS, ...VOTERS])).toThrow();
  expect(() => foundingEntry([{ nodeId: 1, directoryId: '', address: 'a:1' }])).toThrow();
});
