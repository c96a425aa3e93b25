import { expect, test } from 'vitest';
import { describeOnCluster } from '../support/test-cluster.ts';

describeOnCluster('admin', (cluster) => {
  test('listOffsets: finds offsets by timestamp and at both ends', async () => {
    await cluster.addTopic('t', 1);
    const client = cluster.client();
    const producer = client.producer();
    await producer.send('t', { value: null, timestamp: 1000 });
    await producer.send('t', { value: null, timestamp: 2000 });
    const at = ['earliest' as const, 'latest' as const, { timestamp: 1500 }, { timestamp: 9000 }];
    const found = client.admin().listOffsets(at.map((each) => ({ topic: 't', partition: 0, at: each })));
    expect((await found).map(({ offset, timestamp }) => [offset, timestamp])).toEqual([
      [0n, -1],
      [2n, -1],
      [1n, 2000],
      [-1n, -1],
    ]);
  });

  test('closed client: calls fail with CLOSED', async () => {
    const client = cluster.client();
    await client.close();
    expect(() => client.producer()).toThrow(/closed/);
    await expect(client.admin().listTopics()).rejects.toMatchObject({ code: 'CLOSED' });
  });
});
