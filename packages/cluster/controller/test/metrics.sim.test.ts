import { type MetricSample, present } from '@moldau/base';
import { topicByName } from '@moldau/metadata';
import { ControllerService, NewTopic, ReadEventsRequest, TimelineService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { TestBroker, World } from './world.ts';

const LIMITS = { timeoutMs: 5_000 };
const UNCLEAN = 'kafka_controller_controllerstats_uncleanleaderelections_total';

/** Returns the samples of this name from all controllers. */
async function scrape(world: World, name: string): Promise<MetricSample[]> {
  const all: MetricSample[] = [];
  for (const { controller } of world.nodes.values()) {
    const { metrics } = present(controller, 'a running controller');
    all.push(...metrics.samples(), ...((await metrics.details?.()) ?? []));
  }
  return all.filter((each) => each.name === name);
}

const values = async (world: World, name: string): Promise<number[]> =>
  (await scrape(world, name)).map(({ value }) => value).sort();

test('controller metrics: only the active one serves topics, counts an unclean election and records it', async () => {
  const world = new World(1, [11, 12, 13]);
  await world.startAll();
  const active = await world.activeNode();
  const brokers = [1, 2].map((id) => new TestBroker(world, id));
  for (const broker of brokers) await broker.join(active);
  const caller = new TestBroker(world, 9);
  await world.settle(caller.boot());
  const admin = caller.channel(active);
  const configs = new Map([['min.insync.replicas', '1']]);
  const topics = [NewTopic.create({ name: 't', partitions: 1, replicationFactor: 2, configs })];
  await world.settle(admin.call(ControllerService.createTopics, { topics, validateOnly: false }, LIMITS));
  await world.run(500);
  expect(await values(world, 'kafka_topic_partition_in_sync_replica')).toEqual([2]);
  const states = await scrape(world, 'kafka_server_raftmetrics_current_state');
  expect(states.map(({ labels }) => labels['current_state']).sort()).toEqual(['follower', 'follower', 'leader']);

  const leader = (): number | undefined => topicByName(active.image, 't')?.partitions[0]?.leader;
  const first = present(
    brokers.find(({ brokerId }) => brokerId === leader()),
    'the leader',
  );
  const second = present(
    brokers.find((each) => each !== first),
    'the follower',
  );
  first.kill();
  await world.until('the follower leads', () => leader() === second.brokerId);
  second.kill();
  await world.until('there is no leader', () => leader() === -1);
  expect(await values(world, 'kafka_topic_partition_leader')).toEqual([-1]);
  await first.join(active);
  expect(await values(world, UNCLEAN)).toEqual([0, 0, 0]);
  const election = { partitions: [{ topic: 't', partition: 0 }], unclean: true };
  await world.settle(admin.call(ControllerService.electLeaders, election, LIMITS));
  await world.run(500);
  expect(await values(world, 'kafka_topic_partition_leader')).toEqual([first.brokerId]);
  expect(await values(world, UNCLEAN)).toEqual([0, 0, 1]);
  const { copies } = await world.settle(admin.call(TimelineService.readEvents, ReadEventsRequest.create({}), LIMITS));
  expect(copies?.events.findLast(({ event }) => event?.kind === 'leader-elected')?.event).toMatchObject({
    summary: `broker ${first.brokerId} became the leader, though it may lack records`,
    cause: 'a client requested an unclean election',
  });
});
