/** A bank's source cluster is destroyed under load. After a forced failover, its books must agree. */
import { setTimeout as delay } from 'node:timers/promises';
import { type Client, createClient, string } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { sampled } from '@moldau/sim-host/test-tier';
import { json, streams, topic } from '@moldau/streams';
import { expect, onTestFinished, test } from 'vitest';
import { CommandProcess } from '../support/command.ts';
import { TestCluster } from '../support/test-cluster.ts';
import { until } from '../support/until.ts';

const ACCOUNTS = ['ann', 'bob', 'cyd', 'dan', 'eve', 'fay', 'gus'];
const PARTITIONS = 3;
const TELLERS = 8;
const ENTRIES = topic('entries', string(), json<{ readonly id: string; readonly amount: number }>());
const BALANCES = topic('balances', string(), json<number>());
const ROUNDS = Array.from({ length: 20 }, (_, index) => index + 1);

/** Writes a debit, its credit and a job in each transaction, until the client is closed. */
async function transfer(client: Client, teller: number, done: string[]): Promise<never> {
  const producer = client.producer({ transactionalId: `teller-${teller}`, key: string(), value: string() });
  for (let count = 0; ; count++) {
    const [id, amount] = [`${teller}-${count}`, 1 + count];
    await producer.transaction(async (transaction) => {
      const entry = (account: number, amount: number) =>
        transaction.send('entries', {
          key: ACCOUNTS[account % ACCOUNTS.length],
          value: JSON.stringify({ id, amount }),
        });
      const job = transaction.send('receipts', { key: id, value: id });
      await Promise.all([entry(count, -amount), entry(count + 1 + (teller % 3), amount), job]);
    });
    done.push(id);
  }
}

/** Starts the application that sums the entries, and the worker that mails the receipts. */
async function startOffice(client: Client) {
  const builder = streams();
  builder
    .stream(ENTRIES)
    .groupByKey()
    .aggregate<number>({ store: 'sums', value: json<number>(), initial: () => 0, add: (sum, it) => sum + it.amount })
    .to(BALANCES);
  const app = await builder.run({ applicationId: 'sums', client });
  const mailer = client.producer({ transactionalId: 'mailer', key: string(), value: string() });
  const worker = client.worker('receipts', { group: 'mail', concurrency: 1, value: string() }, ({ value }) =>
    mailer.transaction(async (transaction) => void (await transaction.send('mailed', { key: value, value }))),
  );
  return { app, worker };
}

async function readAll({ client }: TestCluster, name: string): Promise<[key: string, value: string][]> {
  const assignments = Array.from(
    { length: PARTITIONS },
    (_, partition) => ({ topic: name, partition, from: 'earliest' }) as const,
  );
  await using consumer = client.consumer({ assignments, until: 'end', key: string(), value: string() });
  const read: [string, string][] = [];
  for await (const { key, value } of consumer) read.push([String(key), String(value)]);
  return read;
}

test.for(sampled(ROUNDS, 1))(
  'disaster: the books agree after a forced failover, round %i',
  { timeout: 240_000 },
  async (round) => {
    const [east, west] = await Promise.all([TestCluster.start({ brokers: 3 }), TestCluster.start()]);
    onTestFinished(() => Promise.all([east.close(), west.close()]).then(() => undefined));
    const names = ['entries', 'balances', 'receipts', 'mailed'];
    await east.client.admin().createTopics(names.map((name) => ({ name, partitions: PARTITIONS })));
    const client = createClient({ bootstrap: east.local.bootstrap, logger: pinoLogger({ level: 'silent' }) });
    const office = await startOffice(client);
    const source = ['--source', east.local.kafkaBootstrap.join()];
    expect(await west.run(['mirror', 'create', 'dr', ...source, '--topics', '*'])).toMatchObject({ code: 0 });
    const copier = new CommandProcess(['-b', west.local.bootstrap.join(), 'mirror', 'run', 'dr']);
    onTestFinished(() => copier.kill());
    const done: string[] = [];
    const tellers = Array.from({ length: TELLERS }, (_, teller) => transfer(client, teller, done));
    const ended = Promise.allSettled([...tellers, office.app.closed, office.worker.closed]);
    await until('the copies have topics', async () => (await west.client.admin().listTopics()).includes('mailed'));
    for (const name of ['balances', 'mailed'])
      await until(`${name} can be read in the target`, async () => (await readAll(west, name)).length > 0);
    await delay(2_000 + 137 * round);
    const seen = await readAll(west, 'entries');
    await east.local.killAll();
    await client.close({ drain: false });
    await ended;

    const failover = await west.run(['mirror', 'failover', 'dr', '--force', '--yes']);
    expect(failover.code, failover.err).toBe(0);
    const entries = await readAll(west, 'entries');
    expect(entries.length).toBeGreaterThanOrEqual(seen.length);
    const sums = new Map<string, number>();
    const halves = Map.groupBy(entries, ([, value]) => JSON.parse(value).id);
    for (const [account, value] of entries) sums.set(account, (sums.get(account) ?? 0) + JSON.parse(value).amount);
    expect([...halves].filter(([, own]) => own.length !== 2)).toEqual([]);
    const idsIn = async (name: string) => new Set((await readAll(west, name)).map(([id]) => id));
    expect(await idsIn('receipts')).toEqual(new Set(halves.keys()));

    const { app, worker } = await startOffice(west.client);
    const balances = async () => new Map((await readAll(west, 'balances')).map(([key, sum]) => [key, Number(sum)]));
    await expect.poll(balances, { timeout: 60_000, interval: 500 }).toEqual(sums);
    await expect.poll(() => idsIn('mailed'), { timeout: 120_000, interval: 500 }).toEqual(new Set(halves.keys()));
    await Promise.all([app.close(), worker.close()]);
    expect(await balances()).toEqual(sums);
    expect(failover.err).toContain('continue from the consistent point');
  },
);
