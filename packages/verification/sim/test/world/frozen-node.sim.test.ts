import { present } from '@moldau/base';
import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { GroupWorld } from '../../src/group-world.ts';
import { livenessProblems } from '../../src/world/liveness.ts';
import { controllerHost } from '../../src/world/names.ts';

test('slow follower: it leaves in time although the controller that sends the metadata is frozen with it', async () => {
  const calm = { wrongClockMs: 0, clockDrift: 0, networkDelayMsMax: 0.5, reassignEveryMs: 0, groups: 1 };
  const cluster = new GroupWorld(1, 'classic', { ...calm, slowFollowerMs: 300 });
  const { world } = cluster;
  await cluster.open(3);
  await cluster.until(() => livenessProblems(world).length === 0, 'a whole cluster');
  const active = (): number[] => [...world.controllers].flatMap(([id, { node }]) => (node?.inspect().active ? id : []));
  const first = present(active()[0], 'an active controller');
  // The brokers keep their streams to the first controller, because it is back before its silence is noticed.
  for (const id of world.controllers.keys()) world.network.partition(controllerHost(first), controllerHost(id));
  await cluster.until(() => active().some((id) => id !== first), 'another active controller');
  world.network.healAll();
  await cluster.run(5_000);
  const [topic] = await cluster.asAdmin((client) => client.admin().describeTopics(['t']));
  const partition = topic?.partitions.findIndex(({ leaderId }) => leaderId === 1) ?? -1;
  const gapMs = await cluster.asAdmin(async (client) => {
    const producer = client.producer({ value: string() });
    await producer.send('t', { value: 'before', partition });
    world.controllers.get(first)?.process.pause();
    world.brokers.get(3)?.process.pause();
    const frozenMs = world.nowMs;
    await producer.send('t', { value: 'waits for the follower', partition });
    return world.nowMs - frozenMs;
  });
  expect(gapMs).toBeLessThan(500);
});
