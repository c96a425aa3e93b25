import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { createClient } from '@moldau/client';
import { killOnExit } from '@moldau/harness';
import { expect, onTestFinished, test } from 'vitest';
import { TestCluster } from '../support/test-cluster.ts';
import { sampled } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { type Booking, bookings } from './bookings.ts';

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
const SEND_INTERVAL_MS = 200;
const POLL = { pollMs: 250 };

function startWorker({ local }: TestCluster, file: string) {
  const child = fork(path.join(import.meta.dirname, 'booking-worker.ts'), [local.bootstrap.join(), file], {
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  killOnExit(child);
  const ended = once(child, 'exit');
  let log = '';
  const kill = async (): Promise<void> => {
    child.kill('SIGKILL');
    expect(await ended, log).toEqual([null, 'SIGKILL']);
  };
  child.stderr?.on('data', (chunk: Buffer) => {
    log += chunk.toString();
  });
  onTestFinished(kill);
  return { kill };
}

test('queues: order, ids and ticks hold while brokers and workers are killed', async () => {
  const cluster = await TestCluster.start({ brokers: 3 });
  onTestFinished(() => cluster.close());
  const { local, client } = cluster;
  const file = path.join(cluster.data, 'bookings');
  writeFileSync(file, '');
  const booked = (): Booking[] =>
    readFileSync(file, 'utf8')
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line));
  await using second = createClient({ bootstrap: local.bootstrap });
  const [queue, rival] = [client.queue(bookings), second.queue(bookings)];
  await queue.schedules.set('beat', { every: '1s', key: 'beat', value: 0, missed: 'all' });
  const firstTickMs = Number((await queue.schedules.list())[0]?.nextTickMs);
  const workers = [startWorker(cluster, file), startWorker(cluster, file)];

  const places = new Map<string, string>();
  let isSending = true;
  const send = async (key: string): Promise<void> => {
    for (let value = 0; isSending; value++) {
      const id = `${key}-${value}`;
      const [one, other] = await Promise.all([queue.send(value, { key, id }), rival.send(value, { key, id })]);
      expect([one.duplicate, other.duplicate].sort(), id).toEqual([false, true]);
      expect(other.offset, id).toBe(one.offset);
      places.set(id, `${one.partition}:${one.offset}`);
      await delay(SEND_INTERVAL_MS);
    }
  };
  const untilAllGoOn = (): Promise<void> => {
    const before = booked().length;
    const keysSince = () =>
      new Set(
        booked()
          .slice(before)
          .map(({ key }) => key),
      );
    return until('all keys and the schedule go on', () => keysSince().size === KEYS.length + 1, POLL);
  };
  const killEach = async (): Promise<void> => {
    const brokers = local.plan.filter(({ role }) => role === 'broker');
    const [schedules] = await client.admin().describeTopics([queue.schedules.topic]);
    const makesTicks = ({ id }: { id: number }): number => Number(id === schedules?.partitions[0]?.leaderId);
    brokers.sort((left, right) => makesTicks(right) - makesTicks(left));
    for (const { name } of sampled(brokers, 1)) {
      await untilAllGoOn();
      await local.kill(name);
      await untilAllGoOn();
      local.start(name);
      await workers.shift()?.kill();
      workers.push(startWorker(cluster, file));
      await local.untilReady();
    }
    await untilAllGoOn();
  };
  const killing = killEach().finally(() => {
    isSending = false;
  });
  await Promise.all([killing, ...KEYS.map(send)]);

  const endMs = Date.now();
  await until('the ticks have caught up', () => booked().some(({ tickMs = 0 }) => tickMs > endMs), POLL);
  await queue.schedules.remove('beat');
  await expect
    .poll(() => queue.counts(), { timeout: 60_000 })
    .toMatchObject({ waiting: 0, delayed: 0, running: 0, failed: 0 });
  for (const key of KEYS) expect(await queue.send(0, { key, id: `${key}-0` })).toMatchObject({ duplicate: true });

  // A job may run again after a kill, but only before the next one of its key.
  const jobsOf = (key: string): Booking[] =>
    booked()
      .filter((each) => each.key === key)
      .filter(({ place }, index, all) => place !== all[index - 1]?.place);
  for (const key of KEYS)
    expect(jobsOf(key).map(({ id, place }) => [id, place])).toEqual([...places].filter(([id]) => id.startsWith(key)));
  const ticksMs = jobsOf('beat').map(({ tickMs }) => tickMs);
  expect(ticksMs).toEqual(ticksMs.map((_, index) => firstTickMs + index * 1_000));
}, 600_000);
