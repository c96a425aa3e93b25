import { type Ports, type RpcCloseCode, RpcError } from '@moldau/base';
import { HeartbeatRequest } from '@moldau/proto';
import { LogRing, Scheduler, SimLogger, SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import type { QuorumNode } from '../../src/quorum-node.ts';
import { Handover } from '../../src/sick-parts/handover.ts';
import { cluster } from '../images.ts';

/** Makes controller 11, whose first calls to each other voter fail. */
function controller(
  code: RpcCloseCode,
  failures: { readonly c12: number; readonly c13: number },
  ownVisitorIds: number[] = [],
  listedIds = [1, 2, 3],
) {
  const scheduler = new Scheduler(new SimRandom(1));
  const calls = { c12: 0, c13: 0 };
  const successors: { to: number | undefined; orStepDown?: boolean }[] = [];
  const connect = (address: keyof typeof calls) => ({
    address,
    call: () =>
      calls[address]++ < failures[address]
        ? Promise.reject(new RpcError({ code, message: 'no answer' }))
        : Promise.resolve({ brokerIds: listedIds }),
  });
  const ports = {
    clock: { nowMs: () => 0, wallMs: () => 0 },
    rpc: { connect } as unknown as Ports['rpc'],
    logger: new SimLogger(new LogRing(scheduler), 'controller'),
    stopProcess: (error: unknown): never => {
      throw error;
    },
  };
  const voters = [11, 12, 13].map((nodeId) => ({ nodeId, address: `c${nodeId}` }));
  const handover = new Handover(ports, {
    nodeId: 11,
    visitorIds: () => [...ownVisitorIds],
    quorum: () => ({
      state: { voters } as unknown as QuorumNode['state'],
      transferLeadership: (to, options) => Promise.resolve(void successors.push({ to, ...options })),
    }),
  });
  const tick = async (elapsedMs: number): Promise<void> => {
    handover.tick(cluster(3), { elapsedMs, patienceMs: 0 });
    await scheduler.run({ untilMs: scheduler.nowMs + 1 });
  };
  return { handover, tick, calls, successors };
}

/** Lets the controller miss all brokers for one round of questions. */
async function askOnce(...setup: Parameters<typeof controller>) {
  const { tick, calls, successors } = controller(...setup);
  for (let count = 0; count < 3; count++) await tick(1_500);
  return { calls, successors };
}

test('handover: healthy brokers that visit for a comparison are not missing', async () => {
  const visitorIds: number[] = [];
  const { handover, tick, successors } = controller('broken', { c12: 5, c13: 5 }, visitorIds, [1]);
  for (let count = 0; count < 6; count++) {
    for (const brokerId of [2, 3]) handover.heard(HeartbeatRequest.create({ brokerId }));
    if (handover.isComparing) visitorIds.splice(0, 2, 2, 3);
    await tick(1_000);
  }
  expect({ visitorIds, successors }).toEqual({ visitorIds: [2, 3], successors: [] });
});

test('handover: a controller whose connections to all voters break finds a successor in one round', async () => {
  expect((await askOnce('broken', { c12: 5, c13: 5 })).successors).toEqual([{ to: 13, orStepDown: true }]);
});

test('handover: brokers that keep searching are missing only if the connections to all voters break', async () => {
  expect((await askOnce('broken', { c12: 5, c13: 5 }, [1, 2, 3])).successors).toMatchObject([{ to: 13 }]);
  expect((await askOnce('broken', { c12: 5, c13: 0 }, [1, 2, 3])).successors).toEqual([]);
});

test('handover: the attempts of a round are bounded', async () => {
  expect(await askOnce('broken', { c12: 99, c13: 99 })).toEqual({ calls: { c12: 1, c13: 10 }, successors: [] });
});

test('handover: a voter with bad links of its own is asked once', async () => {
  expect(await askOnce('broken', { c12: 1, c13: 0 })).toEqual({
    calls: { c12: 1, c13: 1 },
    successors: [{ to: 13, orStepDown: false }],
  });
});

test('handover: voters that refuse connections are asked once', async () => {
  expect((await askOnce('refused', { c12: 1, c13: 1 })).calls).toEqual({ c12: 1, c13: 1 });
});
