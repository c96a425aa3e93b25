import * as kafka from '@moldau/kafka-protocol';
import { aclFilterToKafka, aclToKafka, DescribePositionsRequest, DescribePositionsResponse } from '@moldau/proto';
import { ANY_ACL, allow } from './acl-world.ts';
import {
  batch,
  beginTransaction,
  COMMITTED,
  commit,
  DIRECTORY_ID,
  joinAsConsumer,
  type Probe,
  produce,
  queuesIn,
  type Scene,
  setShareOffset,
} from './probe.ts';

const FETCHED = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1000 }];
const VOTER = { clusterId: null, voterDirectoryId: DIRECTORY_ID };

/** Requests that can name a topic by id are here twice. */
export const KAFKA_PROBES: readonly Probe[] = [
  ['Produce', produce],
  [
    'Produce',
    ({ world, topicId }) =>
      world.ask(kafka.produce, 13, {
        acks: -1,
        timeoutMs: 1000,
        topicData: [{ topicId, partitionData: [{ index: 0, records: batch() }] }],
      }),
  ],
  [
    'Produce, transactional',
    ({ world, topic, transactionalId, producer }) =>
      world.ask(kafka.produce, 12, {
        transactionalId,
        acks: -1,
        timeoutMs: 1000,
        topicData: [{ name: topic, partitionData: [{ index: 0, records: batch(producer) }] }],
      }),
  ],
  [
    'Fetch',
    ({ world, topic }) =>
      world.ask(kafka.fetch, 12, { maxWaitMs: 0, minBytes: 0, topics: [{ topic, partitions: FETCHED }] }),
    { after: produce },
  ],
  [
    'Fetch',
    ({ world, topicId }) =>
      world.ask(kafka.fetch, 13, {
        replicaId: 2,
        maxWaitMs: 0,
        minBytes: 0,
        topics: [{ topicId, partitions: FETCHED }],
      }),
    { after: produce },
  ],
  [
    'ListOffsets',
    ({ world, topic }) =>
      world.ask(kafka.listOffsets, 7, {
        topics: [{ name: topic, partitions: [{ partitionIndex: 0, timestamp: -1 }] }],
      }),
  ],
  [
    'OffsetForLeaderEpoch',
    ({ world, topic }) =>
      world.ask(kafka.offsetForLeaderEpoch, 4, { topics: [{ topic, partitions: [{ partition: 0, leaderEpoch: 0 }] }] }),
  ],
  [
    'DeleteRecords',
    ({ world, topic }) =>
      world.ask(kafka.deleteRecords, 2, {
        timeoutMs: 1000,
        topics: [{ name: topic, partitions: [{ partitionIndex: 0, offset: -1 }] }],
      }),
  ],
  [
    'InitProducerId',
    ({ world }) => world.ask(kafka.initProducerId, 4, { transactionalId: null, transactionTimeoutMs: 0 }),
  ],
  [
    'DescribeProducers',
    ({ world, topic }) => world.ask(kafka.describeProducers, 0, { topics: [{ name: topic, partitionIndexes: [0] }] }),
  ],
  ['Metadata', ({ world, topic }) => world.ask(kafka.metadata, 12, { topics: [{ name: topic }] })],
  ['Metadata', ({ world, topicId }) => world.ask(kafka.metadata, 12, { topics: [{ name: null, topicId }] })],
  ['Metadata, all topics', ({ world }) => world.ask(kafka.metadata, 12, { topics: null })],
  [
    'Metadata, automatic creation',
    ({ world, topic }) => world.ask(kafka.metadata, 12, { topics: [{ name: topic }], allowAutoTopicCreation: true }),
    { isNew: true },
  ],
  [
    'DescribeTopicPartitions',
    ({ world, topic }) => world.ask(kafka.describeTopicPartitions, 0, { topics: [{ name: topic }] }),
  ],
  ['DescribeTopicPartitions, all topics', ({ world }) => world.ask(kafka.describeTopicPartitions, 0, { topics: [] })],
  [
    'CreateTopics',
    ({ world, topic }) =>
      world.ask(kafka.createTopics, 4, { topics: [{ name: topic, numPartitions: 1, replicationFactor: 1 }] }),
    { isNew: true },
  ],
  [
    'CreateTopics, configs in the response',
    ({ world, topic }) =>
      world.ask(kafka.createTopics, 7, {
        validateOnly: true,
        topics: [{ name: topic, numPartitions: 1, replicationFactor: 1 }],
      }),
    { isNew: true },
  ],
  ['DeleteTopics', ({ world, topic }) => world.ask(kafka.deleteTopics, 5, { timeoutMs: 1000, topicNames: [topic] })],
  [
    'DeleteTopics',
    ({ world, topicId }) => world.ask(kafka.deleteTopics, 6, { timeoutMs: 1000, topics: [{ name: null, topicId }] }),
  ],
  [
    'CreatePartitions',
    ({ world, topic }) =>
      world.ask(kafka.createPartitions, 3, {
        timeoutMs: 1000,
        validateOnly: false,
        topics: [{ name: topic, count: 2, assignments: null }],
      }),
  ],
  [
    'IncrementalAlterConfigs, topic',
    ({ world, topic }) =>
      world.ask(kafka.incrementalAlterConfigs, 1, {
        validateOnly: false,
        resources: [
          {
            resourceType: 2,
            resourceName: topic,
            configs: [{ name: 'retention.ms', configOperation: 0, value: '1000000' }],
          },
        ],
      }),
  ],
  [
    'DescribeConfigs, topic',
    ({ world, topic }) =>
      world.ask(kafka.describeConfigs, 4, {
        resources: [{ resourceType: 2, resourceName: topic, configurationKeys: null }],
      }),
  ],
  [
    'AlterConfigs, topic',
    ({ world, topic }) =>
      world.ask(kafka.alterConfigs, 2, {
        validateOnly: false,
        resources: [{ resourceType: 2, resourceName: topic, configs: [] }],
      }),
  ],
  [
    'IncrementalAlterConfigs, group',
    ({ world, groupId }) =>
      world.ask(kafka.incrementalAlterConfigs, 1, {
        validateOnly: false,
        resources: [
          {
            resourceType: 32,
            resourceName: groupId,
            configs: [{ name: 'share.auto.offset.reset', configOperation: 0, value: 'earliest' }],
          },
        ],
      }),
  ],
  [
    'DescribeConfigs, group',
    ({ world, groupId }) =>
      world.ask(kafka.describeConfigs, 4, {
        resources: [{ resourceType: 32, resourceName: groupId, configurationKeys: null }],
      }),
  ],
  [
    'AlterConfigs, group',
    ({ world, groupId }) =>
      world.ask(kafka.alterConfigs, 2, {
        validateOnly: false,
        resources: [{ resourceType: 32, resourceName: groupId, configs: [] }],
      }),
  ],
  [
    'IncrementalAlterConfigs, broker',
    ({ world }) =>
      world.ask(kafka.incrementalAlterConfigs, 1, {
        validateOnly: false,
        resources: [
          {
            resourceType: 4,
            resourceName: '1',
            configs: [{ name: 'log.cleaner.backoff.ms', configOperation: 0, value: '20000' }],
          },
        ],
      }),
  ],
  [
    'DescribeConfigs, broker',
    ({ world }) =>
      world.ask(kafka.describeConfigs, 4, {
        resources: [{ resourceType: 4, resourceName: '1', configurationKeys: null }],
      }),
  ],
  [
    'AlterConfigs, broker',
    ({ world }) =>
      world.ask(kafka.alterConfigs, 2, {
        validateOnly: false,
        resources: [{ resourceType: 4, resourceName: '1', configs: [] }],
      }),
  ],
  [
    'IncrementalAlterConfigs, logger',
    ({ world }) =>
      world.ask(kafka.incrementalAlterConfigs, 1, {
        validateOnly: false,
        resources: [
          { resourceType: 8, resourceName: '1', configs: [{ name: 'root', configOperation: 0, value: 'INFO' }] },
        ],
      }),
  ],
  [
    'DescribeConfigs, logger',
    ({ world }) =>
      world.ask(kafka.describeConfigs, 4, {
        resources: [{ resourceType: 8, resourceName: '1', configurationKeys: null }],
      }),
  ],
  [
    'IncrementalAlterConfigs, dead-letter topic',
    ({ world, topic, groupId }) =>
      world.ask(kafka.incrementalAlterConfigs, 1, {
        validateOnly: false,
        resources: [
          {
            resourceType: 32,
            resourceName: groupId,
            configs: [{ name: 'errors.deadletterqueue.topic.name', configOperation: 0, value: topic }],
          },
        ],
      }),
  ],
  ['ListConfigResources', ({ world }) => world.ask(kafka.listConfigResources, 1, {})],
  [
    'FindCoordinator, group',
    ({ world, groupId }) => world.ask(kafka.findCoordinator, 4, { keyType: 0, coordinatorKeys: [groupId] }),
  ],
  [
    'JoinGroup',
    ({ world, groupId }) =>
      world.ask(kafka.joinGroup, 3, {
        groupId,
        sessionTimeoutMs: 10_000,
        memberId: '',
        protocolType: 'p',
        protocols: [{ name: 'p', metadata: Uint8Array.of() }],
      }),
  ],
  [
    'SyncGroup',
    ({ world, groupId }) => world.ask(kafka.syncGroup, 5, { groupId, generationId: 1, memberId: 'm', assignments: [] }),
    { gets: 'UNKNOWN_MEMBER_ID' },
  ],
  [
    'Heartbeat',
    ({ world, groupId }) => world.ask(kafka.heartbeat, 4, { groupId, generationId: 1, memberId: 'm' }),
    { gets: 'UNKNOWN_MEMBER_ID' },
  ],
  [
    'LeaveGroup',
    ({ world, groupId }) => world.ask(kafka.leaveGroup, 2, { groupId, memberId: 'm' }),
    { gets: 'UNKNOWN_MEMBER_ID' },
  ],
  ['ConsumerGroupHeartbeat', joinAsConsumer],
  ['OffsetCommit', commit],
  [
    'OffsetCommit',
    ({ world, topicId, groupId }) =>
      world.ask(kafka.offsetCommit, 10, { groupId, topics: [{ topicId, partitions: COMMITTED }] }),
  ],
  [
    'OffsetFetch',
    ({ world, topic, groupId }) =>
      world.ask(kafka.offsetFetch, 1, { groupId, topics: [{ name: topic, partitionIndexes: [0] }] }),
    { after: commit },
  ],
  [
    'OffsetFetch',
    ({ world, topicId, groupId }) =>
      world.ask(kafka.offsetFetch, 10, { groups: [{ groupId, topics: [{ topicId, partitionIndexes: [0] }] }] }),
    { after: commit },
  ],
  [
    'OffsetFetch, all topics',
    ({ world, groupId }) => world.ask(kafka.offsetFetch, 7, { groupId, topics: null }),
    { after: commit },
  ],
  [
    'OffsetDelete',
    ({ world, topic, groupId }) =>
      world.ask(kafka.offsetDelete, 0, { groupId, topics: [{ name: topic, partitions: [{ partitionIndex: 0 }] }] }),
    { after: commit },
  ],
  [
    'DescribeGroups',
    ({ world, groupId }) => world.ask(kafka.describeGroups, 6, { groups: [groupId] }),
    { after: commit },
  ],
  [
    'ConsumerGroupDescribe',
    ({ world, groupId }) =>
      world.ask(kafka.consumerGroupDescribe, 1, { groupIds: [groupId], includeAuthorizedOperations: true }),
    { after: joinAsConsumer },
  ],
  ['ListGroups', ({ world }) => world.ask(kafka.listGroups, 5, {}), { after: commit }],
  [
    'DeleteGroups',
    ({ world, groupId }) => world.ask(kafka.deleteGroups, 2, { groupsNames: [groupId] }),
    { after: commit },
  ],
  ['ShareGroupHeartbeat', joinShareGroup],
  [
    'ShareGroupDescribe',
    ({ world, groupId }) =>
      world.ask(kafka.shareGroupDescribe, 1, { groupIds: [groupId], includeAuthorizedOperations: true }),
    { after: joinShareGroup },
  ],
  ['ShareFetch', openShareSession],
  [
    'ShareAcknowledge',
    ({ world, topicId, groupId }) =>
      world.ask(kafka.shareAcknowledge, 1, {
        groupId,
        memberId: 'm',
        shareSessionEpoch: 1,
        topics: [
          {
            topicId,
            partitions: [
              { partitionIndex: 0, acknowledgementBatches: [{ firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1] }] },
            ],
          },
        ],
      }),
    { after: acquire },
  ],
  [
    'DescribeShareGroupOffsets',
    ({ world, topic, groupId }) =>
      world.ask(kafka.describeShareGroupOffsets, 0, {
        groups: [{ groupId, topics: [{ topicName: topic, partitions: [0] }] }],
      }),
    { after: setShareOffset },
  ],
  [
    'DescribeShareGroupOffsets, all topics',
    ({ world, groupId }) => world.ask(kafka.describeShareGroupOffsets, 0, { groups: [{ groupId, topics: null }] }),
    { after: setShareOffset },
  ],
  [
    'DescribeShareGroupOffsets, positions',
    async (scene) => {
      const request = DescribePositionsRequest.create({ topicIds: [scene.topicId], withStates: true });
      const { positions } = await scene.world.ask(kafka.describeShareGroupOffsets, 0, {
        groups: [],
        positions: DescribePositionsRequest.encode(request),
      });
      return positions && queuesIn(DescribePositionsResponse.decode(positions), scene);
    },
    { after: setShareOffset },
  ],
  ['AlterShareGroupOffsets', setShareOffset],
  [
    'DeleteShareGroupOffsets',
    ({ world, topic, groupId }) =>
      world.ask(kafka.deleteShareGroupOffsets, 0, { groupId, topics: [{ topicName: topic }] }),
    { after: setShareOffset },
  ],
  [
    'FindCoordinator, transactional',
    ({ world, transactionalId }) => world.ask(kafka.findCoordinator, 3, { keyType: 1, key: transactionalId }),
  ],
  [
    'InitProducerId, transactional',
    ({ world, transactionalId }) =>
      world.ask(kafka.initProducerId, 4, { transactionalId, transactionTimeoutMs: 10_000 }),
  ],
  ['AddPartitionsToTxn', beginTransaction],
  [
    'AddPartitionsToTxn, from version 4',
    ({ world, topic, transactionalId, producer }) =>
      world.ask(kafka.addPartitionsToTxn, 4, {
        transactions: [{ transactionalId, ...producer, verifyOnly: false, topics: [{ name: topic, partitions: [0] }] }],
      }),
  ],
  [
    'AddOffsetsToTxn',
    ({ world, groupId, transactionalId, producer }) =>
      world.ask(kafka.addOffsetsToTxn, 3, { transactionalId, ...producer, groupId }),
  ],
  [
    'TxnOffsetCommit',
    ({ world, topic, groupId, transactionalId, producer }) =>
      world.ask(kafka.txnOffsetCommit, 5, {
        transactionalId,
        ...producer,
        groupId,
        topics: [{ name: topic, partitions: COMMITTED }],
      }),
  ],
  [
    'TxnOffsetCommit',
    ({ world, topicId, groupId, transactionalId, producer }) =>
      world.ask(kafka.txnOffsetCommit, 6, {
        transactionalId,
        ...producer,
        groupId,
        topics: [{ topicId, partitions: COMMITTED }],
      }),
  ],
  [
    'EndTxn',
    ({ world, transactionalId, producer }) =>
      world.ask(kafka.endTxn, 3, { transactionalId, ...producer, committed: true }),
    { after: beginTransaction },
  ],
  [
    'WriteTxnMarkers',
    ({ world, topic, producer }) =>
      world.ask(kafka.writeTxnMarkers, 1, {
        markers: [
          {
            ...producer,
            transactionResult: false,
            coordinatorEpoch: 0,
            topics: [{ name: topic, partitionIndexes: [0] }],
          },
        ],
      }),
  ],
  [
    'DescribeTransactions',
    ({ world, transactionalId }) => world.ask(kafka.describeTransactions, 0, { transactionalIds: [transactionalId] }),
    { after: beginTransaction },
  ],
  [
    'ListTransactions',
    ({ world }) => world.ask(kafka.listTransactions, 0, { stateFilters: [], producerIdFilters: [] }),
  ],
  ['ApiVersions', ({ world }) => world.ask(kafka.apiVersions, 0, {})],
  ['DescribeCluster', ({ world }) => world.ask(kafka.describeCluster, 0, { includeClusterAuthorizedOperations: true })],
  ['DescribeAcls', ({ world }) => world.ask(kafka.describeAcls, 3, { ...aclFilterToKafka(ANY_ACL) })],
  [
    'CreateAcls',
    ({ world }) => world.ask(kafka.createAcls, 3, { creations: [aclToKafka(allow('read', 'topic', 'other'))] }),
  ],
  ['DeleteAcls', ({ world }) => world.ask(kafka.deleteAcls, 3, { filters: [aclFilterToKafka(ANY_ACL)] })],
  ['DescribeUserScramCredentials', ({ world }) => world.ask(kafka.describeUserScramCredentials, 0, { users: null })],
  [
    'AlterUserScramCredentials',
    ({ world }) =>
      world.ask(kafka.alterUserScramCredentials, 0, {
        deletions: [],
        upsertions: [
          { name: 'ann', mechanism: 1, iterations: 4096, salt: new Uint8Array(16), saltedPassword: new Uint8Array(32) },
        ],
      }),
  ],
  ['DescribeClientQuotas', ({ world }) => world.ask(kafka.describeClientQuotas, 1, { components: [], strict: false })],
  [
    'AlterClientQuotas',
    ({ world }) =>
      world.ask(kafka.alterClientQuotas, 1, {
        validateOnly: false,
        entries: [
          {
            entity: [{ entityType: 'user', entityName: 'ann' }],
            ops: [{ key: 'producer_byte_rate', value: 1000, remove: false }],
          },
        ],
      }),
  ],
  ['DescribeLogDirs', ({ world }) => world.ask(kafka.describeLogDirs, 4, { topics: null })],
  [
    'AlterReplicaLogDirs',
    ({ world, topic }) =>
      world.ask(kafka.alterReplicaLogDirs, 2, {
        dirs: [{ path: '/none', topics: [{ name: topic, partitions: [0] }] }],
      }),
    { gets: 'LOG_DIR_NOT_FOUND' },
  ],
  ['ListPartitionReassignments', ({ world }) => world.ask(kafka.listPartitionReassignments, 0, {})],
  [
    'AlterPartitionReassignments',
    ({ world, topic }) =>
      world.ask(kafka.alterPartitionReassignments, 0, {
        topics: [{ name: topic, partitions: [{ partitionIndex: 0, replicas: [1] }] }],
      }),
  ],
  ['ElectLeaders', ({ world }) => world.ask(kafka.electLeaders, 2, { topicPartitions: null })],
  [
    'ElectLeaders',
    ({ world, topic }) => world.ask(kafka.electLeaders, 0, { topicPartitions: [{ topic, partitions: [0] }] }),
    { gets: 'ELECTION_NOT_NEEDED' },
  ],
  [
    'UpdateFeatures',
    ({ world }) =>
      world.ask(kafka.updateFeatures, 1, { featureUpdates: [{ feature: 'kraft.version', maxVersionLevel: 1 }] }),
  ],
  [
    'UnregisterBroker',
    ({ world }) => world.ask(kafka.unregisterBroker, 0, { brokerId: 9 }),
    { gets: 'BROKER_ID_NOT_REGISTERED' },
  ],
  [
    'DescribeQuorum',
    ({ world }) =>
      world.ask(kafka.describeQuorum, 2, {
        topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }],
      }),
  ],
  [
    'AddRaftVoter',
    ({ world }) =>
      world.ask(kafka.addRaftVoter, 0, {
        ...VOTER,
        voterId: 11,
        timeoutMs: 1000,
        listeners: [{ name: 'CONTROLLER', host: 'controller', port: 19_090 }],
      }),
    { gets: 'DUPLICATE_VOTER' },
  ],
  [
    'RemoveRaftVoter',
    ({ world }) => world.ask(kafka.removeRaftVoter, 0, { ...VOTER, voterId: 12 }),
    { gets: 'VOTER_NOT_FOUND' },
  ],
];

function joinShareGroup({ world, groupId, topic }: Scene) {
  return world.ask(kafka.shareGroupHeartbeat, 1, {
    groupId,
    memberId: 'm',
    memberEpoch: 0,
    subscribedTopicNames: [topic],
  });
}

function openShareSession({ world, groupId, topicId }: Scene) {
  return world.ask(kafka.shareFetch, 1, {
    groupId,
    memberId: 'm',
    shareSessionEpoch: 0,
    maxWaitMs: 300,
    minBytes: 1,
    maxRecords: 10,
    batchSize: 10,
    forgottenTopicsData: [],
    topics: [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }],
  });
}

async function acquire(scene: Scene): Promise<void> {
  await setShareOffset(scene);
  await produce(scene);
  await openShareSession(scene);
}
