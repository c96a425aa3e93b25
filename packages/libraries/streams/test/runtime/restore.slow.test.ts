import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { present, utf8Encode } from '@moldau/base';
import { describe, expect, test, vi } from 'vitest';
import {
  acceptState,
  applicationProgress,
  describeApplication,
  type RunOptions,
  streams,
  string,
  topic,
} from '../../src/index.ts';
import { openStateDirectory } from '../../src/node/level-databases.ts';
import { startApplication } from '../../src/runtime/application.ts';
import { settingsOf } from '../../src/runtime/options.ts';
import { LocalStateDirectory } from '../../src/state/local-state-directory.ts';
import { memoryDatabases } from '../../src/state/memory-databases.ts';
import { StateCorruptError } from '../../src/state/task-state.ts';
import { counting, idsOf, metric, stage, until, WORDS } from './stage.ts';

const CHANGELOG = 'app-totals-changelog';

/** Leaves a folder with the count 2 of `a`. */
async function counted() {
  const on = await stage({ partitions: 1 });
  const stateDirectory = await on.folder();
  const count = async (options: Partial<RunOptions>, letters: string, total: number) => {
    await on.say(letters);
    const app = await on.run(counting(), options);
    await until(on.totals).toMatchObject({ a: total });
    await app.close();
    await app.closed;
    return metric(app, 'restored_records_total');
  };
  await count({ stateDirectory }, 'aab', 2);
  const discarded = () => on.logged('streams.state_discarded').map(({ reason }) => reason);
  return { ...on, stateDirectory, count, discarded };
}

describe('local state', () => {
  test('that is current is kept, and one that is behind reads only the rest', async () => {
    const { count, stateDirectory } = await counted();
    expect(await count({ stateDirectory }, 'a', 3)).toBe(0);
    await count({}, 'a', 4);
    expect(await count({ stateDirectory }, 'a', 5)).toBe(1);
  });

  test('that is behind and older than the tombstones is discarded', async () => {
    const { count, stateDirectory, admin, discarded } = await counted();
    await admin.alterConfigs([{ type: 'topic', name: CHANGELOG, setting: 'delete.retention.ms', value: '0' }]);
    await count({ stateDirectory }, 'a', 3);
    expect(discarded()).toEqual([]);
    await count({}, 'a', 4);
    await count({ stateDirectory }, 'a', 5);
    expect(discarded()).toEqual([expect.stringContaining('older than the tombstones')]);
  });

  test('that is ahead of its changelog is discarded', async () => {
    const { count, stateDirectory, admin, client, discarded } = await counted();
    const [{ topicId = '' } = {}] = await admin.describeTopics([CHANGELOG]);
    const specs = counting()
      .build()
      .subtopologies.flatMap(({ stores }) => stores);
    const directory = await openStateDirectory(stateDirectory, client.ports);
    const state = await directory.open(
      'words-0',
      specs.map((spec) => ({ ...spec, changelogId: topicId })),
    );
    await state.restore('totals', [{ key: utf8Encode('a'), value: null }], 1_000n);
    await directory.close();
    await count({ stateDirectory }, 'a', 3);
    expect(discarded()).toEqual([expect.stringContaining('is ahead of')]);
  });

  test('is discarded once for each restore of the cluster, though its checkpoint fits', async () => {
    const { count, stateDirectory, admin, discarded } = await counted();
    const cluster = await admin.describeCluster();
    using described = vi.spyOn(Object.getPrototypeOf(admin), 'describeCluster');
    const restored: boolean[] = [];
    for (const [at, restoreId] of ['first', 'first', 'second'].entries()) {
      described.mockResolvedValue({ ...cluster, restoreId });
      restored.push((await count({ stateDirectory }, 'a', 3 + at)) !== 0);
    }
    expect(restored).toEqual([true, false, true]);
    expect(discarded()).toEqual(Array(2).fill('the cluster was restored from a backup'));
  });

  test('that is found damaged while its task runs is restored, and no record is skipped', async () => {
    const { client, say, totals, logged } = await stage({ partitions: 1 });
    const databases = memoryDatabases('instance');
    let isDamaged = false;
    const open = async (name: string) => {
      const database = await databases.open(name);
      isDamaged = false;
      const get: typeof database.get = (key) => {
        if (isDamaged) throw new StateCorruptError('a block has a wrong checksum');
        return database.get(key);
      };
      return { ...database, get };
    };
    const directory = new LocalStateDirectory({ ...databases, open }, client.ports);
    const settings = settingsOf({ applicationId: 'app', client, onBadRecord: 'skip' });
    await using app = await startApplication(counting().build(), settings, { directory, expose: async () => '' });
    await say('a');
    await until(totals).toEqual({ a: 1 });
    isDamaged = true;
    await say('ab');
    await until(totals).toEqual({ a: 2, b: 1 });
    expect(logged('streams.state_discarded')).toHaveLength(1);
    expect(metric(app, 'bad_records_total')).toBe(0);
  });

  test('of a deleted changelog is discarded, if the store may start empty', async () => {
    const { count, run, stateDirectory, admin, logged } = await counted();
    await admin.deleteTopics([CHANGELOG]);
    await expect(run(counting(), { stateDirectory })).rejects.toThrow('store totals is new or has lost its changelog');
    await admin.createTopics([{ name: CHANGELOG, partitions: 1, configs: { 'cleanup.policy': 'compact' } }]);
    await expect(run(counting(), { stateDirectory })).rejects.toThrow('store totals is new or has lost its changelog');
    await count({ stateDirectory, emptyStores: ['totals'] }, 'a', 1);
    expect(logged('streams.stores_start_empty')).toMatchObject([{ stores: ['totals'] }]);
    expect(logged('streams.state_discarded')).toMatchObject([{ keptAt: expect.stringContaining(stateDirectory) }]);
    expect(readdirSync(join(stateDirectory, 'discarded'))).toEqual([]);
  });

  test('that is discarded stays on disk until the new state is whole, also across a restart', async () => {
    const { count, run, stateDirectory, admin, client, logged } = await counted();
    const cluster = await admin.describeCluster();
    using described = vi.spyOn(Object.getPrototypeOf(admin), 'describeCluster');
    described.mockResolvedValue({ ...cluster, restoreId: 'first' });
    const areKept = () => logged('streams.state_discarded').map(({ keptAt }) => existsSync(String(keptAt)));
    // The open transaction keeps the load from its end.
    await client.producer({ transactionalId: 'slow' }).transaction(async (transaction) => {
      await transaction.send(CHANGELOG, { key: utf8Encode('z'), value: null });
      for (let start = 0; start < 2; start++) {
        const app = await run(counting(), { stateDirectory });
        await until(() => app.tasks()).toMatchObject([{ state: 'restoring', lag: 1 }]);
        await app.close();
        expect(areKept()).toEqual([true]);
      }
    });
    await count({ stateDirectory }, 'a', 3);
    expect(areKept()).toEqual([false]);
  });
});

test('restore: waits for an open transaction in its changelog, while other tasks run', async () => {
  const { run, producer, client, totals } = await stage();
  await (await run(counting())).close();
  const [sent, ending] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const open = client.producer({ transactionalId: 'zombie' }).transaction(async (transaction) => {
    await transaction.send(CHANGELOG, { key: utf8Encode('a'), value: utf8Encode('never committed'), partition: 0 });
    sent.resolve();
    await ending.promise;
  });
  await sent.promise;
  await Promise.all(['a', 'd'].map((key, partition) => producer.send('words', { key, value: '', partition })));
  const app = await run(counting());
  await until(totals).toEqual({ d: 1 });
  await until(() => app.tasks()).toContainEqual({ id: 'words-0', state: 'restoring', lag: 1, restoredCount: 0 });
  expect(app.state).toBe('restoring');
  ending.reject(new Error('abort'));
  await expect(open).rejects.toThrow('abort');
  await until(totals).toEqual({ a: 1, d: 1 });
});

test('table: stops if its source was created again while the application was stopped, until that is accepted', async () => {
  const { run, say, client, admin, connect, watch, logged } = await stage({ partitions: 1 });
  const start = () => {
    const builder = streams();
    builder.table(WORDS, { store: 'rows' });
    return run(builder, { client: connect() });
  };
  const read = async (keys: string[]): Promise<number> => {
    const app = await start();
    await until(async () => (await app.query('rows')).entries.map(({ key }) => key)).toEqual(keys);
    await app.close();
    return metric(app, 'missed_deletions_total');
  };
  await say('a');
  expect(await read(['a'])).toBe(0);
  await admin.deleteTopics(['words']);
  await admin.createTopics([{ name: 'words', partitions: 1 }]);
  await connect().producer({ key: string(), value: string() }).send('words', { key: 'b', value: 'b' });
  for (let starts = 0; starts < 2; starts++)
    await expect((await start()).closed).rejects.toThrow('topic words was deleted and created again');
  await admin.alterGroupOffsets('app', [{ topic: 'words', partition: 0, offset: 0n }]);
  await acceptState(client, present(await describeApplication(client, 'app'), 'the application'));
  expect([await read(['a', 'b']), await read(['a', 'b'])]).toEqual([1, 0]);
  expect(logged('streams.deletions_missed')).toMatchObject([{ reason: expect.stringContaining('created again') }]);
  const application = present(await describeApplication(client, 'app'), 'the application');
  const { missedDeletionsAtMs } = applicationProgress(application, 'words');
  const [{ topicId = '' } = {}] = await admin.describeTopics(['words']);
  const manifests = watch('app-topology', string());
  await until(() => manifests.at(-1)?.value).toContain(
    `"topicId":"${topicId}","recreatedAtMs":${missedDeletionsAtMs}}`,
  );
});

test('global table: is loaded before the first record, and follows its topic', async () => {
  const { run, producer, say, watch, cluster } = await stage();
  await cluster.createTopic('joined', { partitions: 1 });
  const builder = streams();
  const table = builder.globalTable(topic('other', string(), string()));
  builder
    .stream(WORDS)
    .leftJoinGlobal(
      table,
      (value) => value,
      (_, row) => row ?? 'none',
    )
    .to(topic('joined', string(), string()));
  await Promise.all([...'abcd'].map((key) => producer.send('other', { key, value: key.toUpperCase() })));
  await say('abcd');
  const joined = watch('joined', string());
  const app = await run(builder);
  await until(() => joined.map(({ value }) => value).sort()).toEqual(['A', 'B', 'C', 'D']);
  expect(idsOf(app, 'running')).toContain('other-global');
  await producer.send('other', { key: 'a', value: null });
  await until(() => app.local('other', 0)?.store.get(utf8Encode('a'))).toBeUndefined();
  await say('a');
  await until(() => joined[4]?.value).toBe('none');
});
