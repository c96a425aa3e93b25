import { errorNumber } from '@moldau/base';
import { topicByName } from '@moldau/metadata';
import { AlterConfigsRequest, ApiService, ConfigChange, ControllerService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { ForkWorld } from '../backups/forks/fork-world.ts';
import { EVICTING, numbered } from '../support/tiered-world.ts';

const RECORDS = numbered(30);
const OFF = { type: 'topic', name: 't', setting: 'remote.storage.enable', value: 'false' } as const;

const starts = (world: ForkWorld): string =>
  [1, 2, 3].map((id) => world.replica(id, world.topicId)?.startOffset).join();
const tierId = (world: ForkWorld): string | undefined => topicByName(world.controller.image, 't')?.tierId;

async function evictedWorld(seed: string): Promise<ForkWorld> {
  const world = await ForkWorld.tiered(seed, { ...EVICTING, 'remote.log.delete.on.disable': 'true' });
  await world.write(RECORDS);
  await world.until(() => starts(world) === '30,30,30');
  return world;
}

/** Broker 2 leads, and cannot download the records that its followers have. */
async function shortLeaderWorld(seed: string): Promise<ForkWorld> {
  const world = await evictedWorld(seed);
  world.bucket.inject({ kind: 'denied', client: 'broker-2', keyPart: 'objects' });
  await world.configure({ 'local.retention.bytes': '-2' });
  await world.until(() => starts(world) === '0,30,0');
  await world.moveLeader(2);
  return world;
}

const CHANGES = Object.entries<(world: ForkWorld, force?: boolean) => Promise<unknown>>({
  'a reset': (world, force) => world.settle(world.admin.resetStorage(world.controller.image.storeId, { force })),
  'the end of tiering': (world, force) => world.settle(world.admin.alterConfigs([OFF], { force })),
});

test.each(CHANGES)('fuller followers: %s is refused until every replica has their records', async (name, change) => {
  const world = await shortLeaderWorld(name);
  const before = tierId(world);
  await expect(change(world)).rejects.toMatchObject({
    code: 'POLICY_VIOLATION',
    message: expect.stringContaining('has offsets 0 to 29 of t/0'),
  });
  expect([tierId(world), starts(world)]).toEqual([before, '0,30,0']);
  await world.moveLeader(3);
  // Broker 2 could be elected during the change, or after it.
  await expect(change(world)).rejects.toMatchObject({
    code: 'POLICY_VIOLATION',
    message: expect.stringContaining('broker 2 lacks offsets 0 to 29 of t/0'),
  });
  await world.settle(world.admin.repairReplica({ topic: 't', partition: 0, brokerId: 2, sourceId: 3 }));
  const elect = <T>(_: unknown, handle: () => T): T => {
    world.controller.moveLeader(world.topicId, 0, 2);
    return handle();
  };
  world.controller.intercept(ControllerService.resetStore, elect);
  world.controller.intercept(ControllerService.alterConfigs, elect);
  await change(world);
  await world.run(5000);
  expect(tierId(world)).not.toBe(before);
  expect([world.leaderId, starts(world), await world.read()]).toEqual([2, '0,0,0', RECORDS]);
});

test.each(CHANGES)('fuller followers: %s needs force while they are stopped', async (name, change) => {
  const world = await shortLeaderWorld(name);
  await world.moveLeader(1);
  for (const id of [3, 1]) {
    world.kill(id);
    world.controller.fence(id);
  }
  await world.served();
  await expect(change(world)).rejects.toThrow('the leader of t/0 has not heard from all replicas');
  await change(world, true);
});

test.each(CHANGES)('fuller followers: %s needs force without a leader', async (name, change) => {
  const world = await shortLeaderWorld(name);
  const before = tierId(world);
  for (const id of [1, 3, 2]) {
    world.kill(id);
    world.controller.fence(id);
  }
  await world.startBroker(1);
  await expect(change(world)).rejects.toThrow('t/0 has no leader');
  expect(tierId(world)).toBe(before);
  await change(world, true);
  expect(tierId(world)).not.toBe(before);
});

test.each(CHANGES)('fuller followers: %s needs force during a recovery from the bucket', async (name, change) => {
  const world = await shortLeaderWorld(name);
  world.controller.intercept(ControllerService.finishAdoption, () => new Promise(() => undefined));
  await world.beginAdoption();
  await expect(change(world)).rejects.toThrow('t/0 is recovering from the bucket');
  await change(world, true);
});

test.each(CHANGES)('fuller followers: %s with force gives up their records', async (name, change) => {
  const world = await shortLeaderWorld(name);
  await change(world, true);
  await world.until(() => starts(world) === '30,30,30');
});

test.each(CHANGES)('fuller followers: %s is refused for one that waits outside the ISR', async (name, change) => {
  const world = await ForkWorld.tiered(name, { 'retention.ms': '-1', 'remote.log.delete.on.disable': 'true' });
  await world.write(RECORDS.slice(0, 10));
  world.kill(3);
  world.controller.fence(3);
  await world.write(RECORDS.slice(10));
  await world.configure({ 'local.retention.bytes': '0' });
  await world.evicted();
  await world.restart(2);
  await world.restart(1);
  world.bucket.inject({ kind: 'denied', keyPart: 'objects' });
  await world.configure({ 'local.retention.bytes': '-2' });
  await world.startBroker(3);
  await world.run(5000);
  expect(starts(world)).toBe('30,30,0');
  await expect(change(world)).rejects.toThrow('broker 3 has offsets 0 to');
});

test.each(CHANGES)('fuller followers: %s passes when the leader has just died', async (name, change) => {
  const world = await evictedWorld(name);
  const [before, leaderId] = [tierId(world), world.leaderId];
  world.kill(leaderId);
  await change(world);
  expect(tierId(world)).not.toBe(before);
});

test('fuller followers: replacing all configs of the topic is refused too, and other changes are not', async () => {
  const world = await shortLeaderWorld('replaced');
  const topic = { resourceType: 'topic', resourceName: 't' } as const;
  const request = AlterConfigsRequest.create({
    resources: [{ ...topic, replace: true }],
    changes: [ConfigChange.create({ ...topic, name: 'remote.log.delete.on.disable', value: 'true' })],
  });
  await world.until(() => world.led.leader?.reportedStarts().length === 2);
  expect((await world.call(ApiService.alterConfigs, request)).resourceOutcomes).toMatchObject([
    { errorCode: errorNumber('POLICY_VIOLATION') },
  ]);
  await world.configure({ 'remote.storage.enable': 'True', 'segment.ms': '60000' });
  await world.deleteBelow(30);
  await world.settle(world.admin.alterConfigs([OFF]));
  expect(tierId(world)).toBe('');
});
