import { skippedOffsets } from '@moldau/metadata';
import { AlterConfigsRequest, AlteredResource, ConfigChange } from '@moldau/proto';
import { SKIPPED_RECORDS } from '@moldau/settings';
import { expect, test } from 'vitest';
import { alterConfigs } from '../src/managers/configs.ts';
import { apply, cluster, context } from './images.ts';

/** Sets the config. Returns the offsets that it then names in partition 1 of the offsets topic, or the rejection. */
function skipped(value: string): readonly number[] | string | undefined {
  const image = cluster();
  const resources = [AlteredResource.create({ resourceType: 'cluster' })];
  const changes = [ConfigChange.create({ resourceType: 'cluster', name: SKIPPED_RECORDS, value })];
  const { records, respond } = alterConfigs(image, AlterConfigsRequest.create({ changes, resources }), context());
  if (records.length === 0) return respond(0).outcomes[0]?.message;
  return [...skippedOffsets(apply(image, records), { topic: '__consumer_offsets', partition: 1 })];
}

test('skipped records: each item belongs to one partition', () => {
  const value = '__consumer_offsets:1:7, __consumer_offsets:11:8,__transaction_state:1:9,__consumer_offsets:1:0';
  expect(skipped(value)).toEqual([7, 0]);
});

test.each([
  ['orders:1:7', 'topic:partition:offset'],
  ['__consumer_offsets:7', 'topic:partition:offset'],
  ['__consumer_offsets:1:-7', 'topic:partition:offset'],
])('skipped records:  %s is rejected', (value, reason) => {
  expect(skipped(value)).toContain(reason);
});
