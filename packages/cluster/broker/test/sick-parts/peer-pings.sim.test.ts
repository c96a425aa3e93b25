import { expect, test } from 'vitest';
import { DiskWatch } from '../../src/sick-parts/disk-watch.ts';
import { PeerPings } from '../../src/sick-parts/peer-pings.ts';
import { Witness } from '../../src/sick-parts/witness.ts';
import { BrokerWorld } from '../support/broker-world.ts';

const TESTS = { stallLimitMs: 2000, suspectIds: [1], isRenewalLate: false, patienceMs: 0 };
const TICK_MS = 100;

/** Pings broker 1 from the client's machine for 20 s. Returns the peers that are silent then. */
async function silentAfterPings(world: BrokerWorld, grpcAddress: string): Promise<number[]> {
  const brokers = new Map([...world.controller.image.brokers].map(([id, each]) => [id, { ...each, grpcAddress }]));
  const pings = new PeerPings(world.client, 2);
  for (let ms = 0; ms < 20_000; ms += TICK_MS) {
    pings.tick(brokers, TESTS, TICK_MS);
    await world.run(TICK_MS);
  }
  return pings.silentIds(TESTS);
}

// The first handshake ends shortly before the deadline, and the second after it.
test.each([500, 800])('pings: a slow handshake is not repeated for ever (%i ms each way)', async (ms) => {
  const world = new BrokerWorld('handshake');
  await world.open(1);
  world.network.setQuality('client', 'broker-1', { startMs: ms, endMs: ms + 1 });
  expect(await silentAfterPings(world, 'broker-1:19100')).toEqual([]);
});

test.each([
  { roundTripMs: 440, isStall: false },
  { roundTripMs: 540, isStall: true },
])(
  'pings: the timing of heartbeats does not decide whether $roundTripMs ms is a stall',
  async ({ roundTripMs, isStall }) => {
    const world = new BrokerWorld('between ticks');
    await world.open(1);
    world.network.setQuality('client', 'broker-1', { startMs: roundTripMs / 2, endMs: roundTripMs / 2 + 1 });
    const witness = new Witness(world.client, {
      nodeId: 2,
      disks: new DiskWatch(world.client, world.client.logger, []),
      onlineDirectories: () => [],
      metadata: { image: world.controller.image, lag: 0 },
      isRenewalLate: () => false,
      lacksController: () => false,
      patienceMs: () => 0,
      changed: () => undefined,
    });
    for (let ms = 0; ms < 15_000; ms += TICK_MS) {
      await world.run(TICK_MS - 10);
      witness.told({ ...TESTS, testsDisks: false });
      await world.run(10);
      witness.tick(TICK_MS);
    }
    expect(witness.stalls).toMatchObject({ peers: [{ brokerId: 1, isOver: !isStall }], awaitedIds: [] });
    expect(witness.stalls?.peers.some(({ stalledMs }) => stalledMs > 0)).toBe(isStall);
  },
);

test('pings: a distant peer is a burden only when its pings take longer than distance explains', async () => {
  const world = new BrokerWorld('distant');
  await world.open(1);
  const pings = new PeerPings(world.client, 2);
  const burdenIdsAfter = async (durationMs: number, oneWayMs: number): Promise<number[]> => {
    world.network.setQuality('client', 'broker-1', { startMs: oneWayMs, endMs: oneWayMs + 1 });
    for (let ms = 0; ms < durationMs; ms += TICK_MS) {
      pings.tick(world.controller.image.brokers, TESTS, TICK_MS);
      await world.run(TICK_MS);
    }
    return pings.tick(world.controller.image.brokers, TESTS, TICK_MS).map(({ brokerId }) => brokerId);
  };
  // The handshake is a burden too, until it has faded.
  expect(await burdenIdsAfter(60_000, 110)).toEqual([]);
  expect(await burdenIdsAfter(2000, 400)).toEqual([1]);
});
