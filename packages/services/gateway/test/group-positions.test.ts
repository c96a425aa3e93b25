import { string } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { startGateway } from '../src/index.ts';

const cluster = await startCluster({ topics: ['lost', 'new'].map((name) => ({ name, partitions: 1 })) });
const client = cluster.client();
const producer = client.producer({ value: string() });
const logger = pinoLogger({ level: 'silent' });
const gateway = await startGateway({ client: { bootstrap: cluster.bootstrap, logger }, listen: '127.0.0.1:0', logger });

afterAll(async () => {
  await gateway.close();
  await cluster.close();
});

async function poll(group: string, waitMs: number, from = 'earliest'): Promise<[status: number, body: string]> {
  const response = await fetch(`${gateway.url}/groups/${group}/consumers/one/poll?wait_ms=${waitMs}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ topics: [group], from }),
  });
  return [response.status, await response.text()];
}

test('group positions: a poll fails with the count of deleted records, until the group is moved', async () => {
  const [admin, at] = [client.admin(), { topic: 'lost', partition: 0 }];
  for (const value of 'abcd') await producer.send('lost', { value });
  await admin.alterGroupOffsets('lost', [{ ...at, offset: 1n }]);
  await admin.deleteRecords([{ ...at, before: 3n }]);
  expect(await poll('lost', 20_000)).toEqual([416, expect.stringContaining('has lost 2 records of lost/0')]);
  await expect.poll(async () => (await admin.describeGroup('lost')).state, { timeout: 20_000 }).toBe('Empty');
  await admin.alterGroupOffsets('lost', [{ ...at, offset: 3n }]);
  expect(await poll('lost', 20_000)).toEqual([200, expect.stringContaining('"data":"d"')]);
});

test('group positions: a first poll that does not wait fixes latest', async () => {
  await producer.send('new', { value: 'old' });
  expect(await poll('new', 0, 'latest')).toEqual([200, expect.stringContaining('"records":[]')]);
  expect(await client.admin().listGroupOffsets('new')).toMatchObject([{ offset: 1n }]);
});
