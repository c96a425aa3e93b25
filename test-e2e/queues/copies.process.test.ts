/** A queue with jobs in every state goes on in another cluster. */
import { type Client, createClient, defineQueue, string } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { sharedBucket } from '../storage/shared-bucket.ts';
import { CommandProcess, moldau } from '../support/command.ts';
import { TestCluster } from '../support/test-cluster.ts';

const PATIENCE = { interval: 100, timeout: 60_000 };
/** So many that the state lists the waiting ones. */
const REMINDERS = 150;
const mails = defineQueue('mails', { value: string(), orderBy: 'key' });

/** What the workers of all clusters have done, and what they must do. */
class Ledger {
  readonly #ran: string[] = [];
  /** By the id of their job. */
  readonly #ticksMs = new Map<string, number>();
  readonly #expected: string[] = [];
  readonly #delayed: string[] = [];
  readonly #rounds: string[] = [];

  work(client: Client): AsyncDisposable {
    return client.worker(mails, { concurrency: 4 }, ({ id, schedule }) =>
      schedule === undefined ? this.#ran.push(id) : this.#ticksMs.set(id, schedule.tickMs),
    );
  }

  /** Leaves finished, delayed, held and cancelled jobs, and a schedule. */
  async fill(client: Client, round: string): Promise<void> {
    const queue = client.queue(mails);
    await queue.schedules.set('beat', { every: '1s', value: 'v', missed: 'all' });
    const reminders = Array.from({ length: REMINDERS }, (_, index) => `${round} reminder ${index}`);
    await Promise.all(reminders.map((id) => queue.send('v', { id, delay: '1h' })));
    await queue.send('v', { id: `${round} key 1`, key: round, delay: '1h' });
    for (const number of [2, 3, 4]) await queue.send('v', { id: `${round} key ${number}`, key: round });
    await queue.send('v', { id: `${round} done` });
    await expect.poll(() => this.#ran, PATIENCE).toContain(`${round} done`);
    for (const id of [...reminders.filter((_, index) => index % 2 === 1), `${round} key 3`])
      expect(await queue.cancel(id)).toMatchObject({ outcome: 'changed' });
    const delayed = [...reminders.filter((_, index) => index % 2 === 0), `${round} key 1`];
    this.#delayed.push(...delayed);
    this.#expected.push(...delayed, `${round} key 2`, `${round} key 4`, `${round} done`);
    this.#rounds.push(round);
    await this.#untilTick();
  }

  /** Runs all that is left, and checks that each job and tick has run once. */
  async finish(client: Client): Promise<void> {
    const queue = client.queue(mails);
    await this.#untilTick();
    expect(this.#ran).toEqual(this.#rounds.map((round) => `${round} done`));
    for (const round of this.#rounds) {
      for (const id of [`${round} done`, `${round} reminder 0`])
        expect(await queue.send('v', { id })).toMatchObject({ duplicate: true });
      expect(await queue.runNow(`${round} key 2`)).toMatchObject({ outcome: 'held' });
      expect(await queue.runNow(`${round} reminder ${REMINDERS - 1}`)).toMatchObject({ outcome: 'finished' });
    }
    for (const id of this.#delayed) expect(await queue.runNow(id), id).toMatchObject({ outcome: 'changed' });
    await queue.schedules.remove('beat');
    await expect.poll(() => queue.counts(), PATIENCE).toMatchObject({ waiting: 0, delayed: 0, running: 0 });
    expect(this.#ran.toSorted()).toEqual(this.#expected.toSorted());
    for (const round of this.#rounds)
      expect(this.#ran.filter((id) => id.startsWith(`${round} key`))).toEqual(
        [1, 2, 4].map((n) => `${round} key ${n}`),
      );
    const ticksMs = [...this.#ticksMs.values()].sort((left, right) => left - right);
    expect(ticksMs).toEqual(ticksMs.map((_, index) => Number(ticksMs[0]) + index * 1_000));
  }

  async #untilTick(): Promise<void> {
    await expect.poll(() => Math.max(...this.#ticksMs.values()), PATIENCE).toBeGreaterThan(Date.now());
  }
}

test('queues: a client with a standby keeps its jobs and ticks through a planned failover and a failback', async () => {
  const start = async (): Promise<TestCluster> => {
    const cluster = await TestCluster.start();
    onTestFinished(() => cluster.close());
    return cluster;
  };
  const [east, west] = [await start(), await start()];
  const moves: string[] = [];
  await using client = createClient({
    bootstrap: east.local.bootstrap,
    standby: west.local.bootstrap,
    onFailover: ({ to }) => moves.push(to),
  });
  const ledger = new Ledger();
  ledger.work(client);
  await ledger.fill(client, 'first');
  for (const [from, to, command] of [
    [east, west, ['create', 'dr', '--topics', '*']],
    [west, east, ['failback', 'dr', '--yes']],
  ] as const) {
    const mirror = async (...argv: string[]): Promise<string> => {
      const { code, out, err } = await to.run(['mirror', ...argv]);
      return code === 0 ? 'done' : out + err;
    };
    expect(await mirror(...command, '--source', `kafka://${from.local.kafkaBootstrap.join()}`)).toBe('done');
    const copier = new CommandProcess(['-b', to.local.bootstrap.join(), 'mirror', 'run', 'dr']);
    onTestFinished(() => copier.kill());
    await expect.poll(() => mirror('status', 'dr'), { ...PATIENCE, interval: 1_000 }).toBe('done');
    await ledger.fill(client, `before ${command[0]}`);
    expect(await mirror('failover', 'dr', '--yes')).toBe('done');
    await ledger.fill(client, `after ${command[0]}`);
    await copier.kill();
  }
  await ledger.finish(client);
  expect(moves).toEqual(['standby', 'bootstrap']);
}, 600_000);

test('queues: a restored backup has the jobs, ids and schedule of its point', async () => {
  const { start } = sharedBucket();
  await using old = await start('old');
  const [client, ledger] = [old.client(), new Ledger()];
  await client.admin().alterConfigs([{ type: 'cluster', name: '', setting: 'backup.enable', value: 'true' }]);
  {
    await using _worker = ledger.work(client);
    await ledger.fill(client, 'first');
  }
  const { id } = await client.admin().createBackup();
  // The restore undoes this.
  await client.queue(mails).cancel('first key 1');
  await old.close();
  await using restored = await start('new');
  expect(await moldau(['-b', restored.bootstrap.join(), 'backup', 'restore', id, '-y'])).toMatchObject({ code: 0 });
  ledger.work(restored.client());
  await ledger.finish(restored.client());
});
