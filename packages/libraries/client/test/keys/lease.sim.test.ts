import { errorNumber, PureAbortController, RpcError } from '@moldau/base';
import type { CreateTopicsResponse } from '@moldau/proto';
import { expect } from 'vitest';
import type { Lease } from '../../src/index.ts';
import { type App, type KeyScene, keySceneTests } from '../support/key-scene.ts';
import { codeOf } from '../support/outcomes.ts';

const test = keySceneTests(97);
const SHORT = { durationMs: 2_000 };

/** Holds the lease of the test until it is told to end, or its signal aborts. */
function hold(scene: KeyScene, { client }: App, options: Parameters<App['client']['lease']>[2] = SHORT) {
  const [began, end] = [Promise.withResolvers<Lease & { atMs: number }>(), Promise.withResolvers<void>()];
  const work = async (lease: Lease): Promise<void> => {
    began.resolve({ ...lease, atMs: scene.nowMs });
    lease.signal.addEventListener('abort', () => end.resolve());
    await end.promise;
  };
  return { began: began.promise, end: end.resolve, outcome: codeOf(client.lease(scene.name, work, options)) };
}

test('lease: its holders run one after another, soon after each release, with rising tokens', async (scene) => {
  const apps = await Promise.all([1, 2, 3].map(() => scene.app()));
  const terms: { token: bigint; startMs: number; endMs: number }[] = [];
  const work = async ({ token, signal }: Lease): Promise<string> => {
    const startMs = scene.nowMs;
    await scene.wait(2_500);
    terms.push({ token, startMs, endMs: scene.nowMs });
    return signal.aborted ? 'aborted' : 'done';
  };
  const results = await Promise.all(
    [...apps, ...apps.slice(2)].map(({ client }) => client.lease(scene.name, work, SHORT)),
  );
  expect(results).toEqual(['done', 'done', 'done', 'done']);
  for (const [index, { token, startMs }] of terms.slice(1).entries()) {
    expect(token).toBeGreaterThan(terms[index]?.token ?? 0n);
    expect(startMs - Number(terms[index]?.endMs)).toSatisfy((gapMs: number) => gapMs > 0 && gapMs < 500);
  }
  const [described] = await scene.admin.describeConfigs([{ type: 'topic', name: 'moldau-leases' }]);
  const configs = Object.fromEntries(described?.entries.map(({ name, value }) => [name, value]) ?? []);
  expect(configs).toMatchObject({ 'cleanup.policy': 'compact', 'segment.bytes': '8388608' });
  expect((await scene.operator.table('moldau-leases')).size).toBe(0);
});

test('lease: a frozen holder is replaced after its duration, and sees that before any timer runs', async (scene) => {
  const [frozen, other] = [await scene.app(), await scene.app()];
  const first = hold(scene, frozen);
  const { signal, token, atMs } = await first.began;
  const second = hold(scene, other, { durationMs: 100_000 });
  frozen.machine.process.pause();
  const successor = await second.began;
  expect(successor.atMs - atMs).toSatisfy((ms: number) => ms > 2_000 && ms < 3_000);
  expect(successor.token).toBeGreaterThan(token);
  expect([signal.aborted, signal.reason.code]).toEqual([true, 'LEASE_LOST']);
  frozen.machine.process.resume();
  // The function has returned normally.
  expect(await first.outcome).toBe('LEASE_LOST');
  expect(await codeOf(frozen.client.lease(scene.name, () => 1, { timeoutMs: 3_000 }))).toBe('TIMED_OUT');
  second.end();
  expect(await second.outcome).toBe('no error');
});

test('lease: a caller with a short timeout gives up on a holder that lives, and replaces one that is dead', async (scene) => {
  const [holder, other] = [await scene.app(), await scene.app()];
  await hold(scene, holder).began;
  const tryOnce = () => codeOf(other.client.lease(scene.name, () => 1, { timeoutMs: 200 }));
  const startMs = scene.nowMs;
  expect(await tryOnce()).toBe('TIMED_OUT');
  expect(scene.nowMs - startMs).toBeLessThan(1_000);
  holder.machine.kill();
  await scene.wait(10_000);
  expect(await tryOnce()).toBe('no error');
});

test('lease: a holder that hears nothing stops before the next one begins', async (scene) => {
  const [deaf, other] = [await scene.app(), await scene.app()];
  const first = hold(scene, deaf);
  const { signal } = await first.began;
  let stoppedMs = Infinity;
  signal.addEventListener('abort', () => {
    stoppedMs = scene.nowMs;
  });
  deaf.wire.onResponse = (method) => {
    const isStream = method === 'Produce' || method === 'ReadKeys';
    if (!isStream) throw new RpcError({ code: 'broken', message: 'the response is lost' });
  };
  expect((await hold(scene, other).began).atMs).toBeGreaterThan(stoppedMs);
  expect(await first.outcome).toBe('LEASE_LOST');
});

test('lease: it is acquired, kept and released by reading, if no append gets a verdict', async (scene) => {
  const app = await scene.app();
  app.wire.onResponse = (method, response: { results: object[] }) =>
    method === 'Produce'
      ? { ...response, results: response.results.map((each) => ({ ...each, verdicts: undefined })) }
      : response;
  const holder = hold(scene, app);
  await holder.began;
  expect(await codeOf(scene.operator.lease(scene.name, () => 1, { timeoutMs: 5_000 }))).toBe('TIMED_OUT');
  holder.end();
  expect(await holder.outcome).toBe('no error');
  expect(await scene.operator.lease(scene.name, () => 1, { timeoutMs: 500 })).toBe(1);
});

test('lease: a holder outlasts the death of the leader, whose successor raises the high part of the token', async (scene) => {
  const options = { topic: scene.name };
  await scene.topic({ keyIndex: 'last' });
  const holder = hold(scene, await scene.app(), options);
  const { token } = await holder.began;
  const next = hold(scene, await scene.app(), options);
  await scene.replaceLeader();
  await scene.wait(15_000);
  const endMs = scene.nowMs;
  holder.end();
  expect(await holder.outcome).toBe('no error');
  expect((await next.began).atMs).toBeGreaterThan(endMs);
  expect((await next.began).token >> 32n).toBeGreaterThan(token >> 32n);
});

test('lease: it is released after an error, an abort and a close, which also end the wait for it', async (scene) => {
  const app = await scene.app();
  const take = () => scene.operator.lease(scene.name, () => 'free', { timeoutMs: 500 });
  await expect(app.client.lease(scene.name, () => Promise.reject(new Error('no')))).rejects.toThrow(/^no$/);
  const signal = new PureAbortController();
  for (const [code, options, stop] of [
    ['ABORTED', { signal }, () => signal.abort()],
    ['CLOSED', {}, () => app.client.close()],
  ] as const) {
    expect(await take()).toBe('free');
    const holder = hold(scene, app, options);
    const lease = await holder.began;
    const waiting = hold(scene, app, options);
    await scene.wait(100);
    await stop();
    expect([await holder.outcome, lease.signal.reason.code, await waiting.outcome]).toEqual(['no error', code, code]);
  }
  expect(await take()).toBe('free');
});

test('lease: it is lost when its record is deleted, and refuses a topic that would grow', async (scene) => {
  const holder = hold(scene, await scene.app());
  await holder.began;
  await scene.operator.producer().send('moldau-leases', { key: new TextEncoder().encode(scene.name), value: null });
  expect(await holder.outcome).toBe('LEASE_LOST');
  await scene.topic({ keyIndex: 'history' });
  await expect(scene.operator.lease('a', () => 1, { topic: scene.name })).rejects.toThrow('key.index=last');
});

test('lease: a cluster that does not know the config of its topic is too old', async (scene) => {
  const { client, wire } = await scene.app();
  const refusal = { errorCode: errorNumber('INVALID_CONFIG'), message: 'key.index needs metadata.version 19.' };
  wire.onResponse = (method, response: CreateTopicsResponse) =>
    method === 'CreateTopics'
      ? { ...response, topics: response.topics.map((each) => ({ ...each, outcome: { ...each.outcome, ...refusal } })) }
      : response;
  expect(await codeOf(client.lease('a', () => 1, { topic: scene.name }))).toBe('UNSUPPORTED_VERSION');
});

test('lease: a holder that asks again at once lets a waiter in, and goes on afterwards', async (scene) => {
  const [busy, waiter] = [await scene.app(), await scene.app()];
  let terms = 0;
  const looping = codeOf(
    (async () => {
      for (;;) await busy.client.lease(scene.name, () => scene.wait(200).then(() => terms++));
    })(),
  );
  for (let round = 0; round < 4; round++) {
    const before = terms;
    await scene.until(() => terms > before);
    expect(await waiter.client.lease(scene.name, () => 'in', { timeoutMs: 3_000 })).toBe('in');
  }
  await busy.client.close();
  expect(await looping).toBe('CLOSED');
});

test('lease: its function can await the close of the client', async (scene) => {
  const { client, warnings } = await scene.app();
  const startMs = scene.nowMs;
  expect(await client.lease(scene.name, () => client.close().then(() => 'closed'))).toBe('closed');
  await client.close();
  expect(await scene.operator.lease(scene.name, () => 'free')).toBe('free');
  expect([scene.nowMs - startMs < 2_000, warnings]).toEqual([true, []]);
});

test("lease: it is renewed while the client's own appends wait for a quota", async (scene) => {
  const topic = await scene.topic({ keyIndex: 'last' });
  const app = await scene.app();
  await scene.admin.alterQuotas([{ entity: { clientId: scene.name }, values: { producer_byte_rate: 100 * 1024 } }]);
  const holder = hold(scene, app, { topic: scene.name });
  await holder.began;
  const keys = app.client.keys(topic);
  const append = (_: unknown, index: number) => keys.append(`k${index}`, ['x'.repeat(10_000)], { ifVersion: null });
  const startMs = scene.nowMs;
  await Promise.allSettled(Array.from({ length: 450 }, append));
  expect(scene.nowMs - startMs).toBeGreaterThan(15_000);
  holder.end();
  expect(await holder.outcome).toBe('no error');
});
