import { errorNumber } from '@moldau/base';
import {
  type Api,
  consumerGroupHeartbeat,
  endTxn,
  fetch,
  leaveGroup,
  listOffsets,
  metadata,
  offsetFetch,
  type ResponseOf,
} from '@moldau/kafka-protocol';
import { expect, vi } from 'vitest';
import { string } from '../../src/index.ts';
import { codeOf, valuesOf } from '../support/outcomes.ts';
import { type Scene, sceneTests } from '../support/scene.ts';

// Only the Kafka protocol leads to other brokers and to proxies.
const test = sceneTests(66, ['Kafka']);

// franz-go, TestAuditOffsetFetchOmittedPartition
test('odd responses: a partition that OffsetFetch omits is not read from its start', async (scene) => {
  await scene.write('ab');
  await scene.admin.alterGroupOffsets(scene.topic, [{ topic: scene.topic, partition: 0, offset: 1n }]);
  rewrite(scene, offsetFetch, 1, (response) => ({
    ...response,
    groups: response.groups.map((group) => ({ ...group, topics: [] })),
  }));
  expect(await valuesOf(scene.member(), 1)).toEqual(['b']);
});

// franz-go, TestAudit848OffsetFetchErrorStallsAssignment
test('odd responses: an assignment is read after OffsetFetch has failed for longer than its timeout', async (scene) => {
  await scene.write('a');
  rewrite(scene, offsetFetch, Infinity, () => ({
    groups: [{ groupId: scene.topic, topics: [], errorCode: errorNumber('NOT_COORDINATOR') }],
  }));
  const seen = scene.follow(scene.member({ groupProtocol: 'consumer' }));
  await scene.wait(12_000);
  expect(seen()).toBe('');
  delete scene.rules.rewrite;
  await scene.until(() => seen() === 'a');
});

// franz-go, TestAuditNegativeListOffsetsRejected
test('odd responses: a negative start offset does not skip the partition', async (scene) => {
  await scene.write('a');
  rewriteOffsets(scene, 1, { offset: -1 });
  const seen = scene.follow(scene.reader({ assignments: [{ topic: scene.topic, partition: 0, from: 'earliest' }] }));
  await scene.until(() => seen() === 'a');
});

// franz-go, TestAuditPendingReloadSurvivesPartitionRevoke
test('odd responses: a partition whose start cannot be found does not stop the others for ever', async (scene) => {
  await scene.write('a', 0);
  await scene.write('b', 1);
  rewriteOffsets(scene, Infinity, { errorCode: errorNumber('LEADER_NOT_AVAILABLE') });
  const seen = scene.follow(scene.reader());
  await scene.until(() => seen() === 'b');
  delete scene.rules.rewrite;
  await scene.until(() => seen() === 'ba');
});

// franz-go, TestAuditClassicLeaveGroupRetried
test('odd responses: a member leaves although its coordinator has just moved', async (scene) => {
  const consumer = scene.member();
  await consumer.start();
  answerOnce(scene, leaveGroup, { errorCode: errorNumber('NOT_COORDINATOR'), members: [] });
  await consumer.close();
  expect((await scene.admin.describeGroup(scene.topic)).members).toEqual([]);
});

// franz-go, TestAudit848LeaveGroupNotRetried
test('odd responses: a last heartbeat is repeated while the coordinator loads', async (scene) => {
  const consumer = scene.member({ groupProtocol: 'consumer' });
  await consumer.start();
  await scene.wait(500);
  answerOnce(scene, consumerGroupHeartbeat, {
    errorCode: errorNumber('COORDINATOR_LOAD_IN_PROGRESS'),
    errorMessage: null,
    memberId: null,
    memberEpoch: 0,
    heartbeatIntervalMs: 0,
    assignment: null,
  });
  await consumer.close();
  expect((await scene.admin.describeGroup(scene.topic)).members).toEqual([]);
});

// franz-go, TestMetadataZeroPartitionsNoFakeSuccess
test('odd responses: a record waits while its topic has no partitions', async (scene) => {
  rewritePartitions(scene, 2, () => []);
  await scene.client.producer({ value: string() }).send(scene.topic, { value: 'a' });
  expect(await scene.stored()).toBe('a');
});

// franz-go, TestFirstMetadataPartitionErrors and TestIssue1331
test('odd responses: a record waits while no partition has a leader or an epoch', async (scene) => {
  rewritePartitions(scene, 7, (partitions) =>
    partitions.map((each) => ({
      ...each,
      errorCode: errorNumber('LEADER_NOT_AVAILABLE'),
      leaderId: -1,
      leaderEpoch: -1,
    })),
  );
  await scene.client.producer({ value: string() }).send(scene.topic, { value: 'a' });
  expect(await scene.stored()).toBe('a');
});

// franz-go, TestProduceTransientMissingPartitionKeepsRecords
test('odd responses: keys keep their partitions when a lagging broker reports fewer', async (scene) => {
  const producer = scene.client.producer({ value: string(), key: string() });
  const places = () =>
    Promise.all([...'abcdef'].map(async (key) => (await producer.send(scene.topic, { key, value: '' })).partition));
  const before = await places();
  expect(before).toContain(1);
  rewritePartitions(scene, Infinity, (partitions) => partitions.filter(({ partitionIndex }) => partitionIndex === 0));
  await scene.reader().start();
  expect(await places()).toEqual(before);
});

// franz-go, TestAuditFetchDuplicatePartitionDeduped
test('odd responses: a partition that a fetch lists twice is delivered once', async (scene) => {
  await scene.write('ab');
  rewriteFetched(scene, Infinity, (data) => [data, data]);
  const seen = scene.follow(scene.reader());
  await scene.until(() => seen() !== '');
  await scene.write('c');
  await scene.until(() => seen() === 'abc');
});

// platformatic/kafka, messages-stream-rebalance.test.ts
test('odd responses: records of a partition that was not requested are ignored', async (scene) => {
  await scene.write('ab');
  rewriteFetched(scene, Infinity, (data) => [{ ...data, partitionIndex: 7 }, data]);
  expect(await scene.stored()).toBe('ab');
});

// franz-go, TestAuditPreferredReplicaUnknownBrokerNoStrand
test('odd responses: the leader is read if it prefers an unknown broker', async (scene) => {
  await scene.write('a');
  rewriteFetched(scene, 1, (data) => [{ ...data, records: null, preferredReadReplica: 99 }]);
  expect(
    await valuesOf(scene.reader({ rack: 'r', assignments: [{ topic: scene.topic, partition: 0, from: 0n }] }), 1),
  ).toEqual(['a']);
});

// franz-go, TestAuditFetchTopLevelErrorBackoff
test('odd responses: fetches that fail as a whole are repeated with a backoff', async (scene) => {
  await scene.write('a');
  const reject = vi.fn(() => ({ errorCode: errorNumber('UNKNOWN_SERVER_ERROR'), responses: [] }));
  rewrite(scene, fetch, Infinity, reject);
  const seen = scene.follow(scene.reader());
  await scene.wait(3_000);
  expect(seen()).toBe('');
  expect(reject.mock.calls.length).toBeLessThan(40);
  delete scene.rules.rewrite;
  await scene.until(() => seen() === 'a');
});

// franz-go, TestAuditReadCommittedUnorderedAbortedTxns
test('odd responses: aborted transactions may be listed in any order', async (scene) => {
  const producer = scene.client.producer({ value: string(), transactionalId: scene.topic });
  for (const value of 'xaxb')
    await codeOf(
      producer.transaction(async (transaction) => {
        await transaction.send(scene.topic, { value, partition: 0 });
        if (value === 'x') throw new Error('undo');
      }),
    );
  rewriteFetched(scene, Infinity, (data) => [
    { ...data, abortedTransactions: data.abortedTransactions?.toReversed() ?? null },
  ]);
  expect(await valuesOf(scene.reader(), 2)).toEqual(['a', 'b']);
});

// franz-go, TestEndTxnUnconfirmedErrorNoSilentJoin
test('odd responses: a commit that took effect but got UNKNOWN_SERVER_ERROR has an unknown outcome', async (scene) => {
  const producer = scene.client.producer({ value: string(), transactionalId: scene.topic });
  const send = (value: string) =>
    codeOf(producer.transaction((transaction) => transaction.send(scene.topic, { value, partition: 0 })));
  rewrite(scene, endTxn, 1, () => ({ errorCode: errorNumber('UNKNOWN_SERVER_ERROR') }));
  expect([await send('a'), await send('b')]).toEqual(['OUTCOME_UNKNOWN', 'no error']);
  expect(await valuesOf(scene.reader(), 2)).toEqual(['a', 'b']);
});

// franz-go, issue 523
test('odd responses: a pattern stops to ask for a topic that is deleted', async (scene) => {
  const other = `${scene.topic}-other`;
  await scene.create(1, other);
  const consumer = scene.member({ topics: new RegExp(other) });
  const seen = scene.follow(consumer);
  await scene.write('a', 0, other);
  await scene.until(() => seen() === 'a');
  await scene.remove(other);
  await scene.until(() => consumer.assignments().length === 0);
  await scene.wait(2_000);
  let requests = 0;
  scene.rules.intercept = ({ api }) => {
    if (api === metadata || api === fetch) requests++;
    return undefined;
  };
  await scene.wait(3_000);
  expect(requests).toBe(0);
});

type Partitions = ResponseOf<typeof metadata>['topics'][number]['partitions'];
type Fetched = ResponseOf<typeof fetch>['responses'][number]['partitions'][number];

/** Changes the next `count` responses of an API. */
function rewrite<A extends Api>(
  scene: Scene,
  api: A,
  count: number,
  change: (response: ResponseOf<A>) => object,
): void {
  let left = count;
  scene.rules.rewrite = (of, response) => (of === api && left-- > 0 ? change(response as ResponseOf<A>) : response);
}

function rewritePartitions(scene: Scene, count: number, change: (partitions: Partitions) => Partitions): void {
  rewrite(scene, metadata, count, (response) => ({
    ...response,
    topics: response.topics.map((topic) => ({ ...topic, partitions: change(topic.partitions) })),
  }));
}

function rewriteFetched(scene: Scene, count: number, change: (data: Fetched) => Fetched[]): void {
  rewrite(scene, fetch, count, (response) => ({
    ...response,
    responses: response.responses.map((topic) => ({ ...topic, partitions: topic.partitions.flatMap(change) })),
  }));
}

/** Changes the results for partition 0. */
function rewriteOffsets(scene: Scene, count: number, fields: object): void {
  rewrite(scene, listOffsets, count, ({ topics }) => ({
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map((each) => (each.partitionIndex === 0 ? { ...each, ...fields } : each)),
    })),
  }));
}

/** The next request of an API does not reach the broker. */
function answerOnce(scene: Scene, api: Api, response: object): void {
  let left = 1;
  scene.rules.intercept = (request) => (request.api === api && left-- > 0 ? response : undefined);
}
