import { present, randomInteger } from '@moldau/base';
import { balanceReplicas, evenLoads, moveReplicas, zonesIn } from '@moldau/metadata';
import {
  AlterConfigsRequest,
  ConfigChange,
  CreatePartitionsRequest,
  GrowTopic,
  NewTopic,
  RepairReplicaRequest,
} from '@moldau/proto';
import { DRAINED_ZONES, PREFERRED_ZONES } from '@moldau/settings';
import { SimRandom } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';
import { zoneFindings } from '../../src/balance/zone-findings.ts';
import { beginShutdown, setDemotion } from '../../src/managers/brokers.ts';
import { alterConfigs } from '../../src/managers/configs.ts';
import { partitionChanges } from '../../src/managers/decision.ts';
import { prepareRepair } from '../../src/managers/repairs.ts';
import { balanceLeaders, countPartitions, electLeaders } from '../../src/managers/replication.ts';
import { createPartitions, createTopics } from '../../src/managers/topics.ts';
import { context, demote, rejected } from '../images.ts';
import { RepairModel } from '../repair/repair-model.ts';

const leaders = (model: RepairModel): string => model.partitions.map(({ leader }) => leader).join('');
const balanced = (model: RepairModel): string => leaders(model.write(partitionChanges(balanceLeaders(model.image))));
const findings = ({ image }: RepairModel, rack = 'z', unsteadyIds: number[] = []): string =>
  zoneFindings(image, { nodeId: 11, rack, unsteadyIds })
    .map(({ kind, summary, cause }) => `${kind}: ${summary}: ${cause}`)
    .join('\n');

function create(model: RepairModel, replicationFactor: number, zones: string): string | undefined {
  const topic = NewTopic.create({
    name: 'prices',
    partitions: 6,
    replicationFactor,
    configs: new Map([[PREFERRED_ZONES, zones]]),
  });
  const { records, respond } = createTopics(model.image, { topics: [topic], validateOnly: false }, context());
  model.write(records);
  return respond(0).topics[0]?.outcome?.message;
}

function alter({ image }: RepairModel, name: string, value: string): string | undefined {
  const changes = [ConfigChange.create({ resourceType: 'cluster', name, value })];
  return alterConfigs(image, AlterConfigsRequest.create({ changes }), context()).respond(0).outcomes[0]?.message;
}

describe('leader zones: elections', () => {
  const preferring = () => new RepairModel('abc').create('123 213', 'prices', { [PREFERRED_ZONES]: 'c,b' });

  test('failures and shutdowns follow the order, and so does the way back', () => {
    const model = preferring();
    expect([leaders(model), leaders(model.write(beginShutdown(model.image, 3)))]).toEqual(['33', '22']);
    expect(leaders(model.stop(2))).toBe('11');
    expect([balanced(model.start(2)), balanced(model.sync())]).toEqual(['11', '22']);
    expect(findings(model)).toContain('preferred zone c: no replica there is in sync');
  });

  test('a demoted broker gets no leader back until it is reinstated', () => {
    const model = preferring();
    model.image = demote(model.image, 3);
    expect([leaders(model), balanced(model), countPartitions(model.image).outranked]).toEqual(['22', '22', 2]);
    expect(findings(model)).toContain('leader-zone-unmet');
    expect([balanced(model.write(setDemotion(model.image, 3, undefined))), findings(model)]).toEqual(['33', '']);
  });

  test('a drain that waits for unsteady brokers says so', () => {
    const model = preferring().set(DRAINED_ZONES, 'c');
    expect(findings(model, 'z', [2])).toMatch(
      /^zone-still-leads.*is moving them\nleader-zone-unmet.*zone b.*gaps again$/,
    );
    expect(findings(model, 'c', [1, 2])).toMatch(/^zone-still-leads.*gaps again\n.*when the leaders have moved\n/);
  });

  test("a drain overrules the topic's preference, and health overrules the drain", () => {
    const model = preferring();
    expect(countPartitions(model.image)).toMatchObject({ notPreferred: 0, outranked: 0 });
    expect(countPartitions(model.set(DRAINED_ZONES, 'c').image)).toMatchObject({ notPreferred: 2, outranked: 2 });
    expect(findings(model)).toMatch(/^zone-still-leads.*is moving them$/);
    expect([balanced(model), findings(model)]).toEqual(['22', expect.stringMatching(/^zone-drained.*partition: $/)]);
    expect(findings(model, 'c')).toMatch(/^zone-still-leads.*the active controller 11.*$/);
    expect(findings(model, '')).toContain('has no broker.rack');
    expect(balanced(model.stop(1, 2))).toBe('33');
    expect(findings(model)).toContain('no replica in another zone is in sync');
  });

  test('the end of a drain brings back the same leaders', () => {
    const model = new RepairModel('abc').create('123 132 231');
    expect([balanced(model.set(DRAINED_ZONES, 'a')), balanced(model.set(DRAINED_ZONES, ''))]).toEqual(['232', '112']);
  });

  test('a requested election does not go to the first replica', () => {
    const model = preferring();
    const elect = () =>
      electLeaders(model.image, { partitions: [{ topic: 'prices', partition: 0 }], unclean: false }, context());
    expect(elect().respond(0).outcomes[0]?.message).toBe('Broker 3 is already the leader.');
    expect(leaders(model.set(DRAINED_ZONES, 'c').write(elect().records))).toBe('23');
  });

  test('a repair is refused from a replica that would lose the leadership meanwhile', () => {
    const model = preferring();
    const { topicId } = present(model.partitions[0], 'a partition');
    const from = (sourceId: number) =>
      prepareRepair(model.image, RepairReplicaRequest.create({ topicId, brokerId: 3, sourceId }));
    expect(rejected(() => from(1)).message).toContain('Broker 2 is in a better zone');
    expect(leaders(model.write(from(2).records))).toBe('23');
  });
});

describe('leader zones: configs', () => {
  test.each([
    [PREFERRED_ZONES, 'a,x', 'x, which no broker has. The zones are a, b'],
    [PREFERRED_ZONES, 'a,a', 'twice'],
    [DRAINED_ZONES, 'x', 'which no broker has'],
    [DRAINED_ZONES, 'a,b', 'no zone for the leaders'],
  ])('%s=%s is refused', (name, value, text) => {
    expect(alter(new RepairModel('ab'), name, value)).toContain(text);
  });

  test('a new topic is checked too', () => {
    const model = new RepairModel('ab');
    expect(create(model, 1, 'x')).toContain('which no broker has');
  });

  test('a stored zone without brokers is reported, and blocks no change', () => {
    const model = new RepairModel('ab').set(PREFERRED_ZONES, 'a,x').set(DRAINED_ZONES, 'y').create('12');
    expect(findings(model)).toMatch(/zone y, which no broker has.*\n.*zone x: no broker/);
    expect(alter(model, PREFERRED_ZONES, 'b,x')).toBe('');
  });
});

describe('leader zones: placement', () => {
  test('new and added partitions are in the preferred zones, even over the shards of a unit', () => {
    const model = new RepairModel('aabbcc', (id) => (id > 4 ? { unit: 5 } : {}));
    create(model, 2, 'c,a');
    const topics = [GrowTopic.create({ name: 'prices', partitions: 8 })];
    model.write(createPartitions(model.image, CreatePartitionsRequest.create({ topics }), context()).records);
    expect(model.placement).toMatch(/^([56][12] ?){8}$/);
    expect([...leaders(model)].sort().join('')).toBe('55556666');
  });

  test.each([
    [1, '2'],
    [2, '12'],
  ])('during a drain, %i replicas are placed on %s', (factor, ids) => {
    const model = new RepairModel('abc').set(DRAINED_ZONES, 'a');
    create(model, factor, 'a,b');
    expect([new Set(model.placement.split(' ')), leaders(model)]).toEqual([new Set([ids]), '222222']);
  });

  test('a missing replica is reported, and the automatic balancing brings it', () => {
    const model = new RepairModel('abc').create('12 21 12').set(PREFERRED_ZONES, 'c');
    expect(findings(model)).toContain('they have no replica there');
    model.set('auto.replica.rebalance.enable', 'true').settle();
    expect([balanced(model), findings(model)]).toEqual(['333', '']);
  });

  test('the repair rebuilds in the preferred zone, and gives nothing back from there', () => {
    const model = new RepairModel('abcd').create('12 12 12 12').set(PREFERRED_ZONES, 'd');
    expect(model.stop(2).wait().settle()).toBe('14 14 14 14');
    expect(model.start(2).wait().settle()).toBe('14 14 14 14');
  });

  test('a lower factor and the drain of a broker keep the preferred zone', () => {
    const brokers = [...new RepairModel('abcc').image.brokers.values()];
    const request = {
      brokers,
      targets: new Set([1, 2, 3, 4]),
      existing: [[4]],
      even: false,
      start: 0,
      preferredZones: [['c']],
    };
    expect(moveReplicas({ ...request, leaving: new Set(), partitions: [[1, 2, 3]], replicationFactor: 2 })).toEqual([
      [1, 3],
    ]);
    expect(moveReplicas({ ...request, leaving: new Set([3]), partitions: [[1, 3]] })).toEqual([[1, 4]]);
  });

  test('random plans put each leader in its first zone, spread no less, and are not undone', () => {
    for (let seed = 0; seed < 200; seed++) {
      const random = new SimRandom(seed);
      const some = <T>(all: readonly T[], count: number): T[] => {
        const rest = [...all];
        return Array.from({ length: count }).flatMap(() => rest.splice(randomInteger(random, 0, rest.length), 1));
      };
      const { image } = new RepairModel(`abc${some([...'aabbcd-'], seed % 6).join('')}`);
      const [brokers, ids, zoneOf] = [[...image.brokers.values()], [...image.brokers.keys()], zonesIn(image)];
      const topics = [1, 2, 3].map((factor) => Array.from({ length: 8 }, () => some(ids, factor)));
      const preferredZones = topics.map(() => some([...'abc'], randomInteger(random, 0, 4)));
      const request = { brokers, targets: new Set(ids), start: seed, preferredZones };
      const after = balanceReplicas({ ...request, topics }).map((all) => all.map((each) => each ?? []));
      expect(balanceReplicas({ ...request, topics: after }), `seed ${seed}`).toEqual(after);
      const partitions = after.flatMap((all, at) =>
        all.map((replicas) => {
          const load = { bytes: random.between(0, 1e10), bytesIn: 0, bytesOut: random.between(0, 1e8) };
          return { replicas, holders: replicas, load, preferredZones: preferredZones[at] ?? [] };
        }),
      );
      const targets = new Map(ids.map((id) => [id, { capacityBytes: 1, roomBytes: Infinity }]));
      for (const [at, replicas] of evenLoads({ brokers, targets, partitions }).placed.entries()) {
        const zones = replicas.map(zoneOf);
        expect([zones[0], new Set(zones).size], `seed ${seed}`).toEqual([
          partitions[at]?.preferredZones[0] ?? zones[0],
          zones.length,
        ]);
      }
    }
  });
});
