import { utf8Decode, utf8Encode } from '@moldau/base';
import { TopicStore } from '@moldau/client/parts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Cluster, startCluster } from '../src/index.ts';

let cluster: Cluster;

beforeAll(async () => {
  const topics = ['shared', 'open', 'late', 'bad', 'closed'].map((name) => ({ name, partitions: 1 }));
  cluster = await startCluster({ topics });
});
afterAll(() => cluster.close());

const record = (value: string) => ({ value: utf8Encode(value) });

/** A store whose state is the list of its values. It rejects the value `bad`. */
function follow(topic: string, timeoutMs = 30_000) {
  const values: string[] = [];
  const store = new TopicStore(cluster.client(), {
    topic,
    timeoutMs,
    apply: ({ value }) => {
      const text = utf8Decode(value ?? new Uint8Array());
      if (text === 'bad') throw new Error('a bad value');
      values.push(text);
    },
  });
  return { store, values, following: store.follow() };
}

test('topic store: it reads its own writes, and those of others up to the end', async () => {
  const [one, other] = [follow('shared'), follow('shared')];
  await other.store.readToEnd();
  await one.store.writeAndRead(record('a'));
  expect(one.values).toEqual(['a']);
  expect(await one.store.write(record('b'))).toBe(1n);
  await other.store.readToEnd();
  expect(other.values).toEqual(['a', 'b']);
});

test('topic store: a read to the end waits for an open transaction, which hides a later write', async () => {
  const { store, values } = follow('open');
  const producer = cluster.client().producer({ transactionalId: 'open' });
  const { reading } = await producer.transaction(async (transaction) => {
    await transaction.send('open', record('a'));
    await store.write(record('b'));
    const reading = store.readToEnd().then(() => [...values]);
    expect(await store.endOffset('read-committed')).toBe(0n);
    return { reading };
  });
  expect(await reading).toEqual(['a', 'b']);
  // The last offset is that of the marker.
  await store.readTo(3n);
});

test('topic store: a wait ends at its timeout', async () => {
  const { store } = follow('late', 20);
  await expect(store.readTo(1n)).rejects.toMatchObject({ code: 'TIMED_OUT' });
  expect(await store.until(() => false, 1)).toBe(false);
});

test('topic store: a record that cannot be applied stops it, and fails all reads', async () => {
  const { store, following } = follow('bad');
  const failures = [following, store.readTo(2n), store.writeAndRead(record('bad'))];
  await Promise.all(failures.map((failure) => expect(failure).rejects.toThrow('a bad value')));
  expect(store.isStopped).toBe(true);
  await expect(store.readTo(0n)).rejects.toThrow('a bad value');
});

test('topic store: close ends the reads that wait', async () => {
  const { store, following } = follow('closed');
  const reading = expect(store.readTo(1n)).rejects.toMatchObject({ code: 'CLOSED' });
  await Promise.all([store.close(), following, reading]);
});
