import { LetterTopic } from '@moldau/client';
import { afterAll, expect, test } from 'vitest';
import { startCluster } from '../src/index.ts';

const cluster = await startCluster({
  settings: { 'authorizer.class.name': 'StandardAuthorizer', 'allow.everyone.if.no.acl.found': true },
});
afterAll(() => cluster.close());
const client = cluster.client();

/** Opens an existing topic on which the client has only these rights. */
async function openWith(name: string, operations: readonly ('write' | 'describe-configs')[], configs = {}) {
  await cluster.createTopic(name, { partitions: 1, configs });
  const on = { principal: 'User:*', resourceType: 'topic', resourceName: name } as const;
  await client.admin().createAcls(operations.map((operation) => ({ ...on, operation })));
  return await LetterTopic.open(client, { name });
}

test('dead-letter topic: a writer refuses if it sees the default retention and may not end it', async () => {
  await expect(openWith('expiring', ['write', 'describe-configs'])).rejects.toMatchObject({
    code: 'TOPIC_AUTHORIZATION_FAILED',
    message: expect.stringContaining('topic config set expiring retention.ms=-1'),
  });
});

test.each(['-1', '86400000'])('dead-letter topic: with retention.ms=%s a writer needs no AlterConfigs', async (ms) => {
  const topic = await openWith(`own${ms}`, ['write', 'describe-configs'], { 'retention.ms': ms });
  await expect(topic.admit(1)).resolves.toBeUndefined();
});

test('dead-letter topic: a writer that cannot see the retention refuses', async () => {
  await expect(openWith('unseen', ['write'])).rejects.toThrow('lacks DescribeConfigs');
});

test('dead-letter topic: so does its creator, who would otherwise fail only at its second start', async () => {
  const on = { principal: 'User:*', resourceType: 'topic', resourceName: 'made' } as const;
  await client.admin().createAcls((['create', 'write'] as const).map((operation) => ({ ...on, operation })));
  await expect(LetterTopic.open(client, { name: 'made' })).rejects.toThrow('lacks DescribeConfigs');
});
