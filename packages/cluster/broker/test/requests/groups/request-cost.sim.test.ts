import { errorNumber } from '@moldau/base';
import { alterShareGroupOffsets, deleteGroups, describeConfigs } from '@moldau/kafka-protocol';
import type { MetadataRecord } from '@moldau/proto';
import { countMapVisits } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { GroupWorld } from '../../support/group-world.ts';

const PARTITIONS = Array.from({ length: 100 }, (_, partition) => partition);
const GROUPS = Array.from({ length: 500 }, (_, at) => `group-${at}`);
/** A quarter of what it costs to scan something with an entry for each partition, once for each group. */
const VISITS_MAX = (GROUPS.length * PARTITIONS.length) / 4;

async function opened(): Promise<GroupWorld> {
  const world = new GroupWorld('cost');
  await world.openWith(1);
  world.controller.createTopic(
    'wide',
    PARTITIONS.map(() => [1]),
  );
  await world.run(500);
  return world;
}

function groupConfigs(): MetadataRecord[] {
  const config = { resourceType: 'group', name: 'share.delivery.count.limit', value: '7' } as const;
  return GROUPS.map((resourceName) => ({ record: { kind: 'config', value: { ...config, resourceName } } }));
}

test('request cost: a broker visits its replicas once for the configs of many groups', async () => {
  const world = await opened();
  const visits = await countMapVisits(async () => {
    world.controller.commit(groupConfigs());
    world.controller.setConfig('t', 'retention.ms', '1234');
    await world.run(100);
  });
  const resources = [{ resourceType: 2, resourceName: 't', configurationKeys: ['retention.ms'] }];
  const { results } = await world.kafka(1).ask(describeConfigs, 4, { resources });
  expect(results[0]?.configs).toMatchObject([{ value: '1234' }]);
  expect(visits).toBeLessThan(VISITS_MAX);
});

test('request cost: DeleteGroups scans neither the configs nor the share states for each group', async () => {
  const world = await opened();
  world.controller.commit(groupConfigs());
  const client = world.kafka(1);
  const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, startOffset: 0 }));
  const start = () =>
    client.ask(alterShareGroupOffsets, 0, { groupId: 'jobs', topics: [{ topicName: 'wide', partitions }] });
  // The first request creates the topic of the states.
  await start();
  await world.run(1000);
  expect((await start()).responses[0]?.partitions.map(({ errorCode }) => errorCode)).toEqual(PARTITIONS.map(() => 0));
  const visits = await countMapVisits(async () => {
    const { results } = await client.ask(deleteGroups, 2, { groupsNames: GROUPS });
    expect(results.map(({ errorCode }) => errorCode)).toEqual(GROUPS.map(() => errorNumber('GROUP_ID_NOT_FOUND')));
  });
  expect(visits).toBeLessThan(VISITS_MAX);
});
