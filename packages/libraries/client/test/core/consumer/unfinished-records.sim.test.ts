import { expect } from 'vitest';
import { Client, type Consumer, MoldauError, string } from '../../../src/index.ts';
import { codeOf, valuesOf } from '../../support/outcomes.ts';
import { type Scene, sceneTests } from '../../support/scene.ts';

type Reading = Consumer<string, string>;
type Handler = (value: string | null) => void;

const test = sceneTests(92, ['gRPC']);
const DOWN = new Error('the database is down');

const CONSUMERS: Record<string, (scene: Scene) => Reading> = {
  assignments: (scene) => scene.reader(),
  'a group': (scene) => scene.member(),
  'a group without autoCommit': (scene) => scene.member({ autoCommit: false }),
};

const WAYS: Record<string, (consumer: Reading, handle: Handler) => Promise<void>> = {
  async loop(consumer, handle) {
    for await (const { value } of consumer) handle(value);
  },
  async batches(consumer, handle) {
    for await (const { messages } of consumer.batches()) for (const { value } of messages) handle(value);
  },
  run: (consumer, handle) => consumer.run(({ value }) => handle(value)),
};

async function first(consumer: Reading): Promise<string | null> {
  for await (const { value } of consumer) return value;
  return null;
}

for (const [kind, open] of Object.entries(CONSUMERS)) {
  for (const [way, read] of Object.entries(WAYS)) {
    test(`unfinished records: a ${way} with ${kind} that is repeated during a long outage skips none`, async (scene) => {
      for (const letter of 'abc') await scene.write(letter);
      const consumer = open(scene);
      let [stored, failures] = ['', 0];
      const handle: Handler = (value) => {
        if (value === 'b' && failures++ < 25) throw DOWN;
        stored += value;
      };
      const serve = async (): Promise<void> => {
        while ((await codeOf(read(consumer, handle))) !== 'no error') await scene.wait(100);
      };
      const serving = serve();
      await scene.until(() => stored.endsWith('c'));
      await consumer.close();
      await serving;
      expect(stored).toBe('abc');
    });
  }

  test(`unfinished records: with ${kind}, loops that are always left at one record end with the remedy`, async (scene) => {
    await scene.write('abc');
    const consumer = open(scene);
    for (let loops = 0; loops < 10; loops++) expect(await first(consumer)).toBe('a');
    await expect(first(consumer)).rejects.toThrow(/10 loops in a row were left at offset 0 .*consumer.commit\(\)/);
    expect([await valuesOf(consumer, 1), await valuesOf(consumer, 2)]).toEqual([['a'], ['b', 'c']]);
  });
}

test('unfinished records: the position, the lag and a later commit stay before the record of a left loop', async (scene) => {
  await scene.write('abc');
  const consumer = scene.member({ autoCommit: false });
  await valuesOf(consumer, 1);
  expect(await first(consumer)).toBe('b');
  await consumer.commit();
  expect([consumer.position(scene.topic, 0), consumer.lag()[0]?.lag, await scene.committed()]).toEqual([1n, 2n, 1n]);
  await consumer.commit([{ topic: scene.topic, partition: 0, offset: 2n }]);
  expect(await first(consumer)).toBe('c');
});

for (const how of ['throws', 'closes']) {
  test(`unfinished records: a commit in onRevoked does not cover the record at which the body ${how}`, async (scene) => {
    await scene.write('ab');
    const consumer: Reading = scene.member({ autoCommit: false, listener: { onRevoked: () => consumer.commit() } });
    for await (const { value } of consumer) {
      if (value === 'a') continue;
      if (how === 'closes') await consumer.close();
      break;
    }
    await consumer.close();
    expect(await scene.committed()).toBe(1n);
  });
}

test('unfinished records: a rebalance does not wait for a loop that was left', async (scene) => {
  await scene.write('a', 0);
  await scene.write('a', 1);
  const assignors = ['range'] as const;
  await first(scene.member({ assignors }));
  const seen = scene.follow(scene.member({ assignors }));
  await scene.until(() => seen() === 'a');
});

test('unfinished records: a transaction cannot commit for a loop that was left', async (scene) => {
  await scene.write('a');
  const consumer = scene.member({ autoCommit: false });
  await first(consumer);
  const committed = scene.client
    .producer({ transactionalId: scene.topic })
    .transaction((open) => open.commitOffsets(consumer));
  await expect(committed).rejects.toThrow('call commitOffsets before you leave the loop');
});

for (const [failing, isApart] of [
  ['a', false],
  ['b', false],
  ['c', false],
  ['a', true],
  ['b', true],
] as const) {
  const whose = isApart ? 'another' : 'the same';
  test(`unfinished records: a loop gets ${failing} again after its transaction in ${whose} client has failed early`, async (scene) => {
    const out = `${scene.topic}-out`;
    await scene.create(1, out);
    await scene.write('abc');
    const consumer = scene.member({ autoCommit: false });
    const { brokers } = await scene.admin.describeCluster();
    const client = isApart
      ? new Client(scene.ports, { bootstrap: brokers.map((each) => each.grpcAddress) })
      : scene.client;
    const producer = client.producer({ transactionalId: scene.topic, value: string() });
    let failures = 0;
    for await (const { value } of consumer) {
      try {
        await producer.transaction(async (transaction) => {
          await transaction.send(out, { value });
          if (value === failing && failures++ === 0) throw DOWN;
          await transaction.commitOffsets(consumer);
        });
        if (value === 'c') break;
      } catch (error) {
        if (!(error === DOWN || (error instanceof MoldauError && error.code === 'ILLEGAL_GENERATION'))) throw error;
      }
    }
    const results = client.consumer({ assignments: [{ topic: out, from: 'earliest' }], until: 'end', value: string() });
    expect(await valuesOf(results, Infinity)).toEqual(['a', 'b', 'c']);
    await client.close();
  });
}

test('unfinished records: the failed transaction of another producer makes a loop repeat nothing', async (scene) => {
  await scene.write('abc');
  const consumer = scene.member({ autoCommit: false });
  const own = scene.client.producer({ transactionalId: scene.topic });
  const other = scene.client.producer({ transactionalId: `${scene.topic}-other` });
  let seen = '';
  for await (const { value } of consumer) {
    seen += value;
    await expect(other.transaction(() => Promise.reject(DOWN))).rejects.toBe(DOWN);
    if (value !== 'b') await own.transaction((transaction) => transaction.commitOffsets(consumer));
    if (value === 'c') break;
  }
  expect([seen, await scene.committed()]).toEqual(['abc', 3n]);
});
