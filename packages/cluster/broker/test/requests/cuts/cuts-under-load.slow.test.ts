import { present } from '@moldau/base';
import { Hold, OFFSETS_TOPIC, TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import type { Cut } from '@moldau/proto';
import { NIGHTLY, sampled } from '@moldau/sim-host/test-tier';
import { expect, onTestFinished, test, vi } from 'vitest';
import { BROKERS, CutWorld } from './cut-world.ts';

const MOVED = [undefined, TRANSACTIONS_TOPIC, undefined, 'a', undefined, OFFSETS_TOPIC];

/** Returns the faults of cuts that are taken under load, on slow links, and while leaders change. */
async function faultsUnderLoad(seed: string): Promise<string[]> {
  const world = await CutWorld.create(seed);
  await world.startWriters();
  for (const id of [1, 2]) world.network.setQuality(`broker-${id}`, 'broker-3', { startMs: 0.5, endMs: 5 });
  world.delay('mark', 60);
  const cuts: { cut: Cut; confirmedCount: number }[] = [];
  for (let turn = 0; turn < 12; turn++) {
    world.isWriting = true;
    await world.run(150 + turn * 7);
    const [confirmedCount, topic] = [world.confirmed.length, MOVED[turn % MOVED.length]];
    if (topic !== undefined) world.atNextHold(() => world.moveLeader(topic, Math.floor(turn / MOVED.length)));
    const outcome = await world.ask();
    if (typeof outcome === 'string') expect(outcome).toMatch(/^retriable/);
    else cuts.push({ cut: outcome, confirmedCount });
    world.isWriting = false;
    await world.run(6500);
  }
  expect(cuts.length).toBeGreaterThanOrEqual(5);
  return await world.faultsOf(cuts);
}

test.for(sampled(['one', 'two', 'three', 'four', 'five', 'six'], 1))(
  'cuts: each transaction is whole or absent, and the offsets agree (%s)',
  async (seed) => expect(await faultsUnderLoad(seed)).toEqual([]),
);

test('cuts: transactions are split if commits do not wait', NIGHTLY, async () => {
  const spy = vi.spyOn(Hold.prototype, 'isOn', 'get').mockReturnValue(false);
  onTestFinished(() => spy.mockRestore());
  const faults = await faultsUnderLoad('one');
  expect(faults).toContainEqual(expect.stringContaining('is split'));
  expect(faults).toContainEqual(expect.stringContaining('the offset of'));
});

test('cuts: callers that never pause share them, and commits wait for under 4 % of the time', async () => {
  const world = await CutWorld.create('share');
  await world.startWriters();
  for (const id of [1, 2]) world.network.setQuality(`broker-${id}`, 'broker-3', { startMs: 1, endMs: 3 });
  const commitsIn = async (ms: number): Promise<number> => {
    const before = world.confirmed.length;
    await world.run(ms);
    return world.confirmed.length - before;
  };
  const alone = await commitsIn(3000);
  const outcomes: (Cut | string)[] = [];
  const askForEver = async (): Promise<void> => {
    for (;;) outcomes.push(await world.send());
  };
  for (let count = 0; count < 5; count++) askForEver().catch((error: unknown) => world.failures.push(error));
  const beside = await commitsIn(3000);
  expect(outcomes.filter((each) => typeof each === 'string')).toEqual([]);
  expect(beside).toBeGreaterThan(alone * 0.95);
  const byBroker = [...Map.groupBy(world.holds, ({ of }) => of).values()];
  expect(byBroker).toHaveLength(3);
  for (const holds of byBroker) {
    expect(holds.length).toBeGreaterThan(3);
    expect(outcomes.length).toBeGreaterThan(3 * holds.length);
    for (const [index, { beganMs, endedMs }] of holds.entries())
      expect(holds[index + 1]?.beganMs ?? Infinity).toBeGreaterThanOrEqual(endedMs + 25 * (endedMs - beganMs));
  }
});

test('cuts: a restore point and a cut do not end the hold of one another', async () => {
  const world = await CutWorld.create('beside', { hasBucket: true });
  const admin = world.user.admin();
  await world.settle(admin.alterConfigs([{ type: 'cluster', name: '', setting: 'backup.enable', value: 'true' }]));
  await world.startWriters();
  world.isWriting = false;
  await world.run(5000);
  await world.settle(admin.createBackup());
  for (const id of [1, 2]) world.network.setQuality(`broker-${id}`, 'broker-3', { startMs: 3, endMs: 5 });
  world.delay('mark', 120);
  world.holds.length = 0;
  world.isWriting = true;
  await world.run(100);
  const asked = Promise.withResolvers<Cut | string>();
  const confirmedCount = world.confirmed.length;
  world.atNextHold(() => void world.send().then(asked.resolve, asked.reject));
  const [cut] = await world.settle(Promise.all([asked.promise, admin.createBackup()]));
  if (typeof cut === 'string') throw new Error(cut);
  // One attempt of each was enough, and the restore point has ended its hold within that of the cut.
  for (const id of BROKERS) {
    const [ofPoint, ofCut, ...more] = world.holds.filter(({ of }) => of === world.broker(id).transactions.hold);
    expect(more).toEqual([]);
    expect(present(ofCut, 'a second hold').beganMs).toBeLessThan(present(ofPoint, 'a hold').endedMs);
  }
  expect(await world.faultsOf([{ cut, confirmedCount }])).toEqual([]);
});
