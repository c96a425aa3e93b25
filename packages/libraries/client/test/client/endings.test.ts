import { ApiService } from '@moldau/proto';
import { describe, expect, test, vi } from 'vitest';
import type { AbortSignalLike, Client } from '../../src/index.ts';
import { describeBothWays, FakeCluster } from '../support/fake-cluster.ts';
import { codeOf } from '../support/outcomes.ts';

/** Operations that wait for a broker until their signal aborts. */
const WAITING: readonly (readonly [string, (client: Client, signal: AbortSignalLike) => Promise<unknown>])[] = [
  ['a consumer', (client, signal) => client.consumer({ assignments: ASSIGNMENTS, signal }).start()],
  ['a loop', (client, signal) => client.consumer({ assignments: ASSIGNMENTS, signal })[Symbol.asyncIterator]().next()],
  ['end offsets', (client, signal) => client.consumer({ assignments: ASSIGNMENTS }).endOffsets({ signal })],
  ['offsets', (client, signal) => client.admin().listOffsets([{ topic: 't', partition: 0, at: 'latest' }], { signal })],
  ['a list of topics', (client, signal) => client.admin().listTopics({ signal })],
  ['a record', (client, signal) => client.producer().send('t', { value: null }, { signal })],
  [
    'a flush',
    (client, signal) => {
      const producer = client.producer();
      producer.enqueue('t', { value: null });
      return producer.flush({ signal });
    },
  ],
];
const ASSIGNMENTS = [{ topic: 't', from: 'earliest' as const }];

/** Ways in which no broker is available. */
const SILENCES: readonly (readonly [string, (cluster: FakeCluster) => void])[] = [
  ['refuse connections', (cluster) => cluster.killAll()],
  [
    'never answer',
    (cluster) => {
      cluster.mute = true;
    },
  ],
];

describeBothWays('waiting operations', () => {
  test('a consumer between loops stops waiting for a deleted topic when the client closes', async () => {
    const cluster = new FakeCluster(1);
    const pass = (ms: number) => cluster.scheduler.run({ untilMs: cluster.scheduler.nowMs + ms });
    cluster.addTopic('t', 1);
    const { client, ports } = cluster.client();
    const consumer = client.consumer({ assignments: ASSIGNMENTS, topicTimeoutMs: 600_000 });
    await cluster.settle(consumer.endOffsets());
    cluster.topics.delete('t');
    consumer.seek('t', 0, 'latest');
    await pass(20_000);
    await cluster.settle(client.close());
    const after = vi.spyOn(ports.timers, 'after');
    await pass(20_000);
    expect(after).not.toHaveBeenCalled();
  });

  describe.each(SILENCES)('brokers %s', (_, silence) => {
    function newCluster(): FakeCluster {
      const cluster = new FakeCluster(1);
      cluster.addTopic('t', 1);
      silence(cluster);
      return cluster;
    }

    test.each(WAITING)('%s ends at once when its signal aborts', async (__, wait) => {
      const cluster = newCluster();
      const controller = new AbortController();
      const code = codeOf(wait(cluster.client().client, controller.signal));
      cluster.scheduler.after(300, () => controller.abort());
      expect(await cluster.settle(code)).toBe('ABORTED');
      expect(cluster.scheduler.nowMs).toBeLessThan(301);
    });

    test.each(WAITING)('%s ends at once when the client closes', async (__, wait) => {
      const cluster = newCluster();
      const { client } = cluster.client();
      const code = codeOf(wait(client, new AbortController().signal));
      cluster.scheduler.after(300, () => void client.close({ drain: false }));
      expect(['CLOSED', 'no error']).toContain(await cluster.settle(code));
      expect(cluster.scheduler.nowMs).toBeLessThan(301);
    });

    test('requests for offsets and topics end at their timeout', async () => {
      const cluster = newCluster();
      const { client } = cluster.client();
      const spec = { topic: 't', partition: 0, at: 'latest' as const };
      const offsets = codeOf(client.admin().listOffsets([spec], { timeoutMs: 300 }));
      expect(['UNREACHABLE', 'TIMED_OUT']).toContain(await cluster.settle(offsets));
      const start = client.consumer({ assignments: ASSIGNMENTS, topicTimeoutMs: 300 }).start();
      await expect(cluster.settle(start)).rejects.toThrow(/none of broker-1:1, broker-2:1 answered within 300 ms/);
      const sent = codeOf(client.producer({ topicTimeoutMs: 300 }).send('t', { value: null }));
      expect(['UNREACHABLE', 'TIMED_OUT']).toContain(await cluster.settle(sent));
      expect(cluster.scheduler.nowMs).toBeLessThan(1_000);
    });

    test('close during the start of a consumer ends its loop without an error', async () => {
      const cluster = newCluster();
      const consumer = cluster.client().client.consumer({ assignments: ASSIGNMENTS });
      const next = consumer[Symbol.asyncIterator]().next();
      cluster.scheduler.after(100, () => void consumer.close());
      expect(await cluster.settle(next)).toEqual({ done: true, value: undefined });
      expect(cluster.scheduler.nowMs).toBeLessThan(101);
      expect(await cluster.settle(codeOf(consumer.start()))).toBe('CLOSED');
      // After that, the client sends no more requests.
      await cluster.scheduler.run({ untilMs: 6_000 });
      const asked = cluster.calls.length;
      await cluster.scheduler.run({ untilMs: 20_000 });
      expect(cluster.calls.length).toBe(asked);
    });
  });

  test('a request for offsets is retried until its timeout, not only for one metadata refresh', async () => {
    const cluster = new FakeCluster(2);
    cluster.addTopic('t', 1);
    cluster.killAll();
    const offsets = cluster
      .client()
      .client.admin()
      .listOffsets([{ topic: 't', partition: 0, at: 'latest' }]);
    cluster.scheduler.after(10_000, () => cluster.down.clear());
    expect(await cluster.settle(offsets)).toMatchObject([{ offset: 0n }]);
  });

  test('a producer still waits for a topic after another one gave it up', async () => {
    const cluster = new FakeCluster(3);
    const { client } = cluster.client();
    const patient = client.producer({ topicTimeoutMs: 10_000 }).send('t', { value: null });
    const hasty = codeOf(client.producer({ topicTimeoutMs: 500 }).send('t', { value: null }));
    expect(await cluster.settle(hasty)).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    cluster.scheduler.after(2_000, () => void cluster.addTopic('t', 1));
    expect(await cluster.settle(patient)).toMatchObject({ offset: 0n });
    expect(cluster.calls.filter((path) => path === ApiService.metadata.path).length).toBeGreaterThan(3);
  });
});
