import { expect, test } from 'vitest';
import { PositionLostError, string } from '../../../src/index.ts';
import { valuesOf } from '../../support/outcomes.ts';
import { describeOnCluster } from '../../support/test-cluster.ts';

const AT = { topic: 't', partition: 0 };
let groups = 0;

describeOnCluster('lost positions', (cluster) => {
  async function prepared() {
    await cluster.addTopic('t', 1);
    await cluster.append(0, [...'abcde']);
    const client = cluster.client();
    const member = { group: `group-${groups++}`, topics: ['t'], value: string() };
    const deleteBefore = (before: bigint) => client.admin().deleteRecords([{ ...AT, before }]);
    return { client, member, deleteBefore };
  }

  test('a group whose records were deleted fails with their count and the remedy, unless it asks to skip', async () => {
    const { client, member, deleteBefore } = await prepared();
    await client.admin().alterGroupOffsets(member.group, [{ ...AT, offset: 1n }]);
    await deleteBefore(4n);
    const failing = client.consumer({ ...member, autoOffsetReset: 'earliest' });
    const error = await valuesOf(failing, 1).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(PositionLostError);
    expect(error).toMatchObject({ ...AT, code: 'OFFSET_OUT_OF_RANGE', lostCount: 3n, nearestOffset: 4n });
    expect(String(error)).toMatch(/lost 3 records of t\/0.*"moldau group seek group-\d+ --shift-by 0 --nearest"/);
    await failing.close();
    expect(await client.admin().listGroupOffsets(member.group)).toMatchObject([{ offset: 1n }]);
    expect(await valuesOf(client.consumer({ ...member, onOffsetOutOfRange: 'earliest' }), 1)).toEqual(['e']);
  });

  test('a group without autoCommit notices a loss in a partition for which it has committed nothing', async () => {
    const { client, member, deleteBefore } = await prepared();
    const first = client.consumer({ ...member, autoCommit: false });
    await first.start();
    await first.close();
    await deleteBefore(2n);
    const next = client.consumer({ ...member, autoCommit: false });
    await expect(valuesOf(next, 1)).rejects.toMatchObject({ lostCount: 2n });
  });

  test('a position beyond the end names the end', async () => {
    const { client } = await prepared();
    const read = valuesOf(client.consumer({ assignments: [{ ...AT, from: 7n }] }), 1);
    await expect(read).rejects.toMatchObject({
      lostCount: 2n,
      nearestOffset: 5n,
      message: expect.stringMatching(/beyond the end.*read from offset 5$/),
    });
  });

  test('a reader from earliest has lost nothing before its first record, but after it', async () => {
    const { client, deleteBefore } = await prepared();
    const consumer = client.consumer({ assignments: [{ ...AT, from: 'earliest' }], value: string() });
    // This finds the start, and fetches nothing.
    await consumer.endOffsets();
    await expect.poll(() => consumer.position('t', 0)).toBe(0n);
    await deleteBefore(4n);
    expect(await valuesOf(consumer, 1)).toEqual(['e']);
    await cluster.append(0, ['f']);
    await deleteBefore(6n);
    await expect(valuesOf(consumer, 1)).rejects.toMatchObject({ lostCount: 1n });
  });

  test.each([{}, { offsets: [{ ...AT, offset: 6n }] }])(
    'a group that has processed all records does not lose the marker after them (%#)',
    async ({ offsets }) => {
      const { client, member, deleteBefore } = await prepared();
      const producer = client.producer({ transactionalId: member.group, value: string() });
      await producer.transaction((transaction) => transaction.send('t', { value: 'f' }));
      await client.admin().listOffsets([{ ...AT, at: 'latest' }]);
      const consumer = client.consumer({ ...member, autoCommit: false });
      for await (const { value } of consumer) {
        if (value !== 'f') continue;
        await consumer.commit(offsets);
        break;
      }
      await consumer.close();
      await deleteBefore(7n);
      await producer.transaction((transaction) => transaction.send('t', { value: 'g' }));
      expect(await valuesOf(client.consumer(member), 1)).toEqual(['g']);
    },
  );
});
