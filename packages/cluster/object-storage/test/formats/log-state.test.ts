import { TierManifest, TierRoot } from '@moldau/proto';
import { expect, test } from 'vitest';
import { retriableEnds } from '../../src/uploads/tree/uploaded-producers.ts';

function bytesOf(...hex: string[]): Uint8Array {
  return Uint8Array.from(hex.join('').match(/\w\w/g) ?? [], (pair) => Number.parseInt(pair, 16));
}

test('formats of level 18: a partition manifest has its time with leaders and its purge offset', () => {
  expect(TierManifest.decode(bytesOf('2809 9801e807 a00102'))).toMatchObject({ end: 9, ledMs: 1000, purgeOffset: 2 });
});

test('formats of level 19: a partition manifest has its loss offset', () => {
  expect(TierManifest.decode(bytesOf('2809 a00103 a80102'))).toMatchObject({ purgeOffset: 3, lossOffset: 2 });
});

test('formats of level 18: a root has its producers, and marks the entries without timestamps', () => {
  const root = TierRoot.decode(
    bytesOf(
      '0a05 2009 60e807',
      '1a3b 0809 1237 0000000000000007 00000001',
      '0000000000000007 0000 00000000000003e8 01',
      '00000000 00000002 0000000000000005 0000000000000008',
    ),
  );
  expect(root).toMatchObject({ entries: [{ end: 9, untimedLedMs: 1000 }], producers: { end: 9 } });
  expect([...retriableEnds(root)]).toEqual([8]);
});
