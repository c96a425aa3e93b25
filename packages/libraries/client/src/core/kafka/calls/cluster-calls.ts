import { errorCodeFromNumber, formatAddress, getOrCreate, NO_ERROR, parseAddress, RequestError } from '@moldau/base';
import {
  addRaftVoter,
  alterReplicaLogDirs,
  describeConfigs,
  describeLogDirs,
  describeQuorum,
  incrementalAlterConfigs,
  type ResponseOf,
  removeRaftVoter,
  updateFeatures,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import {
  ApiService,
  type ConfigChange,
  type ConfigEntry,
  type ConfigResource,
  type ConfigResourceType,
  type DescribedResource,
  LogDirInfo,
  type Outcome,
  type QuorumReplica,
} from '@moldau/proto';
import {
  brokerWaitMs,
  type KafkaCall,
  type KafkaCallContext,
  kafkaCall,
  throwRejection,
  throwRejectionOf,
} from './kafka-call.ts';
import { outcomeOf } from './topic-calls.ts';

/**
 * Kafka's numbers for the types of resources with configs. `cluster` is a broker without a name, which means all
 * brokers. 0 is an unknown type.
 */
const RESOURCE_TYPES: Readonly<Record<ConfigResourceType, number>> = {
  unspecified: 0,
  topic: 2,
  broker: 4,
  cluster: 4,
  founding: 0,
  group: 32,
};
const SOURCES: Readonly<Record<number, string>> = {
  1: 'topic',
  2: 'broker',
  3: 'cluster',
  4: 'static',
  5: 'default',
  8: 'group',
};
const TYPES: Readonly<Record<number, string>> = {
  1: 'boolean',
  2: 'text',
  3: 'integer',
  4: 'integer',
  5: 'integer',
  6: 'decimal',
  7: 'list',
  8: 'text',
  9: 'password',
};
const DOCUMENTATION_VERSION_MIN = 3;
const UUID = /^[\w-]{22}$/;
const ADDRESS = /^(\[[^\]]+\]|[^:]+):\d{1,5}$/;
const OPERATIONS: Readonly<Record<ConfigChange['listChange'], number>> = { unspecified: 0, append: 2, subtract: 3 };
const DELETE = 1;
/** Kafka's name for the log of the quorum, and the usual name of the listener between controllers. */
const QUORUM_TOPIC = '__cluster_metadata';
const CONTROLLER_LISTENER = 'CONTROLLER';

export const CLUSTER_CALLS: readonly KafkaCall[] = [
  kafkaCall(ApiService.describeConfigs, async ({ resources }, context) => ({
    resources: await Promise.all(resources.map((resource) => configsOf(resource, context))),
  })),

  kafkaCall(ApiService.alterConfigs, async ({ changes, validateOnly }, context) => {
    const resources = new Map<string, ConfigChange[]>();
    for (const change of changes) {
      const key = resourceKey(change);
      const found = resources.get(key);
      if (found === undefined) resources.set(key, [change]);
      else found.push(change);
    }
    const outcomes = new Map<string, Outcome>();
    await Promise.all(
      [...resources].map(async ([key, of]) => outcomes.set(key, await alterConfigs(of, validateOnly, context))),
    );
    const outcomesOfChanges = changes.map((change) => outcomes.get(resourceKey(change)) ?? outcomeOf(undefined));
    return { metadataOffset: 0, outcomes: outcomesOfChanges, resourceOutcomes: [] };
  }),

  kafkaCall(ApiService.describeLogDirs, async ({ topics, withSpace }, context) => {
    const results = await logDirsOf(context);
    const asked = new Set(topics);
    const held = results.flatMap((directory) => directory.topics).filter(({ name }) => asked.has(name));
    return {
      replicas: held.flatMap(({ name, partitions }) =>
        partitions
          .filter(({ isFutureKey }) => !isFutureKey)
          .map(({ partitionIndex, partitionSize }) => ({
            topic: name,
            partition: partitionIndex,
            sizeBytes: partitionSize,
          })),
      ),
      logDirs: results.map(({ logDir: path, errorCode, totalBytes, usableBytes, isCordoned, topics: all }) => {
        if (errorCode !== NO_ERROR) return LogDirInfo.create({ path, problem: errorCodeFromNumber(errorCode) });
        const known = { path, ...(isCordoned && { cordoned: true }) };
        if (withSpace !== true) return LogDirInfo.create(known);
        const sizeBytes = all
          .flatMap(({ partitions }) => partitions)
          .reduce((sum, each) => sum + each.partitionSize, 0);
        // Before version 4 both are -1.
        return LogDirInfo.create({ ...known, sizeBytes, ...(totalBytes >= 0 && { totalBytes, usableBytes }) });
      }),
    };
  }),

  kafkaCall(ApiService.describeReplicaLogDirs, async (_, context) => {
    const results = await logDirsOf(context);
    const copies = results.flatMap(({ logDir: path, topics }) =>
      topics.flatMap(({ name: topic, partitions }) =>
        partitions.map((each) => ({ ...each, topic, path, key: `${topic}/${each.partitionIndex}` })),
      ),
    );
    const futures = new Map(
      copies
        .filter(({ isFutureKey }) => isFutureKey)
        .map(({ key, path, partitionSize, offsetLag }) => [key, { path, copiedBytes: partitionSize, offsetLag }]),
    );
    const replicas = copies
      .filter(({ isFutureKey }) => !isFutureKey)
      .map(({ key, topic, partitionIndex: partition, path, partitionSize: sizeBytes }) => {
        return { topic, partition, path, sizeBytes, future: futures.get(key), moveFailure: '' };
      });
    return { replicas };
  }),

  kafkaCall(ApiService.alterReplicaLogDirs, async ({ moves }, context) => {
    const byPath = new Map<string, Map<string, number[]>>();
    for (const { topic, partition, path } of moves) {
      const topics = getOrCreate(byPath, path, () => new Map<string, number[]>());
      getOrCreate(topics, topic, () => []).push(partition);
    }
    const dirs = [...byPath].map(([path, topics]) => ({
      path,
      topics: [...topics].map(([name, partitions]) => ({ name, partitions })),
    }));
    const { results } = await context.ask(alterReplicaLogDirs, () => ({ dirs }));
    const outcomes = new Map(
      results.flatMap(({ topicName, partitions }) =>
        partitions.map((each) => [`${topicName}/${each.partitionIndex}`, { ...each, errorMessage: null }] as const),
      ),
    );
    return { outcomes: moves.map(({ topic, partition }) => outcomeOf(outcomes.get(`${topic}/${partition}`))) };
  }),

  kafkaCall(ApiService.describeQuorum, async (_, context) => {
    const response = await context.ask(describeQuorum, () => ({
      topics: [{ topicName: QUORUM_TOPIC, partitions: [{ partitionIndex: 0 }] }],
    }));
    throwRejectionOf(describeQuorum, response);
    const quorum = response.topics[0]?.partitions[0];
    if (quorum === undefined)
      throw new RequestError('UNKNOWN_SERVER_ERROR', 'the response of the broker is incomplete');
    throwRejection(quorum.errorCode, quorum.errorMessage);
    const addresses = new Map(
      response.nodes.map(({ nodeId, listeners }) => [
        nodeId,
        listeners[0] === undefined ? '' : formatAddress(listeners[0]),
      ]),
    );
    const memberOf = (replica: KafkaReplica): QuorumReplica =>
      quorumReplica(replica, addresses, context.clock.wallMs());
    return {
      clusterId: context.facts.clusterId,
      leaderId: quorum.leaderId,
      epoch: quorum.leaderEpoch,
      // Kafka returns the offset after the last committed entry.
      commitOffset: quorum.highWatermark - 1,
      voters: quorum.currentVoters.map(memberOf),
      history: undefined,
      isConverted: false,
      observers: quorum.observers.map(memberOf),
      nodeId: -1,
    };
  }),

  kafkaCall(ApiService.addVoter, async ({ nodeId, directoryId, address }, context) => {
    checkVoter(directoryId);
    if (!ADDRESS.test(address)) throw new RequestError('INVALID_REQUEST', `${address} is no host:port`);
    const response = await context.ask(addRaftVoter, () => ({
      clusterId: null,
      timeoutMs: brokerWaitMs(context),
      voterId: nodeId,
      voterDirectoryId: directoryId,
      listeners: [{ name: CONTROLLER_LISTENER, ...parseAddress(address) }],
    }));
    throwRejection(response.errorCode, response.errorMessage);
    return {};
  }),

  kafkaCall(ApiService.removeVoter, async ({ nodeId, directoryId }, context) => {
    checkVoter(directoryId);
    const voter = { clusterId: null, voterId: nodeId, voterDirectoryId: directoryId };
    const response = await context.ask(removeRaftVoter, () => voter);
    throwRejection(response.errorCode, response.errorMessage);
    return {};
  }),

  kafkaCall(ApiService.updateFeatures, async ({ name, level, validateOnly }, context) => {
    const response = await context.ask(updateFeatures, () => ({
      timeoutMs: brokerWaitMs(context),
      featureUpdates: [{ feature: name, maxVersionLevel: level }],
      validateOnly,
    }));
    throwRejection(response.errorCode, response.errorMessage);
    for (const each of response.results) throwRejection(each.errorCode, each.errorMessage);
    return { metadataOffset: 0 };
  }),
];

async function logDirsOf(context: KafkaCallContext): Promise<ResponseOf<typeof describeLogDirs>['results']> {
  const response = await context.ask(describeLogDirs, () => ({ topics: null }));
  throwRejectionOf(describeLogDirs, response);
  if (response.results.length > 0) return response.results;
  // Every broker has a directory. Before version 3 the response has no error code, and a denial is an empty list.
  throw new RequestError(
    'CLUSTER_AUTHORIZATION_FAILED',
    'the broker shows this client no directory in DescribeLogDirs',
  );
}

/** @throws RequestError INVALID_REQUEST */
function checkVoter(directoryId: string): void {
  if (UUID.test(directoryId)) return;
  throw new RequestError('INVALID_REQUEST', `${directoryId} is not a directory id: describeQuorum() returns them`);
}

function resourceKey({ resourceType, resourceName }: ConfigResource): string {
  return `${resourceType} ${resourceName}`;
}

/**
 * Returns the function that sends requests for a resource. Only the broker itself can describe and change its own
 * configs.
 */
function askAbout({ resourceType, resourceName }: ConfigResource, context: KafkaCallContext): KafkaCallContext['ask'] {
  if (resourceType !== 'broker') return (api, request) => context.ask(api, request);
  return (api, request) => context.askBroker(Number(resourceName), api, request);
}

async function configsOf(resource: ConfigResource, context: KafkaCallContext): Promise<DescribedResource> {
  const { resourceType, resourceName } = resource;
  const { results } = await askAbout(resource, context)(describeConfigs, (version) => ({
    resources: [{ resourceType: RESOURCE_TYPES[resourceType], resourceName, configurationKeys: null }],
    ...(version >= DOCUMENTATION_VERSION_MIN && { includeDocumentation: true }),
  }));
  return { outcome: outcomeOf(results[0]), entries: (results[0]?.configs ?? []).map(entryOf) };
}

function entryOf(config: ResponseOf<typeof describeConfigs>['results'][number]['configs'][number]): ConfigEntry {
  const { name, value, configSource, configType, documentation, readOnly } = config;
  const source = SOURCES[configSource] ?? 'default';
  return {
    name,
    value: value ?? '',
    source,
    type: TYPES[configType] ?? '',
    documentation: documentation ?? '',
    readOnly,
  };
}

/** Applies all changes of one resource. */
async function alterConfigs(
  changes: readonly ConfigChange[],
  validateOnly: boolean,
  context: KafkaCallContext,
): Promise<Outcome> {
  const [first] = changes;
  if (first === undefined) return outcomeOf(undefined);
  const { resourceType, resourceName } = first;
  const { responses } = await askAbout(first, context)(incrementalAlterConfigs, () => ({
    resources: [
      {
        resourceType: RESOURCE_TYPES[resourceType],
        resourceName,
        configs: changes.map(({ name, value, listChange }) => ({
          name,
          configOperation: value === undefined ? DELETE : OPERATIONS[listChange],
          value: value ?? null,
        })),
      },
    ],
    validateOnly,
  }));
  return outcomeOf(responses[0]);
}

type KafkaReplica = ResponseOf<typeof describeQuorum>['topics'][number]['partitions'][number]['currentVoters'][number];

function quorumReplica(replica: KafkaReplica, addresses: ReadonlyMap<number, string>, wallMs: number): QuorumReplica {
  const { replicaId, replicaDirectoryId, logEndOffset, lastFetchTimestamp, lastCaughtUpTimestamp } = replica;
  const ageOf = (timestamp: number): number => (timestamp < 0 ? -1 : Math.max(wallMs - timestamp, 0));
  return {
    nodeId: replicaId,
    directoryId: replicaDirectoryId === ZERO_UUID ? '' : replicaDirectoryId,
    address: addresses.get(replicaId) ?? '',
    logEndOffset: logEndOffset < 0 ? -1 : logEndOffset - 1,
    lastContactMs: ageOf(lastFetchTimestamp),
    behindMs: ageOf(lastCaughtUpTimestamp),
  };
}
