/** No offset of a group and no state of a queue gets ahead of its results. */
import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { changeLink, drill, failBack, planFailback, type RecoveryPoint } from '../../src/index.ts';
import { offsetsOf } from '../../src/sync/groups/group-commits.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';

const OUTPUTS = ['a', 'b'];

const offsetOf = async (site: Site): Promise<number> =>
  Number((await offsetsOf(site.client, 'clerk', CALL))[0]?.offset ?? 0);

const isClaimed = (points: readonly RecoveryPoint[]): boolean => points.some((it) => it.consistentMs !== undefined);

function destroy({ machines }: Site): void {
  for (const machine of machines) machine.losePower();
}

/** Starts a mirror that has a point, and returns its copier. */
async function mirrored(world: MirrorWorld) {
  await world.east.admin.createTopics([...OUTPUTS, 'input', 'other'].map((name) => ({ name, partitions: 1 })));
  await world.link();
  const copier = world.copier();
  await using producer = world.east.producer({ transactionalId: 'first' });
  await producer.transaction(async (transaction) => {
    for (const topic of OUTPUTS) await transaction.send(topic, { value: 'first' });
  });
  await world.until('there is a point', async () => (await world.status()).pointSeconds !== undefined);
  return copier;
}

/** Books one more input exactly once. */
async function book(site: Site, value: string): Promise<void> {
  const offset = BigInt((await offsetOf(site)) + 1);
  await site.send('input', [value]);
  await using producer = site.producer({ transactionalId: 'clerk' });
  await using consumer = site.client.consumer({ group: 'clerk', topics: ['input'], autoCommit: false });
  await consumer[Symbol.asyncIterator]().next();
  await producer.transaction(async (transaction) => {
    for (const topic of OUTPUTS) await transaction.send(topic, { value });
    await transaction.commitOffsets(consumer, [{ topic: 'input', partition: 0, offset }]);
  });
}

/** Runs the waiting jobs of the input, each of which commits its results. Returns them. */
async function work(world: MirrorWorld, site: Site): Promise<unknown[]> {
  const ran: unknown[] = [];
  await using producer = site.producer({ transactionalId: 'worker' });
  await using _ = site.client.worker('input', { group: 'jobs', value: string() }, async ({ value }) => {
    ran.push(value);
    await producer.transaction(async (transaction) => {
      for (const topic of OUTPUTS) await transaction.send(topic, { value });
    });
  });
  await world.sleep(3_000);
  return ran;
}

/** Gives an output a backlog of 100 s, behind which the point waits. */
async function holdPoint(world: MirrorWorld): Promise<void> {
  await changeLink(world.west.client, LINK, { bytesPerSecondMax: 10_000 }, CALL);
  await world.sleep(2_000);
  await addBacklog(world, 100);
}

async function addBacklog({ east }: MirrorWorld, seconds: number): Promise<void> {
  await using producer = east.producer({ compression: 'none' });
  for (let count = 0; count < seconds; count++) await producer.send('b', { value: 'x'.repeat(10_000) });
}

async function reverse(world: MirrorWorld): Promise<void> {
  const back = world.clusters(world.west, world.east);
  const wanted = { name: LINK, sourceAddresses: world.west.kafka, sourceProfile: '' };
  await failBack(back, await planFailback(back, wanted, CALL), CALL);
}

test.each([
  { step: undefined, outcome: 'nothing was failed over' },
  { step: { topics: ['other'], groups: [] }, outcome: 'moved' },
  { step: { topics: ['input'], groups: ['jobs'] }, outcome: 'the consistent point lacks' },
])('positions: a planned failover of $step copies none beyond the point', ({ step, outcome }) =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await mirrored(world);
    await east.send('input', ['one']);
    await work(world, east);
    await east.send('input', ['two']);
    await world.untilCopied('input');
    await holdPoint(world);
    await work(world, east);
    await east.admin.alterGroupOffsets('clerk', [{ topic: 'input', partition: 0, offset: 2n }]);
    expect(await world.failOver(false, step && { step }).then(() => 'moved', String)).toContain(outcome);
    destroy(east);
    await world.failOver(true);
    expect([await work(world, west), await offsetOf(west)]).toEqual([['two'], 0]);
  }),
);

test('positions: none is copied beyond the first point before it is stored', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await east.admin.createTopics([...OUTPUTS, 'input'].map((name) => ({ name, partitions: 1 })));
    await east.send('input', ['one']);
    await work(world, east);
    await east.send('input', ['two']);
    await addBacklog(world, 45);
    await world.link({ bytesPerSecondMax: 10_000 });
    world.copier();
    await world.untilCopied('input');
    await world.sleep(1_000);
    await addBacklog(world, 100);
    await work(world, east);
    await expect(world.failOver(false)).rejects.toThrow('nothing was failed over');
    await world.until('there is a point', async () => (await world.status()).pointSeconds !== undefined);
    destroy(east);
    expect(isClaimed(await world.failOver(true))).toBe(true);
    expect(await work(world, west)).toContain('two');
  }));

test.each([
  { isPlanned: true, hasBegun: false },
  { isPlanned: false, hasBegun: false },
  { isPlanned: false, hasBegun: true },
])('positions: a failback takes them back with their results, with %j', ({ isPlanned, hasBegun }) =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    const copier = await mirrored(world);
    if (hasBegun) {
      await book(east, 'one');
      await work(world, east);
    }
    await east.send('input', ['two']);
    await world.sleep(3_000);
    copier.kill();
    await work(world, east);
    await east.admin.alterGroupOffsets('clerk', [{ topic: 'input', partition: 0, offset: hasBegun ? 2n : 1n }]);
    await world.failOver(true);
    await reverse(world);
    if (isPlanned) world.copier('back', west, east);
    await world.sleep(5_000);
    await world.failOver(!isPlanned, { from: west, to: east });
    expect([await work(world, east), await offsetOf(east)]).toEqual([['two'], hasBegun ? 1 : 0]);
  }),
);

test.each([
  { steps: [{ topics: OUTPUTS, groups: ['clerk'] }], claims: [true] },
  { steps: [{ topics: [...OUTPUTS, 'input'], groups: [] }, undefined], claims: [false, false] },
  { steps: [{ topics: ['input'], groups: ['clerk'] }, undefined], claims: [true, true] },
])('positions: forced steps set those of the point, with $steps', ({ steps, claims }) =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await mirrored(world);
    await book(east, 'one');
    await world.until('the offset is copied', async () => (await offsetOf(west)) === 1);
    await book(east, 'two');
    while ((await west.read('a')).length < 3) await world.sleep(30);
    destroy(east);
    expect(await offsetOf(west)).toBe(1);
    const claimed: boolean[] = [];
    for (const step of steps) claimed.push(isClaimed(await world.failOver(true, step && { step })));
    expect([await offsetOf(west), claimed]).toEqual([2, claims]);
  }),
);

test('positions: the point is not claimed for a group whose input has moved before', () =>
  MirrorWorld.run({}, async (world) => {
    const { east, west } = world;
    await mirrored(world);
    await book(east, 'one');
    await world.sleep(3_000);
    await holdPoint(world);
    await book(east, 'two');
    await world.failOver(false, { step: { topics: ['input'], groups: [] } });
    expect(isClaimed((await drill(world.clusters(), LINK, CALL)).points)).toBe(false);
    destroy(east);
    expect([isClaimed(await world.failOver(true)), await offsetOf(west)]).toEqual([false, 1]);
    for (const machine of east.machines) machine.start();
    await world.sleep(4_000);
    await reverse(world);
    expect(await offsetOf(east)).toBe(1);
  }));
