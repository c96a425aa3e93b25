import { expect, test } from 'vitest';
import { diskSpace } from '../src/disk-space.ts';

test('disk space: blocks are counted in units of frsize, not bsize', () => {
  const shared = { bavail: 1_000, blocks: 5_000, bsize: 1_048_576, frsize: 4_096 };
  expect(diskSpace(shared)).toEqual({ freeBytes: 4_096_000, totalBytes: 20_480_000 });
});

test('disk space: bsize is used when Node does not report frsize', () => {
  expect(diskSpace({ bavail: 2, blocks: 3, bsize: 4_096 })).toEqual({ freeBytes: 8_192, totalBytes: 12_288 });
});
