import { pureChecksum, utf8Encode } from '@moldau/base';
import { GroupWorld } from '@moldau/broker/test-support';
import { ApiService, DescribeProblemsRequest } from '@moldau/proto';
import { BatchBuilder } from '@moldau/records';
import { expect, test } from 'vitest';

const GROUPS = 10_000;

test('problems: of 10,000 stuck groups an answer has 500, says so, and each is found by its name', async () => {
  const world = new GroupWorld('many groups', {}, 60_000);
  await world.openWith(3);
  const topicId = world.controller.createTopic('read', [[1]]);
  await world.run(500);
  const builder = new BatchBuilder({});
  builder.append({ key: null, value: utf8Encode('v'), headers: [] }, world.client.clock.wallMs());
  const producer = world.producer(1);
  await producer.answer(producer.send(topicId, builder.finish(pureChecksum)));
  const offsets = [{ topic: 'read', topicId: '', partition: 0, offset: 0, leaderEpoch: -1, metadata: '' }];
  await world.coordinator('g0');
  await world.run(2_000);
  // Only the coordinator accepts a commit.
  const commit = (groupId: string) =>
    [1, 2, 3].map((id) =>
      world.broker(id).groups.commit(groupId, { memberId: '', generation: -1, instanceId: null, offsets }),
    );
  await world.settle(Promise.all(Array.from({ length: GROUPS }, (_, index) => commit(`g${index}`)).flat()));
  await world.run(190_000);

  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  const ask = (request: Partial<DescribeProblemsRequest>) =>
    world.settle(
      channel.call(ApiService.describeProblems, DescribeProblemsRequest.create(request), { timeoutMs: 5_000 }),
    );
  const { problems, unchecked, checked } = await ask({});
  expect([problems.length, checked[0]]).toEqual([500, { kind: 'group', count: GROUPS }]);
  expect(unchecked.map(({ part }) => part)).toContainEqual(expect.stringContaining('further groups'));
  const about = { kind: 'group', name: `g${GROUPS - 1}` };
  expect((await ask({ about })).problems).toContainEqual(
    expect.objectContaining({ kind: 'group-stalled', subject: about }),
  );
  await expect(ask({ about: { ...about, kind: 'groups' } })).rejects.toThrow('use group, queue');
});
