import { setTimeout as delay } from 'node:timers/promises';
import { createClient } from '@moldau/client';
import { alterClientQuotas } from '@moldau/kafka-protocol';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { KafkaWire } from '../support/kafka-wire.ts';
import { IS_NIGHTLY } from '../support/tier.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';
import { CLIENTS, openClient, whyMissing } from './clients.ts';
import { installClients } from './install.ts';
import { InteropCluster } from './interop-cluster.ts';

/* Producers of third-party clients under a quota: they wait, and lose no record. */

const RATE = 50_000;
/** Ten seconds of the quota may be used at once. The rest of this record costs 8 s. */
const LARGE = 'x'.repeat(900_000);

const installed = await installClients();
let cluster: InteropCluster;

/** Sets a quota of a client id. Null is the default for all. */
async function setQuota(clientId: string | null, key: string, value: number): Promise<void> {
  const wire = await KafkaWire.open(cluster.kafka.split(',')[0] ?? '');
  const entity = [{ entityType: 'client-id', entityName: clientId }];
  const entries = [{ entity, ops: [{ key, value, remove: false }] }];
  const response = await wire.ask(alterClientQuotas, 1, { entries, validateOnly: false });
  expect(response.entries).toMatchObject([{ errorCode: 0, errorMessage: null }]);
  await wire.close();
}

beforeAll(async () => {
  cluster = await InteropCluster.start();
  await setQuota(null, 'producer_byte_rate', RATE);
}, START_TIMEOUT_MS);
afterAll(() => cluster.close());

// kcat reads its input in blocks, so it cannot pause between two lines.
const PRODUCERS = CLIENTS.filter((each) => each !== 'kcat');
for (const name of IS_NIGHTLY ? PRODUCERS : (['confluent-kafka', 'Java'] as const)) {
  test(`client quotas: a producer of ${name} waits until it may continue`, { timeout: 120_000 }, async (context) => {
    const missing = whyMissing(name, installed);
    if (missing !== undefined) context.skip(missing);
    const topic = `throttled-${CLIENTS.indexOf(name)}`;
    await cluster.createTopic(topic, 1);
    const client = await openClient(name, installed, cluster.kafka);
    const stream = client.stream(topic);
    const untilEnd = (offset: bigint): Promise<void> =>
      until(`${topic} ends at ${offset}`, async () => {
        const [end] = await cluster.client.admin().listOffsets([{ topic, partition: 0, at: 'latest' }]);
        return end?.offset === offset;
      });
    stream.send(LARGE);
    await untilEnd(1n);
    const startMs = performance.now();
    stream.send('small');
    await untilEnd(2n);
    expect(performance.now() - startMs).toBeGreaterThan(5000);
    expect(await stream.finish()).toEqual([LARGE, 'small']);
  });
}

test('client quotas: @moldau/client delivers all records, and its other requests are answered meanwhile', async () => {
  const topic = 'throttled-stream';
  const clientId = 'stream';
  await cluster.createTopic(topic, 30);
  await setQuota(clientId, 'producer_byte_rate', 1_000_000);
  const { brokers } = await cluster.client.admin().describeCluster();
  await using client = createClient({ bootstrap: brokers.map(({ grpcAddress }) => grpcAddress), clientId });
  const producer = client.producer();
  const value = new Uint8Array(100_000);
  const startMs = performance.now();
  let isDelivered = false;
  const deliver = async (): Promise<void> => {
    for (let count = 0; count < 500; count++) {
      while (!producer.enqueue(topic, { value })) await producer.ready();
    }
    await producer.flush();
    isDelivered = true;
  };
  const ask = async (): Promise<void> => {
    while (!isDelivered) {
      const askedMs = performance.now();
      await client.admin().listOffsets([{ topic, partition: 0, at: 'latest' }]);
      expect(performance.now() - askedMs).toBeLessThan(10_000);
      await delay(100);
    }
  };
  await Promise.all([deliver(), ask()]);
  // Each of the three brokers accepts the bytes of ten seconds at once, and then 1 MB per second.
  expect(performance.now() - startMs).toBeGreaterThan(5000);
});
