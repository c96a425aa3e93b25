import { unframe } from '@moldau/registry-client/framing';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { partsOf } from '../../src/core/cluster/parts-of.ts';
import { Client, defineTopic, type StandardSchema } from '../../src/index.ts';

const number: StandardSchema<number> = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: (value) => ({ value: Number(value) }),
    jsonSchema: { input: () => ({ type: 'number' }) },
  },
};
const balances = defineTopic('balances', { key: number, value: number, keyIndex: 'last', partitions: 3 });
const plain = defineTopic('plain', { key: number, value: number });

let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ topics: [balances, plain] });
});
afterAll(() => cluster.close());

function withRegistry(): Client {
  const registry = { schemaId: () => Promise.resolve(7) };
  return new Client({ ...partsOf(cluster.client()).ports, registry }, { bootstrap: cluster.bootstrap });
}

test('keys: clients with and without a registry mean the same key, and only values get a schema id', async () => {
  await using client = withRegistry();
  await client.producer().send(balances, { key: 1, value: 10 });
  const updated = await client.keys(balances).update(1, ([balance = 0]) => [balance + 5]);
  await using table = await cluster.client().table(balances);
  expect(table.get(1)).toMatchObject({ ...updated, value: 15 });
  expect(await cluster.client().keys(balances).get(1)).toMatchObject({ ...updated, value: 15 });
  await using raw = await client.table(balances.name);
  expect(raw.entries().map(([key, { value }]) => [unframe(key)?.id, unframe(value)?.id])).toEqual([[undefined, 7]]);
});

test('table: without a registry it finds a key that has a schema id', async () => {
  await using client = withRegistry();
  await client.producer().send(plain, { key: 1, value: 10 });
  await using raw = await client.table(plain.name);
  expect(raw.entries().map(([key]) => unframe(key)?.id)).toEqual([7]);
  await using table = await cluster.client().table(plain);
  expect(table.get(1)).toMatchObject({ value: 10 });
});

test("lease: the platform's signal shows the loss to a function that has blocked the event loop", async () => {
  const client = cluster.client();
  const { clock } = client.ports;
  const seen: unknown[] = [];
  const held = client.lease(
    'blocking',
    ({ signal }) => {
      signal.addEventListener('abort', () => seen.push('event'));
      const endMs = clock.nowMs() + 400;
      while (clock.nowMs() < endMs);
      seen.push(signal.constructor.name);
      signal.throwIfAborted();
      seen.push('went on');
    },
    { durationMs: 400 },
  );
  await expect(held).rejects.toMatchObject({ code: 'LEASE_LOST' });
  expect(seen).toEqual(['AbortSignal', 'event']);
});
