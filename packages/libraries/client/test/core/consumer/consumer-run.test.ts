import { pureChecksum, utf8Encode } from '@moldau/base';
import { BatchBuilder } from '@moldau/records';
import { expect, test } from 'vitest';
import type { Client, Consumer, Message, RunOptions } from '../../../src/index.ts';
import { string } from '../../../src/index.ts';
import { describeBothWays, FakeCluster } from '../../support/fake-cluster.ts';

type TextMessage = Message<string, string>;

/** Cluster with a topic `t`. A value consists of its key and a number, such as `a0`. */
function clusterWith(...partitions: readonly (readonly string[])[]): FakeCluster {
  const cluster = new FakeCluster(5);
  cluster.addTopic('t', partitions.length);
  for (const [partition, values] of partitions.entries()) append(cluster, partition, values);
  return cluster;
}

function append(cluster: FakeCluster, partition: number, values: readonly string[]): void {
  const builder = new BatchBuilder();
  for (const value of values) {
    const key = value.startsWith('-') ? null : utf8Encode(value.slice(0, 1));
    builder.append({ key, value: utf8Encode(value), headers: [] }, 1000);
  }
  cluster.partition('t', partition).append(builder.finish(pureChecksum));
  cluster.pushAll();
}

function consumerOf(client: Client): Consumer<string, string> {
  return client.consumer({ assignments: [{ topic: 't', from: 'earliest' }], key: string(), value: string() });
}

/** Runs until this number of records has been handled. Each takes some time, and `events` shows starts and ends. */
async function runOver(cluster: FakeCluster, count: number, options: RunOptions) {
  const { client, ports } = cluster.client();
  const consumer = consumerOf(client);
  const stop = new AbortController();
  const events: string[] = [];
  let runningMax = 0;
  let running = 0;
  let handled = 0;
  const handle = async ({ value }: TextMessage): Promise<void> => {
    events.push(`${value}`);
    runningMax = Math.max(runningMax, ++running);
    await new Promise<void>((resolve) => ports.timers.after(cluster.random.between(1, 50), resolve));
    running--;
    events.push(`${value}.`);
    if (++handled === count) stop.abort();
  };
  await cluster.settle(consumer.run(handle, { ...options, signal: stop.signal }));
  return { events, runningMax, consumer };
}

/** Whether no record of this group began before the one before it had ended. */
function isSerial(events: readonly string[], isOfGroup: (value: string) => boolean): boolean {
  const own = events.filter((event) => isOfGroup(event.replace('.', '')));
  return own.every((event, index) => (index % 2 === 0 ? !event.endsWith('.') : event === `${own[index - 1]}.`));
}

describeBothWays('consumer run', () => {
  test('records are handled one after the other by default', async () => {
    const { events, runningMax } = await runOver(clusterWith(['a0', 'b0', 'a1']), 3, {});
    expect(runningMax).toBe(1);
    expect(events).toEqual(['a0', 'a0.', 'b0', 'b0.', 'a1', 'a1.']);
  });

  test('with order by partition, partitions are handled at the same time, each in order', async () => {
    const values = (partition: number) => Array.from({ length: 20 }, (_, index) => `${partition}${index}`);
    const cluster = clusterWith(values(0), values(1), values(2));
    const { events, runningMax } = await runOver(cluster, 60, { concurrency: 10 });
    expect(runningMax).toBe(3);
    for (const partition of ['0', '1', '2']) {
      expect(isSerial(events, (value) => value.startsWith(partition))).toBe(true);
      expect(events.filter((event) => event.startsWith(partition) && !event.endsWith('.'))).toEqual(
        values(Number(partition)),
      );
    }
  });

  test('with order by key, keys are handled at the same time, each in order', async () => {
    const values = Array.from({ length: 60 }, (_, index) => `${'abcdef'[index % 6]}${index}`);
    const { events, runningMax } = await runOver(clusterWith(values), 60, { concurrency: 4, orderBy: 'key' });
    expect(runningMax).toBe(4);
    for (const key of 'abcdef') expect(isSerial(events, (value) => value.startsWith(key))).toBe(true);
  });

  test('with order by key, records without a key have no order', async () => {
    const { runningMax } = await runOver(clusterWith(['-0', '-1', '-2']), 3, { concurrency: 3, orderBy: 'key' });
    expect(runningMax).toBe(3);
  });

  test('a record is retried with growing waits, and later records of its partition wait', async () => {
    const cluster = clusterWith(['a0', 'a1']);
    const consumer = consumerOf(cluster.client().client);
    const stop = new AbortController();
    const seen: (readonly [string | null, number])[] = [];
    const handle = ({ value }: TextMessage): void => {
      seen.push([value, cluster.scheduler.nowMs]);
      if (value === 'a0' && seen.length < 4) throw new Error('busy');
      if (value === 'a1') stop.abort();
    };
    await cluster.settle(
      consumer.run(handle, { retries: 3, retryBackoffMs: 200, concurrency: 5, signal: stop.signal }),
    );
    expect(seen.map(([value]) => value)).toEqual(['a0', 'a0', 'a0', 'a0', 'a1']);
    const times = seen.map(([, atMs]) => atMs);
    const waits = times.slice(1, 4).map((atMs, index) => atMs - (times[index] ?? 0));
    for (const [index, leastMs] of [200, 400, 800].entries()) {
      expect(waits[index]).toBeGreaterThanOrEqual(leastMs);
      expect(waits[index]).toBeLessThan(leastMs + 10);
    }
  });

  test('an abort during the wait before a retry ends the run at once', async () => {
    const cluster = clusterWith(['a0']);
    const consumer = consumerOf(cluster.client().client);
    const stop = new AbortController();
    const handle = (): void => {
      cluster.scheduler.after(10, () => stop.abort());
      throw new Error('busy');
    };
    await cluster.settle(consumer.run(handle, { retries: 9, retryBackoffMs: 30_000, signal: stop.signal }));
    expect(cluster.scheduler.nowMs).toBeLessThan(5_000);
    expect(consumer.position('t', 0)).toBe(0n);
  });

  test('records that arrive later are handled, and a long backlog leaves time for other work', async () => {
    const cluster = clusterWith(Array.from({ length: 2_000 }, (_, index) => `a${index}`));
    const consumer = consumerOf(cluster.client().client);
    const stop = new AbortController();
    let count = 0;
    const run = consumer.run(() => void (++count === 2_001 && stop.abort()), { signal: stop.signal });
    cluster.scheduler.after(1_000, () => append(cluster, 0, ['last']));
    await cluster.settle(run);
    expect(count).toBe(2_001);
  });
});
