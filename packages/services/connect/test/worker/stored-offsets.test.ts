import { expect, test } from 'vitest';
import { commitMetadata, startOf } from '../../src/tasks/stored-offsets.ts';

const STORED = { topic: 't', partition: 0, offset: 5n, epoch: { topicId: 'id', leaderEpoch: 0 } };
const commit = (offset: bigint, metadata: string, leaderEpoch = 0) => ({ offset, metadata, leaderEpoch });

test.each([
  ['a crash before a commit', commit(3n, commitMetadata(3n)), 'stored'],
  ['a crash before the second commit', commit(0n, commitMetadata(0n), -1), 'stored'],
  ['a restore of the database', commit(7n, commitMetadata(7n)), 'stored'],
  ['a marker or a dead letter', commit(7n, commitMetadata(5n)), 'group'],
  ['a crash of an older worker', commit(3n, ''), 'stored'],
  ['a run of an older worker that stored none', commit(7n, ''), 'group'],
  ['a change by an operator', commit(3n, '', -1), 'outdated'],
  ['a reset', undefined, 'outdated'],
])('stored offsets: where a sink continues after %s', (_, given, expected) => {
  expect(startOf(STORED, given, { topicId: 'id', canForget: true })).toBe(expected);
});

test('stored offsets: one of another cluster does not count', () => {
  expect(startOf(STORED, commit(3n, commitMetadata(3n)), { topicId: 'mirror', canForget: true })).toBe('outdated');
});

test.each([
  ["the group's has expired", undefined, 'id', 'stored'],
  ['an operator has set one', commit(3n, '', -1), 'id', 'outdated'],
  ['the topic is new', undefined, 'new', 'outdated'],
])('stored offsets: whether one of an older worker counts if %s', (_, given, topicId, expected) => {
  expect(startOf({ ...STORED, outlastsGroup: true }, given, { topicId, canForget: true })).toBe(expected);
});

test('stored offsets: a sink that cannot forget them continues there after a reset', () => {
  expect(startOf(STORED, undefined, { topicId: 'id', canForget: false })).toBe('stored');
});
