import { EventEmitter, once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { RealCluster } from './real-cluster.ts';

const PATIENT = { timeout: 30_000 };
const RECORD = { value: new Uint8Array(1), partition: 0 };

/** `shop-1` has an open transaction in orders/0, and `shop-2` has committed its own. */
async function withTransactions(): Promise<RealCluster> {
  const cluster = await RealCluster.start();
  await cluster.client.producer({ transactionalId: 'shop-2' }).transaction((tx) => tx.send('orders', RECORD));
  await expect.poll(() => stateOf(cluster, 'shop-2'), PATIENT).toBe('CompleteCommit');
  const steps = new EventEmitter();
  const [sent, finished] = [once(steps, 'sent'), once(steps, 'finished')];
  const open = cluster.client.producer({ transactionalId: 'shop-1' }).transaction(async (tx) => {
    await tx.send('orders', RECORD);
    steps.emit('sent');
    await finished;
  });
  onTestFinished(async () => {
    steps.emit('finished');
    // The commit fails if the test has aborted the transaction.
    await Promise.allSettled([open]);
  });
  await Promise.race([sent, open]);
  return cluster;
}

async function stateOf({ admin }: RealCluster, transactionalId: string): Promise<string> {
  return (await admin.describeTransaction(transactionalId)).state;
}

test('txn list: all transactional ids with their states', async () => {
  const { code, out } = await (await withTransactions()).run(['txn', 'list']);
  expect(code).toBe(0);
  expect(out).toMatch(/^ID {6}STATE {11}PRODUCER\nshop-1 {2}Ongoing +\d+\nshop-2 {2}CompleteCommit +\d+\n$/);
});

test('txn describe: start and partitions of an open transaction', async () => {
  const beforeMs = Date.now();
  const cluster = await withTransactions();
  const { code, out } = await cluster.run(['txn', 'describe', 'shop-1', '-o', 'json']);
  expect(code).toBe(0);
  expect(JSON.parse(out)).toMatchObject({
    kind: 'TransactionDescriptionList',
    items: [
      {
        transactionalId: 'shop-1',
        state: 'Ongoing',
        startedMs: expect.toSatisfy((ms: number) => Math.abs(ms - beforeMs) < 60_000),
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
  const cluster = await withTransactions();
  const unasked = await cluster.run(['txn', 'abort', 'shop-1']);
  expect(unasked.code).toBe(2);
  expect(unasked.err).toContain('this aborts the transaction of shop-1 (Ongoing, 1 partition) and stops its producer');
  expect((await cluster.run(['txn', 'abort', 'shop-1', '--dry-run'])).code).toBe(0);
  expect(await stateOf(cluster, 'shop-1')).toBe('Ongoing');
  expect((await cluster.run(['txn', 'abort', 'shop-1', '-y'])).out).toBe('ID\nshop-1\n');
  await expect.poll(() => stateOf(cluster, 'shop-1'), PATIENT).toBe('CompleteAbort');
  const closed = await cluster.run(['txn', 'abort', 'shop-2', '-y']);
  expect(closed.code).toBe(1);
  expect(closed.err).toContain('INVALID_TXN_STATE');
});
