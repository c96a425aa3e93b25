import { AclWorld, allow, EVERYTHING } from '@moldau/broker/test-support';
import { expect, test } from 'vitest';
import { KeyWorld, valuesOf } from './key-world.ts';

test('rights: a condition needs Read beside Write, also when it is revoked later, and a read needs only Read', async () => {
  const world = await AclWorld.open();
  await world.setAcls(EVERYTHING);
  const client = world.client('gRPC');
  await world.settle(client.admin().createTopics([{ name: 't', configs: { 'key.index': 'last' } }]));
  const [keys, bytes] = [client.keys('t'), Uint8Array.of(1)];
  const outcomesWith = async (...operations: ('read' | 'write')[]) => {
    await world.setAcls(operations.map((operation) => allow(operation, 'topic', 't')));
    const calls = [keys.get(bytes), keys.append(bytes, [null], { ifVersion: null })];
    const outcomes = await world.settle(Promise.allSettled(calls));
    return outcomes.map((outcome) => (outcome.status === 'rejected' ? outcome.reason.code : 'done'));
  };
  const denied = 'TOPIC_AUTHORIZATION_FAILED';
  expect(await outcomesWith('read', 'write')).toEqual(['done', 'done']);
  expect(await outcomesWith('write')).toEqual([denied, denied]);
  expect(await outcomesWith('read')).toEqual(['done', denied]);
});

test('quota: reads by key get no more bytes than consumer_byte_rate, also on new streams', async () => {
  const world = await KeyWorld.of('last');
  await world.write(['a', 'x'.repeat(10_000)]);
  const quota = { entity: [{ type: 'client-id', name: 'test' } as const], key: 'consumer_byte_rate', value: 20_000 };
  world.controller.commit([{ record: { kind: 'clientQuota', value: quota } }]);
  await world.run(100);
  const startedMs = world.scheduler.nowMs;
  for (let count = 0; count < 100; count++) expect(valuesOf(await world.read({ key: 'a' }))).toHaveLength(1);
  // The rate is measured over eleven seconds, whose bytes a client may take at once.
  expect(world.scheduler.nowMs - startedMs).toBeGreaterThan(35_000);
});
