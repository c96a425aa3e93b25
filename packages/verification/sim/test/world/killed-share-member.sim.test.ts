import { expect, test } from 'vitest';
import { History } from '../../src/history/history.ts';
import { drawOptions } from '../../src/options.ts';
import { AdministratorWorkload } from '../../src/workloads/administrator.ts';
import { GroupWorkload } from '../../src/workloads/kafka/group-workload.ts';
import { ProducerWorkload } from '../../src/workloads/producers.ts';
import { Topics } from '../../src/world/topics.ts';
import { World } from '../../src/world/world.ts';

const WAIT_MS = 20_000;

test('share workload: the group settles although a member was killed while its acknowledgement was stored', async () => {
  const world = new World({ ...drawOptions(1, []), groupMembers: 0, assignedMembers: 0, shareMembers: 1 });
  const context = { world, history: new History(), topics: new Topics(), loading: true };
  const administrator = new AdministratorWorkload(context);
  const groups = new GroupWorkload(context);
  const [member] = groups.machines;
  for (const machine of [...world.machines(), administrator.machine]) machine.start();
  expect(await world.runUntil(() => administrator.ready, WAIT_MS)).toBe(true);
  new ProducerWorkload(context, 0).machine.start();
  member?.start();
  const isStoring = (): boolean =>
    world.watch.observation.brokers
      .flatMap(({ replicas }) => replicas)
      .filter(({ topicId, role }) => role === 'leader' && topicId === world.ghost.topicIds.get('__share_group_state'))
      .some(({ endOffset, highWatermark }) => endOffset > highWatermark);
  expect(await world.runUntil(() => world.coverage.sharedRecords > 0 && isStoring(), WAIT_MS)).toBe(true);
  member?.kill();
  context.loading = false;
  member?.start();
  await world.runUntil(() => [...groups.livenessProblems()].length === 0, WAIT_MS);
  expect([...groups.livenessProblems()]).toEqual([]);
});
