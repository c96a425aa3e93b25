import { present } from '@moldau/base';
import { Client } from '@moldau/client';
import { type Application, type Builder, streams, string, topic } from '@moldau/streams';
import { beforeAll, describe, expect, test } from 'vitest';
import { GroupWorld } from '../../src/group-world.ts';
import { sleep } from '../../src/workloads/client-machine.ts';
import { bootstrapKafka } from '../../src/world/nodes.ts';
import { partitionsOfTopic } from '../../src/world/topic-partitions.ts';

const INTERVAL_MS = 100;
/** Commits after a pause that may be early. */
const EARLY_COMMITS = 16;
const KEYS = 'abcde';

const cluster = new GroupWorld(94, 'classic', { networkDelayMsMax: 0.25, wrongClockMs: 0 });
let runCount = 0;

beforeAll(() => cluster.open(1));

type Shape = (builder: Builder, from: string, to: string) => void;
const texts = (name: string) => topic(name, string(), string());
const regrouped = (builder: Builder, from: string) => builder.stream(texts(from)).groupBy((value) => value, string());
const mapping: Shape = (builder, from, to) =>
  builder
    .stream(texts(from))
    .mapValues(() => '')
    .to(texts(to));
const counting: Shape = (builder, from, to) =>
  regrouped(builder, from).count().toStream().mapValues(String).to(texts(to));
const reducing: Shape = (builder, from, to) =>
  regrouped(builder, from)
    .reduce((_, value) => value)
    .to(texts(to));
const thinning: Shape = (builder, from, to) =>
  builder
    .stream(texts(from))
    .groupByKey()
    .reduce((_, value) => value)
    .to(texts(to), { updates: 'latest' });

/** An idle application with two partitions in each topic. */
interface Scene {
  send(): Promise<unknown>;
  wait(ms: number): Promise<void>;
  /** Sends a record, and returns the time until a reader has its committed result. */
  roundTripMs(): Promise<number>;
  /** Returns the commits of the application while the work runs. */
  commitsDuring(work: () => Promise<unknown>): Promise<number>;
  /** Sends a record every `everyMs`. */
  load(of: { everyMs: number; forMs: number }): Promise<void>;
  /** Shows the application 4 MB at once, and returns the time until a reader has all results. */
  backlogMs(): Promise<number>;
}

function withApplication(
  { shape, isKafka = false }: { shape: Shape; isKafka?: boolean },
  work: (scene: Scene) => Promise<void>,
): Promise<void> {
  return cluster.asAdmin(async (direct, ports) => {
    const applicationId = `app-${++runCount}`;
    const [from, to] = [`${applicationId}-in`, `${applicationId}-out`];
    await direct.admin().createTopics([from, to].map((name) => ({ name, partitions: 2, replicationFactor: 3 })));
    const bootstrap = bootstrapKafka().map((address) => `kafka://${address}`);
    const client = isKafka ? new Client(ports, { bootstrap }) : direct;
    const builder = streams();
    shape(builder, from, to);
    await using application = await builder.run({ applicationId, client, replicationFactor: 3 });
    await using consumer = direct.consumer({ assignments: [{ topic: to, from: 'earliest' }] });
    await using producer = direct.producer({ key: string(), value: string(), lingerMs: 0 });
    const results = consumer[Symbol.asyncIterator]();
    let sentCount = 0;
    const scene: Scene = {
      send() {
        const key = present(KEYS[sentCount++ % KEYS.length], 'a key');
        return producer.send(from, { key, value: key });
      },
      wait: (ms) => sleep(ports, ms),
      async roundTripMs() {
        const startMs = ports.clock.nowMs();
        await Promise.all([scene.send(), results.next()]);
        return ports.clock.nowMs() - startMs;
      },
      async commitsDuring(during) {
        const before = commitsOf(application);
        await during();
        return commitsOf(application) - before;
      },
      async load({ everyMs, forMs }) {
        const times = Array.from({ length: forMs / everyMs }, (_, index) => index * everyMs);
        await Promise.all(times.map((atMs) => scene.wait(atMs).then(scene.send)));
      },
      async backlogMs() {
        const records = Array.from({ length: 200 }, () => ({ partition: 0, value: new Uint8Array(20_000) }));
        await using writer = direct.producer({ transactionalId: from });
        await writer.transaction((transaction) => Promise.all(records.map((each) => transaction.send(from, each))));
        const startMs = ports.clock.nowMs();
        for (const _ of records) await results.next();
        return ports.clock.nowMs() - startMs;
      },
    };
    // The first records open the connections.
    for (const _ of KEYS) await scene.roundTripMs();
    await scene.wait(1_000);
    await allowPurge(direct, applicationId);
    await work(scene);
  });
}

/** Tells the checkers that the application deletes the records of its repartition topics. */
async function allowPurge(client: Client, applicationId: string): Promise<void> {
  const { world } = cluster;
  const names = await client.admin().listTopics();
  for (const name of names.filter((each) => each.startsWith(`${applicationId}-`) && each.endsWith('-repartition')))
    for (const { key } of partitionsOfTopic(world, name))
      present(world.ghost.everKnown.get(key), 'a partition').hasRetention = true;
}

function commitsOf(application: Application): number {
  return present(
    [...application.samples()].find(({ name }) => name === 'moldau_streams_commits_total'),
    'the metric',
  ).value;
}

describe('latency of streams', () => {
  test.each([
    { name: 'no repartition', shape: mapping, hops: 1 },
    { name: 'a repartition and a count', shape: counting, hops: 2 },
    { name: 'a repartition and a step that depends on the order', shape: reducing, hops: 2 },
    { name: 'a repartition, over the Kafka protocol,', shape: counting, hops: 2, isKafka: true },
  ])('an idle application with $name commits each record at once, and then rests', ({ name: _, hops, ...options }) =>
    withApplication(options, async ({ roundTripMs, wait, commitsDuring }) => {
      const times: number[] = [];
      const pausesMs = [0, 0, 0, 20, 80, 95, 100, 105, 150, 300, 1_500];
      const commits = await commitsDuring(async () => {
        for (const pauseMs of pausesMs) {
          await wait(pauseMs);
          times.push(await roundTripMs());
        }
        await wait(3 * INTERVAL_MS);
      });
      expect(Math.max(...times)).toBeLessThan(25 * hops);
      // A commit takes about 10 ms here, so no backoff or timer fits into the mean.
      expect(times.reduce((sum, each) => sum + each) / times.length).toBeLessThan(15 * hops);
      // One more may move past a marker, or report the time.
      expect(commits).toBeLessThanOrEqual(pausesMs.length * (hops + 1));
      expect(await commitsDuring(() => wait(10 * INTERVAL_MS))).toBe(0);
    }),
  );

  test('a caller who awaits each result seldom waits for the interval', () =>
    withApplication({ shape: mapping }, async ({ roundTripMs }) => {
      const times: number[] = [];
      while (times.length < 3 * EARLY_COMMITS) times.push(await roundTripMs());
      expect(times.filter((each) => each >= 25)).toHaveLength(2);
      expect(Math.max(...times)).toBeLessThan(INTERVAL_MS + 25);
    }));

  test.each([10, 50])('a record every %i ms costs one commit in each interval', (everyMs) =>
    withApplication({ shape: counting }, async ({ load, commitsDuring }) => {
      await load({ everyMs, forMs: EARLY_COMMITS * everyMs + INTERVAL_MS });
      expect(await commitsDuring(() => load({ everyMs, forMs: 10 * INTERVAL_MS }))).toBeOneOf([9, 10, 11]);
    }),
  );

  test('a backlog is committed at its beginning, and as soon as it is drained', () =>
    withApplication({ shape: mapping }, async ({ backlogMs, wait, commitsDuring }) => {
      const commits = await commitsDuring(async () => {
        expect(await backlogMs()).toBeLessThan(INTERVAL_MS / 2);
        await wait(INTERVAL_MS / 2);
      });
      expect(commits).toBe(2);
    }));

  test('a join waits for an update of its table that is 60 ms on its way, and writes no dead letter', () =>
    cluster.asAdmin(async (client, ports) => {
      const [orders, prices, bills] = [texts('orders'), texts('prices'), texts('bills')];
      const topics = [orders, prices, bills].map(({ name }) => ({ name, partitions: 1, replicationFactor: 3 }));
      await client.admin().createTopics(topics);
      const builder = streams();
      builder
        .stream(orders)
        .joinTable(builder.table(prices), (_, price) => price)
        .to(bills);
      await using producer = client.producer({ key: string(), value: string(), lingerMs: 0 });
      for (const { name } of [prices, orders]) await producer.send(name, { key: 'tea', value: 'old' });
      await using application = await builder.run({ applicationId: 'billing', client, replicationFactor: 3 });
      await application.caughtUp();
      await sleep(ports, 1_000);

      const timestamp = ports.clock.wallMs();
      await producer.send(orders.name, { key: 'tea', value: '', timestamp: timestamp + 1 });
      await sleep(ports, 60);
      await producer.send(prices.name, { key: 'tea', value: 'new', timestamp });
      await application.caughtUp();

      await using consumer = client.consumer({
        assignments: [{ topic: bills.name, from: 'earliest' }],
        value: string(),
      });
      const results = consumer[Symbol.asyncIterator]();
      expect([await results.next(), await results.next()].map((each) => each.value?.value)).toEqual(['old', 'new']);
      expect(await client.admin().listTopics()).not.toContain('billing-dead-letters');
    }));

  test("with updates: 'latest', only the interval causes commits", () =>
    withApplication({ shape: thinning }, async ({ load, commitsDuring }) => {
      expect(await commitsDuring(() => load({ everyMs: 20, forMs: 3 * INTERVAL_MS }))).toBeOneOf([3, 4]);
    }));
});
