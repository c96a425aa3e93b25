import { pureChecksum, utf8Encode } from '@moldau/base';
import { BATCH_HEADER_BYTES, BatchBuilder } from '@moldau/records';
import { expect, test } from 'vitest';
import { json, string } from '../../../src/index.ts';
import { describeBothWays, FakeCluster } from '../../support/fake-cluster.ts';

describeBothWays('invalid record', () => {
  test('one batch can contain the largest and the smallest timestamp', async () => {
    const cluster = new FakeCluster(2);
    cluster.addTopic('t', 1);
    const producer = cluster.client().client.producer({ value: string() });
    const times = [0, 2 ** 52 - 2, 0];
    const sent = times.map((timestamp) => producer.send('t', { value: 'x', timestamp }));
    await cluster.settle(Promise.all(sent));
    const kept = cluster.partition('t', 0).records();
    expect(kept.map(({ timestampMs }) => timestampMs)).toEqual(times);
    expect(cluster.requests.length).toBe(1);
  });
});

describeBothWays('batch with a valid checksum and unreadable records', () => {
  /** Appends a batch that a faulty client could have written. */
  function appendUnreadable(cluster: FakeCluster): void {
    const builder = new BatchBuilder();
    builder.append({ key: null, value: utf8Encode('x'), headers: [] }, 1000);
    const bytes = builder.finish(pureChecksum);
    bytes[BATCH_HEADER_BYTES] = 0x7f;
    new DataView(bytes.buffer).setUint32(17, pureChecksum.crc32c(bytes.subarray(21)));
    cluster.partition('t', 0).append(bytes);
  }

  test.each(['skip', 'raw'] as const)('%s: the consumer skips it and logs a warning', async (onBadRecord) => {
    const cluster = new FakeCluster(6);
    cluster.addTopic('t', 1);
    const { client } = cluster.client();
    const producer = client.producer({ value: json<string>() });
    await cluster.settle(producer.send('t', { value: 'a' }));
    appendUnreadable(cluster);
    await cluster.settle(producer.send('t', { value: 'b' }));
    const assignments = [{ topic: 't', from: 'earliest' as const }];
    const consumer = client.consumer({ assignments, value: json<string>(), onBadRecord });
    const read: unknown[] = [];
    const reading = async (): Promise<void> => {
      for await (const { value, offset } of consumer) if (read.push([value, offset]) === 2) break;
    };
    await cluster.settle(reading());
    expect(read).toEqual([
      ['a', 0n],
      ['b', 2n],
    ]);
    const logged = cluster.log.events().filter(({ event }) => event === 'consumer.unreadable_batch_skipped');
    expect(logged).toMatchObject([{ level: 'warn', fields: { topic: 't', partition: 0, endOffset: 2 } }]);
    const failing = client.consumer({ assignments: [{ topic: 't', from: 1n }] });
    const failed = cluster.settle(failing[Symbol.asyncIterator]().next());
    await expect(failed).rejects.toMatchObject({
      code: 'CORRUPT_MESSAGE',
      message: expect.stringMatching(/seek to 2/),
    });
  });
});
