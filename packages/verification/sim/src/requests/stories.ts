/** Valid sequences of requests. Each builds the state that its later requests need to get past the first checks. */
import { randomInteger } from '@moldau/base';
import type { SimRandom } from '@moldau/sim-host';
import { NAME_PREFIX, oneOf } from './boundaries.ts';
import { ENDPOINTS, isTrusting } from './endpoints.ts';
import { type Facts, KEYED_TOPICS } from './facts.ts';
import { drawConfig } from './settings.ts';

/** The name of an endpoint, a pause in ms, or a change of the facts. */
export type Step = string | number | ((facts: Facts, random: SimRandom) => void);

const set =
  (changes: Partial<Facts>): Step =>
  (facts) =>
    void Object.assign(facts, changes);
const undo = set({ isUndoing: true });
const transactional = set({ isTransactional: true });
const newMember: Step = (facts, random) => {
  facts.memberId = `member-${random.uint32() % 4}`;
  facts.generation = 0;
};
const shareGroup: Step = (facts, random) => {
  if (random.chance(0.9)) facts.groupId += '-share';
};
const ownTopic: Step = (facts, random) => {
  facts.topic = `${NAME_PREFIX}brief-${random.uint32() % 8}`;
};
const keyedTopic: Step = (facts, random) => {
  facts.topic = oneOf(random, [...KEYED_TOPICS.keys()]);
  facts.hasConditions = true;
};
const configOf =
  (scope: 'topic' | 'group'): Step =>
  (facts, random) => {
    facts.config = drawConfig(random, scope);
  };
const config = (scope: 'topic' | 'group' | 'cluster', name: string, value: string): Step =>
  set({ config: { scope, name, value } });

/** `A|B` is one of the two endpoints. */
const PRODUCE = 'Produce|Api/Produce';
const INIT = 'InitProducerId|Api/InitProducerId';
const END = 'EndTxn|Api/EndTransaction';
const ADD = 'AddPartitionsToTxn|AddPartitionsToTxn|Coordination/AddPartitionsToTransaction';
const DESCRIBE_TRANSACTION = 'DescribeTransactions|Api/DescribeTransaction';
const COMMIT = 'OffsetCommit|Api/CommitOffsets';
const COMMITTED = 'OffsetFetch|Api/FetchOffsets';
const DESCRIBE_GROUP = 'DescribeGroups|ConsumerGroupDescribe|Api/DescribeGroup|Api/DescribeGroups';
const JOIN = 'JoinGroup|Api/JoinGroup';
const BEAT = 'ConsumerGroupHeartbeat|Api/ConsumerGroupHeartbeat';
const READ = 'KeyApi/ReadKeys';
const OFFSETS = 'ListOffsets|Api/ListOffsets';
const ALTER = 'IncrementalAlterConfigs|IncrementalAlterConfigs|AlterConfigs|Api/AlterConfigs|Controller/AlterConfigs';
const DELETE_GROUP = 'DeleteGroups|Api/DeleteGroup';
const everywhere = (verb: string): string => `${verb}|Api/${verb}|Controller/${verb}`;
const backup = (verb: string): string => `BackupApi/${verb}|BackupApi/${verb}|BackupKeeper/${verb}`;
const toFork: Step = (facts) => {
  facts.topic += '-fork';
};
const CREDENTIALS = 'AlterUserScramCredentials|Api/AlterScramCredentials|Controller/AlterScramCredentials';

const USE_TOPIC: readonly Step[] = [PRODUCE, PRODUCE, OFFSETS, PRODUCE, 'Fetch|Api/Fetch'];
const CLASSIC_MEMBER: readonly Step[] = [JOIN, 'SyncGroup|Api/SyncGroup', 'Heartbeat|Api/GroupHeartbeat', COMMIT];
const TRANSACTION: readonly Step[] = [ADD, PRODUCE, 'AddOffsetsToTxn', 'TxnOffsetCommit|Api/CommitTransactionOffsets'];
const SHARE_ROUND: readonly Step[] = [PRODUCE, 'ShareFetch', 'ShareAcknowledge|ShareFetch'];
const SHARE_STREAM: readonly Step[] = ['ShareApi/Share', PRODUCE, 'ShareApi/Share', 'ShareApi/Share', 'ShareApi/Share'];

/** The steps that follow when the epochs of a transactional id are nearly used up. */
export const LAST_EPOCHS: readonly Step[] = [
  set({ isTransactional: true, timeoutMs: 300 }),
  ...[1, 2, 3].flatMap(() => ['AddPartitionsToTxn', PRODUCE, 2_000, DESCRIBE_TRANSACTION]),
];

// biome-ignore format: one story in a line or two
const OF_APPLICATIONS: readonly (readonly Step[])[] = [
  [INIT, PRODUCE, PRODUCE, PRODUCE, 'DescribeProducers|Api/DescribeProducers', INIT, PRODUCE],
  [transactional, 'BrokerProducer/InitProducerId', 'BrokerProducer/Produce', 'BrokerProducer/EndTransaction'],
  [PRODUCE, 'Fetch', 'Fetch', PRODUCE, 'Fetch', 'OffsetForLeaderEpoch', OFFSETS, 'Fetch', 'Api/ListRecordTimes'],
  [OFFSETS, PRODUCE, 'Api/CountBacklogs', 'Lag/CountBacklogs'],
  [OFFSETS, 'Api/Fetch', PRODUCE, 'Api/Fetch', 'Api/Fetch', 'Lag/FindRecordTimes', 'DeleteRecords|Api/DeleteRecords'],
  [...CLASSIC_MEMBER, COMMITTED, DESCRIBE_GROUP, ...CLASSIC_MEMBER.slice(1), 'LeaveGroup|Api/LeaveGroup', DELETE_GROUP],
  [COMMIT, COMMITTED, DESCRIBE_GROUP, 'OffsetDelete|Api/DeleteOffsets', COMMIT, DELETE_GROUP],
  [newMember, BEAT, BEAT, COMMIT, COMMITTED, DESCRIBE_GROUP, BEAT, set({ generation: -1 }), BEAT, DELETE_GROUP],
  [newMember, BEAT, BEAT, set({ memberId: '' }), ...CLASSIC_MEMBER, DESCRIBE_GROUP, newMember, BEAT, set({ generation: -2 }), BEAT],
  [transactional, INIT, ...TRANSACTION, END, ...TRANSACTION, DESCRIBE_TRANSACTION, END, END, COMMITTED],
  [transactional, INIT, ...TRANSACTION, INIT, INIT, ...TRANSACTION, 'Api/AbortTransaction', DESCRIBE_TRANSACTION, ADD, END],
  [transactional, INIT, ADD, PRODUCE, 'DescribeProducers', 'WriteTxnMarkers|Coordination/WriteTransactionMarkers', PRODUCE, END, 'Fetch'],
  [...CLASSIC_MEMBER, transactional, INIT, ...TRANSACTION, COMMITTED, 'OffsetDelete', DELETE_GROUP, END],
  [shareGroup, newMember, 'ShareGroupHeartbeat', 'ShareFetch', ...SHARE_ROUND, ...SHARE_ROUND, 'ShareGroupDescribe',
    'DescribeShareGroupOffsets', set({ sessionEpoch: -1, generation: -1 }), 'ShareAcknowledge', 'ShareGroupHeartbeat',
    'AlterShareGroupOffsets', 'DeleteShareGroupOffsets|DeleteGroups'],
  [shareGroup, ...SHARE_STREAM, 'DescribeShareGroupOffsets', 'AlterShareGroupOffsets', ...SHARE_STREAM.slice(1)],
  [shareGroup, configOf('group'), ALTER, newMember, 'ShareFetch', ...SHARE_ROUND, ...SHARE_STREAM, BEAT],
  [shareGroup, config('group', 'share.auto.offset.reset', 'earliest'), ALTER,
    config('group', 'errors.deadletterqueue.topic.name', 'dlq.any'), ALTER, newMember, 'ShareFetch', ...SHARE_ROUND, ...SHARE_STREAM],
  [ownTopic, configOf('topic'), everywhere('CreateTopics'), 20, ...USE_TOPIC, configOf('topic'), ALTER, ...USE_TOPIC,
    everywhere('CreatePartitions'), everywhere('DeleteTopics'), PRODUCE],
  [keyedTopic, INIT, READ, PRODUCE, PRODUCE, READ, 'Api/Produce', READ, set({ sequence: 0 }), PRODUCE, READ, 'Fetch|Api/Fetch'],
  [ALTER, 'DescribeConfigs|Api/DescribeConfigs', ...USE_TOPIC, undo, ALTER, 'Api/AlterConfigs'],
];

// biome-ignore format: as above
const OF_ADMINISTRATORS: readonly (readonly Step[])[] = [
  [everywhere('AlterClientQuotas'), 'DescribeClientQuotas|Api/DescribeClientQuotas', ...USE_TOPIC, undo,
    everywhere('AlterClientQuotas'), 'Api/AlterClientQuotas'],
  [everywhere('CreateAcls'), 'DescribeAcls|Api/DescribeAcls', 'Api/CheckAccess', everywhere('DeleteAcls')],
  [CREDENTIALS, 'DescribeUserScramCredentials|Api/DescribeScramCredentials', undo, CREDENTIALS],
  ['CreateDelegationToken', 'DescribeDelegationToken', 'RenewDelegationToken', 'ExpireDelegationToken'],
  ['Controller/CreateDelegationToken', 'Controller/SetDelegationTokenExpiry', 'DescribeDelegationToken'],
  ['SaslHandshake', 'SaslAuthenticate', 'SaslAuthenticate', 'Metadata'],
  [everywhere('AlterPartitionReassignments'), 'ListPartitionReassignments', PRODUCE, everywhere('ElectLeaders'), undo,
    everywhere('AlterPartitionReassignments')],
  [ownTopic, config('topic', 'mirror.state', 'mirroring'), everywhere('CreateTopics'), 20, ALTER, 'MirrorApi/DescribeMirrored',
    'MirrorApi/AppendMirrored', 'MirrorApi/AppendMirrored', 'MirrorApi/AppendMirrored', config('topic', 'mirror.state', 'stopped'),
    ALTER, 'MirrorApi/PromoteMirrored', undo, ALTER, ...USE_TOPIC, everywhere('DeleteTopics')],
  [config('cluster', 'backup.enable', 'true'), 'Api/AlterConfigs', PRODUCE, backup('CreateBackup'), backup('ListBackups'),
    backup('VerifyBackup'), backup('RestoreBackup'), backup('DeleteBackups'), undo, 'Api/AlterConfigs'],
  [PRODUCE, backup('ForkTopic'), toFork, 200, ...USE_TOPIC, 'Api/DeleteTopics', backup('ListDeletedTopics'),
    backup('UndeleteTopic'), 200, ...USE_TOPIC, 'Api/DeleteTopics', backup('PurgeDeletedTopic')],
  [shareGroup, 'ShareCoordination/OpenShareState', 'ShareCoordination/WriteShareState', 'ShareCoordination/ListShareStates',
    ...SHARE_STREAM, 'ShareApi/DescribeQueues', 'ShareCoordination/CountShareRecords',
    'MirrorGroupsApi/DescribePositions', 'MirrorGroupsApi/ClaimPositions', 'ShareCoordination/ResetShareStates'],
  [shareGroup, config('group', 'share.rate.limit', '5'), 'Api/AlterConfigs', 'ShareApi/StartShare', ...SHARE_STREAM,
    'ShareCoordination/ReadShareState', 'ShareApi/ListJobs', 'ShareApi/FindJob', 'ShareApi/AlterJob',
    'ShareCoordination/InspectLetters', 'ShareCoordination/ReadSettledLetters',
    'ShareCoordination/TakePermits', 'ShareCoordination/StoreRateWindow', undo, 'Api/AlterConfigs'],
  [ownTopic, everywhere('CreateTopics'), 20, shareGroup, 'ShareCoordination/ListQueueEnds', 'QueueApi/DeclareQueue',
    'Controller/StoreQueue', PRODUCE, 'QueueApi/DescribeDeclarations', 'ShareApi/PurgeJobs', 'Controller/DeleteQueue',
    everywhere('DeleteTopics')],
];

const VOTER_CHANGE: readonly Step[] = [
  everywhere('DescribeQuorum'),
  'RemoveRaftVoter|Api/RemoveVoter|Controller/RemoveVoter',
  'AddRaftVoter|Api/AddVoter|Controller/AddVoter',
];

const NAMES: readonly string[] = [...ENDPOINTS].flatMap(([name, versions]) => (versions.some(isTrusting) ? [] : name));

/** Draws a story, and changes it a little: any endpoint may come in between, and steps may be missing or repeated. */
export function drawStory(random: SimRandom): Step[] {
  if (random.chance(0.25)) return Array.from({ length: 8 }, () => oneOf(random, NAMES));
  const story = random.chance(0.005)
    ? VOTER_CHANGE
    : oneOf(random, random.chance(0.75) ? OF_APPLICATIONS : OF_ADMINISTRATORS);
  return story.flatMap((step) => {
    if (random.chance(0.9)) return [step];
    const earlier = oneOf(random, story);
    return oneOf(random, [
      [],
      [step, step],
      [step, earlier],
      [step, oneOf(random, NAMES)],
      [step, randomInteger(random, 0, 400)],
    ]);
  });
}
