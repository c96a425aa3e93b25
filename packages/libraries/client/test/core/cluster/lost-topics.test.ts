import type { ErrorCode } from '@moldau/base';
import { expect, test } from 'vitest';
import { type DeliveryReport, MoldauError, type ProducerOptions, string } from '../../../src/index.ts';
import { describeBothWays, FakeCluster } from '../../support/fake-cluster.ts';
import { codeOf } from '../../support/outcomes.ts';

const ASSIGNMENTS = [{ topic: 't', from: 'earliest' as const }];

function newCluster(seed: number): FakeCluster {
  const cluster = new FakeCluster(seed);
  cluster.addTopic('t', 1);
  return cluster;
}

function failureLines(cluster: FakeCluster): unknown[] {
  const failures = cluster.log.events().filter(({ event }) => event === 'producer.enqueued_records_failed');
  return failures.map(({ fields }) => fields);
}

describeBothWays('consumer of a deleted topic', () => {
  test.each(['earliest' as const, 'latest' as const, 0n])(
    'from %s: the loop fails after topicTimeoutMs',
    async (from) => {
      const cluster = newCluster(1);
      const options = { assignments: [{ topic: 't', from }], topicTimeoutMs: 2_000 };
      const consumer = cluster.client().client.consumer(options);
      const next = consumer[Symbol.asyncIterator]().next();
      cluster.scheduler.after(1_000, () => {
        cluster.topics.delete('t');
        cluster.pushAll();
      });
      await expect(cluster.settle(next)).rejects.toMatchObject({
        code: 'UNKNOWN_TOPIC_OR_PARTITION',
        topic: 't',
        retriable: false,
      });
      expect(cluster.scheduler.nowMs).toBeGreaterThan(3_000);
      expect(cluster.scheduler.nowMs).toBeLessThan(4_500);
    },
  );

  test('continues if the topic is created again within that time', async () => {
    const cluster = newCluster(2);
    const { client } = cluster.client();
    const consumer = client.consumer({ assignments: ASSIGNMENTS, value: string(), topicTimeoutMs: 5_000 });
    const next = consumer[Symbol.asyncIterator]().next();
    cluster.scheduler.after(1_000, () => {
      cluster.topics.delete('t');
      cluster.addTopic('other', 1);
      cluster.pushAll();
    });
    cluster.scheduler.after(3_000, () => void cluster.addTopic('t', 1));
    await cluster.scheduler.run({ untilMs: 4_000 });
    await cluster.settle(client.producer({ value: string() }).send('t', { value: 'new' }));
    expect(await cluster.settle(next)).toMatchObject({ value: { value: 'new', offset: 0n } });
  });

  test('looks for the topic again after a seek', async () => {
    const cluster = newCluster(12);
    const { client } = cluster.client();
    const consumer = client.consumer({ assignments: ASSIGNMENTS, value: string(), topicTimeoutMs: 1_000 });
    const failed = codeOf(consumer[Symbol.asyncIterator]().next());
    await cluster.scheduler.run({ untilMs: 500 });
    cluster.topics.delete('t');
    cluster.pushAll();
    expect(await cluster.settle(failed)).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    await cluster.scheduler.run({ untilMs: 60_000 });
    cluster.addTopic('other', 1);
    cluster.addTopic('t', 1);
    consumer.seek('t', 0, 'earliest');
    const next = consumer[Symbol.asyncIterator]().next();
    await cluster.settle(cluster.client().client.producer({ value: string() }).send('t', { value: 'new' }));
    expect(await cluster.settle(next)).toMatchObject({ value: { value: 'new' } });
  });

  test('producers that request the topic do not delay the failure', async () => {
    const cluster = newCluster(3);
    const { client } = cluster.client();
    const consumer = client.consumer({ assignments: ASSIGNMENTS, topicTimeoutMs: 2_000 });
    const code = codeOf(consumer[Symbol.asyncIterator]().next());
    await cluster.scheduler.run({ untilMs: 1_000 });
    cluster.topics.delete('t');
    cluster.pushAll();
    const producer = client.producer({ topicTimeoutMs: 100 });
    for (let n = 1; n < 40; n++)
      cluster.scheduler.after(n * 150, () => void codeOf(producer.send('t', { value: null })));
    expect(await cluster.settle(code)).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    expect(cluster.scheduler.nowMs).toBeLessThan(4_500);
  });
});

describeBothWays('records rejected before the append', () => {
  const REJECTIONS: readonly ErrorCode[] = ['KAFKA_STORAGE_ERROR', 'FENCED_LEADER_EPOCH', 'UNKNOWN_TOPIC_ID'];
  test.each(REJECTIONS)('%s: they are retried, and fail with TIMED_OUT in the end', async (code) => {
    const cluster = newCluster(4);
    cluster.fate = () => ({ kind: 'refuse', code });
    const { client } = cluster.client();
    const late = client.producer({ value: string(), deliveryTimeoutMs: 2_000 }).send('t', { value: 'late' });
    await expect(cluster.settle(late)).rejects.toMatchObject({ code: 'TIMED_OUT', retriable: true });
    await expect(late).rejects.toThrow(new RegExp(`the broker says ${code}`));
    expect(cluster.partition('t', 0).endOffset).toBe(0);
    const healed = client.producer({ value: string() }).send('t', { value: 'healed' });
    cluster.scheduler.after(1_000, () => {
      cluster.fate = () => ({ kind: 'keep' });
    });
    expect(await cluster.settle(healed)).toMatchObject({ offset: 0n });
  });

  test('a record for a deleted topic fails soon with UNKNOWN_TOPIC_OR_PARTITION', async () => {
    const cluster = newCluster(5);
    const producer = cluster.client().client.producer({ value: string(), topicTimeoutMs: 1_000 });
    await cluster.settle(producer.send('t', { value: 'a' }));
    cluster.topics.delete('t');
    const sent = producer.send('t', { value: 'b' });
    await expect(cluster.settle(sent)).rejects.toMatchObject({
      code: 'UNKNOWN_TOPIC_OR_PARTITION',
      topic: 't',
      retriable: false,
    });
    expect(cluster.scheduler.nowMs).toBeLessThan(2_500);
    expect(producer.bufferedBytes).toBe(0);
    cluster.addTopic('other', 1);
    cluster.addTopic('t', 1);
    expect(await cluster.settle(producer.send('t', { value: 'c' }))).toMatchObject({ offset: 0n });
  });

  test('a question for the leader of a deleted topic does not blame the leader', async () => {
    const cluster = newCluster(5);
    const admin = cluster.client().client.admin();
    const ask = () => admin.listOffsets([{ topic: 't', partition: 0, at: 'latest' }], { timeoutMs: 5_000 });
    await cluster.settle(ask());
    cluster.topics.delete('t');
    await expect(cluster.settle(ask())).rejects.toMatchObject({ code: 'UNKNOWN_TOPIC_OR_PARTITION', topic: 't' });
  });

  test('a record that may have been appended before the topic was deleted fails with OUTCOME_UNKNOWN', async () => {
    const cluster = newCluster(6);
    const producer = cluster.client().client.producer({ value: string(), topicTimeoutMs: 1_000 });
    cluster.fate = () => ({ kind: 'break', appended: true });
    const sent = producer.send('t', { value: 'b' });
    await cluster.scheduler.run({ untilMs: 20 });
    cluster.topics.delete('t');
    expect(await cluster.settle(codeOf(sent))).toBe('OUTCOME_UNKNOWN');
  });
});

describeBothWays('records that fail before they are in a batch', () => {
  function reporting(cluster: FakeCluster, options: ProducerOptions<string, string> = {}) {
    const reports: DeliveryReport[] = [];
    const limits = { topicTimeoutMs: 500, ...options };
    const onDelivery = (report: DeliveryReport): void => void reports.push(report);
    const producer = cluster.client().client.producer({ value: string(), ...limits, onDelivery });
    return { producer, reports };
  }

  test('are reported together, and logged in one line with their number', async () => {
    const cluster = newCluster(7);
    const { producer, reports } = reporting(cluster);
    for (let n = 0; n < 100; n++) producer.enqueue('nope', { value: String(n) });
    const awaited = codeOf(producer.send('nope', { value: 'awaited' }));
    expect(await cluster.settle(codeOf(producer.flush()))).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    expect(await awaited).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    expect(reports).toMatchObject([{ topic: 'nope', partition: -1, recordCount: 101, baseOffset: -1n }]);
    expect(reports[0]?.error).toBeInstanceOf(MoldauError);
    expect(reports[0]?.error).toMatchObject({ code: 'UNKNOWN_TOPIC_OR_PARTITION', retriable: false });
    expect(failureLines(cluster)).toMatchObject([
      { code: 'UNKNOWN_TOPIC_OR_PARTITION', topic: 'nope', recordCount: 100 },
    ]);
  });

  test('the report contains the number of a missing partition', async () => {
    const cluster = newCluster(8);
    const { producer, reports } = reporting(cluster);
    producer.enqueue('t', { value: 'x', partition: 3 });
    expect(await cluster.settle(codeOf(producer.flush()))).toBe('INVALID_ARGUMENT');
    expect(reports).toMatchObject([{ topic: 't', partition: 3, recordCount: 1, error: { code: 'INVALID_ARGUMENT' } }]);
  });

  test('close reports records that waited for their topic', async () => {
    const cluster = newCluster(9);
    const { producer, reports } = reporting(cluster, { topicTimeoutMs: 5_000 });
    producer.enqueue('nope', { value: 'x' });
    await cluster.settle(producer.close({ drain: false }));
    expect(reports).toMatchObject([{ topic: 'nope', recordCount: 1, error: { code: 'CLOSED' } }]);
    expect(producer.bufferedBytes).toBe(0);
  });

  test('failures are logged at most once in ten seconds, and the rest when the producer closes', async () => {
    const cluster = newCluster(10);
    cluster.fate = () => ({ kind: 'refuse', code: 'INVALID_RECORD' });
    const { producer, reports } = reporting(cluster);
    for (let n = 0; n < 250; n++) cluster.scheduler.after(n * 100, () => void producer.enqueue('t', { value: 'x' }));
    await cluster.scheduler.run({ untilMs: 26_000 });
    expect(failureLines(cluster).length).toBe(3);
    await cluster.settle(producer.close());
    const counts = failureLines(cluster).map((fields) => (fields as { recordCount: number }).recordCount);
    expect(counts.reduce((sum, count) => sum + count, 0)).toBe(250);
    expect(reports.reduce((sum, { recordCount }) => sum + recordCount, 0)).toBe(250);
  });
});
