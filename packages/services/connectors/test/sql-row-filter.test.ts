import { crc32 } from 'node:zlib';
import { expect, test } from 'vitest';
import { RowFilter } from '../src/sql/source/row-filter.ts';

test('row filter: it denies no member, and takes fewer than one in a hundred other rows for one', () => {
  const rowCount = 100_000;
  const filter = new RowFilter({ rowCount, bytesMax: 2 * rowCount });
  const hashes = (first: number): number[] => Array.from({ length: rowCount }, (_, at) => crc32(`${first + 2 * at}`));
  for (const hash of hashes(0)) filter.add(hash);
  expect(hashes(0).some((hash) => filter.lacks(hash))).toBe(false);
  expect(hashes(1).filter((hash) => !filter.lacks(hash)).length).toBeLessThan(rowCount / 100);
});
