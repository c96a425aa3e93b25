/** The operator of the site east, between west and north. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decide } from '../../../deploy/chart/operator/decide.mts';
import type { ClusterView, Declared } from '../../../deploy/chart/operator/view.mts';
import {
  brokerOf,
  clusterOf,
  EAST,
  memberOf,
  type PodText,
  ready,
  setOf,
  type ViewParts,
  viewOf,
  wishOf,
} from './views.ts';

const BROKERS = [0, 1, 100, 101, 300].map((id) =>
  brokerOf(id, { rack: ['west', 'east', '', 'south'][Math.floor(id / 100)] ?? '' }),
);
const VOTERS = Object.entries({ west: 0, east: 100, north: 200 }).map(([site, id]) =>
  memberOf(id, { address: `${site}-0:1` }),
);

function stretched(parts: Parameters<typeof clusterOf>[0] = {}, brokers = BROKERS.slice(0, 4)): ClusterView {
  return { ...clusterOf({ voters: VOTERS, replicas: [0, 100, 101], ...parts }), brokers };
}

const brokers = (...pods: PodText[]) => ({ broker: setOf('broker', pods, { site: EAST }) });
const controllers = (...pods: PodText[]) => ({ controller: setOf('controller', pods, { site: EAST }) });
const inEast = (parts: ViewParts) =>
  decide(viewOf({ ...brokers('ready', 'ready'), ...controllers('ready'), cluster: stretched(), ...parts }));
const ONE: Partial<Declared> = { site: EAST, replicas: 1 };
const SMALLER = { wish: wishOf({ controller: ONE, broker: ONE }) };
const UNREACHABLE = { unreachable: new Map([[100, 'east-100:1 (no answer)']]) };

test.each<[string, ViewParts, object]>([
  ['all is well', {}, { phase: 'Settled' }],
  [
    'it has only a controller',
    { ...brokers(), cluster: stretched({ replicas: [0, 1] }, BROKERS.slice(0, 2)) },
    { phase: 'Settled' },
  ],
  ['it asks for its own broker', brokers('old ready', 'old ready'), { step: { askFor: 101 } }],
  ['it asks for its own controller', controllers('old ready'), { step: { askFor: 1100 } }],
  ['it empties its own broker', SMALLER, { step: { kind: 'cordon', brokerIds: [101] } }],
  [
    'it does not count on a broker that another site empties',
    { ...SMALLER, cluster: stretched({}, BROKERS.slice(0, 4).with(1, brokerOf(1, { rack: 'west', cordoned: true }))) },
    { phase: 'Refused' },
  ],
  [
    'it gives only its own controller a vote',
    {
      ...controllers('ready', 'ready'),
      cluster: stretched({ observers: [memberOf(1, { address: 'west-1:1' }), memberOf(101, { address: 'east-1:1' })] }),
    },
    { step: { kind: 'add-voter', voter: { nodeId: 1101 } } },
  ],
  ['it brings back a controller that still votes', controllers(), { step: { kind: 'scale', replicas: 1 } }],
  [
    'it reports a site that its list lacks',
    { cluster: stretched({}, BROKERS) },
    { phase: 'Waiting', message: expect.stringContaining('broker 300 is in "south"') },
  ],
  [
    'it reports a voter that its list lacks',
    { cluster: stretched({ voters: [...VOTERS, memberOf(1, { address: 'west-1:1' })] }) },
    { phase: 'Waiting', message: expect.stringContaining('controller 1001 at west-1:1') },
  ],
  [
    'a new broker that cannot be reached stops the rollout',
    { ...brokers('ready', 'old ready'), ...UNREACHABLE },
    { phase: 'Waiting', message: expect.stringContaining('broker-0 cannot be reached at east-100:1') },
  ],
  ['an old one goes first', { ...brokers('old ready', 'old ready'), ...UNREACHABLE }, { step: { askFor: 100 } }],
])('operator of a site: %s', (_, parts, outcome) => {
  expect(inEast(parts).outcome).toMatchObject(outcome);
});

test('operator of a site: it allows no eviction while another site lacks a copy or a vote', () => {
  expect(inEast({}).holds).toEqual({});
  const voters = VOTERS.with(0, memberOf(0, { address: 'west-0:1', lastContactMs: 9000 }));
  expect(inEast({ cluster: stretched({ voters, isr: [100, 101] }) }).holds).toEqual({
    controller: 'controller 1000 does not vote',
    broker: 'replicas on broker 0 are not in sync',
  });
});

test('operator of a site: it changes no node of another site, even if its list claims their ids', async () => {
  const cases = fc.record({
    firstId: fc.constantFrom(0, 1, 100, 200, 300),
    count: fc.nat(2),
    fenced: fc.boolean(),
    cordoned: fc.boolean(),
    replicas: fc.subarray([0, 1, 300]),
  });
  await fc.assert(
    fc.property(cases, ({ firstId, count, replicas, ...state }) => {
      const declared = { site: { ...EAST, firstId, firstIds: { east: firstId } }, confirmScaleIn: count };
      const others = BROKERS.filter(({ rack }) => rack !== 'east').map((each) => ({ ...each, ...state }));
      const cluster = stretched({ replicas, voters: VOTERS.toSpliced(1, 1), observers: [memberOf(1)] }, others);
      const sets = {
        broker: setOf('broker', ready(count), declared),
        controller: setOf('controller', ready(count), declared),
      };
      expect(inEast({ ...sets, cluster }).outcome).toEqual({
        phase: 'Waiting',
        message: expect.stringContaining('the same list'),
      });
    }),
  );
});

test('operator with gRPC outside: it still knows its brokers', () => {
  const exposed = brokerOf(3, { grpcAddress: 'k3:443', kafkaAddress: 'broker-3.broker:9092' });
  const view = viewOf({
    broker: setOf('broker', ready(4)),
    cluster: clusterOf({ moreBrokers: [exposed] }),
    wish: wishOf({}),
  });
  expect(decide(view).outcome.step).toEqual({ kind: 'cordon', brokerIds: [3] });
});
