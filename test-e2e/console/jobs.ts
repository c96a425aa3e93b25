import { type Client, json, string } from '@moldau/client';
import { until } from '../support/until.ts';

/**
 * Leaves the queue `mailers` on the topic `mails` with three dead letters, two delayed jobs and an idle worker, and the group
 * `archive` on the same topic. Returns the jobs that are done: each succeeds when it comes again.
 */
export async function stageQueue(stack: AsyncDisposableStack, client: Client): Promise<readonly string[]> {
  const admin = client.admin();
  await admin.createTopics([{ name: 'mails', partitions: 3 }]);
  await admin.alterGroupOffsets(
    'archive',
    [0, 1, 2].map((partition) => ({ topic: 'mails', partition, offset: 0n })),
  );
  const value = json<{ to: string; template: string }>();
  await using producer = client.producer({ value });
  for (const [at, name] of ['ann', 'bob', 'cy', 'dee', 'eve'].entries())
    await producer.send(
      'mails',
      { value: { to: `${name}@example.org`, template: 'receipt' }, partition: at % 3 },
      at < 3 ? {} : { delay: 3_600_000 },
    );
  const [failed, done] = [new Set<string>(), [] as string[]];
  const options = { group: 'mailers', from: 'earliest', retries: 0, deadLetterTopic: 'dlq.mails', value } as const;
  stack.use(
    client.worker('mails', options, (job) => {
      const to = job.value?.to ?? '';
      if (failed.has(to)) return void done.push(to);
      failed.add(to);
      throw new Error(`SMTP 550: <${to}> has no mailbox`);
    }),
  );
  await until('the jobs have failed', async () => (await admin.describeQueues(['mailers']))[0]?.counts?.failed === 3);
  return done;
}

/** Leaves the transaction `checkout-1` open in the topic `payments`, which the group `ledger` reads. */
export async function stageTransaction(stack: AsyncDisposableStack, client: Client): Promise<void> {
  await client.admin().createTopics([{ name: 'payments', partitions: 2 }]);
  await client.admin().alterGroupOffsets('ledger', [{ topic: 'payments', partition: 0, offset: 0n }]);
  const producer = stack.use(
    client.producer({ transactionalId: 'checkout-1', transactionTimeoutMs: 900_000, value: string() }),
  );
  const [written, ended] = [Promise.withResolvers(), Promise.withResolvers()];
  const work = producer.transaction((transaction) => {
    written.resolve(
      Promise.all([0, 0, 1].map((partition) => transaction.send('payments', { value: 'paid', partition }))),
    );
    return ended.promise;
  });
  await Promise.race([written.promise, work]);
  stack.defer(async () => {
    ended.reject(new Error('the test has ended'));
    await Promise.allSettled([work]);
  });
}
