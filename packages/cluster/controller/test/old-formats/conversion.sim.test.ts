import { type NodeId, present } from '@moldau/base';
import { METADATA_VERSION, oldLevelOf } from '@moldau/metadata';
import { ControllerService } from '@moldau/proto';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, onTestFinished, test, vi } from 'vitest';
import { MetadataWriter } from '../../src/metadata-writer.ts';
import { RaftQuorumNode } from '../../src/quorum/raft-quorum-node.ts';
import { addressOf, CONTROLLERS, LostWorld } from '../recovery/lost-world.ts';

const BROKERS = [1, 2, 3];
const OLD_LEVEL = 17;
/** Much longer than the silence after which a broker counts as stopped. */
const LONG_MS = 30_000;

/** Returns a running cluster at the old level. Its brokers stand for old ones until they restart. */
async function oldCluster(seed = 1): Promise<LostWorld> {
  const writes = vi.spyOn(MetadataWriter.prototype, 'write');
  const world = await LostWorld.begin({ seed });
  // No request lowers the level.
  const value = { name: METADATA_VERSION, level: OLD_LEVEL };
  (writes.mock.contexts.at(-1) as MetadataWriter).write([{ record: { kind: 'featureLevel', value } }]);
  writes.mockRestore();
  await world.run(1_000);
  return world;
}

function restart(world: LostWorld, ids: readonly NodeId[]): void {
  world.kill(...ids);
  world.start(...ids);
}

function activeId(world: LostWorld): NodeId | undefined {
  return CONTROLLERS.find((id) => world.controllers.get(id)?.node?.inspect().active === true);
}

function refusalOf(world: LostWorld): Promise<unknown> {
  const address = addressOf(present(activeId(world), 'an active controller'));
  const channel = world.host().ports.rpc.connect(address, { purpose: 'control', clientId: 'test' });
  return world.settle(
    channel.call(ControllerService.mayStop, { nodeId: 1, validateOnly: false }, { timeoutMs: 5_000 }),
  );
}

function logFiles(world: LostWorld): unknown {
  return BROKERS.map((id) => {
    const { disk } = world.machine(id);
    return disk.files().flatMap(({ path }) => (path.startsWith('/log') ? [[path, disk.contents(path)?.join()]] : []));
  });
}

async function expectConverted(world: LostWorld): Promise<void> {
  await world.untilReady();
  await world.expectWhole();
  for (const id of BROKERS) expect(world.imageOf(id).features.get(METADATA_VERSION)).toBe(18);
  expect(await world.hasUncleanElection()).toBe(false);
}

test('conversion: it waits for old brokers, which keep their leases, and nothing changes meanwhile', async () => {
  const world = await oldCluster();
  restart(world, CONTROLLERS);
  await world.run(LONG_MS);
  await expect(refusalOf(world)).rejects.toThrow(/brokers 1, 2, 3.*metadata.version 17.*Stop all nodes/);
  expect(world.complaintsOf(11)).toContain('Stop all nodes');
  await world.expectWhole();

  const before = world.partitionAt(11);
  restart(world, [1, 2]);
  await world.run(LONG_MS);
  await expect(refusalOf(world)).rejects.toThrow('on broker 3 ');
  expect([oldLevelOf(world.imageOf(11)), world.partitionAt(11)]).toEqual([OLD_LEVEL, before]);

  restart(world, [3]);
  await expectConverted(world);
});

test('conversion: it waits for a silent voter and an old one, and no broker opens a directory meanwhile', async () => {
  const world = await oldCluster();
  world.kill(...CONTROLLERS, ...BROKERS);
  const files = logFiles(world);
  world.start(11, 12, ...BROKERS);
  await world.run(LONG_MS);
  await expect(refusalOf(world)).rejects.toThrow('controller 13 to answer');
  expect(world.ring.lines().join('\n')).toMatch(/broker waits for the conversion.*controller 13 to answer/);

  const old = [{ nodeId: 13, features: [{ name: METADATA_VERSION, minLevel: 1, maxLevel: 18 }] }];
  const voters = vi.spyOn(RaftQuorumNode.prototype, 'voterFeatures').mockResolvedValue(old);
  onTestFinished(() => voters.mockRestore());
  world.start(13);
  await world.run(LONG_MS);
  await expect(refusalOf(world)).rejects.toThrow('controller 13 to run this version');
  expect(logFiles(world)).toEqual(files);

  voters.mockRestore();
  await expectConverted(world);
});

test('conversion: a broker without its copy of the metadata waits too', async () => {
  const world = await oldCluster();
  restart(world, CONTROLLERS);
  await world.empty(3);
  expect(
    world
      .machine(3)
      .disk.files()
      .filter(({ path }) => path.startsWith('/log')),
  ).toEqual([]);
  restart(world, [1, 2]);
  await expectConverted(world);
});

const CRASHES = [1, 2, 3].flatMap((seed) =>
  [0, 0.5, 2, 5, 20, 300].flatMap((afterMs) => ['its writer', 'all controllers'].map((of) => ({ seed, afterMs, of }))),
);

test.each(sampled(CRASHES, 12))(
  'conversion: a power loss of $of $afterMs ms after the batch is harmless, seed $seed',
  async ({ seed, afterMs, of }) => {
    const world = await oldCluster(seed);
    const writes = vi.spyOn(MetadataWriter.prototype, 'write');
    onTestFinished(() => writes.mockRestore());
    restart(world, [...CONTROLLERS, ...BROKERS]);
    await world.until('the batch is proposed', () => writes.mock.calls.length > 0);
    const ids = of === 'all controllers' ? CONTROLLERS : [present(activeId(world), 'its writer')];
    await world.run(afterMs);
    for (const id of ids) world.machine(id).losePower();
    world.start(...ids);
    restart(world, BROKERS);
    await expectConverted(world);
  },
);

test.each([0, 5])('conversion: a recovered quorum passes it, also with a power loss after %i ms', async (afterMs) => {
  const world = await oldCluster();
  world.kill(...BROKERS, 11);
  await world.empty(12, 13);
  world.start(11);
  const writes = vi.spyOn(MetadataWriter.prototype, 'write');
  onTestFinished(() => writes.mockRestore());
  await world.run(1_000);
  const recovering = world.recovering({ waitMs: 60_000 });
  await world.until('the batch is proposed', () => writes.mock.calls.length > 0);
  expect(oldLevelOf(world.imageOf(11))).toBe(OLD_LEVEL);
  await world.run(afterMs);
  for (const id of CONTROLLERS) world.machine(id).losePower();
  world.start(...CONTROLLERS, ...BROKERS);
  await world.settle(recovering);
  await expectConverted(world);
});
