import { ApiService, DescribeProblemsRequest } from '@moldau/proto';
import { expect, test } from 'vitest';
import { ForkWorld, THREE_COLLECTIONS_MS } from '../backups/forks/fork-world.ts';
import { EVICTING, numbered } from '../support/tiered-world.ts';

test('forgotten topics: a topic that a recovery lacks outlives garbage collections, and can be undeleted', async () => {
  const world = await ForkWorld.tiered('forgotten', EVICTING);
  const kinds = async () =>
    (await world.call(ApiService.describeProblems, DescribeProblemsRequest.create({}), 'broker-1:19100')).problems.map(
      ({ kind }) => kind,
    );
  await world.write(numbered(30));
  await world.evicted();
  await world.uploaded();
  world.controller.commit([
    {
      record: {
        kind: 'config',
        value: { resourceType: 'founding', resourceName: 'recovery', name: 'id', value: '1-a' },
      },
    },
    { record: { kind: 'removeTopic', value: { topicId: world.topicId } } },
  ]);
  await world.run(THREE_COLLECTIONS_MS);
  expect(await kinds()).toContain('stray-replicas');
  await world.settle(world.admin.undeleteTopic({ name: 't' }));
  expect(await world.pairs('t')).toEqual(numbered(30));
  await world.run(THREE_COLLECTIONS_MS);
  expect(await kinds()).not.toContain('stray-replicas');
});
