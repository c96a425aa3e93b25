import { MoldauError, string } from '@moldau/client';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { sampled } from '../support/tier.ts';
import { START_TIMEOUT_MS } from '../support/until.ts';
import { CLIENTS, openClient, whyMissing } from './clients.ts';
import { installClients } from './install.ts';

/* Kafka's clients append on a condition by a header, and read a log from which conflicts were dropped. */

const installed = await installClients();
let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3 });
}, START_TIMEOUT_MS);
afterAll(() => cluster.close());

for (const name of sampled([...new Set(['kcat', 'kafkajs', ...CLIENTS] as const)], 2)) {
  test.concurrent(`conditional append: ${name} is told of a conflict, and reads past those of others`, async (context) => {
    const missing = whyMissing(name, installed);
    if (missing !== undefined) context.skip(missing);
    const topic = `conditions-${CLIENTS.indexOf(name)}`;
    await cluster.createTopic(topic, { partitions: 1, replicationFactor: 3, configs: { 'key.index': 'history' } });
    const client = await openClient(name, installed, cluster.kafka.join());
    const send = async (value: string, version: string) => {
      const headers = [['__if.version', Buffer.from(version)] as const];
      const sample = { key: Buffer.from('ann'), value: Buffer.from(value), headers };
      const [error] = await client.send(topic, [sample], { idempotent: true, compression: 'gzip' });
      return error;
    };
    expect(await send('opened', 'none')).toBeUndefined();
    expect(await send('opened twice', 'none')).toMatch(/conflict|record/i);
    expect(await send('paid', '0')).toBeUndefined();

    const keys = cluster.client().keys(topic, { key: string(), value: string() });
    await expect(keys.append('ann', ['stale'], { ifVersion: null })).rejects.toThrow(MoldauError);
    await keys.update('ann', (values) => [`after ${values.join(' and ')}`]);
    const read = await client.read([topic], 3);
    expect(read.map(({ offset, value, headers }) => [offset, String(value), headers])).toEqual([
      [0, 'opened', []],
      [1, 'paid', []],
      [3, 'after opened and paid', []],
    ]);
  });
}
