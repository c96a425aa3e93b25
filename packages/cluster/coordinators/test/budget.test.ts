import type { Logger } from '@moldau/base';
import { EMPTY_IMAGE, HEAP_PERCENTS } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { evictGroups } from '../src/groups/group-budget.ts';
import { GroupCounters } from '../src/groups/group-counters.ts';
import { GroupOffsets } from '../src/groups/group-offsets.ts';
import { GROUP_SETTINGS_DEFAULT } from '../src/groups/group-settings.ts';
import type { OffsetEntry } from '../src/groups/records.ts';
import { Budget, IDLE_MS_MIN, longestIdle } from '../src/runtime/budget.ts';
import { evictIds } from '../src/transactions/transaction-budget.ts';
import { TRANSACTION_SETTINGS_DEFAULT } from '../src/transactions/transaction-settings.ts';

const ENTRIES = [
  { name: 'b', idleMs: IDLE_MS_MIN + 1, bytes: 10 },
  { name: 'recent', idleMs: IDLE_MS_MIN - 1, bytes: 1000 },
  { name: 'a', idleMs: IDLE_MS_MIN + 2, bytes: 10 },
  { name: 'c', idleMs: IDLE_MS_MIN, bytes: 10 },
];

test.each([
  { count: 0, bytes: -5, going: '' },
  { count: 1, bytes: -5, going: 'a' },
  { count: -3, bytes: 11, going: 'ab' },
  { count: 2, bytes: 1, going: 'ab' },
  { count: 9, bytes: 500, going: 'abc' },
])('budget: an excess of $count entries and $bytes bytes deletes "$going"', ({ going, ...excess }) => {
  expect(longestIdle(ENTRIES, excess).map(({ name }) => name)).toEqual([...going]);
});

const ignore = (): void => undefined;
const logger: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore, child: () => logger };
const clock = { nowMs: () => 0, wallMs: () => 0 };

function budgetOf(kind: 'offsets' | 'groups' | 'transactional ids', usedBytes: number): Budget {
  const heapBytes = Math.ceil((100 * (kind === 'offsets' ? 2000 : 1000)) / HEAP_PERCENTS.broker[kind]);
  return new Budget({ clock, logger }, { kind, heapBytes, usedBytes: () => usedBytes });
}

test.each([
  { limit: 'number', idsMax: 9, usedBytes: 0 },
  { limit: 'bytes', idsMax: 100, usedBytes: 1100 },
])('budget: the longest idle transactional ids of all shards go, by $limit', ({ idsMax, usedBytes }) => {
  const deleted: string[] = [];
  const shard = (...ages: number[]) => ({
    size: 5,
    fault: undefined,
    idle: () => ages.map((age) => ({ transactionalId: `id-${age}`, idleMs: IDLE_MS_MIN + age })),
    deleteIdle: (ids: readonly { readonly transactionalId: string }[]) => {
      deleted.push(...ids.map(({ transactionalId }) => transactionalId));
    },
  });
  const budget = budgetOf('transactional ids', usedBytes);
  evictIds([shard(1, 3), shard(4, 2)], { settings: { ...TRANSACTION_SETTINGS_DEFAULT, idsMax }, budget, logger });
  expect(deleted).toEqual(['id-3', 'id-4']);
});

function entry(metadata: string): OffsetEntry {
  return { offset: 1, leaderEpoch: 0, metadata, committedMs: 0, expiresMs: undefined, topicId: '' };
}

const PLACE = { topic: 't', partition: 0 };

test.each([
  { metadata: '', groupBytes: 900, causes: [] },
  {
    metadata: 'x'.repeat(150),
    groupBytes: 0,
    causes: ['old: its coordinator had more offsets than 1800 bytes of its heap hold'],
  },
  { metadata: '', groupBytes: 1000, causes: ['old: its coordinator had more than 2 groups'] },
])('budget: idle groups go before a share of the heap is full: $causes', ({ metadata, groupBytes, causes }) => {
  const ids = ['recent', 'idle', 'old'];
  const offsets = new Map(ids.map((id) => [id, new GroupOffsets()]));
  for (const each of offsets.values()) each.apply(PLACE, entry(metadata), 0);
  const idleMs = (id: string): number => ids.indexOf(id) * IDLE_MS_MIN;
  const shard = { size: 3, fault: undefined, offsets, idleMs, evict: (_: string, deleted: () => void) => deleted() };
  const told: string[] = [];
  const context: Parameters<typeof evictGroups>[1] = {
    settings: GROUP_SETTINGS_DEFAULT,
    budgets: { offsets: budgetOf('offsets', 0), groups: budgetOf('groups', groupBytes) },
    counters: new GroupCounters(),
    events: { rebalanced: ignore, evicted: (id, { cause }) => told.push(`${id}: ${cause}`) },
    logger,
  };
  evictGroups([shard], context, EMPTY_IMAGE);
  expect(told).toEqual(causes);
});

test.each([
  ['commit', 406],
  ['abort', 402],
] as const)('budget: the offset of a transaction counts beside the old one until its %s', (outcome, bytes) => {
  const offsets = new GroupOffsets();
  offsets.apply(PLACE, entry('a'), 0);
  offsets.appendPending(PLACE, 7);
  offsets.applyPending(PLACE, 7, entry('abc'), 1);
  expect(offsets.bytes).toBe(808);
  offsets.endTransaction(7, outcome);
  expect(offsets.bytes).toBe(bytes);
  offsets.append(PLACE, null);
  offsets.apply(PLACE, null, 3);
  expect([offsets.bytes, offsets.size]).toEqual([0, 0]);
});
