/**
 * Fills a request with what a well-behaved client would send. A field is looked up by its name, so a new API that uses
 * the usual names is valid by itself. A key may begin with the verb of the endpoint, or with the enclosing field.
 */
import { unreachable } from '@moldau/base';
import {
  encodeConsumerAssignment,
  encodeConsumerSubscription,
  encodePlain,
  encodeScramClientFirst,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import { METADATA_VERSION, METADATA_VERSION_DEFAULT } from '@moldau/metadata';
import { KeptShareState } from '@moldau/proto';
import type { SimRandom } from '@moldau/sim-host';
import { drawBatch, drawKey, drawMirroredBatch, drawVersion } from './batches.ts';
import { clamp, cut, oneOf } from './boundaries.ts';
import type { Endpoint } from './endpoints.ts';
import { type Facts, KEYED_TOPICS, SHARED_PARTITIONS } from './facts.ts';
import { isMessage, type Message, type Shape } from './shape.ts';

export interface RequestContext {
  readonly endpoint: Endpoint;
  readonly random: SimRandom;
  readonly wallMs: number;
  readonly brokerIds: readonly number[];
  readonly login: { readonly user: string; readonly password: string } | undefined;
}

/** Returns the value. For a list of structures it returns the fields that each element has of its own. */
type Usual = (facts: Facts, occasion: RequestContext) => unknown;

const KAFKA_RESOURCES = { topic: 2, broker: 4, cluster: 4, group: 32 };
const isKafka = ({ endpoint }: RequestContext): boolean => endpoint.protocol === 'kafka';
const oneIf = (condition: boolean): Message[] => (condition ? [{}] : []);
const either =
  (...values: readonly unknown[]): Usual =>
  (_, { random }) =>
    values[random.uint32() % values.length];
/** One value for Kafka, and one for gRPC. */
const byProtocol =
  (kafka: unknown, grpc: unknown): Usual =>
  (_, occasion) =>
    isKafka(occasion) ? kafka : grpc;

const BY_NAMES: Readonly<Record<string, Usual>> = {
  // Topics and partitions.
  'topic topics topicName topicNames names topics.name topicData.name v3AndBelowTopics.name subscribedTopicNames': (
    f,
  ) => f.topic,
  topicId: (f) => f.topicId,
  'partition partitions partitionIndex partitionIndexes index': (f) => f.partition,
  'leaderEpoch currentLeaderEpoch committedLeaderEpoch': (f) => f.leaderEpoch,
  'offset fetchOffset committedOffset startOffset beforeOffset expectedEnd': (f) => f.offset,
  'lastFetchedEpoch runningLongerThanMs': () => -1,
  timestamp: (_, { random, wallMs }) => oneOf(random, [-1, -1, -2, -3, Math.floor(wallMs)]),
  'numPartitions CreateTopics.partitions': () => SHARED_PARTITIONS,
  'count CreatePartitions.partitions': () => SHARED_PARTITIONS + 1,
  replicationFactor: (_, { brokerIds }) => brokerIds.length,
  'CreateTopics.assignments forgottenTopicsData unsubscribe topicIds': () => [],
  'CreatePartitions.assignments cursor': () => null,
  'DeleteTopics.topicId Metadata.topicId': () => ZERO_UUID,
  'DescribeQuorum.topicName': () => '__cluster_metadata',
  'DescribeQuorum.partitionIndex DescribeEvents.sinceMs': () => 0,
  'replicas brokerIds': ({ isUndoing }, { random, brokerIds }) =>
    isUndoing ? null : oneOf(random, [brokerIds, brokerIds.toReversed(), brokerIds.slice(-2)]),
  allowReplicationFactorChange: () => true,

  // The records of mirrors. Their fences close no topic that a story uses.
  'AlterMirror.name DescribeMirror.name AlterMirror.topics': () => 'fenced',
  'AlterMirror.peerClusterId DescribeMirror.peerClusterId': () => 'peer',
  'AlterMirrorPoint.name': () => 'fenced',
  'AlterMirrorPoint.peerClusterId': () => 'peer',
  'AlterMirrorPoint.number': (_, { random }) => oneOf(random, [1, 2, 3]),
  'AlterMirrorPoint.stableOffset AlterMirrorPoint.endOffset': (f) => f.offset,
  'AlterMirrorPoint.releasedTopicIds': () => [],
  'AlterMirrorPoint.leftOutTopics': () => [],
  'AlterMirror.turn': (_, { random }) => oneOf(random, [0, 1, 2]),
  'AlterMirror.generation': (_, { wallMs }) => Math.floor(wallMs),

  // Forks and undeletes.
  'ForkTopic.source UndeleteTopic.name': (f) => f.topic,
  'ForkTopic.name': (f) => `${f.topic}-fork`,
  'ForkTopic.timeMs': (_, { random, wallMs }) => (random.chance(0.5) ? null : Math.floor(wallMs) - 100),
  'UndeleteTopic.topicId': () => '',

  // Producing and fetching.
  records: (f, { random, wallMs }) => drawBatch(random, f, wallMs),
  'AppendMirrored.records': (f, { random, wallMs }) => drawMirroredBatch(random, f, wallMs),
  acks: () => -1,
  'timeoutMs sessionTimeoutMs transactionTimeoutMs retentionTimeMs': (f) => f.timeoutMs,
  'maxLifetimeMs periodMs renewPeriodMs expiryTimePeriodMs delayMs': (f) => f.timeoutMs,
  rebalanceTimeoutMs: (f) => (f.timeoutMs > 3_000 ? f.timeoutMs : 50),
  'maxWaitMs waitMs minBytes': either(0, 1, 20),
  'maxBytes partitionMaxBytes creditBytes': either(1, 4_096),
  'maxRecords batchSize creditRecords credit.records DescribeEvents.limit': either(1, 10),
  'isolationLevel shareAcquireMode electionType': either(0, 1),
  'readCommitted committed transactionResult all requireStable': either(false, true),
  sessionId: (f) => f.sessionId,
  'sessionEpoch shareSessionEpoch': (f) => f.sessionEpoch,
  subscribe: (f) => oneIf(!f.isSubscribed),
  credit: (f) => oneIf(f.isSubscribed),

  // Reads by key.
  'ReadKeys.key': (f, { random }) => (random.chance(0.1) ? null : drawKey(random, f)),
  isHistory: (f, { random }) => KEYED_TOPICS.get(f.topic) === 'history' && random.chance(0.7),
  afterVersion: (f, { random }) => (random.chance(0.7) ? '' : drawVersion(random, f)),

  // Groups.
  'groupId groupIds groups groupsNames key coordinatorKeys': (f) => f.groupId,
  'FindCoordinator.transactionalId OffsetFetch.memberId': () => null,
  memberId: (f) => f.memberId,
  'instanceId groupInstanceId': (f) => f.instanceId,
  'generation generationId generationIdOrMemberEpoch memberEpoch': (f) => f.generation,
  'OffsetFetch.memberEpoch': () => -1,
  protocolType: () => 'consumer',
  'protocol protocolName protocols.name': () => 'range',
  'protocols.metadata': (f, { random }) =>
    encodeConsumerSubscription(oneOf(random, [0, 1, 2, 3]), { topics: [cut(f.topic, 300)] }),
  assignment: ({ topic, partition }) =>
    encodeConsumerAssignment(0, { assignedPartitions: [{ topic: cut(topic, 300), partitions: [partition] }] }),
  'ConsumerGroupHeartbeat.topicPartitions owned.topics': (f) => (f.generation > 0 ? f.assigned : []),
  'subscribedTopicRegex pattern transactionalIdPattern': either(null, null, 'any-.*'),
  'serverAssignor assignor': either(null, 'uniform', 'range'),

  // Share groups.
  'acknowledgementBatches acknowledgements': (f) => oneIf(f.acquired !== undefined),
  firstOffset: (f) => f.acquired?.first ?? f.offset,
  lastOffset: (f) => (f.acquired?.end ?? 0) - 1,
  endOffset: (f) => f.acquired?.end ?? f.offset + 1,
  'limit.records': () => 1_000,
  acknowledgeTypes: either(0, 1, 1, 2, 3),
  stateEpoch: (f) => f.stateEpoch,
  'WriteShareState.sequence': (f) => f.stateSequence + 1,
  'ListJobs.limit TakePermits.wanted': either(1, 10),
  'ListJobs.fromOffset AlterJob.offset': () => 0,
  'DeclareQueue.name StoreQueue.name DeleteQueue.name': (f) => f.groupId,
  'DeclareQueue.copy StoreQueue.copy rules.deadLetterTopic': () => null,
  'rules.deliveries rules.rateLimit rules.rateWindowMs rules.idWindowMs rules.maxFailed rules.fateWindowMs': () =>
    1_000,
  'PurgeJobs.fromOffset': () => 0,
  'FindJob.id': () => 'job',
  'MirrorQueue.state MirrorShareState.state': ({ groupId }) =>
    KeptShareState.encode(KeptShareState.create({ groupId: `${groupId}-mirrored` })),
  expectedStateEpoch: () => -1,

  // Monitoring.
  'DescribeSeries.scope': either('topic', 'group', 'queue'),
  'SendReports.kind': either('connector', 'application'),
  'SendReports.owner SendReports.instance reports.name': (f) => f.groupId,

  // Transactions.
  'transactionalId transactionalIds v3AndBelowTransactionalId': (f) => f.transactionalId,
  'Produce.transactionalId InitProducerId.transactionalId': (f) => (f.isTransactional ? f.transactionalId : null),
  'producerId v3AndBelowProducerId': (f) => f.producerId,
  'producerEpoch v3AndBelowProducerEpoch': (f) => f.producerEpoch,
  current: (f) => (f.producerId === -1 ? null : {}),

  // Configs and quotas.
  resourceType: ({ config }, occasion) => (isKafka(occasion) ? KAFKA_RESOURCES[config.scope] : config.scope),
  resourceName: (f) => ({ topic: f.topic, group: f.groupId, broker: `${f.brokerId}`, cluster: '' })[f.config.scope],
  'CreateTopics.configs': ({ config: { scope, name, value } }) => (scope === 'topic' ? [{ name, value }] : []),
  'AlterConfigs.configs': (f) => oneIf(!f.isUndoing),
  'AlterConfigs.resources': byProtocol([{}], []),
  'configs.name changes.name': (f) => f.config.name,
  'configs.value AlterConfigs.value': (f) => (f.isUndoing ? null : f.config.value),
  configOperation: (f) => (f.isUndoing ? 1 : 0),
  listChange: () => 'unspecified',
  'entityType entity.type filters.type': (f) => f.quota.entityType,
  'entityName entity.name filters.name components.match': ({ quota: { entityType, isDefault }, clientId, user }) =>
    isDefault ? null : entityType === 'ip' ? '127.0.0.1' : entityType === 'user' ? user : clientId,
  'AlterClientQuotas.key': (f) => f.quota.key,
  'AlterClientQuotas.value': (f) => (f.isUndoing ? null : f.quota.value),
  remove: (f) => f.isUndoing,
  'filters.match': () => 'name',

  // Users, tokens and ACLs.
  'user users users.name deletions.name upsertions.name principalName': (f) => f.user,
  'principal principalFilter owner requester renewers': (f) => `User:${f.user}`,
  team: () => 'team',
  'AlterTeams.additions': (f) => oneIf(!f.isUndoing),
  'AlterTeams.removals': (f) => oneIf(f.isUndoing),
  'DeclareLists.declared': (f) => oneIf(!f.isUndoing),
  'DeclareLists.revoked': (f) => oneIf(f.isUndoing),
  'DeclareLists.file': () => 'file',
  principalType: () => 'User',
  deletions: (f) => oneIf(f.isUndoing),
  upsertions: (f) => oneIf(!f.isUndoing),
  mechanism: byProtocol(1, undefined),
  iterations: () => 4_096,
  'salt saltedPassword': (_, { random }) => random.bytes(32),
  'SaslHandshake.mechanism': either('PLAIN', 'PLAIN', 'SCRAM-SHA-256'),
  authBytes: (f, { random, login = { user: f.user, password: 'wrong' } }) =>
    random.chance(0.6) ? encodePlain(login) : encodeScramClientFirst({ user: login.user, nonce: 'n', isToken: false }),
  hmac: (f) => f.hmac,
  tokenId: (f) => f.tokenId,
  'resourceTypeFilter CreateAcls.resourceType DeleteAcls.resourceType DescribeAcls.resourceType CheckAccess.resourceType':
    byProtocol(2, 'topic'),
  'resourceNameFilter CreateAcls.resourceName DeleteAcls.resourceName CheckAccess.resourceName': (f) => f.topic,
  'CreateAcls.host hostFilter': () => '*',
  patternType: () => 'literal',
  operation: byProtocol(3, 'read'),
  'permission permissionType': byProtocol(3, 'allow'),

  // The cluster.
  'clientSoftwareName clientSoftwareVersion': () => 'any',
  clusterId: (f) => (f.clusterId === '' ? null : f.clusterId),
  'ApiVersions.clusterId': () => null,
  'brokerId MayStop.nodeId': (f) => f.brokerId,
  'voterId AddVoter.nodeId RemoveVoter.nodeId': (f) => f.voter.nodeId,
  'voterDirectoryId directoryId': (f) => f.voter.directoryId,
  'listeners.name': () => 'CONTROLLER',
  'listeners.host': (f) => `c${f.voter.nodeId}`,
  port: () => 19_090,
  address: (f) => `c${f.voter.nodeId}:19090`,
  'feature UpdateFeatures.name': () => METADATA_VERSION,
  'level maxVersionLevel': () => METADATA_VERSION_DEFAULT,
};

const USUAL: ReadonlyMap<string, Usual> = new Map(
  Object.entries(BY_NAMES).flatMap(([names, usual]) => names.split(' ').map((name) => [name, usual] as const)),
);

export function usualRequest(facts: Facts, occasion: RequestContext): Message {
  const { verb, shape: root } = occasion.endpoint;
  const fill = (shape: Shape, name: string, given: unknown): unknown => {
    if (given === null && shape.isOptional) return null;
    if (shape.kind === 'struct') {
      const own = isMessage(given) ? given : {};
      const filled: Message = {};
      for (const [inner, field] of Object.entries(shape.fields)) {
        const usual = USUAL.get(`${verb}.${inner}`) ?? USUAL.get(`${name}.${inner}`) ?? USUAL.get(inner);
        filled[inner] = fill(field, inner, own[inner] ?? usual?.(facts, occasion));
      }
      return filled;
    }
    if (shape.kind === 'union') {
      const [kind, chosen] = oneOf(occasion.random, Object.entries(shape.cases));
      return { kind, value: fill(chosen, kind, undefined) };
    }
    if (shape.kind === 'list' && shape.of.kind === 'struct')
      return (Array.isArray(given) ? given : given === null ? [] : [{}]).map((each) => fill(shape.of, name, each));
    if (given === undefined && shape.isOptional) return null;
    if (shape.kind === 'list') return [given ?? []].flat().map((each) => fill(shape.of, name, each));
    return scalarOf(shape, given ?? shape.default, occasion.random);
  };
  const request = fill(root, '', undefined);
  return isMessage(request) ? request : {};
}

/** Returns the value if it is of this type, and otherwise the type's empty value. */
function scalarOf(
  shape: Exclude<Shape, { kind: 'list' | 'struct' | 'union' }>,
  value: unknown,
  random: SimRandom,
): unknown {
  switch (shape.kind) {
    case 'int8':
    case 'int16':
    case 'uint16':
    case 'int32':
    case 'uint32':
    case 'int64':
      return typeof value === 'number' ? clamp(shape.kind, value) : 0;
    case 'double':
      return typeof value === 'number' ? value : 0;
    case 'bool':
      return value === true;
    case 'uuid':
      return value ?? ZERO_UUID;
    case 'string':
      return typeof value === 'string' ? value : '';
    case 'bytes':
      return value instanceof Uint8Array ? value : new Uint8Array(0);
    case 'map':
      return new Map((Array.isArray(value) ? value : []).map((each) => [each.name, each.value]));
    case 'choice':
      return shape.values.find((each) => each === value) ?? oneOf(random, shape.values.slice(1));
    default:
      return unreachable(shape);
  }
}
