import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { present, utf8Encode } from '@moldau/base';
import type { ProducerRecord } from '@moldau/client';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  type Application,
  acceptState,
  type Builder,
  describeApplication,
  planReset,
  resetApplication,
  streams,
  string,
  topic,
} from '../../src/index.ts';
import { RunningTask } from '../../src/runtime/running-task.ts';
import { Writer } from '../../src/runtime/writer.ts';
import { COUNTS, counting, metric, stage, until, WORDS } from './stage.ts';

const OTHER = topic('other', string(), string());
const FIRST = { topic: 'words', partition: 0 };
const DAY_MS = 86_400_000;

function regrouping(): Builder {
  const builder = streams();
  builder.stream(WORDS).groupBy(String, string()).count({ store: 'totals' }).to(COUNTS);
  return builder;
}

/** Leaves a stopped application that has counted `a` twice. */
async function counted(build: () => Builder = counting, protocol = 'grpc') {
  const on = await stage({ partitions: 1, protocol });
  await on.say('aa');
  const app = await on.run(build());
  await until(on.totals).toEqual({ a: 2 });
  await app.close();
  const described = async () => present(await describeApplication(on.client, 'app'), 'the application');
  return {
    ...on,
    accept: async () => acceptState(on.client, await described()),
    plan: async () => planReset(on.client, await described()),
  };
}

describe.each([
  ['a store', counting, 'grpc'],
  ['a store behind a repartition', regrouping, 'kafka'],
])('the offsets of %s', (_, build, protocol) => {
  test('that are gone stop the start, until they are set and accepted', async () => {
    const { run, admin, accept, say, totals } = await counted(build, protocol);
    const offsets = await admin.listGroupOffsets('app');
    await admin.deleteGroup('app');
    await expect(run(build())).rejects.toThrow(/offset of words\/0 is missing.*streams reset app.*streams accept app/);
    await expect(accept()).rejects.toThrow('lacks offsets of');
    await admin.alterGroupOffsets(
      'app',
      offsets.map(({ offset = 0n, ...place }) => ({ ...place, offset, metadata: '' })),
    );
    await accept();
    await say('a');
    await run(build());
    await until(totals).toEqual({ a: 3 });
  });

  test('that a tool has set stop the start, also if it has kept their metadata', async () => {
    const { run, admin, say } = await counted(build, protocol);
    const kept = (await admin.listGroupOffsets('app')).find((each) => each.topic === 'words')?.metadata;
    await say('a');
    for (const set of [
      { offset: 0n, metadata: kept },
      { offset: 3n, metadata: kept },
      { offset: 2n, metadata: '' },
    ]) {
      await admin.alterGroupOffsets('app', [{ ...FIRST, ...set }]);
      await expect(run(build())).rejects.toThrow('the offset of words/0 was set by a tool');
    }
  });

  test('can be set after a reset', async () => {
    const { run, admin, client, plan, totals } = await counted(build, protocol);
    await resetApplication(client, await plan());
    await admin.alterGroupOffsets('app', [{ ...FIRST, offset: 1n }]);
    await (await run(build())).close();
    await run(build());
    await until(totals).toEqual({ a: 1 });
  });
});

describe('state and offsets', () => {
  test('a task notices a change that its start has not seen', async () => {
    const { run, admin, client, totals } = await counted();
    await admin.alterGroupOffsets('app', [{ ...FIRST, offset: 0n }]);
    // While the group has a member, the start leaves the check to the tasks.
    const group = await admin.describeGroup('app');
    using described = vi.spyOn(Object.getPrototypeOf(admin), 'describeGroup');
    described.mockResolvedValue({ ...group, members: [{}] });
    const app = await run(counting(), { client });
    await expect(app.closed).rejects.toThrow(/cannot go on: .*the offset of words\/0 was set by a tool/);
    expect(totals()).toEqual({ a: 2 });
  });

  test('an offset passes markers only with its metadata, so they do not look like the work of a tool', async () => {
    const { run, client, admin, totals } = await stage({ partitions: 1 });
    const producer = client.producer({ transactionalId: 'writer', key: string(), value: string() });
    // With it, a task never learns that markers follow its last record.
    using noted = vi.spyOn(RunningTask.prototype, 'notePositions');
    noted.mockReturnValue();
    for (const count of [1, 2]) {
      await producer.transaction((transaction) => transaction.send('words', { key: 'a', value: '' }));
      await using _app = await run(counting());
      await until(totals).toEqual({ a: count });
    }
    expect(await admin.listGroupOffsets('app')).toMatchObject([{ offset: 3n }]);
  });

  test('a table goes on with a topic that was undeleted, while it runs or not, and can be reset', async () => {
    const disk = await mkdtemp(path.join(tmpdir(), 'moldau-undelete-'));
    onTestFinished(() => rm(disk, { recursive: true }));
    const { run, cluster, admin, connect, logged } = await stage({ disk });
    await cluster.createTopic('rows', { partitions: 2, configs: { 'remote.storage.enable': 'true' } });
    const start = () => {
      const builder = streams();
      builder.table(topic('rows', string(), string()));
      return run(builder, { client: connect() });
    };
    const add = async (app: Application, key: string, keys: string): Promise<void> => {
      await connect().producer({ key: string(), value: string() }).send('rows', { key, value: '' });
      await until(async () => (await app.query('rows')).entries.map((each) => each.key).sort()).toEqual([...keys]);
    };
    const deleteAndUndelete = async (): Promise<void> => {
      await admin.deleteTopics(['rows']);
      await admin.undeleteTopic({ name: 'rows' });
    };
    const losses = async () => {
      const client = connect();
      return (await planReset(client, present(await describeApplication(client, 'app'), 'the application'))).losses;
    };
    const first = await start();
    await add(first, 'a', 'a');
    await first.close();
    await deleteAndUndelete();
    expect(await losses()).toEqual([]);
    const second = await start();
    await add(second, 'b', 'ab');
    await deleteAndUndelete();
    await add(second, 'c', 'abc');
    await second.close();
    await add(await start(), 'd', 'abcd');
    expect([await losses(), logged('streams.deletions_missed')]).toEqual([[], []]);
  }, 60_000);

  test('a table stops at a new topic, also if a tool has given it the old offsets', async () => {
    const table = () => {
      const builder = streams();
      builder
        .table(WORDS)
        .mapValues(() => 2n)
        .to(COUNTS);
      return builder;
    };
    const { run, admin, connect } = await counted(table);
    const offsets = await admin.listGroupOffsets('app');
    await admin.deleteTopics(['words']);
    await admin.createTopics([{ name: 'words', partitions: 1 }]);
    const client = connect();
    await client.admin().alterGroupOffsets(
      'app',
      offsets.map(({ offset = 0n, metadata }) => ({ ...FIRST, offset, metadata })),
    );
    await expect((await run(table(), { client })).closed).rejects.toThrow('topic words was deleted and created again');
  });

  test('an aborted first commit is no state', async () => {
    const { run, say, totals, client, admin } = await stage({ partitions: 1 });
    await (await run(counting())).close();
    await admin.deleteGroup('app').catch((error) => expect(error).toMatchObject({ code: 'GROUP_ID_NOT_FOUND' }));
    const aborted = client.producer({ transactionalId: 'first' }).transaction(async (transaction) => {
      await transaction.send('app-totals-changelog', { key: utf8Encode('a'), value: utf8Encode('never') });
      throw new Error('abort');
    });
    await expect(aborted).rejects.toThrow('abort');
    await say('a');
    await run(counting());
    await until(totals).toEqual({ a: 1 });
  });

  test('without transactions, a task has an offset before its first record', async () => {
    const { run, say, admin } = await stage({ partitions: 1 });
    await say('a');
    using commits = vi.spyOn(Writer.prototype, 'commit');
    commits.mockRejectedValue(new Error('the process ends'));
    await expect((await run(counting(), { guarantee: 'at-least-once' })).closed).rejects.toThrow('the process ends');
    expect(await admin.listGroupOffsets('app')).toMatchObject([
      { offset: 0n, metadata: expect.stringMatching(/^streamTimeMs=/) },
    ]);
  });

  test('an added source needs no offsets until it has some', async () => {
    const { run, admin, producer, totals } = await counted();
    const merged = (isBroken = false) => {
      const builder = streams();
      const others = builder.stream(OTHER).peek(() => expect(isBroken).toBe(false));
      builder.stream(WORDS).merge(others).groupByKey().count({ store: 'totals' }).to(COUNTS);
      return builder;
    };
    await producer.send('other', { key: 'a', value: '' });
    await expect((await run(merged(true))).closed).rejects.toThrow('processing has failed');
    await admin.deleteGroupOffsets('app', [{ topic: 'other', partition: 0 }]);
    const app = await run(merged());
    await until(totals).toEqual({ a: 3 });
    await app.close();
    await (await run(merged())).close();
    await admin.deleteGroupOffsets('app', [{ topic: 'other', partition: 0 }]);
    await expect(run(merged())).rejects.toThrow('the offset of other/0 is missing');
  });

  test('a stream goes on with a topic that was created again', async () => {
    const { run, admin, connect, totals } = await counted(regrouping);
    await admin.deleteTopics(['words']);
    await admin.createTopics([{ name: 'words', partitions: 1 }]);
    await connect().producer({ key: string(), value: string() }).send('words', { value: 'a' });
    await run(regrouping(), { client: connect() });
    await until(totals).toEqual({ a: 3 });
  });

  test('a changelog with another id and its old records, as after an undelete, has its state', async () => {
    const { run, admin, connect, say, totals } = await counted();
    const name = 'app-totals-changelog';
    const records: ProducerRecord[] = [];
    for await (const { key, value } of connect().consumer({
      assignments: [{ topic: name, from: 'earliest' }],
      until: 'end',
    }))
      records.push({ key, value });
    await admin.deleteTopics([name]);
    await admin.createTopics([{ name, partitions: 1, configs: { 'cleanup.policy': 'compact' } }]);
    const producer = connect().producer();
    for (const record of records) await producer.send(name, record);
    await say('a');
    await run(counting(), { client: connect() });
    await until(totals).toEqual({ a: 3 });
  });

  test('a new store must be declared as empty, unless its input is new too', async () => {
    const { run, admin } = await counted();
    const withStore = (from: typeof WORDS) => {
      const builder = streams();
      const words = builder.stream(WORDS);
      words.groupByKey().count({ store: 'totals' });
      (from === WORDS ? words : builder.stream(from)).groupBy(String, string()).count({ store: from.name });
      return builder;
    };
    const topics = await admin.listTopics();
    await expect(run(withStore(WORDS))).rejects.toThrow(/store words is new.*add "words" to emptyStores/);
    expect(await admin.listTopics()).toEqual(topics);
    await (await run(withStore(WORDS), { emptyStores: ['words'] })).close();
    await (await run(withStore(WORDS))).close();
    await run(withStore(OTHER), { retiredStores: ['words'] });
  });

  test('a table that has missed a deletion stops before its join, at each start, until that is accepted', async () => {
    const { run, cluster, connect, client, admin, watch } = await stage({ partitions: 1 });
    await cluster.createTopic('discounts', {
      partitions: 1,
      configs: { 'cleanup.policy': 'compact', 'segment.bytes': '4096' },
    });
    const send = async (name: string, key: string, value: string | null): Promise<void> => {
      await using own = cluster.client();
      await own.producer({ key: string(), value: string() }).send(name, { key, value, timestamp: cluster.clock.now() });
    };
    const start = () => {
      const builder = streams();
      const discounts = builder.table(topic('discounts', string(), string()));
      builder
        .stream(WORDS)
        .leftJoinTable(discounts, (day, discount) => `${day}: ${discount ?? 'full'}`)
        .to(OTHER);
      return run(builder, { client: connect() });
    };
    const prices = watch('other', string());
    await send('discounts', 'ann', 'half');
    await cluster.clock.advance(1_000);
    await send('words', 'ann', 'Friday');
    const friday = await start();
    await until(() => prices.map(({ value }) => value)).toEqual(['Friday: half']);
    await friday.close();
    await send('discounts', 'ann', null);
    await until(async () => {
      for (let count = 0; count < 3; count++) await send('discounts', 'other', 'x'.repeat(3_000));
      await cluster.clock.advance(DAY_MS);
      const assignments = [{ topic: 'discounts', from: 'earliest' as const }];
      await using reader = cluster.client().consumer({ assignments, until: 'end', key: string() });
      const keys: unknown[] = [];
      for await (const { key } of reader) keys.push(key);
      return keys;
    }).not.toContain('ann');
    await send('words', 'ann', 'Tuesday');
    for (let starts = 0; starts < 2; starts++)
      await expect((await start()).closed).rejects.toThrow(/has missed deletions.*write the tombstones again/);
    expect((await admin.listGroupOffsets('app')).find((each) => each.topic === 'words')?.offset).toBe(1n);

    await send('discounts', 'ann', null);
    await acceptState(client, present(await describeApplication(client, 'app'), 'the application'));
    const accepted = await start();
    await until(async () => (await accepted.query('discounts')).entries.map(({ key }) => key)).toEqual(['other']);
    await accepted.close();
    expect(metric(accepted, 'missed_deletions_total')).toBe(1);
    const later = await start();
    await send('words', 'ann', 'Wednesday');
    await until(() => prices.at(-1)?.value).toBe('Wednesday: full');
    expect(metric(later, 'missed_deletions_total')).toBe(0);
    // Compaction has removed the row that Friday was joined with.
    const { losses } = await planReset(client, present(await describeApplication(client, 'app'), 'the application'));
    expect(losses.map((each) => each.topic)).toContain('discounts');
  }, 120_000);
});

describe('a reset', () => {
  test('refuses to delete state whose records are gone, unless the loss is accepted', async () => {
    const { client, admin, plan } = await counted(regrouping);
    expect((await plan()).losses).toEqual([]);
    await admin.deleteRecords([{ ...FIRST, before: 1n }]);
    const planned = await plan();
    expect(planned.losses).toMatchObject([{ topic: 'words', stores: ['totals'] }]);
    await expect(resetApplication(client, planned)).rejects.toThrow('topic words has deleted its oldest records');
    expect(await admin.listGroupOffsets('app')).toHaveLength(2);
    await resetApplication(client, planned, { acceptLoss: true });
    expect(await describeApplication(client, 'app')).toBeUndefined();
  });

  test('loses nothing by the records that were deleted before the first start', async () => {
    const { run, say, client, admin, totals } = await stage({ partitions: 1 });
    const losses = async () =>
      (await planReset(client, present(await describeApplication(client, 'app'), 'the application'))).losses;
    const count = async (a: number): Promise<void> => {
      await say('a');
      await using _app = await run(regrouping());
      await until(totals).toEqual({ a });
    };
    await say('aa');
    await admin.deleteRecords([{ ...FIRST, before: 2n }]);
    await count(1);
    await count(2);
    expect(await losses()).toEqual([]);
    await admin.deleteRecords([{ ...FIRST, before: 3n }]);
    await count(3);
    expect(await losses()).toMatchObject([{ message: expect.stringContaining('records, 1 by their offsets') }]);
  });

  test('loses a count of a compacted topic, but no table of it, and all of a topic that was created again', async () => {
    const { client, admin, plan, run } = await counted();
    const builder = streams();
    builder.table(WORDS, { store: 'rows' });
    const table = await run(builder, { applicationId: 'table' });
    await until(async () => (await table.query('rows')).entries).toHaveLength(1);
    await table.close();
    const losses = async () => {
      const plans = [
        await plan(),
        await planReset(client, present(await describeApplication(client, 'table'), 'table')),
      ];
      return plans.map((each) => each.losses.map(({ message }) => message).join());
    };
    await admin.alterConfigs([{ type: 'topic', name: 'words', setting: 'cleanup.policy', value: 'compact' }]);
    expect(await losses()).toEqual([expect.stringContaining('is compacted'), '']);
    await admin.deleteTopics(['words']);
    expect(await losses()).toEqual(Array(2).fill(expect.stringContaining('does not exist')));
    await admin.createTopics([{ name: 'words', partitions: 1 }]);
    expect(await losses()).toEqual(Array(2).fill(expect.stringContaining('created again')));
  });
});
