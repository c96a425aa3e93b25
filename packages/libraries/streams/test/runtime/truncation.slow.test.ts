import { present } from '@moldau/base';
import { expect, test } from 'vitest';
import { acceptState, describeApplication, streams, string, topic } from '../../src/index.ts';
import { COUNTS, metric, stage, until } from './stage.ts';

const IN = topic('in', string(), string());
const SETTINGS = { 'transaction.state.log.num.partitions': 1, 'offsets.topic.num.partitions': 1 };

/** Starts a cluster with a topic whose second replica stops, so that its next records can be lost. */
async function fragile(name: string, { protocol = 'grpc', configs = {} } = {}) {
  const on = await stage({ protocol, brokers: 3, settings: SETTINGS });
  const assignments = [{ partition: 0, brokerIds: [1, 2] }];
  await on.admin.createTopics([{ name, assignments, configs: { 'min.insync.replicas': '1', ...configs } }]);
  const write = (to: string, keys: string) =>
    Promise.all(
      [...keys].map((key) => on.connect().producer({ key: string(), value: string() }).send(to, { key, value: key })),
    );
  const lose = async (): Promise<void> => {
    await on.cluster.stop(1);
    await on.cluster.start(2);
    await until(() => on.admin.electLeaders([{ topic: name, partition: 0 }], { unclean: true }).then(() => true)).toBe(
      true,
    );
    await on.cluster.start(1);
  };
  return { ...on, write, lose };
}

function counting() {
  const builder = streams();
  builder.stream(IN).groupByKey().count({ store: 'totals' }).to(COUNTS);
  return builder;
}

test.each([
  ['grpc', 'exactly-once', 'stopped'],
  ['kafka', 'exactly-once', 'stopped'],
  ['grpc', 'at-least-once', 'running'],
] as const)('truncation: no new record of a source is skipped: %s, %s, %s', async (protocol, guarantee, state) => {
  const on = await fragile('in', { protocol });
  await on.write('in', 'a');
  await on.cluster.stop(2);
  await on.write('in', 'bc');
  const options = { guarantee, sessionTimeoutMs: 30_000 };
  let app = await on.run(counting(), options);
  await until(on.totals).toEqual({ a: 1, b: 1, c: 1 });
  if (state === 'stopped') await app.close();
  await on.lose();
  await on.write('in', 'xyz');
  if (state === 'stopped') app = await on.run(counting(), options);
  await until(on.totals).toEqual({ a: 1, b: 1, c: 1, x: 1, y: 1, z: 1 });
  expect(on.logged('streams.source_truncated')).toMatchObject([
    { topic: 'in', partition: 0, offset: 1, isUpperBound: false },
  ]);
  expect(metric(app, 'truncations_total')).toBe(1);
});

test('truncation: the event says that earlier records may differ, if the leader lacks the committed epoch', async () => {
  const on = await fragile('in');
  await on.write('in', 'a');
  await on.cluster.stop(2);
  await on.cluster.stop(1);
  await on.cluster.start(1);
  await on.write('in', 'b');
  const app = await on.run(counting(), { sessionTimeoutMs: 30_000 });
  await until(on.totals).toEqual({ a: 1, b: 1 });
  await app.close();
  await on.lose();
  await on.run(counting(), { sessionTimeoutMs: 30_000 });
  await until(() => on.logged('streams.source_truncated')).toMatchObject([
    { offset: 1, isUpperBound: true, reason: expect.stringContaining('may differ too') },
  ]);
});

test.each(['grpc', 'kafka'])(
  'truncation: a global table forgets lost records, although its topic has the same end again: %s',
  async (protocol) => {
    const on = await fragile('in', { protocol, configs: { 'cleanup.policy': 'compact' } });
    const stateDirectory = await on.folder();
    const keys = async (): Promise<unknown[]> => {
      const builder = streams();
      builder.globalTable(IN, { store: 'all' });
      const app = await on.run(builder, { stateDirectory });
      await until(() => app.state).toBe('running');
      const { entries } = await app.query('all');
      await app.close();
      return entries.map(({ key }) => key);
    };
    await on.write('in', 'a');
    await on.cluster.stop(2);
    await on.write('in', 'b');
    expect(await keys()).toEqual(['a', 'b']);
    await on.lose();
    await on.write('in', 'x');
    expect(await keys()).toEqual(['a', 'x']);
    expect(await keys()).toEqual(['a', 'x']);
    expect(on.logged('streams.state_discarded')).toMatchObject([{ reason: expect.stringMatching(/from offset 1 on/) }]);
  },
);

test('truncation: a task stops at a changelog that has lost records, and after that is accepted discards its state', async () => {
  const changelog = 'app-totals-changelog';
  const on = await fragile(changelog, { configs: { 'cleanup.policy': 'compact' } });
  await on.admin.createTopics([{ name: 'in', partitions: 1 }]);
  const options = { guarantee: 'at-least-once', stateDirectory: await on.folder() } as const;
  const count = async (keys: string, others: Partial<typeof options> = {}): Promise<unknown[]> => {
    await on.write('in', keys);
    const app = await on.run(counting(), { ...options, ...others });
    await until(() => Object.keys(on.totals())).toContain(keys);
    await until(async () => (await app.query('totals')).entries.map(({ key }) => key)).toContain(keys);
    const { entries } = await app.query('totals');
    await app.close();
    return entries.map(({ key }) => key);
  };
  await count('a');
  await on.cluster.stop(2);
  expect(await count('b')).toEqual(['a', 'b']);
  await on.lose();
  await expect((await on.run(counting(), options)).closed).rejects.toThrow(`${changelog}/0 has lost committed records`);
  expect(on.logged('streams.state_discarded')).toEqual([]);
  await acceptState(on.client, present(await describeApplication(on.client, 'app'), 'the application'));
  expect(await count('x', { stateDirectory: await on.folder() })).toEqual(['a', 'x']);
  expect(await count('y')).toEqual(['a', 'x', 'y']);
});

test('truncation: a running task stops when its changelog has lost records, and so does the next one', async () => {
  const on = await fragile('app-totals-changelog', { configs: { 'cleanup.policy': 'compact' } });
  await on.admin.createTopics([{ name: 'in', assignments: [{ partition: 0, brokerIds: [3] }] }]);
  const options = { guarantee: 'at-least-once', sessionTimeoutMs: 30_000 } as const;
  const app = await on.run(counting(), options);
  const count = async (key: string): Promise<void> => {
    await on.write('in', key);
    await until(async () => (await app.query('totals', { key })).entries).toHaveLength(1);
  };
  await count('a');
  await on.cluster.stop(2);
  await count('b');
  await on.lose();
  await on.write('in', 'xyz');
  await expect(app.closed).rejects.toThrow('has lost committed records');
  await expect((await on.run(counting(), options)).closed).rejects.toThrow('has lost committed records');
});
