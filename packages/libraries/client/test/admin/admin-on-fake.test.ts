import { errorNumber, RequestError } from '@moldau/base';
import {
  type AlterPartitionReassignmentsRequest,
  ApiService,
  type CreateTopicsRequest,
  type DeleteRecordsRequest,
  type MetadataRequest,
} from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { PartialFailureError } from '../../src/index.ts';
import { FakeCluster } from '../support/fake-cluster.ts';

const DONE = { errorCode: 0, message: '' };
const EXISTS = { errorCode: errorNumber('TOPIC_ALREADY_EXISTS'), message: 'topic b exists: choose another name' };

describe('admin', () => {
  test('createTopics: the cluster sets missing values', async () => {
    const cluster = new FakeCluster(1);
    let seen: CreateTopicsRequest | undefined;
    cluster.onCall = (path, request) => {
      expect(path).toBe(ApiService.createTopics.path);
      seen = request as CreateTopicsRequest;
      return { metadataOffset: 77, topics: [{ outcome: DONE, topicId: 'id', partitions: 6, replicationFactor: 3 }] };
    };
    const admin = cluster.client().client.admin();
    const created = admin.createTopics([{ name: 'a', configs: { 'retention.ms': '1000' } }]);
    expect(await cluster.settle(created)).toEqual([{ name: 'a', topicId: 'id', partitions: 6, replicationFactor: 3 }]);
    expect(seen?.topics[0]).toMatchObject({ partitions: -1, replicationFactor: -1 });
    expect(seen?.topics[0]?.configs).toEqual(new Map([['retention.ms', '1000']]));
  });

  test.for(['any', 'one'])('a call to %s broker that keeps starting ends with REQUEST_TIMED_OUT', async (which) => {
    const cluster = new FakeCluster(which);
    cluster.onCall = () => {
      throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'the broker is starting');
    };
    const admin = cluster.client().client.admin();
    const limit = { timeoutMs: 2_000 };
    const call = which === 'any' ? admin.describeQuorum(limit) : admin.describeLogDirs(1, limit);
    const error = await cluster.settle(call.catch((thrown) => thrown));
    expect(error).toMatchObject({ code: 'REQUEST_TIMED_OUT', message: expect.stringContaining('is starting') });
    expect(cluster.scheduler.nowMs).toBeGreaterThan(1_000);
  });

  test('changes: later calls of the client use only metadata that includes them', async () => {
    const cluster = new FakeCluster(2);
    cluster.onCall = () => ({ metadataOffset: 77, outcomes: [DONE], topics: [] });
    const { client } = cluster.client();
    await cluster.settle(client.admin().deleteTopics(['a']));
    cluster.metadataOffset = 77;
    expect((await cluster.settle(client.admin().describeCluster())).brokers.length).toBe(3);
    cluster.metadataOffset = 76;
    // The fake does not wait as a broker would. It returns its old metadata, which the client must not accept.
    const producer = client.producer({ topicTimeoutMs: 1_000 });
    cluster.addTopic('t', 1);
    const sent = producer.send('t', { value: null });
    cluster.scheduler.after(300, () => {
      cluster.metadataOffset = 77;
    });
    expect(await cluster.settle(sent)).toMatchObject({ partition: 0 });
    expect(cluster.scheduler.nowMs).toBeGreaterThan(300);
  });

  test('partial failure: the error lists the outcome of each item and has the code of the first failure', async () => {
    const cluster = new FakeCluster(3);
    cluster.onCall = () => ({
      metadataOffset: 5,
      topics: [
        { outcome: DONE, topicId: 'id', partitions: 1, replicationFactor: 1 },
        { outcome: EXISTS, topicId: '', partitions: 0, replicationFactor: 0 },
      ],
    });
    const created = cluster
      .client()
      .client.admin()
      .createTopics([{ name: 'a' }, { name: 'b' }]);
    const error: unknown = await cluster.settle(created.catch((reason: unknown) => reason));
    expect(error).toBeInstanceOf(PartialFailureError);
    expect(error).toMatchObject({
      code: 'TOPIC_ALREADY_EXISTS',
      retriable: false,
      outcomes: [
        { name: 'a', error: undefined },
        { name: 'b', error: { code: 'TOPIC_ALREADY_EXISTS' } },
      ],
    });
  });

  test('errors: only retriable ones are retried', async () => {
    const cluster = new FakeCluster(4);
    let calls = 0;
    cluster.onCall = () => {
      if (++calls < 4) throw new RequestError('NOT_CONTROLLER', 'no controller is known');
      throw new RequestError('INVALID_UPDATE_VERSION', 'level 9 is not known');
    };
    const update = cluster.client().client.admin().updateFeatures('metadata', 9);
    await expect(cluster.settle(update)).rejects.toMatchObject({ code: 'INVALID_UPDATE_VERSION', attempts: 4 });
  });

  test('unknown outcome: a change is not repeated if a second attempt would be rejected after a success', async () => {
    const cluster = new FakeCluster(4);
    let calls = 0;
    cluster.onCall = () => {
      calls++;
      throw new RequestError('REQUEST_TIMED_OUT', 'look whether it took effect');
    };
    const admin = cluster.client().client.admin();
    const created = cluster.settle(admin.createTopics([{ name: 'once' }]));
    await expect(created).rejects.toMatchObject({ code: 'REQUEST_TIMED_OUT', message: 'look whether it took effect' });
    expect(calls).toBe(1);
    const altered = admin.alterConfigs([{ type: 'topic', name: 'once', setting: 'retention.ms', value: '1' }]);
    await expect(cluster.settle(altered)).rejects.toMatchObject({ code: 'REQUEST_TIMED_OUT' });
    expect(calls).toBeGreaterThan(2);
  });

  test('topics: they are listed and described by name, and an unknown one is rejected', async () => {
    const cluster = new FakeCluster(5);
    cluster.addTopic('b', 2);
    cluster.addTopic('a', 1);
    const admin = cluster.client().client.admin();
    expect(await cluster.settle(admin.listTopics())).toEqual(['a', 'b']);
    const [described] = await cluster.settle(admin.describeTopics(['b']));
    expect(described?.partitions.map(({ partition, leaderId }) => [partition, leaderId])).toEqual([
      [0, 1],
      [1, 2],
    ]);
    await expect(cluster.settle(admin.describeTopics(['c']))).rejects.toThrow(/topic c does not exist/);
  });

  test('errors: they contain topic and partition, and an unknown topic is not retriable', async () => {
    const cluster = new FakeCluster(5);
    const unknown = { errorCode: errorNumber('UNKNOWN_TOPIC_OR_PARTITION'), message: 'There is no such topic.' };
    cluster.onCall = (path) => {
      if (path === ApiService.describeConfigs.path) return { resources: [{ outcome: unknown, entries: [] }] };
      return { metadataOffset: 5, outcomes: [unknown], topics: [] };
    };
    const admin = cluster.client().client.admin();
    const asked: readonly (readonly [Promise<unknown>, object])[] = [
      [admin.describeTopics(['c']), { topic: 'c' }],
      [admin.deleteTopics(['c']), { topic: 'c' }],
      [admin.createPartitions([{ name: 'c', partitions: 2 }]), { topic: 'c' }],
      [admin.describeConfigs([{ type: 'topic', name: 'c' }]), { topic: 'c' }],
      [admin.electLeaders([{ topic: 'c', partition: 3 }]), { topic: 'c', partition: 3 }],
      [admin.listOffsets([{ topic: 'c', partition: 0, at: 'latest' }], { timeoutMs: 500 }), { topic: 'c' }],
      [admin.describeConfigs([{ type: 'broker', name: '1' }]), { topic: undefined }],
    ];
    for (const [promise, place] of asked) {
      const expected = { code: 'UNKNOWN_TOPIC_OR_PARTITION', retriable: false, ...place };
      await expect(cluster.settle(promise)).rejects.toMatchObject(expected);
    }
  });

  test('deleteRecords: the leader is called, retriable errors are retried, and an invalid offset is not sent', async () => {
    const cluster = new FakeCluster(6);
    cluster.addTopic('t', 1);
    const asked: DeleteRecordsRequest[] = [];
    cluster.onCall = (path, request) => {
      if (path !== ApiService.deleteRecords.path) throw new Error(path);
      asked.push(request as DeleteRecordsRequest);
      const late = { errorCode: errorNumber('REQUEST_TIMED_OUT'), message: 'a replica lags', logStartOffset: -1 };
      const done = { errorCode: 0, message: '', logStartOffset: 8 };
      return { results: [{ ...(asked.length < 3 ? late : done), currentLeader: undefined }] };
    };
    const admin = cluster.client().client.admin();
    const deletion = { topic: 't', partition: 0, before: 7n };
    expect(await cluster.settle(admin.deleteRecords([deletion]))).toEqual([8n]);
    expect(asked.map(({ items }) => items[0]?.beforeOffset)).toEqual([7, 7, 7]);
    await expect(admin.deleteRecords([{ ...deletion, before: -1n }])).rejects.toMatchObject({
      code: 'INVALID_ARGUMENT',
    });
    expect(asked).toHaveLength(3);
  });

  test('reassignments: they are started and cancelled, and the error lists each rejected one', async () => {
    const cluster = new FakeCluster(7);
    const requests: AlterPartitionReassignmentsRequest[] = [];
    const none = { errorCode: errorNumber('NO_REASSIGNMENT_IN_PROGRESS'), message: 'nothing is under way' };
    cluster.onCall = (path, request) => {
      expect(path).toBe(ApiService.alterPartitionReassignments.path);
      requests.push(request as AlterPartitionReassignmentsRequest);
      return { metadataOffset: 5, outcomes: [DONE, none] };
    };
    const admin = cluster.client().client.admin();
    const moves = [
      { topic: 't', partition: 0, replicas: [4, 2, 3] },
      { topic: 't', partition: 1 },
    ];
    await expect(cluster.settle(admin.alterPartitionReassignments(moves))).rejects.toMatchObject({
      code: 'NO_REASSIGNMENT_IN_PROGRESS',
      outcomes: [
        { name: 't/0', error: undefined },
        { name: 't/1', error: { code: 'NO_REASSIGNMENT_IN_PROGRESS', topic: 't', partition: 1 } },
      ],
    });
    cluster.onCall = (_, request) => {
      requests.push(request as AlterPartitionReassignmentsRequest);
      return { metadataOffset: 5, outcomes: [DONE] };
    };
    const same = { allowReplicationFactorChange: false };
    await cluster.settle(admin.alterPartitionReassignments(moves.slice(0, 1), same));
    expect(requests).toEqual([
      {
        reassignments: [
          { topic: 't', partition: 0, replicas: { brokerIds: [4, 2, 3] } },
          { topic: 't', partition: 1, replicas: undefined },
        ],
        allowReplicationFactorChange: true,
      },
      {
        reassignments: [{ topic: 't', partition: 0, replicas: { brokerIds: [4, 2, 3] } }],
        allowReplicationFactorChange: false,
      },
    ]);
    await expect(admin.alterPartitionReassignments([{ topic: '', partition: 0 }])).rejects.toMatchObject({
      code: 'INVALID_ARGUMENT',
    });
  });

  test('reassignments: ongoing ones are listed, of all topics or of some', async () => {
    const cluster = new FakeCluster(7);
    for (const name of ['a', 'b', 'c']) cluster.addTopic(name, 2);
    const adds = { replicas: [4, 2, 3, 1], addingReplicas: [4], removingReplicas: [1] };
    const removes = { replicas: [1, 2, 3], addingReplicas: [], removingReplicas: [3] };
    cluster.partition('a', 1).assignment = adds;
    cluster.partition('c', 0).assignment = removes;
    const admin = cluster.client().client.admin();
    const ofA = { topic: 'a', partition: 1, ...adds };
    const ofC = { topic: 'c', partition: 0, ...removes };
    const listed = (topics?: readonly string[]): Promise<unknown> =>
      cluster.settle(admin.listPartitionReassignments(topics));
    expect(await listed()).toEqual([ofA, ofC]);
    expect(await listed(['b', 'c'])).toEqual([ofC]);
    expect(await listed(['b'])).toEqual([]);
    await expect(listed(['d'])).rejects.toMatchObject({ code: 'UNKNOWN_TOPIC_OR_PARTITION', topic: 'd' });
  });

  test('electLeaders: an unclean election needs a list of partitions', async () => {
    const admin = new FakeCluster(7).client().client.admin();
    await expect(admin.electLeaders('all', { unclean: true })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  });

  test('bootstrap: a list with brokers of two clusters is rejected', async () => {
    const cluster = new FakeCluster(8);
    cluster.addTopic('t', 1);
    const { client, ports } = cluster.client();
    await cluster.settle(client.producer().send('t', { value: null }));
    const { connect } = ports.rpc;
    const other = cluster.client().ports;
    other.rpc.connect = (address, options) => {
      const channel = connect(address, options);
      const call = channel.call.bind(channel);
      let asked = 0;
      channel.call = async (method, request, callOptions) => {
        const response = await call(method, request, callOptions);
        const isMetadata = method.path === ApiService.metadata.path && (request as MetadataRequest).topics.length > 0;
        return isMetadata && asked++ > 0 ? { ...response, clusterId: 'another' } : response;
      };
      return channel;
    };
    const { Client } = await import('../../src/index.ts');
    const confused = new Client(other, { bootstrap: ['broker-1:1'] }).consumer({
      assignments: [
        { topic: 't', from: 0n },
        { topic: 'missing', from: 0n },
      ],
    });
    await expect(cluster.settle(confused.start())).rejects.toMatchObject({ code: 'INCONSISTENT_CLUSTER_ID' });
  });
});
