import { type AclOperation, type AclResourceType, defineQueue, type QueueJob, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { describe, expect, onTestFinished, test } from 'vitest';

const SOON = { timeout: 20_000, interval: 10 };
const rights = defineQueue('rights', { value: string() });

/** Starts a cluster with a schedule. Everybody may use a resource until it has an ACL. */
async function scheduled() {
  const settings = { 'authorizer.class.name': 'StandardAuthorizer', 'allow.everyone.if.no.acl.found': true };
  const cluster = await startCluster({ settings });
  onTestFinished(() => cluster.close());
  const client = cluster.client();
  await client.queue(rights).schedules.set('a', { every: '10m', value: 'v', missed: 'all' });
  const tickMs = (await client.schedules('rights').list())[0]?.nextTickMs;
  const acl = (
    principal: string,
    resourceType: AclResourceType,
    operation: AclOperation,
    resourceName = 'rights.schedules',
  ) => client.admin().createAcls([{ principal, resourceType, operation, resourceName }]);
  const workWithoutRights = async () => {
    for (const type of ['topic', 'group', 'transactional-id'] as const) await acl('User:other', type, 'all');
    const jobs: QueueJob<string, string>[] = [];
    const worker = client.worker(rights, {}, (job) => jobs.push(job));
    return { jobs, health: () => worker.health().schedules };
  };
  return { cluster, client, tickMs, acl, workWithoutRights };
}

describe('rights of schedules', { timeout: 60_000 }, () => {
  test('a worker needs none', async () => {
    const { cluster, tickMs, workWithoutRights } = await scheduled();
    const { jobs, health } = await workWithoutRights();
    await cluster.clock.advance(600_000);
    await expect.poll(() => [jobs[0]?.schedule, health()?.state], SOON).toEqual([{ name: 'a', tickMs }, 'brokers']);
  });

  test('who may not send jobs can remove a schedule, but cannot make the brokers send any', async () => {
    const { cluster, client, acl } = await scheduled();
    await cluster.createTopic('later.schedules');
    await acl('User:other', 'topic', 'all', 'rights');
    const value = JSON.stringify({
      version: 1,
      topic: 'rights',
      everyMs: 1_000,
      missed: 'all',
      key: null,
      value: 'A'.repeat(4_000),
    });
    for (const compression of ['none', 'gzip'] as const) {
      const producer = client.producer({ key: string(), value: string(), compression });
      for (const topic of ['rights.schedules', 'later.schedules'])
        await expect(producer.send(topic, { key: 'schedule/b', value })).rejects.toThrow('write on topic rights;');
      await producer.send('later.schedules', { key: 'schedule/train', value: 'not of a queue' });
    }
    expect(await client.schedules('rights').remove('a')).toEqual({ removed: true });
    await acl('User:other', 'cluster', 'all', 'kafka-cluster');
    await expect(client.admin().forkTopic({ source: 'unchecked', name: 'new.schedules' })).rejects.toMatchObject({
      code: 'CLUSTER_AUTHORIZATION_FAILED',
    });
  });
});

test('dead letters: a broker without a certificate writes them whatever the ACLs allow anonymous clients', {
  timeout: 60_000,
}, async () => {
  const { client, acl } = await scheduled();
  const failing = defineQueue('failing', { value: string(), retries: 0 });
  await client.worker(failing, {}, () => Promise.reject(new Error('it fails'))).ready;
  for (const operation of ['read', 'describe-configs'] as const) await acl('User:*', 'topic', operation, 'dlq.failing');
  await client.queue(failing).send('job');
  const letters = client.consumer({ assignments: [{ topic: 'dlq.failing', from: 'earliest' }], value: string() });
  expect((await letters[Symbol.asyncIterator]().next()).value).toMatchObject({ value: 'job' });
});
