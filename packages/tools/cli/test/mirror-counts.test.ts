import type { RecoveryPoint } from '@moldau/mirror';
import { expect, test } from 'vitest';
import { missingText, POINTS, pointRow } from '../src/commands/mirror/recovery-points.ts';

const WHOLE: RecoveryPoint = {
  topic: 't',
  partition: 0,
  hasCopy: true,
  endOffset: 5,
  missingRecords: 0,
  isExact: true,
  earlierOffsets: 0,
  completeMs: null,
  abortedTransactions: 0,
};
const OPEN = { isExact: false, unknown: 'why' };

test.each([
  [{}, '0 records missing', '0', 0],
  [{ missingRecords: 2 }, '2 offsets missing', '2', 2],
  [{ ...OPEN, missingRecords: 2 }, 'at least 2 offsets missing (t/1: why)', '2+', 2],
  [{ ...OPEN, topic: 's*', partition: -1 }, 'it is unknown how many records are missing (s*: why)', 'unknown', null],
  [{ hasCopy: false, missingRecords: 1 }, '1 offset missing; 1 partition without a copy', '1', 1],
  [{ earlierOffsets: 90 }, '0 offsets missing; 90 earlier offsets only in the source', '0', 0],
  [{ abortedTransactions: 2 }, '0 offsets missing; open transactions are aborted in 1 partition', '0', 0],
])('mirror counts: %j is "%s"', (change, text, cell, json) => {
  const point = { ...WHOLE, partition: 1, ...change };
  const row = pointRow(point);
  const column = POINTS.find(({ header }) => header === 'MISSING');
  expect([missingText([WHOLE, point]), column?.value(row), row.missingRecords]).toEqual([text, cell, json]);
});
