import { describe, expect, test } from 'vitest';
import { checkGroup, type GroupEvent, type GroupViolationKind } from '../src/check-group.ts';
import type { ReadRecord } from '../src/check-history.ts';

const at = (offset: number, key: string, sequence: number): ReadRecord => ({
  partition: 0,
  offset: BigInt(offset),
  key,
  sequence,
});
const LOG = [at(0, 'a', 0), at(1, 'b', 0), at(2, 'a', 1)];
const assigned = (member: string): GroupEvent => ({ kind: 'assigned', member, partition: 0 });
const polled = (member: string, offset: number, record = LOG[offset]): GroupEvent => ({
  kind: 'polled',
  member,
  ...(record ?? at(offset, 'x', 0)),
});
const committed = (member: string, offset: number): GroupEvent => ({
  kind: 'committed',
  member,
  partition: 0,
  offset: BigInt(offset),
});

const ALL = [assigned('m'), polled('m', 0), polled('m', 1), polled('m', 2), committed('m', 3)];

describe('check group: valid histories', () => {
  test.each<[string, readonly GroupEvent[], number]>([
    ['one member reads all', ALL, 0],
    [
      'another member continues from the committed offset',
      [...ALL.slice(0, 2), committed('m', 1), assigned('n'), polled('n', 1), polled('n', 2)],
      0,
    ],
    ['uncommitted records are read again', [...ALL.slice(0, 4), assigned('n'), polled('n', 0), polled('n', 1)], 2],
    [
      'a member that gets the partition again starts from the committed offset',
      [...ALL.slice(0, 3), assigned('m'), polled('m', 1), polled('m', 2)],
      1,
    ],
    [
      'a commit confirmed after the partition has moved does not bind the new member',
      [assigned('m'), polled('m', 0), assigned('n'), committed('m', 1), polled('n', 0), polled('n', 1), polled('n', 2)],
      1,
    ],
  ])('%s', (_, events, repeated) => {
    expect(checkGroup(events, LOG)).toMatchObject({ violations: [], repeated });
  });
});

describe('check group: violations', () => {
  test.each<[string, readonly GroupEvent[], GroupViolationKind[]]>([
    ['a record that no member received', [assigned('m'), polled('m', 0), polled('m', 2)], ['unseen']],
    ['offsets that go back', [assigned('m'), polled('m', 1), polled('m', 0), polled('m', 2)], ['back']],
    ['an offset delivered twice', [...ALL, polled('m', 2)], ['back']],
    ['a partition that was not assigned to the member', [...ALL, polled('n', 2)], ['back']],
    ['a group that continues below its committed offset', [...ALL, assigned('n'), polled('n', 2)], ['rewound']],
    ['commits that go back', [...ALL, committed('m', 2)], ['rewound']],
    ['a record that is not in the log', [...ALL, polled('m', 3)], ['vanished']],
    [
      'a different record than the log has at this offset',
      [...ALL.slice(0, 3), polled('m', 2, at(2, 'b', 1)), assigned('n'), polled('n', 2)],
      ['vanished'],
    ],
  ])('%s', (_, events, kinds) => {
    expect(checkGroup(events, LOG).violations.map(({ kind }) => kind)).toEqual(kinds);
  });
});
