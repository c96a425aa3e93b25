import { errorNumber, PureAbortController, RpcError } from '@moldau/base';
import type { ProduceResponse, ProduceResult, ReadKeysRequest, ReadKeysResponse } from '@moldau/proto';
import { expect } from 'vitest';
import { defineTopic, type Keys, type MoldauError, type StandardSchema, string } from '../../src/index.ts';
import { type App, keySceneTests } from '../support/key-scene.ts';
import { codeOf } from '../support/outcomes.ts';

const test = keySceneTests(95);
const NEW = { ifVersion: null };

const range = (length: number): number[] => Array.from({ length }, (_, index) => index);
const sum = (values: readonly string[]): number => values.reduce((total, value) => total + Number(value), 0);

async function valuesOf(keys: Keys<string, string>, key: string, after?: string | null): Promise<string[]> {
  return (await Array.fromAsync(keys.history(key, { after }))).map(({ value }) => value);
}

/** Loses or changes the next responses to batches, one for each step. */
function script({ wire }: App, ...steps: readonly ('lose' | ((result: ProduceResult) => ProduceResult))[]): void {
  const left = [...steps];
  wire.onResponse = (method, response: ProduceResponse) => {
    const step = method === 'Produce' && response.results.length > 0 ? left.shift() : undefined;
    if (step === undefined) return response;
    return step === 'lose' ? undefined : { ...response, results: response.results.map(step) };
  };
}

function readsOf({ wire }: App): ReadKeysRequest['reads'][] {
  return wire.requests.flatMap(({ method, request }) =>
    method === 'ReadKeys' ? [(request as ReadKeysRequest).reads] : [],
  );
}

test('keys: an append needs the version that was read, and a tombstone makes the key new', async (scene) => {
  const keys = (await scene.app()).client.keys(await scene.topic({ keyIndex: 'history', partitions: 3 }));
  expect(await keys.get('k')).toBeNull();
  const first = await keys.append('k', ['a', 'b'], { ...NEW, headers: { by: 'me' } });
  expect(await keys.get('k')).toMatchObject({ ...first, value: 'b', offset: 1n, headers: [{ name: 'by' }] });
  expect(await codeOf(keys.append('k', ['x', 'y'], NEW))).toBe('CONFLICT');
  const second = await keys.append('k', ['c'], { ifVersion: first.version });
  expect(await codeOf(keys.append('k', ['x'], { ifVersion: first.version }))).toBe('CONFLICT');
  expect([await valuesOf(keys, 'k'), await valuesOf(keys, 'k', first.version)]).toEqual([['a', 'b', 'c'], ['c']]);

  expect(await keys.append('k', [null], { ifVersion: second.version })).toMatchObject({ version: null });
  expect([await keys.get('k'), await valuesOf(keys, 'k')]).toEqual([null, []]);
  await keys.append('k', ['d'], NEW);
  expect(await codeOf(valuesOf(keys, 'k', first.version))).toBe('CONFLICT');
  expect(await codeOf(keys.update('k', () => ['e'], { after: first.version }))).toBe('CONFLICT');
});

test('keys: of 100 racing withdrawals in 25 clients, exactly those that fit are accepted', async (scene) => {
  const accounts = await scene.topic({ keyIndex: 'history' });
  const keys = scene.operator.keys(accounts);
  await keys.append('k', ['1000'], NEW);
  const apps = await Promise.all(range(25).map(() => scene.app()));
  const withdraw = ({ client }: App) =>
    client.keys(accounts).update('k', (values) => (sum(values) >= 70 ? ['-70'] : []));
  const results = await Promise.all(apps.flatMap((app) => range(4).map(() => withdraw(app))));
  expect(results.filter((result) => result !== null)).toHaveLength(14);
  expect(sum(await valuesOf(keys, 'k'))).toBe(20);
});

test('keys: updates that wait for each other read each record of the history once', async (scene) => {
  const app = await scene.app();
  const keys = app.client.keys(await scene.topic({ keyIndex: 'history' }));
  let readCount = 0;
  app.wire.onResponse = (method, response: ReadKeysResponse) => {
    if (method === 'ReadKeys') for (const { records } of response.results) readCount += records.length;
    return response;
  };
  await Promise.all(range(30).map((at) => keys.update('k', (values) => [at === 10 ? null : String(values.length)])));
  expect(readCount).toBeLessThanOrEqual(30);
  expect(await valuesOf(keys, 'k')).toEqual(range(19).map(String));
});

test('keys: an update fails if the topic keeps less than its declaration says', async (scene) => {
  const { name } = await scene.topic({ keyIndex: 'last' });
  const keys = scene.operator.keys(defineTopic(name, { value: string(), keyIndex: 'history' }));
  expect(await codeOf(keys.update('k', () => ['1']))).toBe('INVALID_CONFIG');
  expect(await keys.get('k')).toBeNull();
});

test('keys: none of 100 racing clients starves', async (scene) => {
  const counters = await scene.topic({ keyIndex: 'last' });
  const apps = await Promise.all(range(100).map(() => scene.app()));
  const count = ({ client }: App) => client.keys(counters).update('k', (values) => [String(sum(values) + 1)]);
  await Promise.all(apps.map(count));
  expect(await scene.operator.keys(counters).get('k')).toMatchObject({ value: '100' });
});

test('keys: the updates of one client take turns, also when one of them gives up or throws', async (scene) => {
  const keys = (await scene.app()).client.keys(await scene.topic({ keyIndex: 'last' }));
  let runCount = 0;
  const slowly = async (values: string[]) => {
    runCount++;
    await scene.wait(10);
    return [String(sum(values) + 1)];
  };
  const count = (timeoutMs?: number) => keys.update('k', slowly, { timeoutMs });
  const failing = () => keys.update('k', () => Promise.reject(new Error('no')));
  const codes = await Promise.all([count(), count(5), failing(), count(), count()].map(codeOf));
  expect(codes).toEqual(['no error', 'TIMED_OUT', 'another error: Error: no', 'no error', 'no error']);
  expect([runCount, (await keys.get('k'))?.value]).toEqual([3, '3']);
});

test('keys: after a conflict, an update reads the new part of a history, or all after a tombstone', async (scene) => {
  const topic = await scene.topic({ keyIndex: 'history' });
  const [app, other] = [await scene.app(), scene.operator.keys(topic)];
  const { version } = await other.append('k', ['a'], NEW);
  const seen: string[] = [];
  await app.client.keys(topic).update('k', async (values, current) => {
    const interference = [['b'], [null, 'c']][seen.push(values.join('')) - 1];
    if (interference !== undefined) await other.append('k', interference, { ifVersion: current.version });
    return ['z'];
  });
  expect([seen, await valuesOf(other, 'k')]).toEqual([
    ['a', 'ab', 'c'],
    ['c', 'z'],
  ]);
  const histories = readsOf(app)
    .flat()
    .filter(({ isHistory }) => isHistory);
  expect(histories.map(({ afterVersion }) => afterVersion)).toEqual(['', version, expect.stringMatching(/^1@/), '']);
});

test('keys: 1,500 keys in flight share calls and batches, and a conflict affects no other key', async (scene) => {
  const app = await scene.app();
  const keys = app.client.keys(await scene.topic({ keyIndex: 'last' }));
  await keys.append('7', ['taken'], NEW);
  let batchCount = 0;
  app.wire.onResponse = (method, response: ProduceResponse) => {
    if (method === 'Produce') batchCount += response.results.length;
    return response;
  };
  const codes = await Promise.all(range(1_500).map((key) => codeOf(keys.append(`${key}`, ['old', `v${key}`], NEW))));
  expect(codes).toEqual(range(1_500).map((key) => (key === 7 ? 'CONFLICT' : 'no error')));
  expect(batchCount).toBeLessThan(4);
  app.wire.requests.length = 0;
  const found = await Promise.all(range(1_500).map((key) => keys.get(`${key}`)));
  expect(found.map((record) => record?.value)).toEqual(range(1_500).map((key) => (key === 7 ? 'taken' : `v${key}`)));
  expect(readsOf(app).map(({ length }) => length)).toEqual([1_000, 500]);
});

test('keys: an append stays whole when its batch is split, or partly rejected', async (scene) => {
  const topic = await scene.topic({ keyIndex: 'history', configs: { 'max.message.bytes': '2000' } });
  const app = await scene.app();
  const keys = app.client.keys(topic);
  await keys.get('warm');
  const parts = (key: number): string[] => range(key === 3 ? 9 : 3).map((part) => `${key}.${part}`.padEnd(300));
  const codes = await Promise.all(range(8).map((key) => codeOf(keys.append(`${key}`, parts(key), NEW))));
  expect(codes).toEqual(range(8).map((key) => (key === 3 ? 'MESSAGE_TOO_LARGE' : 'no error')));
  for (const key of range(8)) expect(await valuesOf(keys, `${key}`)).toEqual(key === 3 ? [] : parts(key));

  // The broker refuses the first attempt for its size, and this client hears that it was for one record.
  const recordErrors = [{ index: 3, message: 'a bad record' }];
  const other = await scene.app();
  const others = other.client.keys(topic);
  await others.get('warm');
  script(other, (result) => ({ ...result, errorCode: errorNumber('INVALID_RECORD'), recordErrors }));
  const pair = ['x', 'y'].map((value) => value.padEnd(400));
  const outcomes = await Promise.all([...'abc'].map((key) => codeOf(others.append(key, pair, NEW))));
  expect(outcomes).toEqual(['no error', 'INVALID_RECORD', 'no error']);
  expect(await Promise.all([...'abc'].map((key) => valuesOf(keys, key)))).toEqual([pair, [], pair]);
});

test('keys: a history comes in pages, and ends with a conflict if a tombstone comes between them', async (scene) => {
  const app = await scene.app();
  const keys = app.client.keys(await scene.topic({ keyIndex: 'history' }));
  const { version } = await keys.append('k', [...'abcde'], NEW);
  app.wire.onResponse = (method, response: ReadKeysResponse) => {
    if (method !== 'ReadKeys') return response;
    const paged = response.results.map((each) => ({
      ...each,
      records: each.records.slice(0, 2),
      hasMore: each.records.length > 2,
    }));
    return { ...response, results: paged };
  };
  expect(await valuesOf(keys, 'k')).toEqual([...'abcde']);
  const history = keys.history('k');
  await history.next();
  await keys.append('k', [null, 'f'], { ifVersion: version });
  expect([(await history.next()).value?.value, await codeOf(history.next())]).toEqual(['b', 'CONFLICT']);
});

test('keys: a repeated append gets its first verdict', async (scene) => {
  const app = await scene.app();
  const keys = app.client.keys(await scene.topic({ keyIndex: 'history' }));
  const { version } = await keys.append('k', ['a'], NEW);
  script(app, 'lose', 'lose');
  const [won, lost] = [
    keys.append('k', ['b', 'c'], { ifVersion: version }),
    keys.append('k', ['x'], { ifVersion: version }),
  ];
  expect(await codeOf(lost)).toBe('CONFLICT');
  expect(await keys.get('k')).toMatchObject(await won);
  expect(await valuesOf(keys, 'k')).toEqual([...'abc']);
});

test('keys: a verdict that may not be the first is an unknown outcome, after which an update ends', async (scene) => {
  const app = await scene.app();
  const keys = app.client.keys(await scene.topic({ keyIndex: 'history' }));
  const verdicts = { conflicts: [], unknown: [], mayBeRepeated: false, leaderEpoch: 0 };
  const answers: readonly Partial<ProduceResult>[] = [
    { verdicts: undefined },
    { verdicts: { ...verdicts, unknown: [0] } },
    { verdicts: { ...verdicts, conflicts: [0], mayBeRepeated: true } },
    { verdicts: { ...verdicts, mayBeRepeated: true } },
    { verdicts, baseOffset: -1 },
    { verdicts: undefined, errorCode: errorNumber('DUPLICATE_SEQUENCE_NUMBER') },
    { verdicts: undefined, errorCode: errorNumber('UNKNOWN_PRODUCER_ID') },
    { verdicts: undefined, errorCode: errorNumber('INVALID_PRODUCER_EPOCH') },
    { verdicts: undefined, errorCode: errorNumber('TOPIC_AUTHORIZATION_FAILED') },
  ];
  for (const [key, answer] of answers.entries()) {
    let runCount = 0;
    script(app, 'lose', (result) => ({ ...result, ...answer }));
    const code = await codeOf(keys.update(`${key}`, () => [`run ${++runCount}`]));
    expect([key, code, await valuesOf(keys, `${key}`)]).toEqual([key, 'OUTCOME_UNKNOWN', ['run 1']]);
  }
});

test('keys: updates go on while leaders change and responses are lost, and each is written once', async (scene) => {
  const topic = await scene.topic({ keyIndex: 'history' });
  const apps = await Promise.all(range(3).map(() => scene.app()));
  const acknowledged: string[] = [];
  const unknown: string[] = [];
  let isRacing = true;
  const racing = apps.map(async (app, number) => {
    script(app, ...range(30).map((step) => (step % 3 === number ? 'lose' : (result: ProduceResult) => result)));
    for (let step = 0; isRacing; step++, await scene.wait(50)) {
      const id = `${number}.${step}`;
      const code = await codeOf(app.client.keys(topic).update('k', (values) => [`${values.length} ${id}`]));
      expect(code).toMatch(/^(no error|OUTCOME_UNKNOWN)$/);
      (code === 'no error' ? acknowledged : unknown).push(id);
    }
  });
  for (const round of [1, 2, 3]) {
    await scene.until(() => acknowledged.length >= 20 * round);
    if (round < 3) await scene.replaceLeader();
  }
  isRacing = false;
  await Promise.all(racing);
  const history = (await valuesOf(scene.operator.keys(topic), 'k')).map((value) => value.split(' '));
  expect(history.map(([place]) => Number(place))).toEqual(range(history.length));
  const ids = history.map(([, id = '']) => id);
  expect(ids.filter((id) => !unknown.includes(id)).sort()).toEqual(acknowledged.sort());
  expect(new Set(ids).size).toBe(ids.length);
  expect(unknown).toEqual([]);
});

test('keys: no condition is sent to a topic without an index, to an older cluster, or by a plain producer', async (scene) => {
  const topic = await scene.topic({});
  const [app, kafka] = [await scene.app(), await scene.app('Kafka')];
  const keys = app.client.keys(topic);
  const refusal = (call: Promise<unknown>) => call.catch(({ code, message }: MoldauError) => `${code}: ${message}`);
  expect(await refusal(keys.append('k', ['a'], NEW))).toMatch(/^INVALID_REQUEST: .*keyIndex/);
  expect(await codeOf(keys.get('k'))).toBe('INVALID_REQUEST');
  const ofLevel18 = ({ correlation, results }: ReadKeysResponse) => ({
    correlation,
    results: results.map((each) => ({ ...each, errorCode: errorNumber('UNSUPPORTED_VERSION') })),
  });
  const ofOldBroker = () => new RpcError({ code: 'unimplemented', message: 'no such method' });
  for (const answer of [ofLevel18, ofOldBroker]) {
    app.wire.onResponse = (method, response) => (method === 'ReadKeys' ? answer(response) : response);
    for (const call of [() => keys.get('k'), () => keys.append('k', ['a'], NEW), () => keys.update('k', () => ['a'])])
      expect(await refusal(call())).toMatch(/^UNSUPPORTED_VERSION: .*level 19/);
    expect((await app.client.table(topic)).size).toBe(0);
  }
  expect(() => kafka.client.keys(topic)).toThrow('without kafka://');
  expect(await codeOf(kafka.client.lease('a', () => 1))).toBe('UNSUPPORTED_VERSION');
  const sent = app.client.producer().send(topic, { key: 'k', value: 'a', headers: { '__if.version': 'none' } });
  expect(await refusal(sent)).toMatch(/^BAD_RECORD: .*client.keys/);
  expect(app.wire.requests.filter(({ method }) => method === 'Produce')).toEqual([]);
});

test('keys: a bad value fails its whole append, and readers get the output of the schema', async (scene) => {
  await scene.topic({ keyIndex: 'history' });
  const validate = (value: unknown) =>
    Promise.resolve(Number(value) >= 0 ? { value: 2 * Number(value) } : { issues: [{ message: 'is negative' }] });
  const value: StandardSchema<number> = { '~standard': { version: 1, vendor: 'test', validate } };
  const keys = scene.operator.keys(defineTopic(scene.name, { value }));
  expect(await codeOf(keys.append('k', [1, -1], NEW))).toBe('BAD_RECORD');
  await keys.append('k', [1, 2], NEW);
  expect(await keys.get('k')).toMatchObject({ value: 4, offset: 1n });
  expect(await valuesOf(scene.operator.keys(scene.name, { key: string(), value: string() }), 'k')).toEqual(['1', '2']);
});

test('keys: a wait ends with its signal, its time or its client, and a sent append is then unknown', async (scene) => {
  const app = await scene.app();
  const keys = app.client.keys(await scene.topic({ keyIndex: 'last' }));
  await keys.get('k');
  script(app, ...range(1_000).map(() => 'lose' as const));
  const signal = new PureAbortController();
  const never = () => new Promise<string[]>(() => undefined);
  const calls = [
    keys.append('a', ['a'], { ...NEW, timeoutMs: 50 }),
    keys.append('b', ['b'], { ...NEW, signal }),
    keys.update('c', never, { timeoutMs: 50 }),
    keys.update('d', never, { signal }),
    keys.update('e', never),
  ].map(codeOf);
  await scene.wait(100);
  signal.abort();
  await app.client.close({ drain: false });
  expect(await Promise.all(calls)).toEqual(['OUTCOME_UNKNOWN', 'OUTCOME_UNKNOWN', 'TIMED_OUT', 'ABORTED', 'CLOSED']);
  expect([await codeOf(keys.get('k')), await codeOf(keys.append('k', ['a'], NEW))]).toEqual(['CLOSED', 'CLOSED']);
});
