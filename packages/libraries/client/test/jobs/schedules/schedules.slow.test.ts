import { sized } from '@moldau/sim-host/test-tier';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  type Client,
  type DeclaredQueue,
  defineQueue,
  defineTopic,
  type QueueJob,
  string,
} from '../../../src/index.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const SOON = { timeout: 20_000, interval: 10 };

let cluster: Cluster;
let client: Client;
/** The clock is at 00:30 UTC of this day when a test begins. */
let dayMs: number;

beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(() => cluster.close());
beforeEach(async () => {
  dayMs = Math.ceil(cluster.clock.now() / DAY_MS) * DAY_MS;
  await cluster.clock.advance(dayMs + HOUR_MS / 2 - cluster.clock.now());
  client = cluster.client();
});
afterEach(() => client.close());

function work(queue: DeclaredQueue<string, string, string, string>) {
  const jobs: QueueJob<string, string>[] = [];
  const worker = client.worker(queue, { concurrency: 100 }, (job) => jobs.push(job));
  const hours = (name: string): number[] =>
    jobs.flatMap(({ schedule }) => (schedule?.name === name ? [(schedule.tickMs - dayMs) / HOUR_MS] : []));
  const problem = async (): Promise<string | undefined> => {
    const all = await client.admin().describeProblems();
    const found = all.find(({ kind, subject }) => kind === 'schedule-overdue' && subject?.name === queue.name);
    return found && `${found.summary}: ${found.cause}`;
  };
  return { jobs, hours, problem, health: () => worker.health().schedules };
}

describe('schedules', { timeout: 60_000 }, () => {
  test('follow the clock of the cluster over days, each with its rule for missed ticks', async () => {
    const mails = defineQueue('mails', { value: string() });
    const { schedules } = client.queue(mails);
    const { hours, health } = work(mails);
    const nightly = { cron: '0 11 * * *', timeZone: 'Asia/Tokyo', value: 'v' };
    for (const missed of ['all', 'once', 'skip'] as const) await schedules.set(missed, { ...nightly, missed });
    await expect.poll(health, SOON).toEqual({ state: 'brokers', reason: '' });
    await cluster.clock.advance(1.5 * HOUR_MS);
    await expect.poll(() => ['all', 'once', 'skip'].map(hours), SOON).toEqual([[2], [2], [2]]);
    expect(await schedules.set('once', nightly)).toEqual({ changed: false });
    await cluster.clock.advance(3 * DAY_MS + HOUR_MS);
    await expect.poll(() => ['all', 'once', 'skip'].map(hours), SOON).toEqual([[2, 26, 50, 74], [2, 74], [2]]);
    const at = (hour: number): number => dayMs + hour * HOUR_MS;
    expect(await client.schedules('mails').list()).toMatchObject([
      { name: 'all', nextTickMs: at(98), lastTickMs: at(74), skipped: undefined, problem: undefined },
      { name: 'once', nextTickMs: at(98), lastTickMs: at(74), skipped: { firstMs: at(26), lastMs: at(50) } },
      { name: 'skip', nextTickMs: at(98), lastTickMs: at(2), skipped: { firstMs: at(26), lastMs: at(74) } },
    ]);
    // The brokers forget the transactional id meanwhile.
    await cluster.clock.advance(30 * DAY_MS);
    await expect.poll(() => hours('once'), SOON).toEqual([2, 74, 794]);
  });

  test('keep their due ticks through a new value, but not through new times or a removal', async () => {
    const changes = defineQueue('changes', { value: string() });
    const { schedules } = client.queue(changes);
    // Ticks wait behind a job that has no worker.
    await client.queue(changes).send('first');
    const hourly = { every: '1h', value: 'old', missed: 'all' } as const;
    await Promise.all(['gone', 'back', 'times', 'value'].map((name) => schedules.set(name, hourly)));
    await cluster.clock.advance(2 * HOUR_MS);
    expect((await schedules.list())[0]?.problem).toMatch(/overdue: start a worker/);
    expect(await schedules.remove('gone')).toEqual({ removed: true });
    expect(await schedules.remove('gone')).toEqual({ removed: false });
    await schedules.remove('back');
    await schedules.set('back', hourly);
    await schedules.set('times', { ...hourly, every: '2h' });
    expect(await schedules.set('value', { ...hourly, value: 'new' })).toEqual({ changed: true });
    await cluster.clock.advance(2 * HOUR_MS);
    const { hours, jobs } = work(changes);
    await expect
      .poll(() => ['gone', 'back', 'times', 'value'].map(hours), SOON)
      .toEqual([[], [3, 4], [4], [1, 2, 3, 4]]);
    expect(jobs.filter(({ value }) => value === 'new')).toHaveLength(4);
  });

  test('report a refused job and a damaged definition, go on with the others, and lose no tick', async () => {
    const faults = defineQueue('faults', { value: string(), configs: { 'max.message.bytes': '2000' } });
    const { schedules } = client.queue(faults);
    const hourly = { every: '1h', value: 'v', missed: 'all' } as const;
    await schedules.set('large', { ...hourly, value: 'v'.repeat(3_000) });
    await schedules.set('small', hourly);
    await cluster.clock.advance(HOUR_MS);
    const { hours, problem } = work(faults);
    await expect.poll(() => hours('small'), SOON).toEqual([1]);
    await expect.poll(problem, SOON).toMatch(/^schedule large .*: its job was refused/);
    await client
      .producer({ key: string(), value: string() })
      .send(schedules.topic, { key: 'schedule/small', value: '{' });
    await schedules.set('large', hourly);
    await cluster.clock.advance(HOUR_MS);
    await expect.poll(() => hours('large'), SOON).toEqual([1, 2]);
    await expect.poll(problem, SOON).toMatch(/^schedule small .*: its definition cannot be read/);
    await schedules.set('small', hourly);
    await expect.poll(async () => [hours('small'), await problem()], SOON).toEqual([[1, 2], undefined]);
  });

  test('wait while their queue is full', async () => {
    const full = defineQueue('full', { value: string(), maxBytes: 1_000 });
    const queue = client.queue(full);
    await queue.schedules.set('a', { every: '1h', value: 'v', missed: 'all' });
    await queue.pause();
    await expect.poll(() => queue.send('v'.repeat(2_000)).catch(String), SOON).toContain('queue is full');
    await cluster.clock.advance(2 * HOUR_MS);
    const { hours, problem } = work(full);
    await expect.poll(problem, SOON).toMatch(/^schedule a .*queue is full/);
    await queue.resume();
    await expect.poll(async () => [hours('a'), await problem()], SOON).toEqual([[1, 2], undefined]);
  });

  test('run at once by the name of their queue, and only for that queue of a shared topic', async () => {
    const topic = defineTopic('orders', { value: string(), partitions: 3 });
    const [shipping, stock] = [defineQueue('shipping', { topic }), defineQueue('stock', { topic })];
    const [ships, stocks] = [work(shipping), work(stock)];
    await client.queue(shipping).schedules.set('sweep', { every: '1d', key: 'k', value: 'v' });
    const { id, partition } = await client.schedules('shipping').runNow('sweep');
    await expect
      .poll(() => ships.jobs, SOON)
      .toMatchObject([{ id, key: 'k', value: 'v', schedule: { name: 'sweep' } }]);
    await client.queue(stock).send('later', { key: 'k', headers: ships.jobs[0]?.headers });
    await expect.poll(() => stocks.jobs, SOON).toMatchObject([{ partition, value: 'later', schedule: undefined }]);
    await expect(client.schedules('stock').runNow('sweep')).rejects.toMatchObject({ code: 'RESOURCE_NOT_FOUND' });
    expect(await client.admin().listTopics()).not.toContain('stock.schedules');
  });

  test('end with their topic, and can be set again while the worker runs', async () => {
    const renewed = defineQueue('renewed', { value: string() });
    const { schedules } = client.queue(renewed);
    const { hours, health } = work(renewed);
    await schedules.set('old', { every: '1h', value: 'v' });
    await expect.poll(() => health()?.state, SOON).toBe('brokers');
    await client.admin().deleteTopics([schedules.topic]);
    await schedules.set('new', { every: '1h', value: 'v' });
    await cluster.clock.advance(HOUR_MS);
    await expect.poll(() => ['old', 'new'].map(hours), SOON).toEqual([[], [1]]);
  });

  test('warn of a cron expression that other tools read differently', async () => {
    const warn = vi.spyOn(client.ports.logger, 'warn');
    const { schedules } = client.queue(defineQueue('ported', { value: string() }));
    await schedules.set('noon', { cron: '0 12 * * ? *', value: 'v' });
    const warning = expect.stringContaining('AWS');
    expect(warn).toHaveBeenCalledWith(
      'schedule.ambiguous_cron',
      expect.objectContaining({ schedule: 'noon', warning }),
    );
    expect(await schedules.list()).toMatchObject([{ warnings: [warning] }]);
  });

  test('refuse what cannot work', async () => {
    const { schedules } = client.queue(defineQueue('refusals', { value: string() }));
    for (const [options, message] of [
      [{}, 'either cron or every'],
      [{ cron: '@daily', every: '1h' }, 'either cron or every'],
      [{ cron: '61 * * * *' }, 'is invalid'],
      [{ cron: '0 0 30 2 *' }, 'matches no date'],
      [{ cron: '@daily', timeZone: 'Prague' }, 'is unknown'],
      [{ cron: '@daily', tz: 'Europe/Prague' }, 'use timeZone'],
      [{ every: '1h', timeZone: 'UTC' }, 'has no time zone'],
      [{ every: 5 }, 'must be from 1000'],
      [{ every: '1h', missed: 'some' }, 'skip, once or all'],
      [{ every: '1h', value: null }, 'needs a value'],
      [{ every: '1h', value: 'v'.repeat(16_385) }, 'the limit is 16384'],
    ] as const)
      await expect(schedules.set('a', { value: 'v', ...options } as never)).rejects.toThrow(message);
    const valid = { every: '1h', value: 'v' } as const;
    await expect(schedules.set('', valid)).rejects.toThrow('1 to 200');
    await cluster.createTopic(schedules.topic);
    await expect(schedules.set('a', valid)).rejects.toThrow('without cleanup.policy=compact');
    await client.admin().deleteTopics([schedules.topic]);
    await schedules.set('a', valid);
    await client.admin().deleteTopics(['refusals']);
    await expect(schedules.runNow('a')).rejects.toMatchObject({ code: 'GROUP_ID_NOT_FOUND' });
  });

  test('tick together in several rounds, up to their limit', async () => {
    const many = defineQueue('many', { value: string() });
    const { schedules } = client.queue(many);
    const names = Array.from({ length: sized({ usual: 600, nightly: 10_001 }) }, (_, index) => `user-${index}`);
    const options = { cron: '0 10 * * *', timeZone: 'Asia/Tokyo', value: 'v' };
    const outcomes = await Promise.allSettled(names.map((name) => schedules.set(name, options)));
    const refused = names.splice(10_000).map(() => ({ reason: { code: 'POLICY_VIOLATION' } }));
    expect(outcomes.filter(({ status }) => status === 'rejected')).toMatchObject(refused);
    await cluster.clock.advance(HOUR_MS);
    const { jobs } = work(many);
    await expect.poll(() => jobs.length, SOON).toBe(names.length);
    expect(jobs.map(({ schedule }) => schedule?.name).sort()).toEqual(names.sort());
  });
});
