import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { utf8Decode } from '@moldau/base';
import { parseBatchHeader } from '@moldau/records';
import { expect, test, vi } from 'vitest';
import { defineTopic, json, string } from '../../../src/index.ts';
import { describeBothWays, FakeCluster } from '../../support/fake-cluster.ts';
import { codeOf } from '../../support/outcomes.ts';
import { describeOnCluster } from '../../support/test-cluster.ts';

const TEXT = { value: string() };
const range = (length: number): number[] => Array.from({ length }, (_, index) => index);

function setUp() {
  const cluster = new FakeCluster(1);
  cluster.addTopic('t', 1);
  const partition = cluster.partition('t', 0);
  return {
    cluster,
    partition,
    client: cluster.client().client,
    values: () => partition.records().map(({ value }) => utf8Decode(value ?? new Uint8Array(0))),
    pass: (ms: number) => cluster.scheduler.run({ untilMs: cluster.scheduler.nowMs + ms }),
  };
}

describeBothWays('cheap producers', (way) => {
  // The Kafka listener also has a stream for the connection of the calls.
  const others = way === 'Kafka' ? 1 : 0;

  test('producers that follow one another reuse their ids and streams, and unused streams close', async () => {
    const { cluster, client, partition, values, pass } = setUp();
    for (const n of range(300)) await cluster.settle(client.producer(TEXT).send('t', { value: `${n}` }));
    expect(values()).toEqual(range(300).map(String));
    expect(partition.producers.size).toBeLessThanOrEqual(2);
    expect(cluster.streamCount - others).toBeLessThanOrEqual(2);
    await pass(121_000);
    expect(cluster.streamCount - others).toBe(0);
  });

  test('producers that swap ids and share breaking streams write each record once and in order', async () => {
    const { cluster, client, values } = setUp();
    const { random, scheduler } = cluster;
    cluster.fate = () => (random.chance(0.05) ? { kind: 'break', appended: random.chance(0.5) } : { kind: 'keep' });
    const write = async (name: number): Promise<void> => {
      const producer = client.producer(TEXT);
      const sent: Promise<unknown>[] = [];
      for (const n of range(8)) {
        sent.push(producer.send('t', { value: `${name} ${n}` }), client.producer(TEXT).send('t', { value: 'other' }));
        await new Promise<void>((resolve) => scheduler.after(random.between(0, 40), resolve));
      }
      await Promise.all(sent);
    };
    await cluster.settle(Promise.all(range(60).map(write)));
    const all = values();
    expect(all.length).toBe(60 * 8 * 2);
    for (const name of range(60))
      expect(all.filter((value) => value.startsWith(`${name} `))).toEqual(range(8).map((n) => `${name} ${n}`));
    expect(cluster.streamCount - others).toBeLessThanOrEqual(32);
  });

  test('after an unknown outcome a producer keeps its id, whose next epoch fences the lost batch', async () => {
    const { cluster, client, pass } = setUp();
    const producer = client.producer({ ...TEXT, deliveryTimeoutMs: 500 });
    cluster.fate = () => ({ kind: 'mute' });
    expect(await cluster.settle(codeOf(producer.send('t', { value: 'lost' })))).toBe('OUTCOME_UNKNOWN');
    cluster.fate = () => ({ kind: 'keep' });
    await pass(100);
    client.producer({ ...TEXT, lingerMs: 60_000 }).enqueue('t', { value: 'other' });
    await cluster.settle(producer.send('t', { value: 'next' }));
    expect(cluster.requests.map(({ records }) => parseBatchHeader(records))).toMatchObject([
      { producerId: 1000, producerEpoch: 0 },
      { producerId: 1000, producerEpoch: 1 },
    ]);
  });

  test('the close of the client delivers for busy producers, and closes the idle ones too', async () => {
    const { cluster, client, values, pass } = setUp();
    const idle = client.producer(TEXT);
    await cluster.settle(idle.send('t', { value: 'first' }));
    await pass(100);
    for (const n of range(50)) client.producer({ ...TEXT, lingerMs: 60_000 }).enqueue('t', { value: `${n}` });
    await cluster.settle(client.close());
    expect(values().length).toBe(51);
    expect(await codeOf(idle.send('t', { value: 'late' }))).toBe('CLOSED');
  });

  test('a value in place of its record is rejected with the right call', async () => {
    const producer = setUp().client.producer({ value: json() });
    const advice = 'the record has no field "value": write send(topic, { value: ... })';
    await expect(producer.send('t', { item: 1 } as never)).rejects.toThrow(advice);
    await expect(producer.send(defineTopic('t', { value: json() }), { item: 1 } as never)).rejects.toThrow(advice);
  });
});

describeOnCluster('cheap producers', (cluster) => {
  test('300 producers are busy at once', async () => {
    await cluster.addTopic('t', 1);
    const client = cluster.client();
    await Promise.all(range(300).map((n) => client.producer(TEXT).send('t', { value: `${n}` })));
    expect((await cluster.values('t', 0)).sort()).toEqual(range(300).map(String).sort());
  });

  test('an idle producer is collected, whatever it has done', async () => {
    setFlagsFromString('--expose-gc');
    const collect: () => void = runInNewContext('gc');
    await cluster.addTopic('t', 1);
    const client = cluster.client();
    const use = async (): Promise<WeakRef<object>[]> => {
      const [unused, plain, failed] = [client.producer(), client.producer(TEXT), client.producer(TEXT)];
      const unanswered = client.producer({ ...TEXT, acks: 0 });
      const transactional = client.producer({ ...TEXT, transactionalId: 'id' });
      await plain.send('t', { value: 'a' });
      await unanswered.send('t', { value: 'b' });
      await transactional.transaction((transaction) => transaction.send('t', { value: 'c' }));
      expect(await codeOf(failed.send('t', { value: 'd', partition: 7 }))).toBe('INVALID_ARGUMENT');
      return [unused, plain, failed, unanswered, transactional].map((producer) => new WeakRef(producer));
    };
    const producers = await use();
    const check = (): void => {
      collect();
      expect(producers.map((each) => each.deref() !== undefined)).toEqual(producers.map(() => false));
    };
    await vi.waitFor(check, { timeout: 5_000, interval: 400 });
  });
});
