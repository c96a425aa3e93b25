import { pureChecksum, utf8Encode } from '@moldau/base';
import { REJECT, RELEASE, ShareMember, ShareWorld } from '@moldau/broker/test-support';
import { BatchBuilder, JOB_GROUP, LETTER_ORIGIN } from '@moldau/records';
import { expect, test } from 'vitest';

/** Opens a cluster with one batch of jobs. The first letter of a job is its key, and its further words are its group and the origin of a dead letter. */
async function worldWith(jobs: readonly string[], configs = {}): Promise<ShareWorld> {
  const world = new ShareWorld('order');
  await world.openWith(3, { 'share.auto.offset.reset': 'earliest', ...configs });
  await world.run(500);
  const builder = new BatchBuilder();
  for (const job of jobs) {
    const headers = job
      .split(' ')
      .slice(1)
      .map((word, at) => ({ name: at === 0 ? JOB_GROUP : LETTER_ORIGIN, value: utf8Encode(word) }));
    const record = { key: utf8Encode(job.slice(0, 1)), value: utf8Encode(job), headers };
    builder.append(record, Math.floor(world.client.clock.wallMs()));
  }
  const producer = world.producer(world.leader);
  await producer.answer(producer.send(world.topicId, builder.finish(pureChecksum)));
  return world;
}

/** Fetches whole batches, as Kafka's consumer does by default. */
async function fetched(member: ShareMember): Promise<string[]> {
  return (await member.fetch({ maxWaitMs: 3000, shareAcquireMode: 0 })).map(({ text }) => text);
}

test("order by key: Kafka's members get one job of a key at a time, through a retry and a failover", async () => {
  const world = await worldWith(['a0', 'a1', 'b2', 'a3', 'b4'], { 'share.order': 'key' });
  const [one, other] = [new ShareMember(world, 'one'), new ShareMember(world, 'other')];
  expect(await fetched(one)).toEqual(['a0', 'b2']);
  expect(await fetched(other)).toEqual([]);
  await one.acknowledge(0, RELEASE);
  await one.acknowledge(2, REJECT);
  expect(await fetched(other)).toEqual(['a0', 'b4']);
  await other.acknowledge(0);
  expect(await fetched(one)).toEqual(['a1']);

  const { leader } = world;
  world.kill(leader);
  await world.until(() => ![leader, -1].includes(world.leader));
  await world.run(5000);
  const next = new ShareMember(world, 'next');
  expect(await fetched(next)).toEqual(['a1', 'b4']);
  await next.acknowledge(1);
  expect(await fetched(next)).toEqual(['a3']);
});

test('order by key: a new leader delivers no later job while its predecessor may still deliver an earlier one', async () => {
  const world = await worldWith(['a0', 'a1'], { 'share.order': 'key' });
  expect(await fetched(new ShareMember(world, 'first'))).toEqual(['a0']);
  await world.settle(world.broker(world.leader).close());
  await world.run(3000);
  const startMs = world.scheduler.nowMs;
  const [one, other] = [new ShareMember(world, 'one'), new ShareMember(world, 'other')];
  expect(await fetched(one)).toEqual(['a0']);
  // The confirmation waits for the end of the lease anyway, so the test does not wait for it.
  const acknowledgementBatches = [{ firstOffset: 0, lastOffset: 0, acknowledgeTypes: [REJECT] }];
  const topics = [{ topicId: world.topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
  const waiting = other.sendFetch({ maxWaitMs: 3000 });
  await world.run(20);
  one.sendFetch({ topics });
  expect((await other.fetched(waiting)).responses[0]?.partitions[0]?.acquiredRecords).toMatchObject([
    { firstOffset: 1 },
  ]);
  expect(world.scheduler.nowMs - startMs).toBeGreaterThan(250);
});

test('a job that names its group goes only to that group', async () => {
  const world = await worldWith(['a', 'b g', 'c h', 'd h mails']);
  expect(await fetched(new ShareMember(world, 'one'))).toEqual(['a', 'b g', 'd h mails']);
});
