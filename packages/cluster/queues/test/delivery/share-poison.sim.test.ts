import { ACCEPT, ShareMember, ShareWorld } from '@moldau/broker/test-support';
import { expect, test } from 'vitest';

async function openWorld(limit: number): Promise<ShareWorld> {
  const world = new ShareWorld(`poison ${limit}`);
  await world.openWith(1, { 'share.auto.offset.reset': 'earliest', 'share.delivery.count.limit': `${limit}` });
  return world;
}

test.each([
  { limit: 5, sizes: [100, 100, 100, 50, 1] },
  { limit: 7, sizes: [100, 100, 100, 100, 50, 25, 1] },
  { limit: 2, sizes: [100, 1] },
])(
  'poison job: with a limit of $limit it comes with $sizes records, and takes none along',
  async ({ limit, sizes }) => {
    const world = await openWorld(limit);
    const jobs = Array.from({ length: 100 }, (_, index) => `${index}`);
    await world.producer(world.leader).produce(world.topicId, jobs);
    const done: string[] = [];
    const withPoison: number[] = [];
    let member = new ShareMember(world, 'member 0');
    for (;;) {
      // Whole batches, as Kafka's clients ask by default.
      const records = await member.fetch({ maxWaitMs: 3000, shareAcquireMode: 0 });
      if (records.length === 0) break;
      if (records.some(({ text }) => text === '2')) {
        withPoison.push(records.length);
        await member.leave();
        member = new ShareMember(world, `member ${withPoison.length}`);
        continue;
      }
      done.push(...records.map(({ text }) => text));
      await member.acknowledge(
        records.map(({ offset }) => ({ firstOffset: offset, lastOffset: offset, acknowledgeTypes: [ACCEPT] })),
      );
    }
    expect(jobs.filter((job) => !done.includes(job))).toEqual(['2']);
    expect(withPoison).toEqual(sizes);
  },
);

test('last attempt after a crash: its member holds nothing else, in any partition, and other members go on', async () => {
  const world = await openWorld(2);
  const otherId = world.controller.createTopic('other', [[1]]);
  await world.run(500);
  const producer = world.producer(world.leader);
  const [member, second] = [new ShareMember(world, 'a'), new ShareMember(world, 'b')];
  const topics = [world.topicId, otherId].map((topicId) => ({
    topicId,
    partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }],
  }));
  const fetch = async (): Promise<string[]> => {
    const { responses } = await member.fetched(member.sendFetch({ topics, maxWaitMs: 3000 }));
    return responses.flatMap(({ topicId, partitions }) =>
      (partitions[0]?.acquiredRecords ?? []).map(
        (each) => `${topicId === otherId ? 'other' : 'jobs'} ${each.firstOffset}-${each.lastOffset}`,
      ),
    );
  };
  const crashing = new ShareMember(world, 'c');
  await producer.produce(world.topicId, ['0']);
  expect(await crashing.fetch({ maxWaitMs: 3000 })).toMatchObject([{ offset: 0 }]);
  await producer.produce(world.topicId, ['1']);
  expect(await fetch()).toEqual(['jobs 1-1']);
  await crashing.leave();
  expect(await fetch()).toEqual([]);
  await producer.produce(otherId, ['0']);
  await member.acknowledge(1);
  expect(await fetch()).toEqual(['jobs 0-0']);
  await producer.produce(world.topicId, ['2']);
  expect(await fetch()).toEqual([]);
  expect(await second.fetch()).toMatchObject([{ offset: 2 }]);
  await member.acknowledge(0);
  expect(await fetch()).toEqual(['other 0-0']);
});
