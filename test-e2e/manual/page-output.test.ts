import { expect, test } from 'vitest';
import { outputDifference, type Varying } from './page-output.ts';

type Case = [what: string, page: string, printed: string, varying?: Varying];

const TABLE = 'TOPIC   LEADER  END\norders       1    4';

test.each<Case>([
  ['padding and empty lines', TABLE, 'TOPIC  LEADER  END\n\norders  1  4\n'],
  ['ids', 'njQ7LWVy3NdUGi0IJl7itw 98285d624632', '-jQ7LWVy3NdUGi0IJl7i_A 123456789012'],
  ['times', 'at 2026-12-30T11:28:36.602Z, 11:28:36', 'at 2027-01-02T03:04:05.006Z, 03:04:05'],
  ['durations and sizes', 'in 2.1 s, 0 B', 'in 900 ms, 1.5 KiB'],
  ['ports', 'kafka 127.0.0.1:9092', 'kafka 127.0.0.1:41234'],
  ['pids', 'pid 7\nNODE  PID\nbroker-1  7', 'pid 81\nNODE  PID\nbroker-1  81'],
  ['omitted lines', 'a\n...\nb\nc\n...', 'a\nb\nx\nb\nc'],
  ['the note of a slow response', 'a', 'no response yet from 127.0.0.1:1; waiting for up to 30s\na'],
  ['a declared column', TABLE, TABLE.replace('1', '2'), { columns: ['LEADER'] }],
  ['a declared column whose header is omitted', '...\norders  2  4', TABLE, { columns: ['LEADER'] }],
  ['a declared part', 'broker 1, broker 2', 'broker 3, broker 1', { parts: [/broker \d/] }],
  ['a declared line', 'a', 'retrying\na', { lines: [/^retrying/] }],
  ['a declared order', 'a\nb', 'b\na', { isAnyOrder: true }],
])('page output: tolerates %s', (_what, page, printed, varying) => {
  expect(outputDifference({ page, printed }, varying)).toBeUndefined();
});

test.each<Case>([
  ['another word', 'topic deleted', 'topic created'],
  ['another count', '4 records', '5 records'],
  ['another leader', TABLE, TABLE.replace('1', '2')],
  ['another offset beside a declared column', TABLE, TABLE.replace('4', '5'), { columns: ['LEADER'] }],
  ['another header of a declared column', TABLE, TABLE.replace('LEADER', 'OWNER'), { columns: ['OWNER'] }],
  ['another host', '127.0.0.1:9092', '127.0.0.2:9092'],
  ['another word as long as an id', 'min-insync-replicas-aw', 'max-insync-replicas-aw'],
  ['a count before a word that starts like a unit', '3 segments', '4 segments'],
  ['a missing line', 'a\nb', 'a'],
  ['a surplus line', 'a', 'a\nb'],
  ['a surplus line after omitted ones', '...\na', 'a\nb'],
  ['a missing line after omitted ones', 'a\n...\nb', 'b\na'],
  ['another order', 'a\nb', 'b\na'],
  ['a duplicate in any order', 'a\nb', 'b\na\na', { isAnyOrder: true }],
  ['a missing line in any order', 'a\na\n...', 'b\na', { isAnyOrder: true }],
  ['no output', 'a', ''],
])('page output: rejects %s', (_what, page, printed, varying) => {
  expect(outputDifference({ page, printed }, varying)).toMatch(/^the page (shows|does not show) "/);
});
