import { expect, test } from 'vitest';
import { ScriptedCluster } from './scripted-cluster.ts';

function withTransactions(): ScriptedCluster {
  const cluster = new ScriptedCluster();
  cluster.addTopic('orders', 1);
  cluster.transactions.states.set('shop-2', 'CompleteCommit').set('shop-1', 'Ongoing');
  return cluster;
}

test('txn list: all transactional ids with their states', async () => {
  const { code, out } = await withTransactions().run(['txn', 'list']);
  expect(code).toBe(0);
  expect(out).toBe(
    'ID      STATE           PRODUCER\nshop-1  Ongoing                7\nshop-2  CompleteCommit         7\n',
  );
});

test('txn describe: start and partitions of an open transaction', async () => {
  const cluster = withTransactions();
  const { code, out } = await cluster.run(['txn', 'describe', 'shop-1', '-o', 'json']);
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({
    kind: 'TransactionDescriptionList',
    items: [
      {
        transactionalId: 'shop-1',
        state: 'Ongoing',
        startedMs: 1_700_000_000_000,
        partitions: [{ topic: 'orders', partition: 0 }],
      },
    ],
  });
  expect((await cluster.run(['txn', 'describe', 'shop-2'])).out).toContain('CompleteCommit  -');
  const missing = await cluster.run(['txn', 'describe', 'nope']);
  expect(missing.code).toBe(1);
  expect(missing.err).toContain('TRANSACTIONAL_ID_NOT_FOUND');
});

test('txn abort: needs a confirmation, and an open transaction', async () => {
  const cluster = withTransactions();
  const unasked = await cluster.run(['txn', 'abort', 'shop-1']);
  expect(unasked.code).toBe(2);
  expect(unasked.err).toContain('this aborts the transaction of shop-1 (Ongoing, 1 partition) and stops its producer');
  expect((await cluster.run(['txn', 'abort', 'shop-1', '--dry-run'])).code).toBe(0);
  expect(cluster.transactions.states.get('shop-1')).toBe('Ongoing');
  expect((await cluster.run(['txn', 'abort', 'shop-1', '-y'])).out).toBe('ID\nshop-1\n');
  expect(cluster.transactions.states.get('shop-1')).toBe('PrepareAbort');
  const closed = await cluster.run(['txn', 'abort', 'shop-2', '-y']);
  expect(closed.code).toBe(1);
  expect(closed.err).toContain('INVALID_TXN_STATE');
});
