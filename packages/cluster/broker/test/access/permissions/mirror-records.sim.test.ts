import * as kafka from '@moldau/kafka-protocol';
import { ApiService, MirrorApiService, MirrorFence, MirrorScope, MirrorTransition, NewTopic } from '@moldau/proto';
import { expect, test } from 'vitest';
import { AclWorld, allow, EVERYTHING } from './acl-world.ts';

test('mirror records: a user closes only the names that it may configure, and lifts no wider fence', async () => {
  const world = await AclWorld.open();
  const fence = (pattern: string, generation: number) => {
    const value = MirrorFence.create({ generation, state: 'final', scope: MirrorScope.create({ topics: [pattern] }) });
    return world.call(MirrorApiService.alterMirror, { name: 'dr', change: { kind: 'fence', value } });
  };
  const own = [allow('alter-configs', 'topic', 'own')];
  await world.setAcls(own);
  await expect(fence('own*', 1)).rejects.toMatchObject({ code: 'TOPIC_AUTHORIZATION_FAILED' });
  await expect(fence('own', 3e12)).rejects.toMatchObject({ code: 'CLUSTER_AUTHORIZATION_FAILED' });
  expect((await fence('own', 1)).record?.fence).toMatchObject({ generation: 1, scope: undefined });
  await world.setAcls(EVERYTHING);
  await fence('*', 2);
  await world.setAcls(own);
  await expect(fence('own', 3)).rejects.toMatchObject({ code: 'TOPIC_AUTHORIZATION_FAILED' });
});

test('mirror records: a standby creates no topic automatically whose name a mirror selects', async () => {
  const world = await AclWorld.open();
  await world.setAcls(EVERYTHING);
  const value = MirrorTransition.create({
    event: 'adopt',
    phase: 'copying',
    scope: MirrorScope.create({ topics: ['app.*'] }),
  });
  await world.call(MirrorApiService.alterMirror, { name: 'dr', change: { kind: 'transition', value } });
  const configs = new Map(Object.entries({ 'mirror.state': 'mirroring', 'mirror.link': 'dr' }));
  await world.call(ApiService.createTopics, {
    topics: [NewTopic.create({ name: 'app.copy', partitions: 1, replicationFactor: 1, configs })],
  });
  const topics = [{ name: 'app.stray' }, { name: 'own' }];
  const found = await world.ask(kafka.metadata, 12, { topics, allowAutoTopicCreation: true });
  expect(found.topics.filter(({ partitions }) => partitions.length > 0).map(({ name }) => name)).toEqual(['own']);
});
