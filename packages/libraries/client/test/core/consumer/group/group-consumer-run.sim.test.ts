import { clientMachine, GroupWorld, sleep } from '@moldau/sim';
import { beforeAll, expect, test } from 'vitest';
import {
  type Client,
  type Consumer,
  type Message,
  MoldauError,
  type RunOptions,
  string,
} from '../../../../src/index.ts';

const world = new GroupWorld(31);
const PARTITIONS = 4;

beforeAll(() => world.open(1));

/** Creates a topic with records that have a key of one letter and the values 0 to `count - 1`. */
async function topicWith(name: string, count: number): Promise<void> {
  await world.asAdmin(async (client) => {
    await client.admin().createTopics([{ name, partitions: PARTITIONS, replicationFactor: 3 }]);
    const producer = client.producer({ key: string(), value: string() });
    const sends = Array.from({ length: count }, (_, index) =>
      producer.send(name, { key: 'abcdefghijkl'[index % 12] ?? '', value: String(index) }),
    );
    await Promise.all(sends);
  });
}

interface Runner {
  consumer: Consumer<string, string> | undefined;
  readonly stop: AbortController;
  /** undefined while it runs. */
  outcome: string | undefined;
  kill(): void;
}

/** Starts a member of the group `topic` on its own host. */
function runner(
  topic: string,
  handle: (message: Message<string, string>, wait: (ms: number) => Promise<void>) => Promise<void>,
  options: RunOptions = {},
): Runner {
  const stop = new AbortController();
  const made: Runner = { consumer: undefined, stop, outcome: undefined, kill: () => machine.kill() };
  const machine = clientMachine(world.world, `runner-${world.world.scheduler.eventCount}`, (client: Client, ports) => {
    const consumer = client.consumer({
      group: topic,
      topics: [topic],
      key: string(),
      value: string(),
      sessionTimeoutMs: 6_000,
      heartbeatIntervalMs: 1_000,
      autoCommitIntervalMs: 200,
    });
    made.consumer = consumer;
    consumer
      .run((message) => handle(message, (ms) => sleep(ports, ms)), { ...options, signal: stop.signal })
      .then(
        () => {
          made.outcome = 'ended';
        },
        (error: unknown) => {
          made.outcome = error instanceof MoldauError ? error.code : String(error);
        },
      );
  });
  machine.start();
  return made;
}

async function committed(topic: string): Promise<ReadonlyMap<number, bigint>> {
  const { partitions } = await world.asAdmin((client) => client.admin().describeGroup(topic));
  return new Map(partitions.map(({ partition, committedOffset = 0n }) => [partition, committedOffset]));
}

test('consumer run: the group commits only offsets below which all records are handled, also through rebalances', async () => {
  const topic = 'handled';
  const count = 600;
  await topicWith(topic, count);
  const handled = new Map<string, number>();
  const keys = new Map<string, number[]>();
  const handle = async (
    { partition, offset, key, value }: Message<string, string>,
    wait: (ms: number) => Promise<void>,
  ) => {
    await wait(5 + (Number(value) % 7) * 20);
    const place = `${partition}/${offset}`;
    handled.set(place, (handled.get(place) ?? 0) + 1);
    keys.set(`${key}`, [...(keys.get(`${key}`) ?? []), Number(value)]);
  };
  const options: RunOptions = { concurrency: 8, orderBy: 'key' };
  const runners = [runner(topic, handle, options)];
  for (const round of [0, 1, 2, 3, 4, 5, 6, 7]) {
    await world.run(700);
    if (round === 3) runners.push(runner(topic, handle, options));
    if (round === 5) runners.push(runner(topic, handle, options));
    for (const [partition, end] of await committed(topic)) {
      for (let offset = 0n; offset < end; offset++) expect(handled.has(`${partition}/${offset}`)).toBe(true);
    }
  }
  await world.until(() => handled.size === count, 'all records to be handled');
  for (const { stop } of runners) stop.abort();
  await world.until(() => runners.every(({ outcome }) => outcome !== undefined), 'the runs to end');
  expect(runners.map(({ outcome }) => outcome)).toEqual(['ended', 'ended', 'ended']);
  // Nobody failed, and partitions moved only when their handlers had finished.
  expect([...handled.values()].every((times) => times === 1)).toBe(true);
  for (const values of keys.values()) expect(values).toEqual([...values].sort((one, other) => one - other));
  const total = [...(await committed(topic)).values()].reduce((sum, offset) => sum + offset, 0n);
  expect(total).toBe(BigInt(count));
  for (const { kill } of runners) kill();
});

test('consumer run: after a crash with at-most-once, no record is handled twice', async () => {
  const topic = 'at-most-once';
  const count = 200;
  await topicWith(topic, count);
  const handled = new Map<string, number>();
  const handle = async ({ value }: Message<string, string>, wait: (ms: number) => Promise<void>): Promise<void> => {
    handled.set(`${value}`, (handled.get(`${value}`) ?? 0) + 1);
    await wait(10);
  };
  const options: RunOptions = { delivery: 'at-most-once', concurrency: 5 };
  const first = runner(topic, handle, options);
  await world.until(() => handled.size >= 50, 'the first records');
  first.kill();
  const second = runner(topic, handle, options);
  const isAllCommitted = async (): Promise<boolean> => {
    return [...(await committed(topic)).values()].reduce((sum, offset) => sum + offset, 0n) === BigInt(count);
  };
  while (!(await isAllCommitted())) await world.run(500);
  second.stop.abort();
  await world.until(() => second.outcome !== undefined, 'the second run to end');
  expect(second.outcome).toBe('ended');
  expect([...handled.values()].every((times) => times === 1)).toBe(true);
  // At most those of one commit were lost.
  expect(handled.size).toBeGreaterThanOrEqual(count - 5);
  second.kill();
});

test('consumer run: a stuck handler loses its partitions, and the run continues when it ends', async () => {
  const topic = 'stuck';
  await topicWith(topic, 40);
  let isStuck = true;
  const handled: string[] = [];
  await world.asAdmin(async (client, ports) => {
    const stop = new AbortController();
    await using consumer = client.consumer({
      group: topic,
      topics: [topic],
      value: string(),
      maxPollIntervalMs: 6_000,
      sessionTimeoutMs: 6_000,
      heartbeatIntervalMs: 1_000,
    });
    const handle = async ({ value }: Message<Uint8Array, string>): Promise<void> => {
      if (value === '7' && isStuck) {
        await sleep(ports, 20_000);
        expect(consumer.assignments()).toEqual([]);
        isStuck = false;
      }
      handled.push(`${value}`);
      if (new Set(handled).size === 40) stop.abort();
    };
    await consumer.run(handle, { concurrency: 4, signal: stop.signal });
  });
  expect(isStuck).toBe(false);
  expect(handled.filter((value) => value === '7')).toHaveLength(2);
});

test('consumer run: a member without partitions stands by, and takes over those of a member that fails', async () => {
  const topic = 'standby';
  await topicWith(topic, 40);
  const handled = new Set<string>();
  const handle = ({ value }: Message<string, string>): Promise<void> => {
    handled.add(`${value}`);
    return Promise.resolve();
  };
  const runners = Array.from({ length: PARTITIONS + 1 }, () => runner(topic, handle));
  const sizes = (): readonly number[] => runners.map(({ consumer }) => consumer?.assignments().length ?? 0);
  await world.until(() => sizes().filter((size) => size === 1).length === PARTITIONS, 'one partition for each member');
  const standby = runners[sizes().indexOf(0)];
  const busy = runners.find((each) => each !== standby);
  await world.run(2_000);
  busy?.kill();
  await world.until(() => standby?.consumer?.assignments().length === 1, 'the standby member to take over');
  await world.until(() => handled.size === 40, 'all records to be handled');
  expect(standby?.outcome).toBeUndefined();
  for (const { kill } of runners) kill();
});
