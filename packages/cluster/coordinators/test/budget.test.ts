import type { Logger } from '@moldau/base';
import { expect, test } from 'vitest';
import { IDLE_MS_MIN, longestIdle } from '../src/runtime/budget.ts';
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

test('budget: the longest idle transactional ids of all shards go', () => {
  const deleted: string[] = [];
  const shard = (...ages: number[]) => ({
    size: 5,
    fault: undefined,
    idle: () => ages.map((age) => ({ transactionalId: `id-${age}`, idleMs: IDLE_MS_MIN + age })),
    deleteIdle: (ids: readonly { readonly transactionalId: string }[]) => {
      deleted.push(...ids.map(({ transactionalId }) => transactionalId));
    },
  });
  const ignore = (): void => undefined;
  const logger: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore, child: () => logger };
  evictIds([shard(1, 3), shard(4, 2)], { settings: { ...TRANSACTION_SETTINGS_DEFAULT, idsMax: 9 }, logger });
  expect(deleted).toEqual(['id-3', 'id-4']);
});
