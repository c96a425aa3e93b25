import { expect, test } from 'vitest';
import { string } from '../../../src/index.ts';
import { codeOf } from '../../support/outcomes.ts';
import { describeOnCluster } from '../../support/test-cluster.ts';

const TEXT = { key: string(), value: string() };

describeOnCluster('producer', (cluster) => {
  test('a record is acknowledged with its partition, offset and timestamp', async () => {
    await cluster.addTopic('orders', 3);
    const client = cluster.client();
    const producer = client.producer(TEXT);
    const sent = Promise.all(
      [0, 1].map((n) => producer.send('orders', { key: 'k', value: `v${n}`, partition: 1, timestamp: 1000 + n })),
    );
    expect(await sent).toEqual([
      { partition: 1, offset: 0n, timestamp: 1000 },
      { partition: 1, offset: 1n, timestamp: 1001 },
    ]);
    expect(await cluster.values('orders', 1)).toEqual(['v0', 'v1']);
    await client.close();
  });

  test('a waiting record is written when its topic is created', async () => {
    const producer = cluster.client().producer({ ...TEXT, topicTimeoutMs: 30_000 });
    const sent = producer.send('late', { value: 'x' });
    await expect(cluster.client().admin().describeTopics(['late'])).rejects.toThrow('does not exist');
    await cluster.addTopic('late', 1);
    expect(await sent).toMatchObject({ partition: 0, offset: 0n });
  });

  test('a missing partition is an error that contains the existing ones', async () => {
    await cluster.addTopic('t', 2);
    const producer = cluster.client().producer(TEXT);
    const sent = producer.send('t', { value: 'x', partition: 2 });
    await expect(sent).rejects.toThrow(/partitions 0 to 1/);
  });

  test('a topic that was created again receives new records', async () => {
    await cluster.addTopic('t', 1);
    const producer = cluster.client().producer(TEXT);
    await producer.send('t', { value: 'old' });
    await cluster.client().admin().deleteTopics(['t']);
    await cluster.addTopic('other', 1);
    await cluster.addTopic('t', 1);
    const outcome = codeOf(producer.send('t', { value: 'new' }));
    expect(['OUTCOME_UNKNOWN', 'no error']).toContain(await outcome);
    await producer.send('t', { value: 'newer' });
    expect(await cluster.values('t', 0)).toContain('newer');
  });

  test('metadata is refreshed before a partition is rejected, because the topic may have grown', async () => {
    await cluster.addTopic('t', 1);
    const producer = cluster.client().producer({ value: string() });
    await producer.send('t', { value: 'x', partition: 0 });
    await cluster.growTopic('t');
    const sent = producer.send('t', { value: 'y', partition: 1 });
    expect(await sent).toMatchObject({ partition: 1, offset: 0n });
  });

  test('full buffer: enqueue rejects records, send waits in order, and ready resolves when there is space', async () => {
    await cluster.addTopic('t', 1);
    const producer = cluster.client().producer({ ...TEXT, bufferBytesMax: 4096, batchBytesMax: 1024 });
    const value = 'x'.repeat(452);
    let taken = 0;
    while (producer.enqueue('t', { value: `${value}${taken % 10}` })) taken++;
    expect(taken).toBe(8);
    expect(producer.bufferedBytes).toBeLessThanOrEqual(4096);
    const last = producer.send('t', { value: 'last' });
    expect(producer.enqueue('t', { value: 'z' })).toBe(false);
    await producer.ready();
    expect(producer.enqueue('t', { value: 'behind' })).toBe(true);
    await last;
    await producer.flush();
    expect((await cluster.values('t', 0)).slice(-2)).toEqual(['last', 'behind']);
    expect(producer.bufferedBytes).toBe(0);
  });

  test('close delivers accepted records, and then rejects new ones', async () => {
    await cluster.addTopic('t', 1);
    const producer = cluster.client().producer({ ...TEXT, lingerMs: 60_000 });
    const sent = producer.send('t', { value: 'a' });
    await producer.close();
    expect(await sent).toMatchObject({ offset: 0n });
    expect(await codeOf(producer.send('t', { value: 'b' }))).toBe('CLOSED');
  });

  test('invalid options and records are rejected', async () => {
    const client = cluster.client();
    expect(() => client.producer({ acks: 1, idempotent: true })).toThrow(/acks 'all'/);
    expect(() => client.producer({ batchBytesMax: 10 })).toThrow(/batchBytesMax/);
    const producer = client.producer({ bufferBytesMax: 2048, batchBytesMax: 1024 });
    await expect(producer.send('t', { value: new Uint8Array(4000) })).rejects.toMatchObject({
      code: 'MESSAGE_TOO_LARGE',
    });
    await expect(producer.send('t', { value: null, timestamp: 1.5 })).rejects.toMatchObject({
      code: 'INVALID_ARGUMENT',
    });
  });
});
