import { expect, test } from 'vitest';
import { UnreadInserts } from '../src/outbox/unread-inserts.ts';

/** Each letter is an insert. A capital one was made after the start of the task. */
function lostOf(unread: UnreadInserts, letters: string, found = ''): string {
  const inserts = [...letters].map((id) => ({ id, position: id, txId: 1, isFresh: id < 'a' }));
  const gaps = unread.read(inserts, new Set(found));
  return gaps.map(({ what }) => /position (.)/.exec(what)?.[1]).join('');
}

test.each([
  ['rows that an earlier task has published are no gap', 'b', 'abc', 'c', ''],
  ['a row behind them is a gap', 'b', 'abc', '', 'c'],
  ['all rows behind a checkpoint are unread, and neighbours are one gap', '', 'abcd', 'c', 'ad'],
  ['a gap ends at the start of the task', '', 'abCD', '', 'aCD'],
  ['with an offset of 0.3.0, only rows after the start are known to be unread', undefined, 'abC', '', 'C'],
])('unread inserts: %s', (_, lastRead, letters, found, lost) => {
  expect(lostOf(new UnreadInserts('t', lastRead), letters, found)).toBe(lost);
});

test('unread inserts: a task keeps the mark of an earlier one until it has passed it', () => {
  const unread = new UnreadInserts('t', 'b');
  lostOf(unread, 'a');
  expect([unread.noteCheckpoint(), unread.lastRead]).toEqual([false, 'b']);
  lostOf(unread, 'bc', 'c');
  expect([unread.lastRead, unread.noteCheckpoint(), unread.lastRead]).toEqual(['c', true, '']);
});
