import type { Admin } from '@moldau/client';
import { expect, test } from 'vitest';
import { planConfigChange } from '../src/index.ts';

/** Plans the end of tiering for the registry's topic, whose disks begin at this offset. */
function planWithoutTiering(localStartOffset: bigint): Promise<string[]> {
  const partitions = [{ startOffset: 0n, localStartOffset }];
  const admin = {
    describeConfigs: async () => [{ entries: [{ name: 'remote.storage.enable', value: 'true', source: 'topic' }] }],
    describeStorage: async () => ({ topics: [{ partitions, unknownPartitions: [] }] }),
  } as unknown as Admin;
  const changes = [['remote.storage.enable', 'false']] as const;
  return planConfigChange(admin, { target: { type: 'topic', name: '_schemas' }, changes }, { timeoutMs: 1000 });
}

test('the tiering of an owned topic ends only while the disks have all its records', async () => {
  await expect(planWithoutTiering(5n)).rejects.toMatchObject({ code: 'POLICY_VIOLATION' });
  expect(await planWithoutTiering(0n)).toHaveLength(1);
});
