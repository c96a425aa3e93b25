import { RequestError } from '@moldau/base';
import {
  type Acl,
  AclFilter,
  AlterMirrorRequest,
  ConfigChange,
  ControllerService,
  CreatePartitionsRequest,
  MirrorFence,
  MirrorMove,
  MirrorScope,
  MirrorTransition,
  NewTopic,
} from '@moldau/proto';
import { expect, test } from 'vitest';
import { TestBroker, World } from './world.ts';

/** It has 64 KiB for the metadata that clients add. */
const HEAP_BYTES = 256 * 1024;
const REFUSED = expect.stringMatching(/^POLICY_VIOLATION: .* their share of the heap of the controller is 65536/);

async function opened({ brokerHeapBytes = 0 } = {}) {
  const world = new World(1, [11], { heapBytes: HEAP_BYTES });
  await world.startAll();
  const active = await world.activeNode();
  const broker = new TestBroker(world, 1);
  broker.heapBytes = brokerHeapBytes;
  await broker.join(active);
  const channel = broker.channel(active);
  const options = { timeoutMs: 5_000 };
  const outcome = (call: Promise<unknown>): Promise<string> =>
    world.settle(
      call.then(
        () => 'accepted',
        (error: unknown) => (error instanceof RequestError ? `${error.code}: ${error.message}` : String(error)),
      ),
    );
  const alter = (change: Partial<ConfigChange>) => {
    const request = { changes: [ConfigChange.create(change)], resources: [], validateOnly: false, force: false };
    return outcome(channel.call(ControllerService.alterConfigs, request, options));
  };
  return {
    alter,
    mirror: (name: string, change: AlterMirrorRequest['change']) => {
      const request = AlterMirrorRequest.create({ name, peerClusterId: 'peer', change });
      return outcome(channel.call(ControllerService.alterMirror, request, options));
    },
    configure: (resourceName: string, value: string | undefined) =>
      alter({ resourceType: 'group', resourceName, name: 'share.delivery.count.limit', value }),
    grow: (name: string, partitions: number) => {
      const request = CreatePartitionsRequest.create({ topics: [{ name, partitions, assignments: [] }] });
      return outcome(channel.call(ControllerService.createPartitions, request, options));
    },
    create: (name: string, configs: Readonly<Record<string, string>> = {}, partitions = 1) => {
      const topics = [
        NewTopic.create({ name, partitions, replicationFactor: 1, configs: new Map(Object.entries(configs)) }),
      ];
      return outcome(channel.call(ControllerService.createTopics, { topics, validateOnly: false }, options));
    },
    allow: (count: number) => {
      const acls = Array.from({ length: count }, (_, at): Acl => {
        const pattern = {
          resourceType: 'topic',
          patternType: 'literal',
          resourceName: `${at}`.padEnd(500, 'x'),
        } as const;
        return { ...pattern, principal: 'User:a', host: '*', operation: 'read', permission: 'allow' };
      });
      return outcome(channel.call(ControllerService.createAcls, { acls }, options));
    },
    revokeAll: () => {
      const any = AclFilter.create({ resourceType: 'any', patternType: 'any', operation: 'any', permission: 'any' });
      return outcome(channel.call(ControllerService.deleteAcls, { filters: [any] }, options));
    },
    limit: (count: number) => {
      const alterations = Array.from({ length: count }, (_, at) => ({
        entity: [{ type: 'user', name: `${at}`.padEnd(255, 'x') }],
        changes: [{ key: 'producer_byte_rate', value: 1, expectedValue: undefined }],
      }));
      return outcome(channel.call(ControllerService.alterClientQuotas, { alterations, validateOnly: false }, options));
    },
  };
}

function group(at: number): string {
  return `${at}`.padEnd(4000, 'x');
}

test('metadata budget: configs are refused beyond it, unless they do not grow or the cluster needs them', async () => {
  const { alter, configure, create } = await opened();
  for (let at = 0; at < 3; at++) expect(await configure(group(at), '5')).toBe('accepted');
  expect(await configure(group(3), '5')).toEqual(REFUSED);
  const configs = { 'leader.replication.throttled.replicas': Array(5000).fill('0:1').join() };
  expect(await create('orders', configs)).toEqual(REFUSED);
  expect(await create('__consumer_offsets', configs)).toBe('accepted');
  expect(await alter({ resourceType: 'cluster', name: 'log.retention.ms', value: '1000' })).toBe('accepted');
  expect([await configure(group(0), '6'), await configure(group(1), undefined)]).toEqual(['accepted', 'accepted']);
  expect(await configure(group(3), '5')).toBe('accepted');
});

test('metadata budget: ACLs and quotas share it', async () => {
  const { allow, limit, revokeAll } = await opened();
  expect([await allow(30), await allow(20)]).toEqual([REFUSED, 'accepted']);
  expect(await limit(30)).toEqual(REFUSED);
  expect([await revokeAll(), await limit(30)]).toEqual(['accepted', 'accepted']);
});

test('metadata budget: no large mirror begins beyond it, and each failover goes on', async () => {
  const { allow, mirror } = await opened();
  const scope = MirrorScope.create({ topics: Array.from({ length: 50 }, (_, at) => `${at}`.padEnd(249, 'x')) });
  const transit = (name: string, transition: Partial<MirrorTransition>) =>
    mirror(name, { kind: 'transition', value: MirrorTransition.create(transition) });
  const fence = (name: string, fenced: MirrorScope) =>
    mirror(name, { kind: 'fence', value: MirrorFence.create({ generation: 1, state: 'final', scope: fenced }) });
  const adopt = (name: string) => transit(name, { event: 'adopt', phase: 'copying', scope });
  expect([await adopt('a'), await adopt('b'), await adopt('c')]).toEqual(['accepted', 'accepted', REFUSED]);
  expect([await allow(20), await fence('d', scope)]).toEqual([REFUSED, REFUSED]);
  expect(await transit('a', { event: 'begin', turn: 1, move: MirrorMove.create({ topics: scope.topics }) })).toBe(
    'accepted',
  );
  expect(await fence('e', MirrorScope.create({ topics: ['*'] }))).toBe('accepted');
});

test('metadata budget: the heap of each broker must hold the metadata too', async () => {
  const { allow } = await opened({ brokerHeapBytes: HEAP_BYTES });
  expect([await allow(20), await allow(2)]).toEqual([
    expect.stringContaining('heap of broker 1 is 10485.'),
    'accepted',
  ]);
});

test.each([
  {
    brokerHeapBytes: 0,
    fitting: 130,
    refusal: '132 topics and partitions, and their share of the heap of the controller holds 131',
  },
  {
    brokerHeapBytes: 800_000,
    fitting: 20,
    refusal: 'Broker 1 would have 21 replicas, and their share of its heap holds 20',
  },
])(
  'partitions are refused beyond a heap, unless the cluster needs them: $refusal',
  async ({ fitting, refusal, ...heap }) => {
    const { create, grow } = await opened(heap);
    expect(await create('orders', {}, fitting + 1)).toContain(refusal);
    expect(await create('orders', {}, fitting)).toBe('accepted');
    expect(await grow('orders', fitting + 1)).toContain(refusal);
    expect(await create('__consumer_offsets', {}, 50)).toBe('accepted');
  },
);
