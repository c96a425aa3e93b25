// Readers that build state from a compacted topic are away until its tombstones are gone.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { present } from '@moldau/base';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { MIRRORS_TOPIC } from '../../packages/cluster/metadata/src/index.ts';
import { type Logger, utf8Decode } from '../../packages/foundation/base/src/index.ts';
import { type Client, createClient, string } from '../../packages/libraries/client/src/index.ts';
import { ScheduleLog } from '../../packages/libraries/client/src/jobs/schedules/schedule-log.ts';
import { TopicStore } from '../../packages/libraries/client/src/parts.ts';
import {
  type Application,
  acceptState,
  applicationProgress,
  type Builder,
  describeApplication,
  type RunOptions,
  streams,
  topic,
} from '../../packages/libraries/streams/src/index.ts';
import { startCluster } from '../../packages/libraries/testing/src/index.ts';
import { ConfigStore } from '../../packages/services/connect/src/storage/config-store.ts';
import { OffsetStore } from '../../packages/services/connect/src/storage/offset-store.ts';
import { StoredSecrets } from '../../packages/services/connect/src/storage/stored-secrets.ts';
import { LinkStore } from '../../packages/services/mirror/src/link/link-store.ts';
import { encodeChange } from '../../packages/services/registry/src/store/record-format.ts';
import { TopicReader } from '../../packages/services/registry/src/store/topic-reader.ts';
import { LoneKafka } from '../../packages/verification/bench/src/index.ts';
import { sampled } from '../support/tier.ts';

interface Brokers {
  readonly bootstrap: readonly string[];
  /** Ends the subscriptions for which a broker would keep tombstones. */
  disconnect?(): Promise<void>;
  /** Lets the time pass after which new records are in segments. */
  age?(): Promise<void>;
  close(): Promise<void>;
}

async function moldau(protocol: 'grpc' | 'kafka'): Promise<Brokers> {
  const cluster = await startCluster({
    settings: {
      'offsets.topic.num.partitions': 1,
      'transaction.state.log.num.partitions': 1,
      'log.cleaner.backoff.ms': 50,
    },
  });
  return {
    bootstrap: protocol === 'grpc' ? cluster.bootstrap : cluster.kafka.map((address) => `kafka://${address}`),
    disconnect: () => cluster.kill(1).then(() => cluster.start(1)),
    age: () => cluster.clock.advance(30_000),
    close: () => cluster.close(),
  };
}

async function apacheKafka(directory: string): Promise<Brokers> {
  const kafka = await LoneKafka.start(directory, new AbortController().signal, 'test');
  const bootstrap = [`kafka://${kafka.address}`];
  await using client = createClient({ bootstrap });
  await client.admin().listTopics({ timeoutMs: 120_000 });
  await client.admin().alterConfigs([{ type: 'cluster', name: '', setting: 'log.cleaner.backoff.ms', value: '100' }]);
  return { bootstrap, close: () => kafka.close() };
}

const WAYS: readonly (readonly [string, (directory: string) => Promise<Brokers>])[] = [
  ['Moldau over gRPC', () => moldau('grpc')],
  ['Moldau over the Kafka protocol', () => moldau('kafka')],
  ['Apache Kafka', apacheKafka],
];
const TEXT = { key: string(), value: string() };
const HASTY = { 'delete.retention.ms': '100', 'segment.ms': '20', 'min.cleanable.dirty.ratio': '0' };
const FILLER = '{"keytype":"NOOP"}';

function until<T>(look: () => T | Promise<T>) {
  return expect.poll(look, { interval: 50, timeout: 20_000 });
}

/** Lets the timers of a client stand still, so that it fetches nothing. Returns a function that does so until it is undone. */
function freezerOf({ ports: { timers } }: Client): () => () => void {
  let held: (() => void)[] | undefined;
  const gated = (run: () => void) => () => (held === undefined ? run() : void held.push(run));
  const [after, endOfTurn] = [timers.after.bind(timers), timers.endOfTurn.bind(timers)];
  timers.endOfTurn = (run) => endOfTurn(gated(run));
  timers.after = (delayMs, run) => {
    let isCancelled = false;
    const timer = after(
      delayMs,
      gated(() => isCancelled || run()),
    );
    const cancel = (): void => {
      isCancelled = true;
      timer.cancel();
    };
    return { cancel };
  };
  return () => {
    held = [];
    return () => {
      for (const run of held ?? []) endOfTurn(run);
      held = undefined;
    };
  };
}

describe.each(sampled(WAYS, 1, { isCostly: true }))('missed deletions in %s', (_, start) => {
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-deletions-'));
  let brokers: Brokers;
  beforeAll(async () => {
    brokers = await start(path.join(directory, 'cluster'));
  });
  afterAll(async () => {
    await brokers?.close();
    rmSync(directory, { recursive: true });
  });

  /** Creates a compacted topic, and the client of a reader that can be away. */
  async function scene(name: string) {
    const events: string[] = [];
    const log = (event: string): void => void events.push(event);
    const logger: Logger = { debug: () => undefined, info: log, warn: log, error: log, child: () => logger };
    const connect = (): Client => {
      const made = createClient({ bootstrap: brokers.bootstrap, logger });
      onTestFinished(() => made.close({ drain: false }));
      return made;
    };
    const [client, reader] = [connect(), connect()];
    const freeze = freezerOf(reader);
    const [admin, producer] = [client.admin(), client.producer(TEXT)];
    const create = () => admin.createTopics([{ name, partitions: 1, configs: { 'cleanup.policy': 'compact' } }]);
    await create();
    const put = (key: string, value: string | null, partition = 0) => producer.send(name, { key, value, partition });
    // The value of a changelog begins with a timestamp.
    const fill = (of: string) => producer.send(of, { key: FILLER, value: '\0'.repeat(8) });
    const hasTombstone = async (of: string): Promise<boolean> => {
      await using consumer = client.consumer({ assignments: [{ topic: of, from: 'earliest' }], until: 'end' });
      for await (const { value } of consumer) if (value === null) return true;
      return false;
    };
    /** Resolves when compaction has dropped the tombstones that `work` has written to a topic. */
    const whileAway = async (work: () => Promise<unknown>, of = name): Promise<void> => {
      const thaw = freeze();
      try {
        await brokers.disconnect?.();
        // It answers the fetch that was under way.
        await fill(of);
        await work();
        await until(() => hasTombstone(of)).toBe(true);
        await admin.alterConfigs(
          Object.entries(HASTY).map(([setting, value]) => ({ type: 'topic', name: of, setting, value })),
        );
        await until(async () => {
          await fill(of);
          await brokers.age?.();
          return await hasTombstone(of);
        }).toBe(false);
      } finally {
        thaw();
      }
    };
    const run = async (define: (builder: Builder) => unknown, options: Partial<RunOptions> = {}) => {
      const builder = streams();
      define(builder);
      const defaults = { applicationId: name, guarantee: 'at-least-once', sessionTimeoutMs: 6_000 } as const;
      const app = await builder.run({ ...defaults, client: reader, ...options });
      onTestFinished(() => app.close());
      return app;
    };
    const keysIn = async (app: Application): Promise<unknown[]> =>
      (await app.query(name, { allowStale: true })).entries.flatMap(({ key }) => (key === FILLER ? [] : key));
    const countOf = (event: string): number => events.filter((each) => each === event).length;
    const source = topic(name, string(), string());
    return { name, source, client, reader, admin, logger, create, put, freeze, whileAway, run, keysIn, countOf };
  }

  test('a store reads its topic again, and shows only the old or the new state', async () => {
    const { name, reader, put, whileAway, countOf } = await scene('store');
    const keys = new Set<string>();
    const store = new TopicStore(reader, {
      topic: name,
      timeoutMs: 30_000,
      apply: ({ key, value }) => key && keys[value === null ? 'delete' : 'add'](utf8Decode(key)),
      reset: () => keys.clear(),
    });
    const following = store.follow();
    for (const key of 'abc') await put(key, '1');
    await store.readToEnd();
    await whileAway(() => put('a', null));
    const states = new Set<string>();
    await store.until(() => states.add([...keys].filter((key) => key !== FILLER).join('')).has('bc'), 20_000);
    expect([...states]).toEqual(['abc', 'bc']);
    await store.readToEnd();
    expect(countOf('store.reloading')).toBe(1);
    await Promise.all([store.close(), following]);
  });

  test('a store does not read on in a topic that was created again', async () => {
    const { name, reader, admin, create, put, freeze } = await scene('again');
    const store = new TopicStore(reader, { topic: name, timeoutMs: 30_000, apply: () => undefined });
    const following = store.follow().catch((error: unknown) => error);
    await put('a', '1');
    await store.readToEnd();
    const thaw = freeze();
    await admin.deleteTopics([name]);
    await create();
    for (const key of 'xy') await until(() => put(key, '1')).toBeDefined();
    thaw();
    await expect(store.readToEnd()).rejects.toThrow('created again');
    expect(await following).toMatchObject({ code: 'LOG_TRUNCATED' });
  });

  test('the registry forgets a deleted mode', async () => {
    const { name, reader, logger, put, whileAway } = await scene('schemas');
    const registry = new TopicReader(reader, name, logger, {}, undefined);
    const { key, value } = encodeChange({ kind: 'mode', scope: 'orders', value: 'READONLY' }, undefined);
    await put(key, value);
    await registry.catchUp();
    expect(registry.state.modes.get('orders')).toBe('READONLY');
    await whileAway(() => put(key, null));
    await registry.catchUp();
    expect(registry.state.modes.get('orders')).toBeUndefined();
  });

  test('Connect forgets an offset that was reset', async () => {
    const { name, reader, client, logger, whileAway } = await scene('offsets');
    const storeOf = (own: Client) => new OffsetStore({ client: own, topic: name, logger });
    const store = storeOf(reader);
    const following = store.log.follow();
    await store.write('files', [{ partition: { file: 'a' }, offset: { line: 7 } }]);
    expect(await store.read('files')).toHaveLength(1);
    await whileAway(() => storeOf(client).write('files', [{ partition: { file: 'a' }, offset: null }]));
    expect(await store.read('files')).toEqual([]);
    await Promise.all([store.log.close(), following]);
  });

  test('Connect does not take a connector that it reads again for an obsolete one', async () => {
    const { name, reader, logger, put, whileAway, countOf } = await scene('configs');
    const secrets = new StoredSecrets({ client: reader, hasLevels: true, secretKeys: [], secretsIn: () => [] });
    const open = (): ConfigStore => new ConfigStore({ client: reader, topic: name, logger }, secrets, () => undefined);
    const [store, later] = [open(), open()];
    const following = [store.log.follow()];
    const add = (connector: string) => store.update(connector, (old) => ({ ...old, revision: 1, state: 'RUNNING' }));
    await add('first');
    await whileAway(() => put('other', null));
    await add('second');
    expect(countOf('store.reloaded')).toBe(1);
    following.push(later.log.follow());
    await later.log.readToEnd();
    expect([store.names(), later.names()]).toEqual(Array(2).fill(['first', 'second']));
    await Promise.all([store.log.close(), later.log.close(), ...following]);
  });

  test('a removed schedule is forgotten', async () => {
    const { reader, put, whileAway } = await scene('mails.schedules');
    const { store, table } = new ScheduleLog(reader, { queue: 'mails', topicId: '' });
    for (const key of ['schedule/a', 'schedule/b']) await put(key, '{}');
    await store.readToEnd();
    await whileAway(() => put('schedule/a', null));
    await store.readToEnd();
    expect(table.names()).toEqual(['b']);
  });

  test('a deleted mirror is forgotten', async () => {
    const { reader, put, whileAway } = await scene(MIRRORS_TOPIC);
    const call = { timeoutMs: 30_000 };
    for (const key of ['link/a', 'link/b']) await put(key, '');
    const links = await LinkStore.open(reader, call);
    await whileAway(() => put('link/a', null));
    await links.refresh(call);
    expect(links.names()).toEqual(['b']);
  });

  test('no loss is reported for transactions, or for read records that were deleted', async () => {
    const { name, source, client, admin, put, run, keysIn, countOf } = await scene('whole');
    const configs = { 'cleanup.policy': 'compact,delete', 'delete.retention.ms': '0' };
    await admin.alterConfigs(
      Object.entries(configs).map(([setting, value]) => ({ type: 'topic', name, setting, value })),
    );
    const readUntil = async (keys: string): Promise<void> => {
      await using app = await run((builder) => builder.table(source));
      await until(() => keysIn(app)).toEqual([...keys]);
    };
    await put('a', '1');
    await readUntil('a');
    await admin.deleteRecords([{ topic: name, partition: 0, before: 1n }]);
    const producer = client.producer({ ...TEXT, transactionalId: name });
    const aborted = producer.transaction(async (open) => {
      await open.send(name, { key: 'x', value: '1' });
      throw new Error('abort');
    });
    await expect(aborted).rejects.toThrow('abort');
    await producer.transaction((open) => open.send(name, { key: 'b', value: '1' }));
    await readUntil('ab');
    expect(countOf('streams.deletions_missed')).toBe(0);
  });

  test('a global table is loaded again while its application runs, and reads a new partition', async () => {
    const { name, source, admin, put, whileAway, run, keysIn, countOf } = await scene('global');
    await admin.createTopics([{ name: 'lookups', partitions: 1 }]);
    for (const key of 'ab') await put(key, '1');
    const app = await run((builder) => [
      builder.globalTable(source),
      builder.table(topic('lookups', string(), string())),
    ]);
    await until(() => app.state).toBe('running');
    await whileAway(() => put('a', null));
    await until(() => keysIn(app)).toEqual(['b']);
    const setPolicy = (value: string) =>
      admin.alterConfigs([{ type: 'topic', name, setting: 'cleanup.policy', value }]);
    await setPolicy('');
    await admin.createPartitions([{ name, partitions: 2 }]);
    await setPolicy('compact');
    await until(() => put('c', '1', 1)).toBeDefined();
    await until(() => keysIn(app)).toEqual(['b', 'c']);
    await until(() => app.state).toBe('running');
    expect(countOf('streams.state_discarded')).toBe(1);
  });

  test('a standby is loaded again', async () => {
    const { name, source, client, put, whileAway, run, keysIn } = await scene('standby');
    for (const key of 'ab') await put(key, '1');
    const active = await run((builder) => builder.table(source), { client, standbyCount: 1 });
    await until(() => keysIn(active)).toEqual(['a', 'b']);
    const standby = await run((builder) => builder.table(source), { standbyCount: 1 });
    await until(() => keysIn(standby)).toEqual(['a', 'b']);
    await whileAway(() => put('a', null), `${name}-${name}-changelog`);
    await until(() => keysIn(standby)).toEqual(['b']);
  });

  test('a table of a source stops, reports an accepted loss once, and a new application reports none', async () => {
    const { name, source, client, put, whileAway, run, keysIn, countOf } = await scene('table');
    const missedAtMs = async (key: string, applicationId = name): Promise<number | undefined> => {
      await put(key, '1');
      const app = await run((builder) => builder.table(source), { applicationId });
      await until(() => keysIn(app)).toContain(key);
      await app.close();
      const described = await describeApplication(client, applicationId);
      return described && applicationProgress(described, name).missedDeletionsAtMs;
    };
    expect(await missedAtMs('a')).toBeUndefined();
    await whileAway(() => put('a', null));
    await put('b', '1');
    await expect((await run((builder) => builder.table(source))).closed).rejects.toThrow('has missed deletions');
    await acceptState(client, present(await describeApplication(client, name), 'the application'));
    const atMs = await missedAtMs('b');
    expect(atMs).toBeGreaterThan(0);
    expect(await missedAtMs('c')).toBe(atMs);
    expect(await missedAtMs('d', 'fresh')).toBeUndefined();
    expect(countOf('streams.deletions_missed')).toBe(1);
  });
});
