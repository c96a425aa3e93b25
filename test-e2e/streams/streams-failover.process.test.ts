import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { sized } from '@moldau/sim-host/test-tier';
import { int64, streams, string, topic } from '@moldau/streams';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { CommandProcess, moldau } from '../support/command.ts';

const PATIENCE = { interval: 50, timeout: 40_000 };

test('streams with a standby: an instance follows a forced failover, and drops the state that the copy lacks', async () => {
  const settings = { 'group.initial.rebalance.delay.ms': 0 };
  await using east = await startCluster({
    settings,
    topics: ['words', 'counts', 'names'].map((name) => ({ name, partitions: 1 })),
  });
  await using west = await startCluster({ settings });
  const stateDirectory = await mkdtemp(path.join(tmpdir(), 'moldau-streams-'));
  onTestFinished(() => rm(stateDirectory, { recursive: true }));
  const moves: string[] = [];
  await using client = east.client({ standby: west.bootstrap, onFailover: ({ to }) => moves.push(to) });
  const builder = streams();
  builder
    .stream(topic('words', string(), string()))
    .groupByKey()
    .count({ store: 'totals' })
    .to(topic('counts', string(), int64()));
  builder.globalTable(topic('names', string(), string()), { store: 'names' });
  await using app = await builder.run({ applicationId: 'app', client, stateDirectory, commitIntervalMs: 10 });
  const producer = client.producer({ key: string(), value: string() });
  const send = (value: string) =>
    Promise.all(['words', 'names'].map((name) => producer.send(name, { key: 'a', value })));
  const state = () =>
    Promise.all(
      ['totals', 'names'].map(async (store) => String((await app.query(store, { key: 'a' })).entries[0]?.value)),
    );
  await send('copied');
  await expect.poll(state, PATIENCE).toEqual(['1', 'copied']);

  const mirror = ['-b', west.bootstrap.join(), 'mirror'];
  expect(
    await moldau([...mirror, 'create', 'dr', '--source', `kafka://${east.kafka.join()}`, '--topics', '*']),
  ).toMatchObject({ code: 0 });
  const copier = new CommandProcess([...mirror, 'run', 'dr']);
  onTestFinished(() => copier.kill());
  const admin = west.client().admin();
  const ends = ['app-totals-changelog', 'names'].map((name) => ({ topic: name, partition: 0, at: 'latest' as const }));
  const copied = async () =>
    [...(await admin.listGroupOffsets('app')), ...(await admin.listOffsets(ends))].map(({ offset }) => offset);
  await expect.poll(copied, PATIENCE).toEqual([1n, 2n, 1n]);
  await copier.kill();
  await send('lost');
  await expect.poll(state, PATIENCE).toEqual(['2', 'lost']);

  expect(await moldau([...mirror, 'failover', 'dr', '--force', '--yes'])).toMatchObject({ code: 0 });
  await expect.poll(state, PATIENCE).toEqual(['1', 'copied']);
  await send('new');
  await expect.poll(state, PATIENCE).toEqual(['2', 'new']);
  expect(moves).toEqual(['standby']);

  const failsBack = sized({ usual: false, nightly: true });
  if (failsBack) {
    const back = ['-b', east.bootstrap.join(), 'mirror'];
    expect(
      await moldau([...back, 'failback', 'dr', '--source', `kafka://${west.kafka.join()}`, '--yes']),
    ).toMatchObject({ code: 0 });
    const reversed = new CommandProcess([...back, 'run', 'dr']);
    onTestFinished(() => reversed.kill());
    await expect.poll(() => moldau([...back, 'status', 'dr']), PATIENCE).toMatchObject({ code: 0 });
    let [count, isMoving] = [2, true];
    const planned = moldau([...back, 'failover', 'dr', '--yes']).finally(() => {
      isMoving = false;
    });
    for (; isMoving; count++) await send('back');
    expect(await planned).toMatchObject({ code: 0 });
    await expect.poll(state, PATIENCE).toEqual([String(count), 'back']);
    expect(moves).toEqual(['standby', 'bootstrap']);
  }
  await app.close();
  await app.closed;
}, 120_000);
