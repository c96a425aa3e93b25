import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { inspect } from 'node:util';
import type { LogFields, Logger } from '@moldau/base';
import { type Codec, createClient } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, onTestFailed, onTestFinished } from 'vitest';
import { type Application, type Builder, int64, type RunOptions, streams, string, topic } from '../../src/index.ts';

export const WORDS = topic('words', string(), string());
export const COUNTS = topic('counts', string(), int64());

/** Counts the records of each key. */
export function counting(store = 'totals'): Builder {
  const builder = streams();
  builder.stream(WORDS).groupByKey().count({ store }).to(COUNTS);
  return builder;
}

export function until<T>(look: () => T | Promise<T>) {
  return expect.poll(look, { interval: 10, timeout: 15_000 });
}

/** Waits for the results of a backlog. It fails if they stall, but not if a busy machine makes them slow. */
export async function untilCount(count: () => number, wanted: number): Promise<void> {
  for (let seen = count(); seen < wanted; seen = count()) await until(count).toBeGreaterThan(seen);
  expect(count()).toBe(wanted);
}

export function idsOf(app: Application, state: string): string[] {
  return app.tasks().flatMap((task) => (task.state === state ? task.id : []));
}

/** Returns the sum of the series of a metric. */
export function metric(app: Application, name: string): number {
  return [...app.samples()].reduce((sum, each) => sum + (each.name === `moldau_streams_${name}` ? each.value : 0), 0);
}

/** Starts a cluster. Everything on it is closed at the end of the test. */
export async function stage({ protocol = 'grpc', brokers = 1, partitions = 2, settings = {}, disk = 'memory' } = {}) {
  const cluster = await startCluster({
    brokers,
    disk,
    topics: ['words', 'counts', 'other'].map((name) => ({ name, partitions })),
    settings: {
      'group.initial.rebalance.delay.ms': 0,
      'group.min.session.timeout.ms': 100,
      'auto.create.topics.enable': false,
      ...settings,
    },
  });
  onTestFinished(() => cluster.close());
  const bootstrap = protocol === 'grpc' ? cluster.bootstrap : cluster.kafka.map((each) => `kafka://${each}`);
  const events: ({ event: string } & LogFields)[] = [];
  const log = (event: string, fields = {}): void =>
    void events.push({ atMs: Math.round(performance.now()), event, ...fields });
  const logger: Logger = { debug: () => undefined, info: log, warn: log, error: log, child: () => logger };
  const connect = () => {
    const made = createClient({ bootstrap, logger });
    onTestFinished(() => made.close({ drain: false }));
    return made;
  };
  onTestFailed(() => void process.stderr.write(`${inspect(events, { maxArrayLength: null })}\n`));
  const client = connect();
  const producer = client.producer({ key: string(), value: string() });

  /** Returns an array that grows by the committed records of a topic. */
  function watch<V>(name: string, value: Codec<V>) {
    const consumer = client.consumer({ assignments: [{ topic: name, from: 'earliest' }], key: string(), value });
    const seen: Parameters<Parameters<typeof consumer.run>[0]>[0][] = [];
    const running = consumer.run((message) => void seen.push(message));
    onTestFinished(async () => {
      await consumer.close();
      await running;
    });
    return seen;
  }

  const counts = watch('counts', int64());
  return {
    cluster,
    client,
    admin: client.admin(),
    producer,
    connect,
    watch,
    logged: (name: string) => events.filter(({ event }) => event === name),
    /** The last count of each key. */
    totals: () => Object.fromEntries(counts.map(({ key, value }) => [key, Number(value)])),
    counts,
    /** Sends each letter as a key. */
    say: (letters: string) => Promise.all([...letters].map((key) => producer.send('words', { key, value: key }))),
    async run(builder: Builder, options: Partial<RunOptions> = {}) {
      const app = await builder.run({
        applicationId: 'app',
        client,
        commitIntervalMs: 10,
        sessionTimeoutMs: 2_000,
        ...options,
      });
      onTestFinished(() => app.close());
      return app;
    },
    async folder() {
      const folder = await mkdtemp(path.join(tmpdir(), 'moldau-streams-'));
      onTestFinished(() => rm(folder, { recursive: true }));
      return folder;
    },
  };
}
