import { createServer } from 'node:http';
import { describe, expect, onTestFinished, test } from 'vitest';
import { type Application, type Builder, bytes, int64, streams, string, topic } from '../../src/index.ts';
import { partitionQueryOf } from '../../src/node/query-parameters.ts';
import { encodeExcerpt } from '../../src/queries/excerpt.ts';
import { StoreQueries } from '../../src/queries/store-queries.ts';
import { idsOf, stage, until, WORDS } from '../runtime/stage.ts';
import { allPages, HISTORY, history } from './history.ts';

const OTHER = topic('other', string(), string());
const LONG = { timeoutMs: 30_000 };

async function untilShared(apps: readonly Application[]): Promise<void> {
  await until(() => apps.every((app) => app.state === 'running' && idsOf(app, 'running').length > 0)).toBe(true);
  for (const app of apps) await app.caughtUp(LONG);
}

async function pairOf(define: () => Builder) {
  const on = await stage();
  const apps = [await on.run(define(), { queries: {} }), await on.run(define(), { queries: {} })] as const;
  await untilShared(apps);
  return { on, apps };
}

describe('queries of several instances', () => {
  test("each row of a processor's store is found by its own key, and by a prefix", async () => {
    const { on, apps } = await pairOf(() => history().builder);
    const keys = [...'ad'].flatMap((key) => [...'01234567'].map((value) => `${key}/${value}`));
    await Promise.all(keys.map(([key = '', , value = '']) => on.producer.send('words', { key, value })));
    for (const app of apps) await app.caughtUp(LONG);
    for (const app of apps) {
      for (const key of keys) expect((await app.query('history', { key })).entries).toMatchObject([{ key }]);
      const found = await allPages((page) => app.query(HISTORY, { start: 'a/6', end: 'd/3', limit: 2, ...page }));
      expect(found.map(({ key }) => key)).toEqual(['a/6', 'a/7', 'd/0', 'd/1', 'd/2']);
      expect(await (await fetch(`${app.url}/v1/stores/history?prefix=d/`)).json()).toMatchObject({
        entries: keys.slice(8).map((key) => ({ key })),
        hasMore: false,
        isStale: false,
      });
    }
  });

  test('a query waits for a write, also through a repartition and over HTTP', async () => {
    const { on, apps } = await pairOf(() => history().builder);
    const { perValue } = history();
    let count = 0n;
    for (const app of apps) {
      for (const key of 'ad') {
        const after = await on.producer.send('words', { key, value: 'v' });
        expect((await app.query(perValue, { key: 'v', after, ...LONG })).entries).toMatchObject([{ value: ++count }]);
        const value = `w${count}`;
        const { partition, offset } = await on.producer.send('words', { key, value });
        const response = await fetch(`${app.url}/v1/stores/history?key=${key}/${value}&after=${partition}:${offset}`);
        expect(await response.json()).toMatchObject({ entries: [{ value }] });
      }
    }
    const never = { partition: 0, offset: 1_000n };
    for (const store of ['history', 'per-value']) {
      await expect(apps[0].query(store, { after: never, timeoutMs: 50 })).rejects.toMatchObject({
        code: 'UNAVAILABLE',
        message: expect.stringContaining(`has not reached ${store} within 50 ms`),
      });
    }
    await expect(apps[0].query(HISTORY, { after: { ...never, topic: 'other' } })).rejects.toThrow('reads words');
    expect((await fetch(`${apps[0].url}/v1/stores/history?after=1`)).status).toBe(400);
  });

  test('a write to either table of a foreign-key join, or to a global table, is awaited without its topic', async () => {
    const raw = topic('counts', bytes(), int64());
    const define = () => {
      const builder = streams();
      const joined = builder.table(WORDS).joinForeign(
        builder.table(OTHER),
        (value) => value,
        (_, name) => name,
        { value: string() },
      );
      return { builder, joined, global: builder.globalTable(raw) };
    };
    const { on, apps } = await pairOf(() => define().builder);
    const { joined, global } = define();
    await on.producer.send('other', { key: 'x', value: 'first' });
    for (const [to, key, value, expected] of [
      ['words', 'a', 'x', 'first'],
      ['other', 'x', 'second', 'second'],
      ['other', 'x', 'third', 'third'],
    ] as const) {
      await apps[0].caughtUp(LONG);
      const after = await on.producer.send(to, { key, value });
      const results = await Promise.all(apps.map((app) => app.query(joined, { key: 'a', after, ...LONG })));
      for (const { entries } of results) expect(entries).toMatchObject([{ value: expected }]);
    }
    const key = Uint8Array.of(97);
    const after = await on.producer.send(raw, { key, value: 7n });
    expect((await apps[0].query(global, { key, after, ...LONG })).entries).toMatchObject([{ value: 7n }]);
  });

  test('a key that has no text is found on another instance', async () => {
    const raw = topic('other', bytes(), string());
    const define = () => {
      const builder = streams();
      return { builder, table: builder.table(raw) };
    };
    const { on, apps } = await pairOf(() => define().builder);
    const key = Uint8Array.of(255, 0);
    const after = await on.producer.send(raw, { key, value: 'v' });
    for (const app of apps)
      expect((await app.query(define().table, { key, after, ...LONG })).entries).toMatchObject([{ value: 'v' }]);
  });
});

describe('catching up', () => {
  test('a store is stale until it has the input of the start, also after a repartition', async () => {
    const on = await stage();
    await on.say('ad');
    // The open transaction holds the application up in the middle of its input.
    const [begun, done] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const open = on.client.producer({ transactionalId: 'slow' }).transaction(async (transaction) => {
      await transaction.send(WORDS, { key: 'a', value: 'late' });
      begun.resolve();
      await done.promise;
    });
    await begun.promise;
    await on.say('a');
    const { builder, perValue } = history();
    const app = await on.run(builder);
    const look = async () => [await app.query(HISTORY, { prefix: 'a' }), await app.query(perValue, { key: 'a' })];
    await until(look).toMatchObject([{ entries: [{}] }, { entries: [{ value: 1n }] }]);
    expect(await look()).toMatchObject([{ isStale: true }, { isStale: true }]);
    await expect(app.caughtUp({ timeoutMs: 100 })).rejects.toMatchObject({ code: 'TIMED_OUT' });
    await expect(app.caughtUp({ signal: AbortSignal.abort() })).rejects.toMatchObject({ code: 'ABORTED' });

    done.resolve();
    await open;
    await app.caughtUp(LONG);
    expect(await look()).toMatchObject([
      { entries: [{}, {}], isStale: false },
      { entries: [{ value: 2n }], isStale: false },
    ]);
    await app.close();
    await expect(app.caughtUp()).rejects.toMatchObject({ code: 'CLOSED' });

    const restarted = await on.run(history().builder);
    await restarted.caughtUp(LONG);
    expect(await restarted.query(perValue, { key: 'a' })).toMatchObject({ entries: [{ value: 2n }], isStale: false });
  });

  test('the wait ends with the error that stops the instance', async () => {
    const on = await stage();
    await on.say('a');
    const builder = streams();
    builder.stream(WORDS).foreach(() => {
      throw new Error('a step has failed');
    });
    await expect((await on.run(builder)).caughtUp(LONG)).rejects.toThrow('a step has failed');
  });
});

test('queries beside an instance of 0.3.0: keys and ranges are answered, and a wait for a write says why not', async () => {
  const on = await stage();
  // Answers for the second instance, and takes and gives only what 0.3.0 did.
  const answer = async (path: string): Promise<string> => {
    const { pathname, searchParams: parameters } = new URL(path, 'http://old');
    expect(['key', 'from', 'to', 'limit', 'cursor', 'stale']).toEqual(expect.arrayContaining([...parameters.keys()]));
    const asked = { store: 'history', partition: Number(pathname.split('/').at(-1)), parameters, headers: {} };
    const excerpt = await new StoreQueries(second, undefined).excerpt(partitionQueryOf(second.stores, asked));
    return encodeExcerpt({ ...excerpt, positions: undefined });
  };
  const old = createServer((request, response) => {
    answer(request.url ?? '').then(
      (body) => response.end(body),
      (error: unknown) => response.writeHead(503).end(JSON.stringify({ message: String(error) })),
    );
  });
  await new Promise<void>((resolve) => old.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void old.close());
  const app = await on.run(history().builder, { queries: {} });
  const second = await on.run(history().builder, { queries: { advertise: `127.0.0.1:${Object(old.address()).port}` } });
  const apps = [app, second];
  await untilShared(apps);
  const [after] = await on.say('adef');
  for (const each of apps) await each.caughtUp(LONG);
  for (const key of ['a/a', 'd/d'])
    expect(await app.query(HISTORY, { key })).toMatchObject({ entries: [{ key }], isStale: false });
  const found = await allPages((page) => app.query(HISTORY, { start: 'a', end: 'e', limit: 1, ...page }));
  expect(found.map(({ key }) => key)).toEqual(['a/a', 'd/d']);
  await expect(app.query(HISTORY, { after, timeoutMs: 1_000 })).rejects.toThrow('is on an instance of 0.3.0');
});
