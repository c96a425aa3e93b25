import { GroupWorld } from '@moldau/sim';
import { beforeAll, expect, test } from 'vitest';
import { Client, type ProducerOptions } from '../../../src/index.ts';

const RATE = 20_000;
/** A new client may use ten seconds of its quota at once. */
const BURST_BYTES = 11 * RATE;
/** Each costs more than the eleven seconds over which Kafka's rate is computed. */
const RECORD_BYTES = 250_000;
const RECORDS = 5;

const world = new GroupWorld(43);
beforeAll(() => world.open(1));

/** Sends all records at once as a client with a quota of its own. Returns the failures, and the rate without the last record. */
function produce(clientId: string, options: ProducerOptions) {
  return world.asAdmin(async (admin, ports) => {
    await admin.admin().alterQuotas([{ entity: { clientId }, values: { producer_byte_rate: RATE } }]);
    await admin.admin().createTopics([{ name: clientId, partitions: 1, replicationFactor: 1 }]);
    const { brokers } = await admin.admin().describeCluster();
    const bootstrap = brokers.map((each) => (clientId === 'kafka' ? `kafka://${each.kafkaAddress}` : each.grpcAddress));
    await using client = new Client(ports, { bootstrap, clientId });
    const producer = client.producer({ deliveryTimeoutMs: 4_000, requestTimeoutMs: 2_000, ...options });
    const startMs = ports.clock.nowMs();
    const sent: Promise<unknown>[] = [];
    for (let count = 0; count < RECORDS; count++) {
      sent.push(producer.send(clientId, { value: new Uint8Array(RECORD_BYTES) }).catch((error: unknown) => error));
      // Each record is a request of its own.
      await new Promise<void>((resolve) => ports.timers.after(50, resolve));
    }
    const failures = (await Promise.all(sent)).filter((each) => each instanceof Error);
    const paidBytes = (RECORDS - 1) * RECORD_BYTES - BURST_BYTES;
    return { failures, rate: (paidBytes * 1000) / (ports.clock.nowMs() - startMs) };
  });
}

test.each(['grpc', 'kafka'])('quota: a %s producer slows down to it, beyond its timeouts', async (protocol) => {
  const { failures, rate } = await produce(protocol, { waitsForQuota: true });
  expect(failures).toEqual([]);
  expect(rate / RATE).toBeLessThan(1.01);
  expect(rate / RATE).toBeGreaterThan(0.9);
});

test('quota: a delivery timeout that is given without waitsForQuota includes the throttle', async () => {
  const { failures } = await produce('strict', {});
  expect(failures.length).toBeGreaterThan(0);
});
