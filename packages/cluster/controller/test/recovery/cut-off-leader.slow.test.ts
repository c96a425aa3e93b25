import type { NodeId } from '@moldau/base';
import { string } from '@moldau/client';
import { describe, expect, test, vi } from 'vitest';
import { CONTROLLERS, LostWorld } from './lost-world.ts';

/** One record a second, for the lease of 4 s and the second in which the leader notices. */
const LOST_MAX = 5;

function cut({ network }: LostWorld, side: readonly NodeId[], others: readonly NodeId[]): void {
  for (const id of side) for (const other of others) network.partition(`node-${id}`, `node-${other}`);
}

/** Sends a record each second with acks=1 during a fault. Returns how many acknowledged ones are gone afterwards. */
async function countLost(world: LostWorld, beginFault: () => void): Promise<number> {
  const producer = world.clientOf(1).producer({ value: string(), acks: 1, idempotent: false });
  await world.settle(producer.send('t', { value: 'first' }));
  await world.run(1_000);
  beginFault();
  const sends: Promise<unknown>[] = [];
  for (let second = 0; second < 20; second++) {
    sends.push(producer.send('t', { value: `${second}` }));
    await world.run(1_000);
  }
  world.network.healAll();
  await world.run(20_000);
  await world.settle(Promise.all(sends));
  const seen = new Set<unknown>();
  const consumer = world.client.consumer({
    assignments: [{ topic: 't', from: 'earliest' }],
    until: 'end',
    value: string(),
  });
  await world.settle(consumer.run(({ value }) => void seen.add(value)));
  return [...sends.keys()].filter((second) => !seen.has(`${second}`)).length;
}

async function summariesAt(world: LostWorld, id: NodeId): Promise<string> {
  const problems = await world.settle(world.clientOf(id).admin().describeProblems());
  return problems.map(({ summary }) => summary).join('\n');
}

describe('cut-off leader', () => {
  test.each([
    { side: [1, 2], others: [3, 11, 12, 13] },
    { side: [1, 2, 11], others: [3, 12, 13] },
  ])('writes end with the lease, although most brokers are among $side', async ({ side, others }) => {
    const world = await LostWorld.begin();
    expect(await countLost(world, () => cut(world, side, others))).toBeLessThanOrEqual(LOST_MAX);
  });

  test.each([{ refusing: CONTROLLERS }, { refusing: [2, 3, ...CONTROLLERS] }])(
    'writes end with the lease, although a firewall refuses connections to $refusing',
    async ({ refusing }) => {
      const world = await LostWorld.begin();
      const { network } = world;
      const resolve = network.resolve.bind(network);
      // New connections reach a closed port. The open ones between brokers hang.
      vi.spyOn(network, 'resolve').mockImplementation((host, address) =>
        refusing.some((id) => address.startsWith(`node-${id}:`) && network.isCut(host, `node-${id}`))
          ? `${host}:1`
          : resolve(host, address),
      );
      const lost = await countLost(world, () => {
        for (const id of CONTROLLERS) network.reset('node-1', `node-${id}`);
        cut(world, [1], [2, 3, ...CONTROLLERS]);
      });
      expect(lost).toBeLessThanOrEqual(LOST_MAX);
    },
  );

  test('a broker that restarts without a quorum does not end the reads beside a silent one', async () => {
    const world = await LostWorld.begin({ brokerIds: [1, 2, 3, 4] });
    world.kill(...CONTROLLERS, 4);
    world.start(4);
    await world.run(5_000);
    cut(world, [1, 2, 4], [3]);
    await world.run(10_000);
    expect(await summariesAt(world, 1)).toContain('broker 1 rejects writes');
    await world.expectRecords(world.acknowledged);
  });

  test('writes go on without a quorum when the silent follower is back', async () => {
    const world = await LostWorld.begin();
    world.kill(...CONTROLLERS);
    expect(await countLost(world, () => cut(world, [1, 2], [3]))).toBe(0);
  });
});
