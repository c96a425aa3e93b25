import { present } from '@moldau/base';
import { defineQueue, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { GroupWorld } from '../../src/group-world.ts';
import { drawTuning } from '../../src/tiering.ts';
import { clientMachine, sleep } from '../../src/workloads/client-machine.ts';
import { partitionsOfTopic } from '../../src/world/topic-partitions.ts';

test('claims: a job that only the bucket has goes on at the next leader', async () => {
  const group = new GroupWorld(54, 'classic', { tiering: drawTuning(54), controllers: 1, quickGroups: true });
  const { world } = group;
  await group.open(1);
  const configs = { 'remote.storage.enable': 'true', 'local.retention.bytes': '0' };
  const queue = defineQueue('evicted', { value: string(), replicationFactor: 3, timeout: '1m', configs });
  await group.asAdmin((client) => client.queue(queue).send('long'));
  const events: string[] = [];
  let mayEnd = false;
  clientMachine(world, 'worker', (client, ports) => {
    client.worker(queue, {}, async ({ signal }) => {
      events.push('start');
      while (!mayEnd) await sleep(ports, 100);
      events.push(signal.aborted ? 'lost' : 'end');
    });
  }).start();
  const { key, state } = present(partitionsOfTopic(world, queue.name)[0], 'the partition');
  const isEvicted = (): boolean => world.ghost.logsOf(key).every(([, log]) => log.startOffset === 1);
  await group.until(() => events.length > 0 && isEvicted(), 'the start and the eviction');
  world.brokers.get(state.leader)?.stop(() => undefined);
  await group.run(2_000);
  mayEnd = true;
  await group.run(500);
  expect(events).toEqual(['start', 'end']);
  expect(await group.asAdmin((client) => client.queue(queue).job('@0:0'))).toMatchObject({ state: 'done' });
});
