/**
 * Brokers. States: registered -> fenced (from the registration on) -> unfenced -> fenced ...; unfenced -> shutting down
 * -> fenced; fenced -> unregistered. One batch fences the old run of a broker, removes its leadership everywhere and
 * registers the new run, so that no reader sees an intermediate state.
 */
import { assert, isDialable, type NodeId, present, RequestError, topicPartitionKey } from '@moldau/base';
import {
  allPartitions,
  type BrokerState,
  type ClusterImage,
  cordonedPaths,
  hasReplica,
  incompleteRecords,
  mayHaveLostRecords,
  partitionsAfterRemoval,
  partitionsAfterWait,
  partitionsAtRegistration,
  partitionsWithBroker,
  partitionsWithoutBroker,
  partitionsWithoutDemotedLeaders,
  RECOVERY_ADVICE,
  supportsFeature,
} from '@moldau/metadata';
import type {
  Demotion,
  MetadataRecord,
  RegisterBrokerRecord,
  RegisterBrokerRequest,
  RegisterBrokerResponse,
  UnregisterBrokerRequest,
  UnregisterBrokerResponse,
} from '@moldau/proto';
import { CORDONED_LOG_DIRS } from '@moldau/settings';
import { type Decision, electable, partitionChanges } from './decision.ts';
import { checkUnit } from './units.ts';

/** Maximum number of data directories of a broker. No host has as many. */
const DIRECTORIES_MAX = 64;
/** Maximum number of Kafka listeners of a broker. */
const KAFKA_LISTENERS_MAX = 64;
const LABEL_LENGTH_MAX = 255;
/** Maximum number of brokers. Each costs memory on every node, and time in every placement. */
const BROKERS_MAX = 1_000;

/** @throws RequestError when the broker may not join; the message says what to do */
export function registerBroker(
  image: ClusterImage,
  request: RegisterBrokerRequest,
  voters: readonly { readonly nodeId: NodeId }[] = [],
): Decision<RegisterBrokerResponse> {
  const registration = validRegistration(image, request);
  const { brokerId, incarnationId } = registration;
  const existing = image.brokers.get(brokerId);
  if (existing?.incarnationId === incarnationId) {
    // The response to the first attempt was lost.
    return { records: [], respond: () => ({ brokerEpoch: existing.brokerEpoch, clusterId: image.clusterId }) };
  }
  checkUnit(image, registration, {
    isOtherBroker: existing !== undefined && !sharesDirectory(existing, registration),
    isController: voters.some(({ nodeId }) => nodeId === brokerId),
  });
  if (existing !== undefined) rejectWhileAlive(existing, registration);
  else if (image.brokers.size >= BROKERS_MAX) {
    throw new RequestError(
      'POLICY_VIOLATION',
      `The cluster has ${BROKERS_MAX} brokers, the maximum. Unregister brokers that no longer exist.`,
    );
  }

  const damaged = new Set(request.damaged.map(({ topicId, partition }) => topicPartitionKey(topicId, partition)));
  const changes = partitionsAtRegistration(image, registration, damaged, electable(image));
  return {
    records: [
      { record: { kind: 'registerBroker', value: { ...registration, brokerEpoch: 0 } } },
      ...partitionChanges(changes),
      ...incompleteRecords(image, brokerId, (state) => mayHaveLostRecords(image, registration, damaged, state)),
    ],
    respond: (offset) => ({ brokerEpoch: offset, clusterId: image.clusterId }),
  };
}

function validRegistration(
  image: ClusterImage,
  { clusterId, registration }: RegisterBrokerRequest,
): RegisterBrokerRecord {
  if (clusterId !== '' && clusterId !== image.clusterId) {
    throw new RequestError(
      'INCONSISTENT_CLUSTER_ID',
      `The broker belongs to cluster ${clusterId}; these controllers serve ${image.clusterId}. Point it at its own controllers, and keep its data; ${RECOVERY_ADVICE}.`,
    );
  }
  if (registration === undefined) throw new RequestError('INVALID_REQUEST', 'The registration is missing.');
  const { brokerId, directories, features, grpcAddress, incarnationId, rack, host } = registration;
  const invalid = (message: string): RequestError => new RequestError('INVALID_REQUEST', message);
  if (brokerId < 0) throw invalid(`The broker id ${brokerId} is negative. Give node.id a number from 0.`);
  if (incarnationId === '' || grpcAddress === '')
    throw invalid('The registration lacks an incarnation id or a gRPC address.');
  const { kafkaAddress, kafkaListeners } = registration;
  const addresses = [grpcAddress, kafkaAddress || grpcAddress, ...kafkaListeners.map(({ address }) => address)];
  if (!addresses.every(isDialable)) throw invalid('An address of the registration is not host:port.');
  if (rack.length > LABEL_LENGTH_MAX || host.length > LABEL_LENGTH_MAX) {
    throw invalid(`A rack or host label is longer than ${LABEL_LENGTH_MAX} characters. Shorten it.`);
  }
  if (registration.kafkaListeners.length > KAFKA_LISTENERS_MAX)
    throw invalid(`A broker has at most ${KAFKA_LISTENERS_MAX} listeners for Kafka clients.`);
  const ids = new Set(directories.map(({ directoryId }) => directoryId));
  if (
    directories.length === 0 ||
    directories.length > DIRECTORIES_MAX ||
    ids.size !== directories.length ||
    ids.has('')
  ) {
    throw invalid(
      `A broker has 1 to ${DIRECTORIES_MAX} data directories with different ids; this one has ${directories.length}.`,
    );
  }
  for (const [name, level] of image.features) {
    if (!supportsFeature(features, name, level)) {
      throw new RequestError(
        'UNSUPPORTED_VERSION',
        `The cluster runs with ${name} at level ${level}, which this broker does not support. Run a version that does.`,
      );
    }
  }
  return registration;
}

/**
 * Rejects a second process with the same id. The lock on a shared data directory proves that the old process has ended.
 * Without a shared directory only its fencing proves that.
 */
function rejectWhileAlive(existing: BrokerState, registration: RegisterBrokerRecord): void {
  if (sharesDirectory(existing, registration) || existing.fenced) return;
  throw new RequestError(
    'DUPLICATE_BROKER_REGISTRATION',
    `Broker ${existing.brokerId} is already running at ${existing.grpcAddress} with other data directories. Give this one another node.id. If the old process has ended, try again when its session has expired.`,
  );
}

function sharesDirectory(existing: BrokerState, registration: RegisterBrokerRecord): boolean {
  const known = new Set(existing.directories.map(({ directoryId }) => directoryId));
  return registration.directories.some(({ directoryId }) => known.has(directoryId));
}

/** Fences the broker and moves its leadership, in one batch. */
export function fenceBroker(image: ClusterImage, brokerId: NodeId): MetadataRecord[] {
  const broker = present(image.brokers.get(brokerId), 'a broker to fence');
  assert(!broker.fenced, 'only an unfenced broker is fenced', { brokerId });
  return [
    stateRecord(broker, { fenced: true, shuttingDown: broker.shuttingDown }),
    ...partitionChanges(partitionsWithoutBroker(image, brokerId, electable(image))),
  ];
}

/** Unfences the broker, and elects it for partitions that waited for it, in one batch. */
export function unfenceBroker(image: ClusterImage, brokerId: NodeId): MetadataRecord[] {
  const broker = present(image.brokers.get(brokerId), 'a broker to unfence');
  assert(broker.fenced && !broker.shuttingDown, 'only a fenced broker that is not shutting down is unfenced', {
    brokerId,
  });
  return [
    stateRecord(broker, { fenced: false, shuttingDown: false }),
    ...partitionChanges(partitionsWithBroker(image, brokerId, electable(image))),
  ];
}

/**
 * Demotes the broker, or without a demotion reinstates it, and moves leadership in the same batch. The ISRs stay: their
 * leaders remove a demoted member where the others are enough.
 */
export function setDemotion(image: ClusterImage, brokerId: NodeId, demotion: Demotion | undefined): MetadataRecord[] {
  const broker = { ...present(image.brokers.get(brokerId), 'a broker to demote or reinstate'), demotion };
  const after = { ...image, brokers: new Map(image.brokers).set(brokerId, broker) };
  return [
    stateRecord(broker, { fenced: broker.fenced, shuttingDown: broker.shuttingDown }),
    ...partitionChanges(partitionsWithoutDemotedLeaders(after, electable(after))),
  ];
}

/**
 * Moves leadership away and shrinks the ISRs, in one batch. The sole member of an ISR goes into the ELR, and leads
 * again when it is back.
 */
export function beginShutdown(image: ClusterImage, brokerId: NodeId): MetadataRecord[] {
  const broker = present(image.brokers.get(brokerId), 'a broker that shuts down');
  return [
    stateRecord(broker, { fenced: broker.fenced, shuttingDown: true }),
    ...partitionChanges(partitionsWithoutBroker(image, brokerId, electable(image))),
  ];
}

/** Elects other replicas for the partitions that wait for this broker, their last leader. */
export function endLeaderWait(image: ClusterImage, brokerId: NodeId): MetadataRecord[] {
  return partitionChanges(partitionsAfterWait(image, brokerId, electable(image)));
}

/** @throws RequestError while the broker is not fenced, or with `onlyIfEmpty` while it has replicas */
export function unregisterBroker(
  image: ClusterImage,
  { brokerId, onlyIfEmpty }: UnregisterBrokerRequest,
): Decision<UnregisterBrokerResponse> {
  const broker = image.brokers.get(brokerId);
  if (broker === undefined) {
    throw new RequestError('BROKER_ID_NOT_REGISTERED', `Broker ${brokerId} is not registered. There is nothing to do.`);
  }
  if (!broker.fenced) {
    throw new RequestError(
      'INVALID_REQUEST',
      `Broker ${brokerId} is still running. Stop it first, and try again when its session has expired.`,
    );
  }
  if (onlyIfEmpty && [...allPartitions(image)].some((partition) => hasReplica(partition, brokerId))) {
    throw new RequestError(
      'INVALID_REQUEST',
      `Broker ${brokerId} still has replicas. Move them to other brokers first.`,
    );
  }
  const changes = partitionsAfterRemoval(image, brokerId, electable(image));
  return {
    records: [
      { record: { kind: 'unregisterBroker', value: { brokerId, brokerEpoch: broker.brokerEpoch } } },
      // A later broker with the same id is a different one, and should get its share.
      ...(cordonedPaths(image, brokerId).length > 0 ? [uncordonRecord(brokerId)] : []),
      ...partitionChanges(changes),
    ],
    respond: (metadataOffset) => ({ metadataOffset }),
  };
}

function uncordonRecord(brokerId: NodeId): MetadataRecord {
  const of = { resourceType: 'broker', resourceName: String(brokerId) } as const;
  return { record: { kind: 'config', value: { ...of, name: CORDONED_LOG_DIRS, value: undefined } } };
}

/** Returns the broker with this broker epoch. @throws RequestError when that run of the broker has ended */
export function brokerInEpoch(image: ClusterImage, brokerId: NodeId, brokerEpoch: number): BrokerState {
  const broker = image.brokers.get(brokerId);
  if (broker === undefined) {
    throw new RequestError('BROKER_ID_NOT_REGISTERED', `Broker ${brokerId} is not registered. Register it first.`);
  }
  if (broker.brokerEpoch !== brokerEpoch) {
    throw new RequestError(
      'STALE_BROKER_EPOCH',
      `Broker ${brokerId} is registered with epoch ${broker.brokerEpoch}, not ${brokerEpoch}. A newer run of the broker has replaced this one. Register again.`,
    );
  }
  return broker;
}

function stateRecord(
  { brokerId, brokerEpoch, demotion }: BrokerState,
  state: { readonly fenced: boolean; readonly shuttingDown: boolean },
): MetadataRecord {
  return { record: { kind: 'brokerState', value: { brokerId, brokerEpoch, demotion, ...state } } };
}
