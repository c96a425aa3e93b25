/** Kills instances of an application and brokers under load, and then checks its output and its state. */
import { randomInt } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { type Client, createClient } from '@moldau/client';
import { ensureTopic, runScript, wholeNumber } from '@moldau/harness';
import { pinoLogger } from '@moldau/host';
import { LocalCluster } from '@moldau/local-cluster';
import { NODE_FILE } from '../../support/programs.ts';
import { until } from '../../support/until.ts';
import { InstanceProcess } from './instance-process.ts';
import { ITEM_WINDOWS, ITEMS, JOIN_MS, ORDERS, PAID, PAYMENTS, WINDOWS } from './topology.ts';
import { actualResults, differences, freshResults } from './verify.ts';

const USAGE = `Usage: npm run program -- test-e2e/streams/kill/main.ts [options]

Runs three instances with standbys on three brokers: a count, windows and a join. The input begins with a backlog. Kills
instances and brokers at random with kill -9, and freezes instances. Then compares the output and the state with a fresh
computation. Exit code 1: they differ, or an instance has ended by itself.

  --seconds N   duration of the load and the kills, default 60
  --rate N      orders per second, default 100
  --kafka       connect with the Kafka protocol
`;

const PARTITIONS = 3;
/** Short, so that many tasks move in a run. */
const SESSION_MS = 3_000;
const TICK_MS = 50;
/** The orders of so many seconds before the run come at once. */
const BACKLOG_SECONDS = 30;
/** Time for which the results may stay the same and incomplete. */
const STALL_MS_MAX = 45_000;
/** The faults of instances take turns. A frozen instance wakes up after its tasks have moved, and must commit nothing. */
const FAULTS = ['kill', 'lose disk', 'freeze', 'kill', 'kill', 'kill all'] as const;

type Options = ReturnType<typeof optionsOf>;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

await runScript({ usage: USAGE, read: optionsOf, run: main });

function optionsOf(args: string[]) {
  const { values } = parseArgs({
    args,
    options: {
      seconds: { type: 'string', default: '60' },
      rate: { type: 'string', default: '100' },
      kafka: { type: 'boolean', default: false },
    },
  });
  const { seconds, rate, kafka } = values;
  return { durationMs: 1000 * wholeNumber('--seconds', seconds, 1), rate: wholeNumber('--rate', rate, 1), kafka };
}

async function main(options: Options): Promise<number> {
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-streams-kill-'));
  const settings = new Map([
    ['group.min.session.timeout.ms', `${SESSION_MS}`],
    ['group.initial.rebalance.delay.ms', '0'],
  ]);
  const cluster = await LocalCluster.start({
    data,
    brokers: 3,
    controllers: 1,
    port: 0,
    restart: false,
    settings,
    entryFile: NODE_FILE,
  });
  const bootstrap = options.kafka ? cluster.kafkaBootstrap.map((address) => `kafka://${address}`) : cluster.bootstrap;
  const instances = [1, 2, 3].map(
    (id) => new InstanceProcess(path.join(data, `instance-${id}`), { bootstrap, sessionMs: SESSION_MS }),
  );
  let passed = false;
  try {
    await cluster.untilReady();
    await using client = createClient({ bootstrap: cluster.bootstrap, logger: pinoLogger({ level: 'error' }) });
    for (const { name } of [ORDERS, PAYMENTS, ITEMS, WINDOWS, ITEM_WINDOWS, PAID]) {
      await ensureTopic(client, { name, partitions: PARTITIONS, replicationFactor: 3 });
    }
    await untilAllRun(instances);
    const endMs = performance.now() + options.durationMs;
    await Promise.all([
      produce(client, options.rate, endMs),
      killUntil(endMs, cluster, instances),
      watch(client, endMs),
    ]);
    await untilAllRun(instances);
    const isEqual = await verify(client, `${instances[0]?.url}`);
    const logs = instances.map(({ name }) => readFileSync(path.join(data, `${name}.log`), 'utf8')).join('');
    const count = (event: string) => logs.split(`"streams.${event}"`).length - 1;
    say(
      `${count('assigned')} assignments, ${count('restore_finished')} restores, ${count('work_discarded')} rollbacks`,
    );
    // State that had to be discarded would mean that a kill has damaged it.
    const discardCount = count('state_discarded') + count('state_unreadable');
    const crashCount = instances.reduce((sum, each) => sum + each.crashCount, 0);
    say(`${crashCount} instances ended by themselves, ${discardCount} local states were discarded`);
    passed = isEqual && crashCount === 0 && discardCount === 0;
  } finally {
    await Promise.all([...instances.map((instance) => instance.kill()), cluster.killAll()]);
    if (passed) rmSync(data, { recursive: true });
    say(passed ? 'passed' : `FAILED; logs and data: ${data}`);
  }
  return passed ? 0 : 1;
}

function untilAllRun(instances: readonly InstanceProcess[]): Promise<void> {
  return until('all instances run', async () => {
    for (const instance of instances) instance.start();
    if (instances.some(({ url }) => url === undefined)) return false;
    await delay(200);
    const statuses = await Promise.all(instances.map(async ({ url }) => (await fetch(`${url}/v1/tasks`)).json()));
    return statuses.every((status) => (status as { state: string }).state === 'running');
  });
}

/** One order in ten is up to 3 s old, which is often too late. One in ten is not paid, and some are paid too late. */
async function produce(client: Client, rate: number, endMs: number): Promise<void> {
  await using orders = client.producer({ key: ORDERS.key, value: ORDERS.value });
  await using payments = client.producer({ key: PAYMENTS.key, value: PAYMENTS.value });
  const startMs = performance.now();
  const firstMs = Date.now() - 1000 * BACKLOG_SECONDS;
  for (let count = 0; performance.now() < endMs; await delay(TICK_MS)) {
    for (; count < ((performance.now() - startMs) / 1000 + BACKLOG_SECONDS) * rate; count++) {
      const value = { id: `order-${count}`, item: `item-${randomInt(200)}` };
      const timestamp = firstMs + Math.floor((1000 * count) / rate) - (randomInt(10) === 0 ? randomInt(3_000) : 0);
      const order = { key: `user-${randomInt(30)}`, value, timestamp };
      const payment = { key: value.id, value: `payment-${count}`, timestamp: timestamp + randomInt(JOIN_MS + 500) };
      while (!orders.enqueue(ORDERS.name, order)) await orders.ready();
      while (count % 10 !== 0 && !payments.enqueue(PAYMENTS.name, payment)) await payments.ready();
    }
  }
  await Promise.all([orders.flush(), payments.flush()]);
}

/** Shows that the application works between the faults, and not only after them. */
async function watch(client: Client, endMs: number): Promise<void> {
  await using consumer = client.consumer({ assignments: [{ topic: PAID.name, from: 'earliest' }] });
  let [count, lastMs, pauseMsMax] = [0, performance.now(), 0];
  const onRecord = () => {
    pauseMsMax = Math.max(pauseMsMax, performance.now() - lastMs);
    lastMs = performance.now();
    count++;
  };
  await consumer.run(onRecord, { signal: AbortSignal.timeout(Math.ceil(endMs - lastMs)) });
  pauseMsMax = Math.max(pauseMsMax, endMs - lastMs);
  say(`${count} results of the join came during the load; their longest pause was ${seconds(pauseMsMax)}`);
}

/** Kills instances and brokers independently of each other, so that their failures overlap in any way. */
async function killUntil(endMs: number, cluster: LocalCluster, instances: readonly InstanceProcess[]): Promise<void> {
  const startMs = performance.now();
  const counts = { instances: 0, brokers: 0, freezes: 0 };
  const tell = (text: string) => say(`${seconds(performance.now() - startMs).padStart(8)}  ${text}`);
  /** @param fault gets the time for which its victim stays down: some return within their session, some after it */
  const repeat = async (pauseMsMax: number, fault: (round: number, downMs: number) => Promise<void>) => {
    for (let round = 0; ; round++) {
      const leftMs = endMs - performance.now();
      // Even a short run has a fault of each loop.
      const pauseMs = randomInt(round === 0 ? Math.ceil(Math.min(pauseMsMax, leftMs / 2)) : pauseMsMax);
      if (pauseMs >= leftMs) return;
      await delay(pauseMs);
      await fault(round, Math.min(randomInt(2 * SESSION_MS), leftMs / 4));
    }
  };
  const ofInstances = repeat(4_000, async (round, downMs) => {
    const fault = FAULTS[round % FAULTS.length];
    const at = randomInt(instances.length);
    const victims = fault === 'kill all' ? instances : instances.slice(at, at + 1);
    const names = victims.map(({ name }) => name).join(', ');
    if (fault === 'freeze') {
      tell(`freeze ${names} for ${seconds(SESSION_MS + downMs)}`);
      counts.freezes++;
      await victims[0]?.freeze(SESSION_MS + downMs);
      return;
    }
    await Promise.all(victims.map((victim) => victim.kill()));
    tell(`kill -9 ${names} for ${seconds(downMs)}${fault === 'lose disk' ? ', and delete its state' : ''}`);
    counts.instances += victims.length;
    if (fault === 'lose disk') victims[0]?.loseDisk();
    await delay(downMs);
    await until('the instances have started', () => {
      for (const instance of instances) instance.start();
      return instances.every(({ url }) => url !== undefined);
    });
  });
  const ofBrokers = repeat(12_000, async (_, downMs) => {
    const name = `broker-${1 + randomInt(3)}`;
    await cluster.kill(name);
    tell(`kill -9 ${name} for ${seconds(downMs)}`);
    counts.brokers++;
    await delay(downMs);
    cluster.start(name);
    await cluster.untilReady([name]);
  });
  await Promise.all([ofInstances, ofBrokers]);
  say(`killed ${counts.instances} instances and ${counts.brokers} brokers, froze ${counts.freezes} instances`);
}

/** Compares until the results are complete and the group has no lag, so that no further output can come. */
async function verify(client: Client, url: string): Promise<boolean> {
  let best = { missingCount: Number.POSITIVE_INFINITY, atMs: 0 };
  for (; ; await delay(500)) {
    const { partitions } = await client.admin().describeGroup('shop');
    const isIdle = partitions.every(({ lag }) => lag === 0n);
    const { results: expected, figures } = await freshResults(client);
    const actual = new Map(Object.entries(await actualResults(client, url)));
    const rows = Object.entries(expected).map(([name, lines]) => {
      return { name, count: lines.length, ...differences(lines, actual.get(name) ?? []) };
    });
    const missingCount = rows.reduce((sum, { missing }) => sum + missing.length, 0);
    if (missingCount < best.missingCount) best = { missingCount, atMs: performance.now() };
    const isComplete = isIdle && missingCount === 0;
    if (!isComplete && performance.now() - best.atMs < STALL_MS_MAX) continue;
    say(`input: ${figures}`);
    for (const { name, count, missing, extra } of rows) {
      const kind = name.startsWith('per-') ? 'store' : 'topic';
      say(`${kind} ${name}: ${count} expected, ${missing.length} missing, ${extra.length} wrong or repeated`);
      for (const line of missing.slice(0, 5)) say(`  missing: ${line}`);
      for (const line of extra.slice(0, 5)) say(`  wrong or repeated: ${line}`);
    }
    if (!isIdle) say('the group still has lag');
    return isComplete && rows.every(({ count, extra }) => count > 0 && extra.length === 0);
  }
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
