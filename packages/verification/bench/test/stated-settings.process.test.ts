import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { LocalCluster } from '@moldau/local-cluster';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { KafkaAdmin } from '../src/against/clients/kafka-admin.ts';
import type { ClientDriver } from '../src/features-run/drivers/clients/driver.ts';
import { moldauDriver } from '../src/features-run/drivers/clients/moldau-driver.ts';
import { checkWireSettings } from '../src/features-run/drivers/clients/wire-settings.ts';

const topic = 'settings';
let [data, address] = ['', ''];
let cluster: LocalCluster;

beforeAll(async () => {
  data = mkdtempSync(path.join(tmpdir(), 'moldau-bench-'));
  cluster = await LocalCluster.start({ data, brokers: 1, controllers: 1, port: 0, restart: false });
  await cluster.untilReady();
  [address = ''] = cluster.kafkaBootstrap;
  await using client = createClient({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: topic, partitions: 6, configs: { durability: 'replicated' } }]);
}, 60_000);

afterAll(async () => {
  await cluster.killAll();
  rmSync(data, { recursive: true });
});

test('stated settings: a client passes, unless its requests have other acks', async () => {
  await using client = createClient({ bootstrap: [`kafka://${address}`] });
  const subject = { client: 'moldau', address, topic };
  const right = moldauDriver(client);
  await checkWireSettings(right, subject);
  const producer = client.producer({ acks: 1 });
  const wrong: ClientDriver = {
    ...right,
    producer: async () => ({
      send: (name, values) => Promise.all(values.map((value) => producer.send(name, { value }))),
      close: () => producer.close(),
    }),
  };
  await expect(checkWireSettings(wrong, subject)).rejects.toThrow('stated settings: acks is 1, not -1');
});

test('stated settings: a topic is refused if the broker reports another value, or none', async () => {
  const admin = new KafkaAdmin([address], new AbortController().signal);
  await admin.checkSettings('topic', topic, { durability: 'replicated' });
  await expect(admin.checkSettings('topic', topic, { durability: 'flushed', typo: 1 })).rejects.toThrow(
    'durability is replicated, not flushed; typo is unknown, not 1',
  );
});
