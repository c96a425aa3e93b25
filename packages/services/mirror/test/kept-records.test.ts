import type { ConfigValue } from '@moldau/client';
import { configProblem, FAILOVER_POINT_CONFIG } from '@moldau/settings';
import { expect, test } from 'vitest';
import { KEPT_OFFSETS, keptEnd, keptValue } from '../src/history/kept-records.ts';

function endsOf(value: string, partitions: readonly number[]): number[] {
  const configs = new Map([[KEPT_OFFSETS, { value } as ConfigValue]]);
  return partitions.map((partition) => keptEnd({ name: 't', topicId: '', partitionCount: 1, configs }, partition));
}

test('kept records: the value of level 18 has an offset for each partition, and none for later ones', () => {
  expect([keptValue([90, 0, 7]), keptValue([0, 0])]).toEqual(['90,0,7,0', undefined]);
  expect([endsOf('90,0,7,0', [0, 1, 2, 9]), endsOf('', [0])]).toEqual([[90, 0, 7, 0], [0]]);
});

test('kept records: the largest topic fits into the config, and no partition keeps too little', () => {
  const ends = Array.from({ length: 10_000 }, (_, partition) => Number.MAX_SAFE_INTEGER - partition);
  const value = keptValue(ends) ?? '';
  for (const name of [KEPT_OFFSETS, FAILOVER_POINT_CONFIG.name])
    expect(configProblem('topic', name, value)).toBeUndefined();
  expect(endsOf(value, [999, 1_000, 9_999])).toEqual([ends[999], ends[1_000], ends[1_000]]);
});
