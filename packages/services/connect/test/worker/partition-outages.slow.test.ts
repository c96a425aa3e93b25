import { randomBytes } from 'node:crypto';
import { createClient } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import type { Attempt } from '../../src/tasks/attempt.ts';
import { PartitionOutages } from '../../src/tasks/partition-outages.ts';

const logger = pinoLogger({ level: 'silent' });

test('partition outages: a growing topic takes records over kafka://, also if reassignments are hidden', async () => {
  await using cluster = await startCluster({
    brokers: 3,
    topics: [{ name: 't', partitions: 1, replicationFactor: 1 }],
    settings: {
      'authorizer.class.name': 'StandardAuthorizer',
      'allow.everyone.if.no.acl.found': true,
      'min.insync.replicas': 2,
      'reassignment.throttled.rate': 1,
    },
  });
  const admin = cluster.client().admin();
  await using client = createClient({ bootstrap: cluster.kafka.map((address) => `kafka://${address}`), logger });
  const producer = client.producer();
  for (let count = 0; count < 20; count++) await producer.send('t', { value: randomBytes(500_000) });
  await admin.alterPartitionReassignments([{ topic: 't', partition: 0, replicas: [1, 2, 3] }]);
  const described = async () => (await client.admin().describeTopics(['t']))[0];
  await expect.poll(async () => (await described())?.partitions[0]?.addingReplicas).toHaveLength(2);
  const outages = new PartitionOutages({ client, link: { logger } } as Attempt);
  const record = { topic: 't', partition: 0, key: null, value: null };

  await admin.createAcls([
    { principal: 'User:other', operation: 'describe', resourceType: 'cluster', resourceName: 'kafka-cluster' },
  ]);
  await expect
    .poll(described)
    .toMatchObject({ reassignmentsUnknown: true, partitions: [{ isr: [expect.anything()] }] });
  expect(await outages.refusals([record])).toEqual([]);
  await outages.send(producer, record);

  // Lagging replicas have the same metadata, and show themselves by a send that gets no answer.
  const unanswered = outages.send({ send: () => new Promise<never>(() => undefined) }, record);
  await expect(unanswered).rejects.toMatchObject({ code: 'NOT_ENOUGH_REPLICAS' });
  expect(await outages.refusals([record])).toHaveLength(1);
});
