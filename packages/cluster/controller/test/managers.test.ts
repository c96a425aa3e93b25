import { errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import { type ClusterImage, configResourceKey, partitionOf, topicByName, topicConfig } from '@moldau/metadata';
import { AlteredResource, ConfigChange, type MetadataRecord, type NewTopic, type Outcome } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import {
  endLeaderWait,
  fenceBroker,
  registerBroker,
  unfenceBroker,
  unregisterBroker,
} from '../src/managers/brokers.ts';
import { alterConfigs } from '../src/managers/configs.ts';
import { checkInitialConfigs, foundCluster, updateFeatures } from '../src/managers/features.ts';
import { allocateProducerIds } from '../src/managers/producer-ids.ts';
import { alterPartition, balanceLeaders, electLeaders, reportReplicas } from '../src/managers/replication.ts';
import { createPartitions, createTopics, deleteTopics } from '../src/managers/topics.ts';
import type { VoterFeatures } from '../src/quorum-node.ts';
import { apply, cluster, context, registration, rejected, state } from './images.ts';

function newTopic(name: string, fields: Partial<NewTopic> = {}): NewTopic {
  return { name, partitions: 3, replicationFactor: 3, assignments: [], configs: new Map(), ...fields };
}

function withTopic(image: ClusterImage, name: string, assignments: readonly (readonly number[])[]): ClusterImage {
  const topic = newTopic(name, {
    partitions: -1,
    replicationFactor: -1,
    assignments: assignments.map((brokerIds, partition) => ({ partition, brokerIds })),
  });
  return apply(image, createTopics(image, { topics: [topic], validateOnly: false }, context()).records);
}

function codes(outcomes: readonly (Outcome | undefined)[]): string[] {
  return outcomes.map((outcome) =>
    outcome?.errorCode === NO_ERROR ? 'ok' : errorCodeFromNumber(outcome?.errorCode ?? -1),
  );
}

describe('create topics', () => {
  test('partitions are spread over brokers and in sync from the start, and all replicas have distinct ids', () => {
    const image = cluster();
    const decision = createTopics(
      image,
      { topics: [newTopic('prices', { configs: new Map([['retention.ms', '5']]) })], validateOnly: false },
      context(),
    );
    const after = apply(image, decision.records);
    const topic = topicByName(after, 'prices');
    expect(decision.respond(9)).toMatchObject({
      metadataOffset: 9,
      topics: [{ topicId: topic?.topicId, partitions: 3, replicationFactor: 3 }],
    });
    expect(topic?.topicId).toHaveLength(22);
    expect(topicConfig(after, 'prices').retentionMs).toBe(5);
    const incarnations = new Set<string>();
    for (const { replicas, isr, leader } of topic?.partitions ?? []) {
      expect(isr).toEqual(replicas.map(({ brokerId }) => brokerId));
      expect(leader).toBe(isr[0]);
      for (const { brokerId, directoryId, incarnationId } of replicas) {
        expect(directoryId).toBe(`directory-${brokerId}`);
        incarnations.add(incarnationId);
      }
    }
    expect(incarnations.size).toBe(9);
  });

  test.each([
    [{ name: '' }, 'INVALID_TOPIC_EXCEPTION', /empty/],
    [{ name: 'taken' }, 'TOPIC_ALREADY_EXISTS', /already exists/],
    [{ name: 'ta_ken' }, 'INVALID_TOPIC_EXCEPTION', /only in "\." and "_"/],
    [{ partitions: -2 }, 'INVALID_PARTITIONS', /at least 1/],
    [{ partitions: 5_001 }, 'POLICY_VIOLATION', /at most 5000/],
    [{ replicationFactor: 17 }, 'INVALID_REPLICATION_FACTOR', /at most 16/],
    [{ replicationFactor: 4 }, 'INVALID_REPLICATION_FACTOR', /there are 3\. Start more brokers/],
    [{ replicationFactor: -5 }, 'INVALID_REPLICATION_FACTOR', /at least 1/],
    [{ configs: new Map([['retention.ms', 'x']]) }, 'INVALID_CONFIG', /whole number/],
    [{ assignments: [{ partition: 0, brokerIds: [1] }] }, 'INVALID_REQUEST', /one of the two/],
    [
      { partitions: -1, replicationFactor: -1, assignments: [{ partition: 0, brokerIds: [9] }] },
      'INVALID_REPLICA_ASSIGNMENT',
      /not registered/,
    ],
  ] as const)('%o is rejected, and the other topics of the request are created', (fields, code, message) => {
    const image = withTopic(withTopic(cluster(), 'taken', [[1]]), 'ta.ken', [[1]]);
    const topics = [newTopic('new', fields), newTopic('fine')];
    const decision = createTopics(image, { topics, validateOnly: false }, context());
    const response = decision.respond(1);
    expect(codes(response.topics.map(({ outcome }) => outcome))).toEqual([code, 'ok']);
    expect(response.topics[0]?.outcome?.message).toMatch(message);
    expect(topicByName(apply(image, decision.records), 'fine')).toBeDefined();
  });

  test('the limit of partitions  that a test sets holds', () => {
    const topics = [newTopic('fits'), newTopic('beyond')];
    const decision = createTopics(cluster(), { topics, validateOnly: false }, { ...context(), partitionsMax: 5 });
    const outcomes = decision.respond(1).topics.map(({ outcome }) => outcome);
    expect(codes(outcomes)).toEqual(['ok', 'POLICY_VIOLATION']);
    expect(outcomes[1]?.message).toBe('The cluster has 3 partitions; the maximum is 5. Delete topics first.');
  });

  test('names that collide within one request are rejected', () => {
    const topics = ['a', 'b.c', 'b_c', 'a.d'].map((name) => newTopic(name));
    const decision = createTopics(cluster(), { topics, validateOnly: false }, context());
    const outcomes = decision.respond(1).topics.map(({ outcome }) => outcome);
    expect(codes(outcomes)).toEqual(['ok', 'ok', 'INVALID_TOPIC_EXCEPTION', 'ok']);
  });

  test('a topic named twice in one request is created once', () => {
    const decision = createTopics(
      cluster(),
      { topics: [newTopic('twice'), newTopic('twice')], validateOnly: false },
      context(),
    );
    expect(codes(decision.respond(1).topics.map(({ outcome }) => outcome))).toEqual(['ok', 'INVALID_REQUEST']);
  });

  test('missing fields take the defaults of the cluster, and a validation creates nothing', () => {
    const base = cluster();
    const image = apply(
      base,
      alterConfigs(
        base,
        {
          changes: [
            ConfigChange.create({ resourceType: 'cluster', resourceName: '', name: 'num.partitions', value: '4' }),
          ],
          resources: [],
          validateOnly: false,
        },
        context(),
      ).records,
    );
    const decision = createTopics(
      image,
      { topics: [newTopic('defaults', { partitions: -1, replicationFactor: -1 })], validateOnly: true },
      context(),
    );
    expect(decision.respond(1).topics[0]).toMatchObject({ partitions: 4, replicationFactor: 3 });
    expect(decision.records).toEqual([]);
  });

  test('fenced brokers get no replicas', () => {
    const base = cluster();
    const image = apply(base, [state(base, 2, true)]);
    const after = apply(
      image,
      createTopics(image, { topics: [newTopic('prices', { replicationFactor: 2 })], validateOnly: false }, context())
        .records,
    );
    for (const { replicas } of topicByName(after, 'prices')?.partitions ?? [])
      expect(replicas.map(({ brokerId }) => brokerId)).not.toContain(2);
  });

  test('a fenced broker in a given assignment is outside the ISR', () => {
    const base = cluster();
    const after = withTopic(apply(base, [state(base, 1, true)]), 'prices', [[1, 2, 3]]);
    expect(topicByName(after, 'prices')?.partitions[0]).toMatchObject({ isr: [2, 3], leader: 2 });
  });
});

describe('change topics', () => {
  test('partitions can be added, never removed', () => {
    const image = withTopic(cluster(), 'prices', [
      [1, 2],
      [2, 3],
    ]);
    const grow = (fields: {
      name?: string;
      partitions?: number;
      assignments?: { partition: number; brokerIds: number[] }[];
    }) => {
      const decision = createPartitions(
        image,
        { topics: [{ name: 'prices', partitions: 4, assignments: [], ...fields }], validateOnly: false },
        context(),
      );
      return { ...decision, outcome: codes(decision.respond(1).outcomes)[0] };
    };
    const grown = grow({});
    expect(grown.outcome).toBe('ok');
    const partitions = topicByName(apply(image, grown.records), 'prices')?.partitions ?? [];
    expect(partitions.map(({ replicas }) => replicas.length)).toEqual([2, 2, 2, 2]);
    expect(new Set(partitions.map(({ leader }) => leader)).size).toBe(3);
    expect(grow({ partitions: 2 }).outcome).toBe('INVALID_PARTITIONS');
    expect(grow({ partitions: 20_000 }).outcome).toBe('POLICY_VIOLATION');
    expect(grow({ name: 'nothing' }).outcome).toBe('UNKNOWN_TOPIC_OR_PARTITION');
    expect(grow({ partitions: 3, assignments: [{ partition: 2, brokerIds: [3, 1] }] }).outcome).toBe('ok');
    expect(grow({ partitions: 4, assignments: [{ partition: 2, brokerIds: [3, 1] }] }).outcome).toBe(
      'INVALID_REPLICA_ASSIGNMENT',
    );
    expect(grow({ partitions: 3, assignments: [{ partition: 2, brokerIds: [3] }] }).outcome).toBe(
      'INVALID_REPLICA_ASSIGNMENT',
    );
  });

  test('a topic is deleted by name', () => {
    const image = withTopic(cluster(), 'prices', [[1]]);
    const decision = deleteTopics(image, { names: ['prices', 'nothing', 'prices'], topicIds: [] });
    expect(codes(decision.respond(1).outcomes)).toEqual(['ok', 'UNKNOWN_TOPIC_OR_PARTITION', 'ok']);
    expect(apply(image, decision.records).topics.size).toBe(0);
  });

  test('a topic is deleted by id, and the response has its name and id', () => {
    const image = withTopic(withTopic(cluster(), 'prices', [[1]]), 'orders', [[1]]);
    const topicId = topicByName(image, 'prices')?.topicId ?? '';
    const decision = deleteTopics(image, { names: ['orders', 'nothing'], topicIds: [topicId, 'unknown'] });
    const { outcomes, topics } = decision.respond(1);
    expect(codes(outcomes)).toEqual(['ok', 'UNKNOWN_TOPIC_OR_PARTITION', 'ok', 'UNKNOWN_TOPIC_ID']);
    expect(topics).toEqual([
      { name: 'orders', topicId: topicByName(image, 'orders')?.topicId },
      { name: 'nothing', topicId: '' },
      { name: 'prices', topicId },
      { name: '', topicId: 'unknown' },
    ]);
    expect(apply(image, decision.records).topics.size).toBe(0);
  });

  test.each(['__consumer_offsets', '__transaction_state'])('the internal topic %s is not deleted', (name) => {
    const image = withTopic(cluster(), name, [[1]]);
    const decision = deleteTopics(image, { names: [name], topicIds: [topicByName(image, name)?.topicId ?? ''] });
    expect(codes(decision.respond(1).outcomes)).toEqual(['INVALID_TOPIC_EXCEPTION', 'INVALID_TOPIC_EXCEPTION']);
    expect(decision.records).toEqual([]);
  });
});

describe('broker registration', () => {
  const request = (fields: Parameters<typeof registration>[1] = {}, clusterId = '', id = 1) => ({
    clusterId,
    registration: registration(id, fields),
    damaged: [],
    history: undefined,
  });

  test.each([
    ['another cluster', request({}, 'other'), 'INCONSISTENT_CLUSTER_ID', /Point it at its own controllers/],
    [
      'no registration',
      { clusterId: '', registration: undefined, damaged: [], history: undefined },
      'INVALID_REQUEST',
      /missing/,
    ],
    ['a negative id', request({ brokerId: -1 }), 'INVALID_REQUEST', /negative/],
    ['an address without a port', request({ grpcAddress: 'host' }), 'INVALID_REQUEST', /host:port/],
    ['a Kafka address beyond the last port', request({ kafkaAddress: 'host:65536' }), 'INVALID_REQUEST', /host:port/],
    ['no address', request({ grpcAddress: '' }), 'INVALID_REQUEST', /address/],
    ['no directory', request({ directories: [] }), 'INVALID_REQUEST', /data directories/],
    [
      'too many listeners',
      request({ kafkaListeners: Array.from({ length: 65 }, (_, index) => ({ name: `L${index}`, address: 'a:1' })) }),
      'INVALID_REQUEST',
      /at most 64 listeners/,
    ],
    ['a label that is too long', request({ rack: 'x'.repeat(300) }), 'INVALID_REQUEST', /longer than 255/],
    [
      'an unsupported feature level',
      request({ features: [{ name: 'metadata.version', minLevel: 19, maxLevel: 19 }] }),
      'UNSUPPORTED_VERSION',
      /Run a version that does/,
    ],
    [
      'a second process with another disk',
      request({ incarnationId: 'double', directories: [{ directoryId: 'other', verdict: 'new' }] }),
      'DUPLICATE_BROKER_REGISTRATION',
      /another node\.id/,
    ],
  ] as const)('rejected: %s', (_story, sent, code, message) => {
    const error = rejected(() => registerBroker(cluster(), sent));
    expect(error.code).toBe(code);
    expect(error.message).toMatch(message);
  });

  test('the registration keeps its Kafka listeners', () => {
    const kafkaListeners = [{ name: 'INTERNAL', address: 'a:9092' }];
    const sent = request({ kafkaListeners }, '', 9);
    const [first] = registerBroker(cluster(), sent).records;
    expect(first?.record).toMatchObject({ kind: 'registerBroker', value: { kafkaListeners } });
  });

  test('another disk is accepted once the old run is fenced', () => {
    const base = cluster();
    const image = apply(base, [state(base, 1, true)]);
    const decision = registerBroker(
      image,
      request({ incarnationId: 'next', directories: [{ directoryId: 'other', verdict: 'new' }] }),
    );
    expect(decision.respond(77).brokerEpoch).toBe(77);
  });

  test('a replica that recovery found damaged leaves ISR and ELR in the same batch', () => {
    const image = withTopic(withTopic(cluster(), 'one', [[1, 2]]), 'two', [[1, 2]]);
    const [one, two] = ['one', 'two'].map((name) => topicByName(image, name)?.topicId ?? '');
    const sent = {
      ...request({ incarnationId: 'next' }),
      damaged: [{ topicId: one ?? '', partition: 0, fault: 'damaged' as const }],
    };
    const after = apply(image, registerBroker(image, sent).records);
    expect(partitionOf(after, one ?? '', 0)).toMatchObject({ isr: [2], elr: [], leader: 2 });
    expect(partitionOf(after, two ?? '', 0)).toMatchObject({ isr: [2], elr: [1], leader: 2, leaderEpoch: 1 });
  });

  test('a replica in a damaged directory does not stay eligible', () => {
    const image = withTopic(cluster(), 'one', [[1, 2]]);
    const sent = request({ incarnationId: 'next', directories: [{ directoryId: 'directory-1', verdict: 'damaged' }] });
    const after = apply(image, registerBroker(image, sent).records);
    expect(topicByName(after, 'one')?.partitions[0]?.elr).toEqual([]);
  });
});

describe('broker state', () => {
  test('fencing and unfencing change the broker and its partitions in one batch', () => {
    const image = withTopic(cluster(), 'prices', [
      [1, 2],
      [2, 1],
    ]);
    const fenced = apply(image, fenceBroker(image, 1));
    expect(topicByName(fenced, 'prices')?.partitions.map(({ leader, isr, elr }) => [leader, isr, elr])).toEqual([
      [2, [2], [1]],
      [2, [2], [1]],
    ]);
    const bothFenced = apply(fenced, fenceBroker(fenced, 2));
    expect(topicByName(bothFenced, 'prices')?.partitions.map(({ leader }) => leader)).toEqual([-1, -1]);
    const last = apply(bothFenced, unfenceBroker(bothFenced, 2));
    expect(topicByName(last, 'prices')?.partitions.map(({ leader }) => leader)).toEqual([2, 2]);
    // Broker 2 registered with clean directories, so only the watch knows that it is not starting.
    const waiting = apply(bothFenced, unfenceBroker(bothFenced, 1));
    const back = apply(waiting, endLeaderWait(waiting, 2));
    expect(topicByName(back, 'prices')?.partitions.map(({ leader, isr, elr }) => [leader, isr, elr])).toEqual([
      [1, [1], [2]],
      [1, [1], [2]],
    ]);
  });

  test('a fenced member of the ELR is not elected', () => {
    const base = withTopic(cluster(), 'prices', [[1, 2]]);
    const image = apply(base, fenceBroker(base, 2));
    expect(topicByName(apply(image, fenceBroker(image, 1)), 'prices')?.partitions[0]?.leader).toBe(-1);
  });

  test('a fenced broker can be unregistered, and leaves all ISRs and ELRs', () => {
    const image = withTopic(cluster(), 'prices', [[1]]);
    expect(rejected(() => unregisterBroker(image, { brokerId: 1, onlyIfEmpty: false })).message).toMatch(
      /Stop it first/,
    );
    expect(rejected(() => unregisterBroker(image, { brokerId: 9, onlyIfEmpty: false })).code).toBe(
      'BROKER_ID_NOT_REGISTERED',
    );
    const fenced = apply(image, fenceBroker(image, 1));
    const gone = apply(fenced, unregisterBroker(fenced, { brokerId: 1, onlyIfEmpty: false }).records);
    expect(gone.brokers.has(1)).toBe(false);
    expect(topicByName(gone, 'prices')?.partitions[0]).toMatchObject({ isr: [], elr: [] });
  });
});

describe('ISR change', () => {
  const image = withTopic(cluster(), 'prices', [
    [1, 2, 3],
    [1, 2, 3],
  ]);
  const topicId = topicByName(image, 'prices')?.topicId ?? '';
  const epochOf = (brokerId: number) => image.brokers.get(brokerId)?.brokerEpoch ?? -1;
  const item = (ids: readonly number[], fields: object = {}) => ({
    topicId,
    partition: 0,
    leaderEpoch: 0,
    partitionEpoch: 0,
    isr: ids.map((brokerId) => ({ brokerId, brokerEpoch: epochOf(brokerId) })),
    ...fields,
  });

  test('several partitions in one request are judged separately', () => {
    const partitions = [item([1, 2]), item([1], { partition: 1, leaderEpoch: 9 }), item([1, 3])];
    const decision = alterPartition(image, { brokerId: 1, brokerEpoch: epochOf(1), partitions }, () => true);
    expect(
      decision
        .respond(5)
        .partitions.map(({ errorCode, isr }) => [errorCode === 0 ? 'ok' : errorCodeFromNumber(errorCode), isr]),
    ).toEqual([
      ['ok', [1, 2]],
      ['NOT_CONTROLLER', []],
      ['INVALID_REQUEST', []],
    ]);
    expect(decision.records).toHaveLength(1);
  });

  test('an unchanged ISR writes nothing', () => {
    const decision = alterPartition(
      image,
      { brokerId: 1, brokerEpoch: epochOf(1), partitions: [item([1, 2, 3])] },
      () => true,
    );
    expect(decision.records).toEqual([]);
    expect(decision.respond(5).partitions).toEqual([{ errorCode: 0, partitionEpoch: 0, isr: [1, 2, 3] }]);
  });

  test('a request with an earlier broker epoch is rejected', () => {
    expect(
      rejected(() => alterPartition(image, { brokerId: 1, brokerEpoch: 0, partitions: [] }, () => true)).code,
    ).toBe('STALE_BROKER_EPOCH');
    expect(
      rejected(() => alterPartition(image, { brokerId: 9, brokerEpoch: 0, partitions: [] }, () => true)).code,
    ).toBe('BROKER_ID_NOT_REGISTERED');
  });

  test('a member from an earlier run is rejected', () => {
    const shrunk = apply(
      image,
      alterPartition(image, { brokerId: 1, brokerEpoch: epochOf(1), partitions: [item([1, 2])] }, () => true).records,
    );
    const partitions = [
      {
        ...item([1, 2, 3], { partitionEpoch: 1 }),
        isr: [1, 2, 3].map((brokerId) => ({ brokerId, brokerEpoch: brokerId === 3 ? 0 : epochOf(brokerId) })),
      },
    ];
    const decision = alterPartition(shrunk, { brokerId: 1, brokerEpoch: epochOf(1), partitions }, () => true);
    expect(decision.respond(1).partitions[0]?.errorCode).toBe(107);
  });
});

test('replica report: a damaged replica leaves the ISR, and a leader loses leadership by its own report', () => {
  const image = withTopic(cluster(), 'prices', [[1, 2, 3]]);
  const topicId = topicByName(image, 'prices')?.topicId ?? '';
  const sent = {
    brokerId: 1,
    brokerEpoch: image.brokers.get(1)?.brokerEpoch ?? -1,
    replicas: [{ topicId, partition: 0, fault: 'damaged' as const }],
  };
  const after = apply(image, reportReplicas(image, sent).records);
  expect(partitionOf(after, topicId, 0)).toMatchObject({ isr: [2, 3], leader: 2, leaderEpoch: 1 });
  expect(rejected(() => reportReplicas(image, { ...sent, brokerEpoch: 0 })).code).toBe('STALE_BROKER_EPOCH');
});

describe('leader election', () => {
  const base = withTopic(withTopic(cluster(), 'prices', [[1, 2]]), 'single', [[3]]);
  const elect = (image: ClusterImage, names: readonly (readonly [string, number])[], unclean = false) => {
    const decision = electLeaders(
      image,
      {
        partitions: names.map(([topic, partition]) => ({ topic, partition })),
        unclean,
      },
      context(),
    );
    return { outcomes: codes(decision.respond(1).outcomes), after: apply(image, decision.records) };
  };
  const allFenced = [1, 2, 3].reduce((image, id) => apply(image, fenceBroker(image, id)), base);

  test('the preferred leader is elected when it is in the ISR', () => {
    expect(
      elect(base, [
        ['prices', 0],
        ['prices', 7],
      ]).outcomes,
    ).toEqual(['ELECTION_NOT_NEEDED', 'UNKNOWN_TOPIC_OR_PARTITION']);
    const fenced = apply(base, fenceBroker(base, 1));
    expect(elect(fenced, [['prices', 0]]).outcomes).toEqual(['PREFERRED_LEADER_NOT_AVAILABLE']);
    const returned = apply(fenced, unfenceBroker(fenced, 1));
    const caughtUp = apply(returned, [
      {
        record: {
          kind: 'partitionChange',
          value: {
            topicId: topicByName(base, 'prices')?.topicId ?? '',
            partition: 0,
            isr: { brokerIds: [2, 1] },
            elr: { brokerIds: [] },
            leader: undefined,
            replicas: undefined,
            bumpLeaderEpoch: false,
            isRecoveringFromBucket: undefined,
            tailRemoval: undefined,
            failoverEpoch: undefined,
            originOrder: undefined,
            moved: undefined,
            addingReplicas: undefined,
            removingReplicas: undefined,
          },
        },
      },
    ]);
    expect(balanceLeaders(caughtUp)).toHaveLength(1);
    const elected = elect(caughtUp, [['prices', 0]]);
    expect(elected.outcomes).toEqual(['ok']);
    expect(topicByName(elected.after, 'prices')?.partitions[0]).toMatchObject({ leader: 1, isr: [2, 1] });
    expect(balanceLeaders(elected.after)).toEqual([]);
  });

  test('an unclean election needs a named partition, no leader, and an active replica', () => {
    expect(elect(base, [], true).outcomes).toEqual(['INVALID_REQUEST']);
    expect(elect(base, [['prices', 0]], true).outcomes).toEqual(['ELECTION_NOT_NEEDED']);
    expect(elect(allFenced, [['prices', 0]], true).outcomes).toEqual(['ELIGIBLE_LEADERS_NOT_AVAILABLE']);
    const lost = apply(
      base,
      registerBroker(base, {
        clusterId: '',
        registration: registration(3, {
          incarnationId: 'next',
          directories: [{ directoryId: 'directory-3', verdict: 'new' }],
        }),
        damaged: [],
        history: undefined,
      }).records,
    );
    const back = apply(lost, unfenceBroker(lost, 3));
    expect(topicByName(back, 'single')?.partitions[0]).toMatchObject({ isr: [], elr: [], leader: -1 });
    const elected = elect(back, [['single', 0]], true);
    expect(elected.outcomes).toEqual(['ok']);
    expect(topicByName(elected.after, 'single')?.partitions[0]).toMatchObject({ isr: [3], leader: 3 });
  });
});

describe('configs', () => {
  const image = withTopic(cluster(), 'prices', [[1, 2]]);
  const change = (
    resourceType: ConfigChange['resourceType'],
    resourceName: string,
    name: string,
    value: string | undefined,
    listChange: ConfigChange['listChange'] = 'unspecified',
  ): ConfigChange => ({ resourceType, resourceName, name, value, listChange });
  const alter = (
    resourceType: 'topic' | 'broker' | 'cluster' | 'founding',
    resourceName: string,
    values: Record<string, string | undefined>,
  ) =>
    alterConfigs(
      image,
      {
        changes: Object.entries(values).map(([name, value]) => change(resourceType, resourceName, name, value)),
        resources: [],
        validateOnly: false,
      },
      context(),
    );

  test.each([
    ['topic', 'nothing', { 'retention.ms': '1' }, ['UNKNOWN_TOPIC_OR_PARTITION']],
    ['topic', 'prices', { 'retention.ms': '1', 'segment.ms': 'x' }, ['INVALID_CONFIG', 'INVALID_CONFIG']],
    ['topic', 'prices', { 'retention.ms': '1', 'segment.ms': '2' }, ['ok', 'ok']],
    ['broker', 'one', { 'replica.lag.time.max.ms': '1000' }, ['INVALID_REQUEST']],
    ['broker', '9', { 'replica.lag.time.max.ms': '1000' }, ['BROKER_ID_NOT_REGISTERED']],
    ['broker', '1', { 'replica.lag.time.max.ms': '1000' }, ['ok']],
    ['cluster', 'name', { 'num.partitions': '1' }, ['INVALID_REQUEST']],
    ['founding', '', { 'num.partitions': '1' }, ['INVALID_REQUEST']],
  ] as const)('alter %s "%s": %o', (type, name, values, expected) => {
    expect(codes(alter(type, name, values).respond(1).outcomes)).toEqual(expected);
  });

  test.each([
    ['of the topic itself', [['topic', 'prices', 'flushed']], ['INVALID_CONFIG']],
    ['of the topic, reset to the default', [['topic', 'prices', undefined]], ['INVALID_CONFIG']],
    ['unchanged', [['topic', 'prices', 'replicated']], ['ok']],
    ['of another topic, from flushed', [['topic', 'other', 'replicated']], ['ok']],
    ['of the default, which the topic does not follow', [['cluster', '', 'replicated']], ['ok']],
    [
      'of the default, which the topic follows since the same request',
      [
        ['cluster', '', 'replicated'],
        ['topic', 'prices', undefined],
        ['cluster', '', 'flushed'],
      ],
      ['ok', 'INVALID_CONFIG', 'ok'],
    ],
    [
      'reset to a replicated default',
      [
        ['cluster', '', 'replicated'],
        ['topic', 'prices', undefined],
      ],
      ['ok', 'ok'],
    ],
  ] as const)('a replicated topic cannot become flushed: durability %s', (_, durabilities, expected) => {
    const changed = (to: ClusterImage, name: string): ClusterImage =>
      apply(to, [
        {
          record: {
            kind: 'config',
            value: { resourceType: 'topic', resourceName: name, name: 'durability', value: 'replicated' },
          },
        },
      ]);
    const before = changed(withTopic(image, 'other', [[1, 2, 3]]), 'prices');
    const changes = durabilities.map(([type, name, value]) => change(type, name, 'durability', value));
    const { respond } = alterConfigs(before, { changes, resources: [], validateOnly: false }, context());
    expect(codes(respond(1).outcomes)).toEqual(expected);
  });

  const valuesOf = (of: ClusterImage, topic: string) => [
    ...(of.configs.get(configResourceKey({ type: 'topic', name: topic }))?.values ?? []),
  ];

  test('a replaced resource keeps only the configs in the request, and has its own outcome', () => {
    const before = apply(image, alter('topic', 'prices', { 'retention.ms': '1', 'segment.ms': '2' }).records);
    const resources = ['prices', 'nothing', 'prices.dlq'].map((resourceName) =>
      AlteredResource.create({ resourceType: 'topic', resourceName, replace: true }),
    );
    const changes = [
      change('topic', 'prices', 'segment.ms', '3'),
      change('topic', 'prices', 'flush.ms', '9'),
      change('topic', 'prices.dlq', 'segment.ms', 'x'),
    ];
    const known = withTopic(before, 'prices.dlq', [[1, 2]]);
    const { records, respond } = alterConfigs(known, { changes, resources, validateOnly: false }, context());
    expect(codes(respond(1).resourceOutcomes)).toEqual(['ok', 'UNKNOWN_TOPIC_OR_PARTITION', 'INVALID_CONFIG']);
    expect(codes(respond(1).outcomes)).toEqual(['ok', 'ok', 'INVALID_CONFIG']);
    expect(valuesOf(apply(known, records), 'prices')).toEqual([
      ['segment.ms', '3'],
      ['flush.ms', '9'],
    ]);
    const nothing = alterConfigs(known, { changes: [], resources, validateOnly: false }, context());
    expect(valuesOf(apply(known, nothing.records), 'prices')).toEqual([]);
  });

  test('a replacement that removes a higher min.insync.replicas clears the ELRs', () => {
    const strict = apply(image, alter('cluster', '', { 'min.insync.replicas': '1' }).records);
    const own = change('topic', 'prices', 'min.insync.replicas', '2');
    const request = { changes: [own], resources: [], validateOnly: false };
    const raised = apply(strict, alterConfigs(strict, request, context()).records);
    const fenced = apply(raised, fenceBroker(raised, 2));
    expect(topicByName(fenced, 'prices')?.partitions[0]).toMatchObject({ isr: [1], elr: [2] });
    const resources = [{ resourceType: 'topic' as const, resourceName: 'prices', replace: true }];
    const { records } = alterConfigs(fenced, { changes: [], resources, validateOnly: false }, context());
    expect(topicByName(apply(fenced, records), 'prices')?.partitions[0]).toMatchObject({ isr: [1], elr: [] });
  });

  test.each([
    ['append to the default', undefined, 'append', 'compact', 'delete,compact'],
    ['append an existing item', 'compact', 'append', 'compact', 'compact'],
    ['append several', 'delete', 'append', 'compact,delete', 'delete,compact'],
    ['subtract one', 'delete,compact', 'subtract', 'delete', 'compact'],
    ['subtract a missing item', 'delete', 'subtract', 'compact', 'delete'],
    ['subtract all', 'delete', 'subtract', 'delete', ''],
    ['append an invalid item', 'delete', 'append', 'shred', 'INVALID_CONFIG'],
  ] as const)('list config: %s', (_, own, listChange, value, expected) => {
    const before = apply(image, alter('topic', 'prices', { 'cleanup.policy': own }).records);
    const changes = [change('topic', 'prices', 'cleanup.policy', value, listChange)];
    const { records, respond } = alterConfigs(before, { changes, resources: [], validateOnly: false }, context());
    const [code] = codes(respond(1).outcomes);
    expect(code === 'ok' ? new Map(valuesOf(apply(before, records), 'prices')).get('cleanup.policy') : code).toBe(
      expected,
    );
  });

  test('values are normalized as in Kafka: trimmed, and true or false in any case', () => {
    const values = { 'retention.ms': ' 60000 ', preallocate: 'FALSE', 'cleanup.policy': ' compact' };
    const altered = apply(image, alter('topic', 'prices', values).records);
    expect(new Map(valuesOf(altered, 'prices'))).toEqual(
      new Map([
        ['retention.ms', '60000'],
        ['preallocate', 'false'],
        ['cleanup.policy', 'compact'],
      ]),
    );
  });

  test('of 200,000 changes of one config, the last one is stored', () => {
    const changes = Array.from({ length: 200_000 }, (_, at) => change('topic', 'prices', 'retention.ms', `${at}`));
    const { records } = alterConfigs(image, { changes, resources: [], validateOnly: false }, context());
    expect(records).toMatchObject([{ record: { value: { name: 'retention.ms', value: '199999' } } }]);
  });

  test('append to a config that is not a list is rejected', () => {
    const changes = [change('topic', 'prices', 'retention.ms', '1', 'append')];
    const { respond } = alterConfigs(image, { changes, resources: [], validateOnly: false }, context());
    expect(codes(respond(1).outcomes)).toEqual(['INVALID_CONFIG']);
  });

  test('a lower min.insync.replicas clears the ELRs in the same batch', () => {
    const fenced = apply(image, fenceBroker(image, 2));
    expect(topicByName(fenced, 'prices')?.partitions[0]).toMatchObject({ isr: [1], elr: [2] });
    const request = { changes: [change('topic', 'prices', 'min.insync.replicas', '1')], resources: [] };
    const after = apply(fenced, alterConfigs(fenced, { ...request, validateOnly: false }, context()).records);
    expect(topicByName(after, 'prices')?.partitions[0]).toMatchObject({ isr: [1], elr: [] });
  });

  test('initial configs are checked before the cluster is founded', () => {
    expect(rejected(() => checkInitialConfigs(new Map([['num.partitions', '0']]))).code).toBe('INVALID_CONFIG');
    const [, , repair, config, ...more] = foundCluster('moldau', new Map([['num.partitions', '3']]));
    expect(more).toEqual([]);
    expect(repair?.record?.value).toMatchObject({ name: 'auto.repair.enable', value: 'true' });
    const value = { resourceType: 'founding', resourceName: '', name: 'num.partitions', value: '3' };
    expect(config).toEqual({ record: { kind: 'config', value } });
  });
});

test('feature levels: a level rises when all nodes support it, and never falls', () => {
  const image = cluster();
  const levels = (...maxLevels: readonly (number | undefined)[]): VoterFeatures[] =>
    maxLevels.map((maxLevel, index) => ({
      nodeId: 11 + index,
      features: maxLevel === undefined ? undefined : [{ name: 'metadata.version', minLevel: 18, maxLevel }],
    }));
  const update = (level: number, ...voters: readonly (number | undefined)[]): MetadataRecord[] => [
    ...updateFeatures(image, { name: 'metadata.version', level, validateOnly: false }, levels(...voters)).records,
  ];
  expect(update(18, 18, 18, 18)).toEqual([]);
  const features = [{ name: 'metadata.version', minLevel: 18, maxLevel: 19 }];
  const everybody = [1, 2, 3].reduce((before, id) => {
    const value = registration(id, { incarnationId: `newer-${id}`, features });
    return apply(before, [{ record: { kind: 'registerBroker', value } }]);
  }, image);
  const asked = (validateOnly: boolean): number =>
    updateFeatures(everybody, { name: 'metadata.version', level: 19, validateOnly }, levels(19, 19, 19)).records.length;
  expect([asked(false), asked(true)]).toEqual([1, 0]);
  expect(rejected(() => update(19, 19, 18, 19)).message).toMatch(/Controller 12 does not support .* Upgrade it first/);
  expect(rejected(() => update(19, 19, 19, undefined)).message).toMatch(/Controller 13 does not answer/);
  expect(rejected(() => update(19, 19, 19, 19)).message).toMatch(/Broker 1 does not support/);
  expect(rejected(() => update(17, 18, 18, 18)).code).toBe('INVALID_UPDATE_VERSION');
});

test('producer ids: blocks never overlap', () => {
  const image = cluster();
  const brokerEpoch = image.brokers.get(1)?.brokerEpoch ?? -1;
  const first = allocateProducerIds(image, { brokerId: 1, brokerEpoch });
  const second = allocateProducerIds(apply(image, first.records), { brokerId: 1, brokerEpoch });
  expect(first.respond(1)).toEqual({ firstProducerId: 0, count: 1000 });
  expect(second.respond(1)).toEqual({ firstProducerId: 1000, count: 1000 });
});
