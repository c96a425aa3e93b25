import { readFileSync } from 'node:fs';
import { present, randomInteger, topicPartitionKey } from '@moldau/base';
import {
  clusterConfigValue,
  decodeSnapshot,
  encodeSnapshot,
  isReassigning,
  moveMarkOf,
  partitionsWithoutReplicas,
} from '@moldau/metadata';
import { SimRandom } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';
import { setDemotion, unregisterBroker } from '../../src/managers/brokers.ts';
import { electable, partitionChanges } from '../../src/managers/decision.ts';
import { alterPartitionReassignments } from '../../src/managers/reassignments.ts';
import { context, demote, registration } from '../images.ts';
import { DELAY_MS, RepairModel } from './repair-model.ts';

const first = (model: RepairModel) => present(model.partitions[0], 'a partition');

function reassign(model: RepairModel, brokerIds?: number[]): RepairModel {
  const reassignments = [{ topic: 'prices', partition: 0, replicas: brokerIds && { brokerIds } }];
  const request = { reassignments, allowReplicationFactorChange: false };
  return model.write(alterPartitionReassignments(model.image, request, context()).records);
}

function unregister(model: RepairModel, ...ids: number[]): RepairModel {
  for (const brokerId of ids)
    model.write(unregisterBroker(model.stop(brokerId).image, { brokerId, onlyIfEmpty: false }).records);
  return model;
}

describe('rebuild', () => {
  test('it is announced, begins after the delay, and is given back after a return', () => {
    const model = new RepairModel('----')
      .create('123 412 234')
      .stop(4)
      .wait(DELAY_MS - 600_000);
    const summary = expect.stringMatching(/plans to rebuild replicas of broker 4 on other brokers in about 10 min/);
    expect(model.step()).toMatchObject({
      batches: [],
      wakeMs: model.wallMs + 30_000,
      needsSpace: false,
      problems: [{ summary }],
    });
    expect(model.wait(600_000).settle()).toBe('123 312 231');
    expect(model.step().problems).toMatchObject([{ kind: 'broker-replaced', nodeIds: [4] }]);
    expect(
      model
        .wait(100 * DELAY_MS)
        .start(4)
        .settle(),
    ).toBe('123 312 231');
    expect(model.wait().settle()).toBe('123 412 234');
    expect(model.step().problems).toEqual([]);
  });

  test('a move that the rules of reassignments reject is reported, and holds up no other', () => {
    const model = new RepairModel('----').create('123').create('13', 'pairs');
    // Brokers 1 and 2 return as shards of one unit, which no new assignment may name together.
    for (const id of [1, 2])
      model
        .stop(id)
        .write([{ record: { kind: 'registerBroker', value: registration(id, { unit: 1 }) } }])
        .start(id)
        .sync();
    expect(model.stop(3).wait().held()).toBe('the move breaks a rule of reassignments');
    expect(model.settle().split(' ').sort()).toEqual(['123', '14']);
  });

  test('a stored mark keeps its meaning', () => {
    const replica = { brokerId: 1, directoryId: '', incarnationId: 'AbCdEfGhIauto-rzik0zjQ' };
    expect(moveMarkOf(replica)).toEqual({ reason: 'rebuild', replacedId: 2 ** 31 - 1 });
  });

  test('a last copy stays and holds up no other, and an eligible one stays until the new one is in sync', () => {
    const model = new RepairModel('---').set('min.insync.replicas', '2').create('3', 'single').create('13');
    expect(model.stop(3).wait().held()).toContain('the last copy');
    expect(model.partitions.map(({ elr }) => elr)).toEqual([[3], [3]]);
    expect(model.settle().split(' ').sort()).toEqual(['12', '3']);
    expect(model.step().problems.map(({ kind }) => kind)).toEqual(['repair-held']);
  });

  test('of 100,000 partitions a few begin, and those with the fewest copies first', () => {
    const model = new RepairModel('----').create('14 14');
    for (let topic = 0; topic < 20; topic++) model.create(Array(4_999).fill('124').join(' '), `topic-${topic}`);
    model.sizeOf = () => 0;
    model.set('cordoned.log.dirs', '*', 2).stop(4).wait().step();
    const moving = model.partitions.filter(isReassigning);
    expect([model.partitions.length, moving.length]).toEqual([99_982, 200]);
    expect(moving.filter(({ isr }) => isr.length === 1)).toHaveLength(2);
    expect(model.step().batches).toEqual([]);
  }, 60_000);

  test.each([
    ['before it has caught up is replaced', false, '124'],
    ['after it has caught up keeps its replicas', true, '123'],
  ])('a broker that keeps crashing %s', (_, catchesUp, placement) => {
    const model = new RepairModel('----').create('123').wait().stop(3);
    for (let round = 0; round < 7; round++) {
      model.wait(290_000).start(3).wait(10_000);
      if (catchesUp) model.sync();
      model.stop(3);
    }
    expect(model.settle()).toBe(placement);
  });

  test('two replicas are on unregistered brokers, and one broker is spare: it gets a copy', () => {
    const model = unregister(new RepairModel('----').create('123'), 2, 3).wait();
    expect(model.held()).toBe('no other broker can take them');
    expect(first(model.sync()).isr).toEqual([1, 4]);
  });

  test('a lost directory is rebuilt, and gets nothing back until it is replaced', () => {
    const model = new RepairModel('---').create('13 23').wait();
    const faults = new Map([[topicPartitionKey(first(model).topicId, 0), 'offline' as const]]);
    model.write(partitionChanges(partitionsWithoutReplicas(model.image, 3, faults, electable(model.image))));
    model.impairedIds.add(3);
    expect(model.settle()).toBe('13 23');
    expect(model.wait().settle()).toBe('12 23');
    model.impairedIds.clear();
    expect(model.settle()).toBe('13 23');
  });

  test('with a sick link beyond the delay, only the replicas that are out of sync are rebuilt', () => {
    const model = new RepairModel('---').create('13').stop(3).start(3).create('23', 'synced').wait();
    const demotion = { part: 'link', evidence: '', peerIds: [1], sinceMs: 0, delayMs: 2_000 } as const;
    model.write(setDemotion(model.image, 3, demotion));
    expect(model.step().batches).toEqual([]);
    model.wait().step();
    expect(model.placement.split(' ').sort()).toEqual(['12', '23']);
  });

  test('the broker returns during the move: it keeps its replica', () => {
    const model = new RepairModel('---').create('13').stop(3).wait();
    model.step();
    expect(model.start(3).sync(3).step().batches).toMatchObject([{ cause: expect.stringContaining('in sync again') }]);
    expect(model.settle()).toBe('13');
  });

  test.each<[string, (model: RepairModel, id: number) => unknown]>([
    ['dies', (model, id) => model.stop(id).wait(60_000)],
    ['fills', (model, id) => model.otherBytes.set(id, 90)],
    ['is cordoned', (model, id) => model.set('cordoned.log.dirs', '*', id)],
  ])('the target %s: another one takes over', (_, harm) => {
    const model = new RepairModel('------').create('123').stop(3).wait();
    model.step();
    const targetId = present(first(model).addingReplicas[0], 'a target');
    harm(model, targetId);
    model.step();
    expect(model.settle()).toMatch(new RegExp(`^12[^3${targetId}]$`));
  });

  test('a second replica is lost during the move: both are rebuilt', () => {
    const model = new RepairModel('------').create('123').stop(3).wait();
    model.step();
    expect(model.stop(2).wait().settle()).toMatch(/^1[456]{2}$/);
  });

  test('one of two targets dies: the copy on the other stays', () => {
    const model = new RepairModel('---------').create('123').stop(2, 3).wait();
    model.step();
    const [doneId = 0, deadId = 0] = first(model).addingReplicas;
    model.sync(doneId).stop(deadId).wait().step();
    expect(first(model).isr).toEqual([1, doneId]);
    expect(model.settle()).toMatch(new RegExp(`^1${doneId}[^23${deadId}]$`));
  });

  test('the move and the throttle of a client stay', () => {
    const model = new RepairModel('----').create('12 14').set('reassignment.throttled.rate', '7');
    expect(reassign(model, [1, 4]).stop(4).wait().held()).toContain('a client has started');
    expect(model.placement).toMatch(/^14 1[23]$/);
    expect(clusterConfigValue(model.image, 'reassignment.throttled.rate')).toBe('7');
  });

  test('brokers that are cordoned, demoted, about to stop, or in the unit of a replica take nothing', () => {
    const model = new RepairModel('------', (id) => (id === 1 || id === 6 ? { unit: 1 } : {})).create('12');
    const value = { nodeId: 5, brokerEpoch: model.image.brokers.get(5)?.brokerEpoch ?? 0, controllerStartedMs: -1 };
    model.set('cordoned.log.dirs', '*', 3).write([{ record: { kind: 'stopReservation', value } }]);
    model.image = demote(model.image, 4);
    expect(model.stop(2).wait().held()).toBe('no other broker can take them');
    expect(model.write([{ record: { kind: 'removeStopReservation', value } }]).settle()).toBe('15');
  });

  test('a tiered topic goes only to a broker with its bucket', () => {
    const objectStore = { location: 's3://moldau', secretIds: [] };
    const model = new RepairModel('----', (id) => (id === 3 ? {} : { objectStore })).create('12 12');
    model.write([{ record: { kind: 'tier', value: { topicId: first(model).topicId, tierId: 'tier' } } }]);
    expect(model.stop(2).wait().settle()).toBe('14 14');
  });
});

describe('number of replicas', () => {
  function short(racks: string, placement: string, factor = 3): RepairModel {
    const model = new RepairModel(racks).create(placement);
    model.factors.set('prices', factor);
    return model;
  }

  test.each([
    ['--', '1', 3, /^12$/],
    ['aabc', '1', 3, /^1(34|43)$/],
    ['----', '1', 1, /^1$/],
    ['----', '1234', 3, /^1234$/],
  ])('racks %s, replicas %s and a factor of %i end as %s', (racks, placement, factor, expected) => {
    const model = short(racks, placement, factor);
    expect([model.settle(), model.step().problems]).toEqual([expect.stringMatching(expected), []]);
  });

  test('shards of one unit, and brokers that are cordoned or down, do not raise it', () => {
    const model = new RepairModel('-----', (id) => (id < 3 ? { unit: 1 } : {})).create('1');
    model.factors.set('prices', 3);
    model.set('cordoned.log.dirs', '*', 3).stop(4);
    expect([model.settle(), model.held()]).toEqual(['15', '']);
  });

  test('it waits for a pause and for the present replicas', () => {
    const model = short('---', '12').stop(2).set('auto.repair.paused.until.ms', '1000');
    expect([model.wait(1_000).settle(), model.start(2).settle()]).toEqual(['12', '123']);
    expect(short('---', '1').set('auto.repair.paused.until.ms', '1000').settle()).toBe('1');
  });

  test('a new replica whose broker dies is made on another one', () => {
    const model = short('----', '12');
    model.step();
    const targetId = present(first(model).addingReplicas[0], 'a target');
    expect(model.stop(targetId).wait(60_000).settle()).toBe(`12${7 - targetId}`);
  });
});

const SAMPLE = new URL('samples/level-19-reassigning.snapshot', import.meta.url);

test('order: a cancelled reassignment returns to it, also after a change of target and a snapshot', () => {
  const model = reassign(reassign(new RepairModel('-----').create('123'), [3, 4, 1]), [5, 3, 2]);
  model.image = decodeSnapshot(encodeSnapshot(model.image));
  expect([reassign(model).placement, first(model).originOrder]).toEqual(['123', undefined]);
});

test('order: a snapshot of that state, stored at level 19, has it', () => {
  const model = new RepairModel('-----').create('123');
  model.image = decodeSnapshot(readFileSync(SAMPLE));
  expect(reassign(model).placement).toBe('123');
});

describe('brakes', () => {
  test.each([
    ['aabbcc', '135', [5, 6], 'all brokers of a zone'],
    ['aabc', '134', [4], 'the loss of a zone'],
    ['-----', '123', [3, 4], 'more than a third'],
    ['---', '123', [3], 'no other broker'],
  ])('racks %s, replicas %s, without %j: %s', (racks, placement, ids, cause) => {
    const model = new RepairModel(racks)
      .create(placement)
      .stop(...ids)
      .wait();
    expect(model.held()).toContain(cause);
    expect(model.placement).toBe(placement);
  });

  test('brokers that fail one after another count until they are unregistered', () => {
    const model = new RepairModel('-----').create('145');
    model.stop(5).wait().settle();
    expect(model.stop(4).wait().held()).toContain('more than a third');
    model.write(unregisterBroker(model.image, { brokerId: 5, onlyIfEmpty: true }).records);
    expect(model.settle()).toMatch(/^1(23|32)$/);
  });

  test('the brokers of a zone get time to return one by one', () => {
    const model = new RepairModel('aabbcc').create('136').stop(5, 6).wait().start(5);
    expect([model.settle(), model.wait().settle()]).toEqual(['136', '135']);
  });

  test('room that is unknown or short holds back only what does not fit, and copies in progress count', () => {
    const model = new RepairModel('---').create('13 13 13').stop(3).wait();
    model.sizeOf = ({ partition }) => (partition < 2 ? 20 : 5);
    model.silentIds.add(2);
    expect(model.held()).toContain('unknown');
    model.silentIds.clear();
    model.otherBytes.set(2, 50);
    for (const _ of [1, 2]) expect(model.held()).toContain('has room');
    expect(model.placement).toBe('12 13 12');
  });

  test('no replica is rebuilt in fewer zones than min.insync.zones', () => {
    const model = new RepairModel('aabb').create('13', 'prices', { 'min.insync.zones': '2' });
    expect(unregister(model, 3).set('cordoned.log.dirs', '*', 4).wait().held()).toContain('min.insync.zones');
    expect(model.set('cordoned.log.dirs', '', 4).settle()).toBe('14');
  });

  test('a topic that keeps its zones is not spread, and is rebuilt and relieved only within them', () => {
    const model = new RepairModel('aaabbb').create('12', 'prices', { 'auto.repair.keep.zones': 'true' }).wait();
    expect(model.step()).toMatchObject({ batches: [], problems: [] });
    expect(model.stop(2).wait().settle()).toBe('13');
    model.otherBytes.set(1, 90);
    expect([model.held(), model.placement]).toEqual([expect.stringContaining('auto.repair.keep.zones'), '13']);
  });

  test('a restore, a pause and the switch each stop it', () => {
    const wounded = () => new RepairModel('---').create('13').stop(3).wait();
    const restoring = wounded();
    restoring.image = { ...restoring.image, isRestoring: true };
    expect(restoring.held()).toContain('a restore');
    expect(wounded().set('auto.repair.enable', 'false').settle()).toBe('13');
    const paused = wounded().set('auto.repair.paused.until.ms', `${2 * DELAY_MS}`);
    expect([paused.settle(), paused.wait().settle()]).toEqual(['13', '12']);
  });
});

describe('disks', () => {
  test('relief keeps the zones, moves only what is needed, and is not undone by the balancing', () => {
    const model = new RepairModel('aab').create('13 13 23 23').set('auto.replica.rebalance.enable', 'true').wait();
    model.sizeOf = () => 10;
    model.otherBytes.set(1, 68).set(3, 50);
    model.settle();
    expect([1, 2, 3].map((id) => model.usedBytes(id))).toEqual([78, 30, 90]);
    expect(model.step().balance).toMatchObject({ state: 'paused' });
  });

  test.each([
    ['---', [], 'no other broker'],
    ['abcc', [], 'no other broker'],
    ['---', [1], 'another disk of this broker has room'],
  ])('a full disk without a target is reported: racks %s, second disks %j', (racks, spareIds, cause) => {
    const model = new RepairModel(racks).create('123 123').set('auto.repair.disk.max.percent', '60').wait();
    model.sizeOf = () => 20;
    model.otherBytes.set(1, 30);
    for (const id of spareIds) model.spareDiskIds.add(id);
    expect(model.held()).toContain(cause);
  });

  test('brokers on one full disk move nothing, and report no repair', () => {
    const model = new RepairModel('---', () => ({ host: 'laptop' })).create('12 23 31').wait();
    for (const id of [1, 2, 3]) model.otherBytes.set(id, 90);
    expect(model.step()).toMatchObject({ batches: [], problems: [] });
  });
});

test('all steps together: random clusters come to rest, and no move overfills a disk', () => {
  for (let seed = 0; seed < 300; seed++) {
    const random = new SimRandom(seed);
    const below = (end: number): number => randomInteger(random, 0, end);
    const ids = Array.from({ length: 4 + below(5) }, (_, index) => index + 1);
    const model = new RepairModel(ids.map(() => 'abc'[below(1 + (seed % 3))]).join(''));
    const sizes = Array.from({ length: 12 }, () => below(9));
    const pick = (left: number[]): string => [1, 2, 3].flatMap(() => left.splice(below(left.length), 1)).join('');
    model.create(sizes.map(() => pick([...ids])).join(' ')).set('auto.replica.rebalance.enable', `${seed % 2 === 0}`);
    model.sizeOf = ({ partition }) => sizes[partition] ?? 0;
    for (const id of ids) model.otherBytes.set(id, below(101 - model.usedBytes(id)));
    const limits = new Map(ids.map((id) => [id, Math.max(80, model.usedBytes(id))]));
    for (const change of [() => model.stop(1), () => model.start(1)]) {
      const placement = change().wait().settle();
      expect(
        ids.filter((id) => model.usedBytes(id) > (limits.get(id) ?? 0)),
        `seed ${seed}`,
      ).toEqual([]);
      // Each step of the balancing looks at other partitions, and may find one more that fits.
      if (seed % 2 === 1) expect(model.wait().settle(), `seed ${seed}`).toBe(placement);
    }
  }
}, 60_000);
