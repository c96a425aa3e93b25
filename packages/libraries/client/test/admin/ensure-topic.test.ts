import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { expect, test, vi } from 'vitest';
import { createClient, type DeclaredTopic, defineTopic, json } from '../../src/index.ts';

test('ensureTopic: it warns of each difference from the declaration, and says how to apply it', async () => {
  await using cluster = await startCluster({
    settings: { 'authorizer.class.name': 'StandardAuthorizer', 'allow.everyone.if.no.acl.found': true },
  });
  const logger = pinoLogger({ level: 'silent' });
  const warn = vi.spyOn(logger, 'warn');
  await using client = createClient({ bootstrap: cluster.bootstrap, logger });
  const warningsOf = async (layout: Pick<DeclaredTopic, 'partitions' | 'replicationFactor' | 'configs'>) => {
    warn.mockClear();
    await client.ensureTopic(defineTopic('t', { value: json(), ...layout }));
    return warn.mock.calls;
  };
  const differs = (setting: string, actual: unknown, advice: string) => [
    'client.topic_differs',
    { topic: 't', setting, actual, reason: expect.stringContaining(advice) },
  ];
  const same = { partitions: 2, replicationFactor: 1, configs: { 'min.cleanable.dirty.ratio': '0.50' } };
  for (const layout of [same, same, {}, { partitions: -1, configs: { 'cleanup.policy': 'delete' } }])
    expect(await warningsOf(layout)).toEqual([]);
  expect(
    await warningsOf({ partitions: 3, replicationFactor: 3, configs: { 'cleanup.policy': 'compact' } }),
  ).toMatchObject([
    differs('partitions', 2, 'moldau topic add-partitions t --to 3'),
    differs('replicationFactor', 1, 'moldau reassign apply t/'),
    differs('cleanup.policy', 'delete', 'moldau topic config set t "cleanup.policy=compact"'),
  ]);

  const acl = {
    principal: 'User:*',
    host: '*',
    resourceType: 'topic',
    resourceName: 't',
    patternType: 'literal',
  } as const;
  await client.admin().createAcls([{ ...acl, operation: 'describe', permission: 'allow' }]);
  expect(await warningsOf({ ...same, partitions: 1 })).toMatchObject([
    ['client.topic_unchecked', { reason: expect.stringContaining('describe-configs') }],
    differs('partitions', 2, 'a new topic'),
  ]);
});
