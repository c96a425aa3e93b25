import { errorNumber } from '@moldau/base';
import { METADATA_VERSION_DEFAULT } from '@moldau/metadata';
import {
  ApiService,
  BackupApiService,
  ConfigChange,
  FetchSubscribe,
  KeptShareState,
  KeyApiService,
  KeyRead,
  MirrorApiService,
  MirrorGroupsApiService,
  NewTopic,
  OffsetToMirror,
  ProduceItem,
  QueueApiService,
  ReplicaApiService,
  ShareApiService,
  ShareSubscribe,
  SubjectFilter,
  WorkReport,
} from '@moldau/proto';
import { type AclWorld, ANY_ACL, allow } from './acl-world.ts';
import {
  batch,
  beginTransaction,
  commit,
  DIRECTORY_ID,
  joinAsConsumer,
  type Probe,
  produce,
  queuesIn,
  type Scene,
  setShareOffset,
} from './probe.ts';

const OFFSET = { topicId: '', partition: 0, offset: 0, leaderEpoch: -1, metadata: '' };
const PRODUCED = ProduceItem.create({ acks: -1, timeoutMs: 1000 });

function report({ world, groupId, topic }: Scene, kind = 'application'): Promise<unknown> {
  const reports = [WorkReport.create({ name: groupId, reads: [topic] })];
  return world.call(ApiService.sendReports, { kind, owner: groupId, instance: groupId, reports });
}

async function eventsOf(world: AclWorld, subject: Partial<SubjectFilter>): Promise<unknown> {
  return (await world.call(ApiService.describeEvents, { subject: SubjectFilter.create(subject) })).events;
}

export const GRPC_PROBES: readonly Probe[] = [
  [
    'Produce',
    ({ world, topicId }) => world.stream(ApiService.produce, { items: [{ ...PRODUCED, topicId, records: batch() }] }),
  ],
  [
    'Produce, transactional',
    ({ world, topicId, transactionalId, producer }) =>
      world.stream(ApiService.produce, {
        items: [{ ...PRODUCED, topicId, transactionalId, records: batch(producer) }],
      }),
  ],
  [
    'Fetch',
    ({ world, topicId }) =>
      world.stream(ApiService.fetch, {
        subscribe: [FetchSubscribe.create({ topicId, lastFetchedEpoch: -1, creditBytes: 1000 })],
      }),
    { after: produce },
  ],
  [
    'ListOffsets',
    ({ world, topicId }) =>
      world.call(ApiService.listOffsets, { items: [{ topicId, partition: 0, leaderEpoch: -1, timestamp: -1 }] }),
  ],
  [
    'DeleteRecords',
    ({ world, topicId }) =>
      world.call(ApiService.deleteRecords, {
        skipsBucket: false,
        timeoutMs: 1000,
        items: [{ topicId, partition: 0, beforeOffset: -1 }],
      }),
  ],
  ['InitProducerId', ({ world }) => world.call(ApiService.initProducerId, {})],
  ['DescribeProducers', ({ world, topicId }) => world.call(ApiService.describeProducers, { topicId })],
  [
    'CountRecords',
    ({ world, topicId }) => world.call(ApiService.countRecords, { partitions: [{ topicId, partition: 0 }] }),
  ],
  [
    'AbortInPartition',
    ({ world, topicId }) => world.call(ApiService.abortInPartition, { topicId }),
    { gets: 'INVALID_TXN_STATE' },
  ],
  [
    'DescribePositions',
    async (scene) =>
      queuesIn(
        await scene.world.call(MirrorGroupsApiService.describePositions, {
          topicIds: [scene.topicId],
          withStates: true,
        }),
        scene,
      ),
    { after: setShareOffset },
  ],
  [
    'MirrorOffsets',
    ({ world, topicId, groupId }) =>
      world.call(MirrorGroupsApiService.mirrorOffsets, {
        groupId,
        offsets: [OffsetToMirror.create({ topicId, expectedOffset: -1 })],
      }),
  ],
  [
    'MirrorQueue',
    ({ world, topicId, groupId }) =>
      world.call(MirrorGroupsApiService.mirrorQueue, {
        topicId,
        state: KeptShareState.encode(KeptShareState.create({ groupId })),
      }),
    { after: setShareOffset, gets: 'POLICY_VIOLATION' },
  ],
  [
    'ClaimPositions',
    ({ world, topicId }) =>
      world.call(MirrorGroupsApiService.claimPositions, { topics: [{ topicId, endOffsets: [] }] }),
  ],
  ['DescribeTakeovers', ({ world }) => world.call(MirrorApiService.describeTakeovers, {})],
  ['DescribeMirror', ({ world }) => world.call(MirrorApiService.describeMirror, { name: 'dr' })],
  [
    'AlterMirror',
    ({ world }) =>
      world.call(MirrorApiService.alterMirror, { name: 'dr', change: { kind: 'opening', value: { topics: [] } } }),
    { gets: 'RESOURCE_NOT_FOUND' },
  ],
  ['AlterMirrorPoint', ({ world }) => world.call(MirrorApiService.alterMirrorPoint, { name: 'dr' })],
  ['DescribeMirrored', ({ world, topicId }) => world.call(MirrorApiService.describeMirrored, { topicId })],
  [
    'TruncateMirrored',
    ({ world, topicId }) => world.call(MirrorApiService.truncateMirrored, { topicId }),
    { gets: 'POLICY_VIOLATION' },
  ],
  [
    'AppendMirrored',
    ({ world, topicId }) => world.call(MirrorApiService.appendMirrored, { topicId, records: batch() }),
    { gets: 'POLICY_VIOLATION' },
  ],
  [
    'PromoteMirrored',
    ({ world, topicId }) => world.call(MirrorApiService.promoteMirrored, { topicId }),
    { gets: 'POLICY_VIOLATION' },
  ],
  ['Metadata', ({ world, topic }) => world.call(ApiService.metadata, { topics: [topic] })],
  ['Metadata, all topics', ({ world }) => world.call(ApiService.metadata, {})],
  ['Metadata, brokers only', ({ world }) => world.call(ApiService.metadata, { brokersOnly: true })],
  [
    'CreateTopics',
    ({ world, topic }) =>
      world.call(ApiService.createTopics, {
        topics: [NewTopic.create({ name: topic, partitions: 1, replicationFactor: 1 })],
      }),
    { isNew: true },
  ],
  ['DeleteTopics', ({ world, topic }) => world.call(ApiService.deleteTopics, { names: [topic] })],
  ['DeleteTopics', ({ world, topicId }) => world.call(ApiService.deleteTopics, { topicIds: [topicId] })],
  [
    'CreatePartitions',
    ({ world, topic }) =>
      world.call(ApiService.createPartitions, { topics: [{ name: topic, partitions: 2, assignments: [] }] }),
  ],
  [
    'AlterConfigs, topic',
    ({ world, topic }) =>
      world.call(ApiService.alterConfigs, {
        changes: [
          ConfigChange.create({ resourceType: 'topic', resourceName: topic, name: 'retention.ms', value: '1000000' }),
        ],
      }),
  ],
  [
    'DescribeConfigs, topic',
    ({ world, topic }) =>
      world.call(ApiService.describeConfigs, { resources: [{ resourceType: 'topic', resourceName: topic }] }),
  ],
  [
    'AlterConfigs, group',
    ({ world, groupId }) =>
      world.call(ApiService.alterConfigs, {
        changes: [
          ConfigChange.create({
            resourceType: 'group',
            resourceName: groupId,
            name: 'share.auto.offset.reset',
            value: 'earliest',
          }),
        ],
      }),
  ],
  [
    'DescribeConfigs, group',
    ({ world, groupId }) =>
      world.call(ApiService.describeConfigs, { resources: [{ resourceType: 'group', resourceName: groupId }] }),
  ],
  [
    'AlterConfigs, broker',
    ({ world }) =>
      world.call(ApiService.alterConfigs, {
        changes: [
          ConfigChange.create({
            resourceType: 'broker',
            resourceName: '1',
            name: 'log.cleaner.backoff.ms',
            value: '20000',
          }),
        ],
      }),
  ],
  [
    'DescribeConfigs, broker',
    ({ world }) =>
      world.call(ApiService.describeConfigs, { resources: [{ resourceType: 'broker', resourceName: '1' }] }),
  ],
  [
    'AlterConfigs, dead-letter topic',
    ({ world, topic, groupId }) =>
      world.call(ApiService.alterConfigs, {
        changes: [
          ConfigChange.create({
            resourceType: 'group',
            resourceName: groupId,
            name: 'errors.deadletterqueue.topic.name',
            value: topic,
          }),
        ],
      }),
  ],
  ['FindCoordinator, group', ({ world, groupId }) => world.call(ApiService.findCoordinator, { groupId })],
  [
    'JoinGroup',
    ({ world, groupId }) =>
      world.call(ApiService.joinGroup, {
        groupId,
        sessionTimeoutMs: 10_000,
        protocolType: 'p',
        protocols: [{ name: 'p', metadata: Uint8Array.of() }],
      }),
    { gets: 'MEMBER_ID_REQUIRED' },
  ],
  [
    'SyncGroup',
    ({ world, groupId }) => world.call(ApiService.syncGroup, { groupId, memberId: 'm' }),
    { gets: 'UNKNOWN_MEMBER_ID' },
  ],
  [
    'GroupHeartbeat',
    ({ world, groupId }) => world.call(ApiService.groupHeartbeat, { groupId, memberId: 'm' }),
    { gets: 'UNKNOWN_MEMBER_ID' },
  ],
  [
    'LeaveGroup',
    ({ world, groupId }) =>
      world.call(ApiService.leaveGroup, { groupId, members: [{ memberId: 'm', instanceId: '', hasEnded: false }] }),
    { gets: 'UNKNOWN_MEMBER_ID' },
  ],
  [
    'ConsumerGroupHeartbeat',
    ({ world, topic, groupId }) =>
      world.call(ApiService.consumerGroupHeartbeat, {
        groupId,
        memberId: 'm',
        rebalanceTimeoutMs: 30_000,
        subscription: { topics: [topic], pattern: '' },
        owned: { topics: [] },
      }),
  ],
  [
    'CommitOffsets',
    ({ world, topic, groupId }) =>
      world.call(ApiService.commitOffsets, { groupId, generation: -1, offsets: [{ ...OFFSET, topic }] }),
  ],
  [
    'FetchOffsets',
    ({ world, topic, groupId }) =>
      world.call(ApiService.fetchOffsets, { groupId, topics: [{ topic, partitions: [0] }] }),
    { after: commit },
  ],
  [
    'FetchOffsets, all topics',
    ({ world, groupId }) => world.call(ApiService.fetchOffsets, { groupId, all: true }),
    { after: commit },
  ],
  [
    'DeleteOffsets',
    ({ world, topic, groupId }) => world.call(ApiService.deleteOffsets, { groupId, offsets: [{ ...OFFSET, topic }] }),
    { after: commit },
  ],
  [
    'DescribeGroup, classic',
    ({ world, groupId }) => world.call(ApiService.describeGroup, { groupId }),
    { after: commit },
  ],
  [
    'DescribeGroup, consumer',
    ({ world, groupId }) => world.call(ApiService.describeGroup, { groupId }),
    { after: joinAsConsumer },
  ],
  ['ListGroups', ({ world }) => world.call(ApiService.listGroups, {}), { after: commit }],
  ['DeleteGroup', ({ world, groupId }) => world.call(ApiService.deleteGroup, { groupId }), { after: commit }],
  [
    'Share',
    ({ world, topicId, groupId }) =>
      world.stream(ShareApiService.share, {
        subscribe: [ShareSubscribe.create({ groupId, topicId, creditRecords: 1 })],
      }),
  ],
  [
    'ListShareStarts',
    ({ world, topicId, groupId }) => world.call(ShareApiService.listShareStarts, { groupId, topicId }),
  ],
  [
    'FindJob',
    ({ world, topicId, groupId }) =>
      world.call(ShareApiService.findJob, { groupId, topicId, partitions: [0], id: 'a', withFates: false }),
  ],
  ['DeclareQueue', ({ world, topic, groupId }) => world.call(QueueApiService.declareQueue, { name: groupId, topic })],
  ['DescribeDeclarations', ({ world, topic }) => world.call(QueueApiService.describeDeclarations, { topics: [topic] })],
  [
    'ListJobs',
    ({ world, topicId, groupId }) => world.call(ShareApiService.listJobs, { groupId, topicId, limit: 1 }),
    { gets: 'GROUP_ID_NOT_FOUND' },
  ],
  [
    'AlterJob',
    ({ world, topicId, groupId }) => world.call(ShareApiService.alterJob, { groupId, topicId, change: 'run' }),
    { gets: 'GROUP_ID_NOT_FOUND' },
  ],
  [
    'PurgeJobs',
    ({ world, topicId, groupId }) => world.call(ShareApiService.purgeJobs, { groupId, topicId }),
    { gets: 'GROUP_ID_NOT_FOUND' },
  ],
  [
    'StartShare',
    ({ world, topicId, groupId }) => world.call(ShareApiService.startShare, { groupId, topicId, partitions: [0] }),
  ],
  [
    'FindCoordinator, transactional',
    ({ world, transactionalId }) => world.call(ApiService.findCoordinator, { transactionalId }),
  ],
  [
    'InitProducerId, transactional',
    ({ world, transactionalId }) =>
      world.call(ApiService.initProducerId, { transactionalId, transactionTimeoutMs: 10_000 }),
  ],
  [
    'CommitTransactionOffsets',
    ({ world, topic, groupId, transactionalId, producer }) =>
      world.call(ApiService.commitTransactionOffsets, {
        transactionalId,
        ...producer,
        groupId,
        generation: -1,
        offsets: [{ ...OFFSET, topic }],
      }),
  ],
  [
    'EndTransaction',
    ({ world, transactionalId, producer }) => world.call(ApiService.endTransaction, { transactionalId, ...producer }),
    { after: beginTransaction },
  ],
  [
    'AbortTransaction',
    ({ world, transactionalId }) => world.call(ApiService.abortTransaction, { transactionalId }),
    { after: beginTransaction },
  ],
  [
    'DescribeTransaction',
    ({ world, transactionalId }) => world.call(ApiService.describeTransaction, { transactionalId }),
    { after: beginTransaction },
  ],
  ['ListTransactions', ({ world }) => world.call(ApiService.listTransactions, {})],
  ['DescribeProxyTrust', ({ world }) => world.call(ApiService.describeProxyTrust, {})],
  ['DescribeAcls', ({ world }) => world.call(ApiService.describeAcls, { ...ANY_ACL })],
  [
    'CheckAccess',
    ({ world, topic }) =>
      world.call(ApiService.checkAccess, {
        principal: 'User:ann',
        operation: 'read',
        resourceType: 'topic',
        resourceName: topic,
      }),
  ],
  ['CreateAcls', ({ world }) => world.call(ApiService.createAcls, { acls: [allow('read', 'topic', 'other')] })],
  ['DeleteAcls', ({ world }) => world.call(ApiService.deleteAcls, { filters: [ANY_ACL] })],
  ['DescribeTeams', ({ world }) => world.call(ApiService.describeTeams, {})],
  ['AlterTeams', ({ world }) => world.call(ApiService.alterTeams, { additions: [{ team: 'ops', user: 'bob' }] })],
  ['DeclareLists', ({ world }) => world.call(ApiService.declareLists, {})],
  ['ExportUsers', ({ world }) => world.call(ApiService.exportUsers, {}), { gets: 'POLICY_VIOLATION' }],
  ['ImportUsers', ({ world }) => world.call(ApiService.importUsers, {}), { gets: 'POLICY_VIOLATION' }],
  ['DescribeScramCredentials', ({ world }) => world.call(ApiService.describeScramCredentials, {})],
  [
    'AlterScramCredentials',
    ({ world }) => world.call(ApiService.alterScramCredentials, { deletions: [{ user: 'bob', mechanism: 'sha-256' }] }),
    { gets: 'RESOURCE_NOT_FOUND' },
  ],
  ['DescribeClientQuotas', ({ world }) => world.call(ApiService.describeClientQuotas, {})],
  [
    'AlterClientQuotas',
    ({ world }) =>
      world.call(ApiService.alterClientQuotas, {
        alterations: [
          {
            entity: [{ type: 'user', name: 'bob' }],
            changes: [{ key: 'producer_byte_rate', value: 1000, expectedValue: undefined }],
          },
        ],
      }),
  ],
  [
    'DescribeGroups',
    ({ world, groupId }) => world.call(ApiService.describeGroups, { groupIds: [groupId] }),
    { after: commit },
  ],
  [
    'ListRecordTimes',
    async ({ world, topicId }) => {
      const { timestamps } = await world.call(ApiService.listRecordTimes, {
        positions: [{ topicId, partition: 0, offset: 0 }],
      });
      // The response has no error codes: the time of a forbidden record is unknown.
      return timestamps[0] === -1 ? { errorCode: errorNumber('TOPIC_AUTHORIZATION_FAILED') } : timestamps;
    },
    { after: produce },
  ],
  [
    'CountBacklogs',
    async ({ world, topicId }) => {
      const positions = [{ topicId, partition: 0, offset: 0 }];
      const { backlogs } = await world.call(ApiService.countBacklogs, { positions });
      return backlogs[0]?.end === -1 ? { errorCode: errorNumber('TOPIC_AUTHORIZATION_FAILED') } : backlogs;
    },
    { after: produce },
  ],
  [
    'DescribeQueues',
    ({ world, groupId }) => world.call(ShareApiService.describeQueues, { groupIds: [groupId] }),
    { after: setShareOffset },
  ],
  ['DescribeTraffic', async ({ world }) => (await world.call(ApiService.describeTraffic, {})).topics],
  ...['cluster', 'broker', 'disk'].map(
    (scope): Probe => ['DescribeSeries, cluster or broker or disk', (scene) => seriesOf(scene, scope)],
  ),
  ['DescribeSeries, topic', (scene) => seriesOf(scene, 'topic')],
  ['DescribeSeries, producer', (scene) => seriesOf(scene, 'producer'), { after: sampled(produce) }],
  ['DescribeSeries, group or queue', (scene) => seriesOf(scene, 'group'), { after: sampled(commit) }],
  ['DescribeSeries, group or queue', (scene) => seriesOf(scene, 'queue'), { after: sampled(setShareOffset) }],
  ['DescribeEvents, topic', ({ world, topic }) => eventsOf(world, { topic })],
  ['DescribeEvents, group', ({ world, groupId }) => eventsOf(world, { groupId })],
  ['DescribeEvents, all groups', ({ world }) => eventsOf(world, {}), { after: joinAsConsumer }],
  [
    'DescribeProblems, topic',
    ({ world, topic }) =>
      world.call(ApiService.describeProblems, { about: undefined, subject: SubjectFilter.create({ topic }) }),
  ],
  [
    'DescribeProblems, group',
    ({ world, groupId }) =>
      world.call(ApiService.describeProblems, { about: undefined, subject: SubjectFilter.create({ groupId }) }),
  ],
  ['SendReports, connector or application', report],
  ['SendReports, mirror', (scene) => report(scene, 'mirror')],
  [
    'DescribeReports, application',
    async ({ world }) => (await world.call(ApiService.describeReports, {})).reports,
    { after: report },
  ],
  ['DescribeLogDirs', ({ world }) => world.call(ApiService.describeLogDirs, { topics: [] })],
  ['DescribeReplicaLogDirs', ({ world }) => world.call(ApiService.describeReplicaLogDirs, {})],
  [
    'AlterReplicaLogDirs',
    ({ world, topic }) =>
      world.call(ApiService.alterReplicaLogDirs, { moves: [{ topic, partition: 0, path: '/none' }] }),
    { gets: 'LOG_DIR_NOT_FOUND' },
  ],
  ['DescribeStrays', ({ world }) => world.call(ApiService.describeStrays, {})],
  [
    'DiscardStrays',
    ({ world }) => world.call(ApiService.discardStrays, { paths: ['/other'] }),
    { gets: 'INVALID_REQUEST' },
  ],
  [
    'ReplaceLogDir',
    ({ world }) => world.call(ApiService.replaceLogDir, { logDir: '/other' }),
    { gets: 'INVALID_REQUEST' },
  ],
  [
    'AlterPartitionReassignments',
    ({ world, topic }) =>
      world.call(ApiService.alterPartitionReassignments, {
        reassignments: [{ topic, partition: 0, replicas: { brokerIds: [1] } }],
      }),
  ],
  [
    'ReadKeys',
    ({ world, topicId }) =>
      world.stream(KeyApiService.readKeys, { reads: [KeyRead.create({ topicId, leaderEpoch: -1 })] }),
  ],
  ['SummarizeReplica', ({ world, topicId }) => world.call(ReplicaApiService.summarizeReplica, { topicId })],
  ['DescribeReplicaCopy', ({ world, topicId }) => world.call(ReplicaApiService.describeReplicaCopy, { topicId })],
  [
    'RepairReplica',
    ({ world, topicId }) => world.call(ReplicaApiService.repairReplica, { topicId, brokerId: 1 }),
    { gets: 'INVALID_REQUEST' },
  ],
  ['DescribeStorage', ({ world }) => world.call(ApiService.describeStorage, { topics: [] })],
  [
    'AdoptPartitions',
    ({ world, topic }) => world.call(ApiService.adoptPartitions, { partitions: [{ topic, partition: 0 }] }),
    { gets: 'INVALID_REQUEST' },
  ],
  [
    'ResetStorage',
    ({ world }) => world.call(ApiService.resetStorage, { storeId: 'other', force: false }),
    { gets: 'INVALID_REQUEST' },
  ],
  ['ListBackups', ({ world }) => world.call(BackupApiService.listBackups, {})],
  ['DescribeRestore', ({ world }) => world.call(BackupApiService.describeRestore, {})],
  ['CreateBackup', ({ world }) => world.call(BackupApiService.createBackup, {}), { gets: 'INVALID_REQUEST' }],
  [
    'DeleteBackups',
    ({ world }) => world.call(BackupApiService.deleteBackups, { pointIds: ['none'] }),
    { gets: 'RESOURCE_NOT_FOUND' },
  ],
  ['VerifyBackup', ({ world }) => world.call(BackupApiService.verifyBackup, {}), { gets: 'RESOURCE_NOT_FOUND' }],
  ['RestoreBackup', ({ world }) => world.call(BackupApiService.restoreBackup, {}), { gets: 'RESOURCE_NOT_FOUND' }],
  ['RetireStore', ({ world }) => world.call(BackupApiService.retireStore, {}), { gets: 'INVALID_REQUEST' }],
  [
    'ForkTopic',
    ({ world, topic }) => world.call(BackupApiService.forkTopic, { source: topic, name: topic }),
    { isNew: true, gets: 'UNKNOWN_TOPIC_OR_PARTITION' },
  ],
  [
    'ForkTopic, of another cluster',
    ({ world, topic }) => world.call(BackupApiService.forkTopic, { source: topic, name: topic, storeId: DIRECTORY_ID }),
    { isNew: true, gets: 'RESOURCE_NOT_FOUND' },
  ],
  [
    'UndeleteTopic',
    ({ world, topic }) => world.call(BackupApiService.undeleteTopic, { name: topic }),
    { after: deleteTiered },
  ],
  [
    'UndeleteTopic, with configs',
    ({ world, topic }) =>
      world.call(BackupApiService.undeleteTopic, { name: topic, configs: new Map([['retention.ms', '-1']]) }),
    { after: deleteTiered },
  ],
  [
    'PurgeDeletedTopic',
    ({ world, topic, topicId }) => world.call(BackupApiService.purgeDeletedTopic, { name: topic, topicId }),
    { after: deleteTiered },
  ],
  ['ListDeletedTopics', ({ world }) => world.call(BackupApiService.listDeletedTopics, {}), { after: deleteTiered }],
  ['ElectLeaders', ({ world }) => world.call(ApiService.electLeaders, {})],
  [
    'UpdateFeatures',
    ({ world }) => world.call(ApiService.updateFeatures, { name: 'metadata.version', level: METADATA_VERSION_DEFAULT }),
  ],
  [
    'UnregisterBroker',
    ({ world }) => world.call(ApiService.unregisterBroker, { brokerId: 9, onlyIfEmpty: false }),
    { gets: 'BROKER_ID_NOT_REGISTERED' },
  ],
  ['MayStop', ({ world }) => world.call(ApiService.mayStop, { nodeId: 1, validateOnly: true })],
  ['DescribeFeatures', ({ world }) => world.call(ApiService.describeFeatures, {})],
  ['DescribeQuorum', ({ world }) => world.call(ApiService.describeQuorum, {})],
  [
    'AddVoter',
    ({ world }) =>
      world.call(ApiService.addVoter, { nodeId: 11, directoryId: DIRECTORY_ID, address: 'controller:19090' }),
    { gets: 'DUPLICATE_VOTER' },
  ],
  [
    'RemoveVoter',
    ({ world }) => world.call(ApiService.removeVoter, { nodeId: 12, directoryId: DIRECTORY_ID, isReplaced: false }),
    { gets: 'VOTER_NOT_FOUND' },
  ],
];

async function seriesOf({ world }: Scene, scope: string): Promise<unknown> {
  return (await world.call(ApiService.describeSeries, { scope, steps: 5 })).names;
}

function sampled(act: (scene: Scene) => Promise<unknown>): (scene: Scene) => Promise<void> {
  return async (scene) => {
    await act(scene);
    await scene.world.run(3_000);
  };
}

async function deleteTiered({ world, topic }: Scene): Promise<unknown> {
  const config = { resourceType: 'topic', resourceName: topic, name: 'remote.storage.enable', value: 'true' } as const;
  await world.call(ApiService.alterConfigs, { changes: [ConfigChange.create(config)] });
  await world.run(1000);
  return await world.call(ApiService.deleteTopics, { names: [topic] });
}
