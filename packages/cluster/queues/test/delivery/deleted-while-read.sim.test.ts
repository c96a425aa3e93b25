import { DiskReads, recordsOf, ShareMember, ShareWorld } from '@moldau/broker/test-support';
import { AlterJobRequest, ApiService, ListJobsRequest, MirrorApiService, ShareApiService } from '@moldau/proto';
import { expect, onTestFinished, test, vi } from 'vitest';

const CALL = { timeoutMs: 10_000 };
const JOBS = ['a', 'b', 'c'];

/** One broker with a queue whose jobs are on the disk, and no longer in memory. */
class DeletingWorld extends ShareWorld {
  static async open(): Promise<DeletingWorld> {
    const world = new DeletingWorld('deleted while read');
    await world.openWith(1, { 'share.auto.offset.reset': 'earliest' });
    world.controller.setConfig('jobs', 'queue.groups', 'g');
    await world.run(500);
    for (const job of JOBS) await world.producer(1).produce(world.topicId, [job]);
    await world.settle(world.broker(1).close());
    world.kill(1);
    await world.startBroker(1);
    await world.run(3_000);
    return world;
  }

  get channel() {
    return this.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  }

  /** Deletes records while the first read of a request waits for its turn at the disk. */
  async overtake<T>(beforeOffset: number, request: () => T): Promise<{ readonly sent: T }> {
    const deleted = Promise.withResolvers<undefined>();
    const spy = vi.spyOn(DiskReads.prototype, 'run').mockImplementationOnce(async (read) => {
      await deleted.promise;
      return await read();
    });
    onTestFinished(() => spy.mockRestore());
    const sent = request();
    await this.until(() => spy.mock.calls.length > 0);
    const deletion = {
      items: [{ topicId: this.topicId, partition: 0, beforeOffset }],
      skipsBucket: false,
      timeoutMs: 5000,
    };
    const { results } = await this.settle(this.channel.call(ApiService.deleteRecords, deletion, CALL));
    expect(results).toMatchObject([{ errorCode: 0 }]);
    deleted.resolve(undefined);
    return { sent };
  }
}

test.each([2, 3])(
  'a member gets the records that are left when those below %i are deleted during its read',
  async (start) => {
    const world = await DeletingWorld.open();
    const member = new ShareMember(world, 'a');
    const { sent } = await world.overtake(start, () => member.sendFetch({ maxWaitMs: 5_000 }));
    expect(recordsOf(await member.fetched(sent)).map(({ text }) => text)).toEqual(JOBS.slice(start));
    await world.producer(1).produce(world.topicId, ['d']);
    expect(await member.fetch()).toEqual([{ offset: 3, text: 'd', deliveryCount: 1 }]);
  },
);

test.each([2, 3])(
  'a list has the jobs that are left when those below %i are deleted during its read',
  async (start) => {
    const world = await DeletingWorld.open();
    const request = ListJobsRequest.create({ groupId: 'g', topicId: world.topicId, limit: 10 });
    const { sent } = await world.overtake(start, () => world.channel.call(ShareApiService.listJobs, request, CALL));
    const { errorCode, jobs } = await world.settle(sent);
    expect(errorCode).toBe(0);
    expect(jobs.map(({ offset }) => JOBS[offset])).toEqual(JOBS.slice(start));
  },
);

test('a job that is deleted while it is read for its cancellation has finished', async () => {
  const world = await DeletingWorld.open();
  const request = AlterJobRequest.create({ groupId: 'g', topicId: world.topicId, change: 'cancel', offset: 0 });
  const { sent } = await world.overtake(2, () => world.channel.call(ShareApiService.alterJob, request, CALL));
  expect(await world.settle(sent)).toMatchObject({ errorCode: 0, outcome: 'finished' });
});

test('a mirror learns the end of a partition whose last batch is deleted while it is read', async () => {
  const world = await DeletingWorld.open();
  const at = { topicId: world.topicId, partition: 0 };
  const { sent } = await world.overtake(3, () => world.channel.call(MirrorApiService.describeMirrored, at, CALL));
  expect(await world.settle(sent)).toMatchObject({ errorCode: 0, endOffset: 3, lastBatch: undefined });
});
