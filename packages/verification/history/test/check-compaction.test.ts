import { describe, expect, test } from 'vitest';
import { type CompactionViolationKind, checkCompaction, type SentValue } from '../src/check-compaction.ts';
import type { ReadRecord } from '../src/check-history.ts';

/** A record of the one key, at the offset that equals its number. */
const value = (sequence: number, kind: 'acknowledged' | 'unknown' | 'refused' = 'acknowledged'): SentValue => ({
  key: 'a',
  sequence,
  outcome: kind === 'acknowledged' ? { kind, partition: 0, offset: BigInt(sequence) } : { kind },
  isTombstone: false,
});
const tombstone = (sequence: number, kind?: 'unknown'): SentValue => ({ ...value(sequence, kind), isTombstone: true });
const read = (...sequences: readonly number[]): ReadRecord[] =>
  sequences.map((sequence) => ({ partition: 0, offset: BigInt(sequence), key: 'a', sequence }));

const SENT = [value(0), value(1), value(2)];

describe('check compaction: valid logs', () => {
  test.each<[string, readonly SentValue[], readonly ReadRecord[]]>([
    ['nothing is compacted yet', SENT, read(0, 1, 2)],
    ['only the latest value remains', SENT, read(2)],
    ['some earlier values remain', SENT, read(1, 2)],
    ['a deleted key is gone', [...SENT, tombstone(3)], []],
    ['the tombstone of a deleted key remains', [...SENT, tombstone(3)], read(3)],
    ['a key has a new value after its deletion', [...SENT, tombstone(3), value(4)], read(4)],
    ['a value of unknown outcome replaced the latest one', [...SENT, value(3, 'unknown')], read(3)],
    ['a tombstone of unknown outcome removed all values', [...SENT, tombstone(3, 'unknown')], []],
  ])('%s', (_, sent, found) => {
    expect(checkCompaction(sent, found)).toMatchObject({ violations: [], keys: 1 });
  });
});

describe('check compaction: violations', () => {
  test.each<[string, readonly SentValue[], readonly ReadRecord[], CompactionViolationKind[]]>([
    ['the latest value is gone', SENT, read(0, 1), ['lost']],
    ['no value of the key remains', SENT, [], ['lost']],
    ['a deleted key is back', [...SENT, tombstone(3)], read(2), ['stale']],
    ['a rejected value is there', [...SENT, value(3, 'refused')], read(2, 3), ['phantom']],
    ['values are out of order', SENT, [...read(1), ...read(0), ...read(2)], ['disorder', 'disorder']],
    ['the latest value moved', SENT, [{ partition: 0, offset: 7n, key: 'a', sequence: 2 }], ['moved']],
  ])('%s', (_, sent, found, kinds) => {
    expect(checkCompaction(sent, found).violations.map(({ kind }) => kind)).toEqual(kinds);
  });
});
