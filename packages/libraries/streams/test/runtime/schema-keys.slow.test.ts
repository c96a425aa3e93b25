import { utf8Encode } from '@moldau/base';
import type { StandardSchema } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { type Builder, defineTopic, json, keyValueStore, streams, string, tumbling } from '../../src/index.ts';
import { COUNTS, stage, until, WORDS } from './stage.ts';

/** Declares `other`, whose keys are objects that get these defaults. */
function keyed(defaults: object = {}) {
  const validate = (value: unknown) => ({ value: { ...defaults, id: String(Object(value).id) } });
  const key: StandardSchema<{ id: string }> = { '~standard': { version: 1, vendor: 'test', validate } };
  return defineTopic('other', { key, value: string() });
}

/** A cluster in which a foreign producer writes the keys of each version of their schema to another partition. */
async function withVersions() {
  const on = await stage();
  const producer = on.client.producer({ value: string() });
  const startMs = Date.now() - 60_000;
  const write = (id: string, value: string | null, of: { version: number; partition: number; atMs: number }) =>
    producer.send('other', {
      key: Uint8Array.of(0, 0, 0, 0, of.version, ...utf8Encode(JSON.stringify({ id }))),
      value,
      partition: of.partition,
      timestamp: startMs + of.atMs,
    });
  return { ...on, write };
}

describe('keys with a schema', () => {
  test('a table, its join and its queries see one key in both versions, and its tombstone', async () => {
    const { run, write, say, totals } = await withVersions();
    const builder = streams();
    const rows = builder.table(keyed(), { store: 'rows' });
    const byId = builder
      .stream(WORDS)
      .selectKey((id) => ({ id }))
      .withCodecs({ key: json<{ id: string }>() });
    byId
      .leftJoinTable(rows, (_, row) => BigInt(row ?? 0))
      .map((value, key) => [String(key?.id), value])
      .to(COUNTS);
    for (const id of 'ab') await write(id, '1', { version: 1, partition: 0, atMs: 0 });
    const app = await run(builder);
    await app.caughtUp();
    await write('a', '2', { version: 2, partition: 1, atMs: 1 });
    await write('b', null, { version: 2, partition: 1, atMs: 1 });
    await app.caughtUp();
    expect((await app.query(rows)).entries).toMatchObject([{ key: { id: 'a' }, value: '2' }]);
    expect((await app.query(rows, { key: { id: 'a' } })).entries).toMatchObject([{ value: '2' }]);
    await say('ab');
    await until(totals).toEqual({ a: 2, b: 0 });
  });

  test('a global table loads the newest row of a key that has moved, in whichever order it reads', async () => {
    const { run, write } = await withVersions();
    for (const partition of [0, 1]) {
      for (const id of [`kept-${partition}`, `deleted-${partition}`]) {
        await write(id, 'old', { version: 1, partition, atMs: 0 });
        await write(id, id.startsWith('kept') ? 'new' : null, { version: 2, partition: 1 - partition, atMs: 1 });
      }
    }
    // Within a partition, the offset decides.
    await write('unmoved', 'old', { version: 2, partition: 0, atMs: 9 });
    await write('unmoved', 'new', { version: 2, partition: 0, atMs: 8 });
    const builder = streams();
    builder.globalTable(keyed(), { store: 'rows' });
    const app = await run(builder);
    await app.caughtUp();
    const { entries } = await app.query('rows');
    expect(entries).toMatchObject(['kept-0', 'kept-1', 'unmoved'].map((id) => ({ key: { id }, value: 'new' })));
  });

  test.each<[string, (builder: Builder, source: ReturnType<typeof keyed>) => unknown]>([
    ['a table', (it, source) => it.table(source)],
    ['a window', (it, source) => it.stream(source).groupByKey().windowedBy(tumbling('1h')).count()],
  ])('%s stops if the schema adds a default to its stored keys, and goes on with the old one', async (_, define) => {
    const { run, write } = await withVersions();
    const start = (defaults?: object) => {
      const builder = streams();
      define(builder, keyed(defaults));
      return run(builder);
    };
    await write('a', '', { version: 1, partition: 0, atMs: 0 });
    const first = await start();
    await first.caughtUp();
    await first.close();
    await expect((await start({ region: 'eu' })).closed).rejects.toThrow(/adds a property.*streams reset app/);
    const last = await start({ region: undefined });
    await until(() => last.state).toBe('running');
  });

  test('a global table is loaded again if the schema adds a default to its keys', async () => {
    const { run, write, folder } = await withVersions();
    const stateDirectory = await folder();
    await write('a', 'row', { version: 1, partition: 0, atMs: 0 });
    for (const defaults of [{}, { region: 'eu' }]) {
      const builder = streams();
      builder.globalTable(keyed(defaults), { store: 'rows' });
      await using app = await run(builder, { stateDirectory });
      await app.caughtUp();
      expect((await app.query('rows')).entries.map(({ key }) => key)).toEqual([{ id: 'a', ...defaults }]);
    }
  });

  test('a processor with a store needs a repartition, or the promise that they stay', () => {
    const stores = [keyValueStore('own', string(), string())];
    const idle = () => () => undefined;
    expect(() => streams().stream(keyed()).process(idle, { stores })).toThrow(/Call repartition\(\).*'custom'/);
    streams().stream(keyed()).process(idle);
    streams().stream(keyed()).repartition().process(idle, { stores });
    streams().stream(keyed(), { partitioner: 'custom' }).process(idle, { stores });
  });
});
