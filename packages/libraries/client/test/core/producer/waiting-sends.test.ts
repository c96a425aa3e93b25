import { expect, test } from 'vitest';
import { string } from '../../../src/index.ts';
import { describeBothWays, FakeCluster } from '../../support/fake-cluster.ts';
import { codeOf } from '../../support/outcomes.ts';

const SMALL = { value: string(), bufferBytesMax: 1024, batchBytesMax: 1024 };
const value = 'x'.repeat(900);

function setUp() {
  const cluster = new FakeCluster(1);
  cluster.addTopic('t', 1);
  const refuseAll = (code: 'INVALID_RECORD' | 'NOT_ENOUGH_REPLICAS'): void => {
    cluster.fate = () => ({ kind: 'refuse', code });
  };
  return { cluster, client: cluster.client().client, refuseAll };
}

describeBothWays('sends that wait for the buffer', () => {
  test('all get through a slow cluster, although together they take longer than the timeout', async () => {
    const { cluster, client } = setUp();
    const producer = client.producer({ ...SMALL, deliveryTimeoutMs: 500, waitsForQuota: true });
    const sent = await cluster.settle(Promise.all(Array.from({ length: 1000 }, () => producer.send('t', { value }))));
    expect(sent.map(({ offset }) => Number(offset))).toEqual([...sent.keys()]);
    expect(cluster.scheduler.nowMs).toBeGreaterThan(1000);
  });

  test('all fail within two timeouts when the cluster takes nothing, and ready() outlasts that', async () => {
    const { cluster, client, refuseAll } = setUp();
    const producer = client.producer({ ...SMALL, deliveryTimeoutMs: 500, waitsForQuota: true });
    refuseAll('NOT_ENOUGH_REPLICAS');
    const send = () => codeOf(producer.send('t', { value }));
    const first = [send(), send(), send()];
    const ready = codeOf(producer.ready());
    const codes = await cluster.settle(Promise.all([...first, ...Array.from({ length: 100 }, send)]));
    expect(new Set(codes)).toEqual(new Set(['TIMED_OUT']));
    expect(cluster.scheduler.nowMs).toBeLessThan(1300);
    expect(await cluster.settle(ready)).toBe('no error');
  });
});

describeBothWays('enqueued records that fail', () => {
  test.each(['producer', 'client'] as const)('close of the %s throws, also long after the failure', async (which) => {
    const { cluster, client, refuseAll } = setUp();
    const producer = client.producer({ value: string() });
    refuseAll('INVALID_RECORD');
    producer.enqueue('t', { value });
    await cluster.scheduler.run({ untilMs: 600_000 });
    expect(await cluster.settle(codeOf({ producer, client }[which].close()))).toBe('INVALID_RECORD');
  });

  test('close of the client throws for those that fail during it', async () => {
    const { cluster, client, refuseAll } = setUp();
    refuseAll('NOT_ENOUGH_REPLICAS');
    client.producer({ value: string() }).enqueue('t', { value });
    expect(await cluster.settle(codeOf(client.close()))).toBe('CLOSED');
  });

  test('close does not throw what flush, onDelivery or an earlier close has told', async () => {
    const { cluster, client, refuseAll } = setUp();
    const [flushed, closed] = [client.producer({ value: string() }), client.producer({ value: string() })];
    const reported = client.producer({ value: string(), onDelivery: () => undefined });
    refuseAll('INVALID_RECORD');
    for (const producer of [flushed, closed, reported]) producer.enqueue('t', { value });
    const told = Promise.all([codeOf(flushed.flush()), codeOf(closed.close())]);
    expect(await cluster.settle(told)).toEqual(['INVALID_RECORD', 'INVALID_RECORD']);
    expect(await cluster.settle(codeOf(client.close()))).toBe('no error');
  });
});
