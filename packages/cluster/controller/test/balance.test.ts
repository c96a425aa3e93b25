import { errorCodeFromNumber } from '@moldau/base';
import { type ClusterImage, isCordoned, repairConfig, topicByName } from '@moldau/metadata';
import { ConfigChange, NewTopic } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { fenceBroker, unfenceBroker, unregisterBroker } from '../src/managers/brokers.ts';
import { alterConfigs } from '../src/managers/configs.ts';
import { alterPartitionReassignments } from '../src/managers/reassignments.ts';
import { countPartitions } from '../src/managers/replication.ts';
import { createTopics } from '../src/managers/topics.ts';
import { Absences } from '../src/repair/absences.ts';
import { type ReplicaStep, replicaStep } from '../src/repair/replica-step.ts';
import { apply, cluster, context, demote, rejected } from './images.ts';

function alter(image: ClusterImage, name: string, value: string, brokerId?: number) {
  const of =
    brokerId === undefined
      ? ({ resourceType: 'cluster' } as const)
      : ({ resourceType: 'broker', resourceName: `${brokerId}` } as const);
  const changes = [ConfigChange.create({ ...of, name, value })];
  const { records, respond } = alterConfigs(image, { changes, resources: [], validateOnly: false }, context());
  return { after: apply(image, records), message: respond(1).outcomes[0]?.message };
}

function create(image: ClusterImage, topic: Partial<NewTopic>) {
  const { records, respond } = createTopics(
    image,
    { topics: [NewTopic.create({ name: 'new', ...topic })], validateOnly: false },
    context(),
  );
  return { after: apply(image, records), message: respond(1).topics[0]?.outcome?.message };
}

/** Four brokers, and 40 partitions on the first two. */
function uneven(): ClusterImage {
  const image = apply(cluster(4), []);
  const assignments = Array.from({ length: 40 }, (_, partition) => ({ partition, brokerIds: [1, 2] }));
  return create(image, { name: 'prices', assignments }).after;
}

const automatic = (): ClusterImage => alter(uneven(), 'auto.replica.rebalance.enable', 'true').after;
const cordon = (image: ClusterImage, id: number): ClusterImage => alter(image, 'cordoned.log.dirs', '*', id).after;
const fence = (image: ClusterImage, id: number): ClusterImage => apply(image, fenceBroker(image, id));

function step(image: ClusterImage): ReplicaStep {
  const heard = {
    times: new Absences({ nowMs: () => 0, wallMs: () => 0 }),
    factors: new Map(),
    usedPercents: new Map(),
    fullSinceMs: new Map(),
    reports: new Map(),
    leftMs: new Map(),
  };
  return replicaStep({ image, config: repairConfig(image), mode: 'off', wallMs: 0, ...heard }, context());
}

function started(image: ClusterImage): ClusterImage {
  return apply(
    image,
    step(image).batches.flatMap(({ records }) => records),
  );
}

describe('balance step', () => {
  test('it is off by default', () => {
    expect(step(uneven()).balance).toEqual({ state: 'off' });
  });

  test('it starts a few moves, and no more until they have ended', () => {
    const moving = started(automatic());
    expect(countPartitions(moving).reassigning).toBe(10);
    expect(step(moving).balance).toEqual({ state: 'waiting' });
  });

  test('it pauses while a broker is down, also an empty one, and until its replicas are in sync', () => {
    expect(step(fence(automatic(), 4)).balance).toEqual({
      state: 'paused',
      reason: 'broker 4 is not running',
    });
    const down = fence(automatic(), 2);
    const back = apply(down, unfenceBroker(down, 2));
    expect(step(back).balance).toEqual({ state: 'paused', reason: 'partitions are under-replicated' });
  });

  test('it pauses while a broker is demoted', () => {
    expect(step(demote(automatic(), 4)).balance).toEqual({ state: 'paused', reason: 'broker 4 is demoted' });
  });

  test('it leaves the throttle of a client alone', () => {
    const image = alter(automatic(), 'reassignment.throttled.rate', '7').after;
    expect(step(image)).toMatchObject({ balance: { state: 'waiting' }, batches: [] });
  });

  test('it moves nothing onto a cordoned broker', () => {
    const partitions = topicByName(started(cordon(automatic(), 3)), 'prices')?.partitions ?? [];
    expect(new Set(partitions.flatMap(({ addingReplicas }) => addingReplicas))).toEqual(new Set([4]));
  });
});

describe('cordon', () => {
  test('new topics avoid the broker, and cannot name it', () => {
    const image = cordon(uneven(), 3);
    const placed = topicByName(create(image, { partitions: 8, replicationFactor: 3 }).after, 'new')?.partitions ?? [];
    expect(new Set(placed.flatMap(({ isr }) => isr))).toEqual(new Set([1, 2, 4]));
    expect(create(image, { partitions: 1, replicationFactor: 4 }).message).toContain(
      'there are 3 that are not cordoned',
    );
    expect(create(image, { assignments: [{ partition: 0, brokerIds: [1, 3] }] }).message).toContain(
      '3, which is cordoned',
    );
  });

  test('a reassignment may keep a replica on the broker, but not add one', () => {
    const reassignments = [
      [1, 4],
      [1, 3],
    ].map((brokerIds, partition) => ({ topic: 'prices', partition, replicas: { brokerIds } }));
    const request = { reassignments, allowReplicationFactorChange: false };
    const [kept, added] = alterPartitionReassignments(cordon(cordon(uneven(), 1), 3), request, context()).respond(
      1,
    ).outcomes;
    expect([kept?.errorCode, errorCodeFromNumber(added?.errorCode ?? 0)]).toEqual([0, 'INVALID_REPLICA_ASSIGNMENT']);
  });

  test('it ends with the registration of the broker', () => {
    const image = fence(cordon(uneven(), 3), 3);
    const gone = apply(image, unregisterBroker(image, { brokerId: 3, onlyIfEmpty: true }).records);
    expect([isCordoned(image, 3), isCordoned(gone, 3)]).toEqual([true, false]);
  });

  test('a single directory leaves the broker open', () => {
    const image = uneven();
    expect(alter(image, 'cordoned.log.dirs', 'data', 3).message).toContain('absolute paths');
    const { after, message } = alter(image, 'cordoned.log.dirs', '/data', 3);
    expect([message, isCordoned(after, 3)]).toEqual(['', false]);
  });
});

test('unregister: with onlyIfEmpty a broker that has replicas stays', () => {
  const error = rejected(() => unregisterBroker(fence(uneven(), 2), { brokerId: 2, onlyIfEmpty: true }));
  expect(error.message).toContain('still has replicas');
});
