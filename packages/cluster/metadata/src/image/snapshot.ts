/**
 * Converts an image to batches of records that rebuild it, and to the bytes of a snapshot of the quorum's log:
 *
 *     u32 version (1) | u64 offset | u64 epoch | { u32 length | MetadataBatch of that length }*
 *
 * The bytes have no checksum of their own, because the quorum's snapshot file has one.
 */
import { ByteReader, ByteWriter, MalformedBytesError, splitBySize } from '@moldau/base';
import { type MetadataBatch, MetadataRecord, type QueueRecord, type StoreRecord } from '@moldau/proto';
import { declaredListRecord } from '../acls/declared-lists.ts';
import { allMemberships, membershipRecord } from '../acls/teams.ts';
import { decodeBatch, encodeBatch, METADATA_BATCH_VERSION } from './apply-batch.ts';
import type { ClientQuotas } from './client-quotas.ts';
import type { BrokerState, ClusterImage, ConfigsImage, TopicImage } from './cluster-image.ts';
import { EMPTY_IMAGE } from './cluster-image.ts';
import { tokenRecord } from './delegation-tokens.ts';
import { type BatchPosition, ImageBuilder } from './image-builder.ts';
import { MetadataError } from './metadata-error.ts';
import { pointRecords } from './mirror-points.ts';
import type { ScramCredential } from './scram-credentials.ts';

/** Fits into one stream message with room to spare. A single larger record gets its own batch. */
const SNAPSHOT_BATCH_BYTES_MAX = 256 * 1024;
const SNAPSHOT_VERSION = 1;
/** The most that tags, lengths and numbers take in the record of a partition, and for each of its replicas. */
const PARTITION_NUMBERS_BYTES_MAX = 48;
const REPLICA_NUMBERS_BYTES_MAX = 24;
const FAILOVER_EPOCH_BYTES = 6;

/** Yields batches whose records rebuild the image from the empty one. Offset and epoch are sent separately. */
export function* imageToBatches(
  image: ClusterImage,
  bytesMax: number = SNAPSHOT_BATCH_BYTES_MAX,
): IterableIterator<MetadataBatch> {
  const parts = splitBySize(imageToRecords(image), bytesMax, encodedBytesMax);
  // An empty image has one batch too.
  yield { version: METADATA_BATCH_VERSION, records: parts.next().value ?? [], timestampMs: 0 };
  for (const records of parts) yield { version: METADATA_BATCH_VERSION, records, timestampMs: 0 };
}

/** Nearly all records are partitions. Their size is bounded without encoding them a second time. */
function encodedBytesMax(whole: MetadataRecord): number {
  const { record } = whole;
  if (record?.kind !== 'partition' || (record.value.tailRemoval ?? record.value.originOrder) !== undefined)
    return MetadataRecord.encode(whole).length;
  let bytes = PARTITION_NUMBERS_BYTES_MAX + record.value.topicId.length;
  if (record.value.failoverEpoch !== undefined) bytes += FAILOVER_EPOCH_BYTES;
  for (const { directoryId, incarnationId } of record.value.replicas)
    bytes += REPLICA_NUMBERS_BYTES_MAX + directoryId.length + incarnationId.length;
  return bytes;
}

/** Builds an image from the batches of {@link imageToBatches} as they arrive. */
export class SnapshotLoader {
  readonly at: BatchPosition;
  readonly #builder: ImageBuilder;

  constructor(at: BatchPosition) {
    this.at = at;
    this.#builder = new ImageBuilder(EMPTY_IMAGE, at);
  }

  /** @throws MetadataError for a record that this version cannot read */
  add(batch: MetadataBatch): void {
    for (const record of batch.records) this.#builder.apply(record);
  }

  finish(): ClusterImage {
    return this.#builder.finish().image;
  }
}

export function encodeSnapshot(image: ClusterImage): Uint8Array {
  const writer = new ByteWriter();
  writer.uint32(SNAPSHOT_VERSION);
  writer.int64(image.offset);
  writer.int64(image.epoch);
  for (const batch of imageToBatches(image)) {
    const bytes = encodeBatch(batch.records, 0);
    writer.uint32(bytes.length);
    writer.bytes(bytes);
  }
  return writer.finish();
}

/**
 * @throws MetadataError when the snapshot needs a newer version of Moldau
 * @throws MalformedBytesError when the bytes are not a snapshot
 */
export function decodeSnapshot(bytes: Uint8Array): ClusterImage {
  const reader = new ByteReader(bytes);
  const version = reader.uint32();
  if (version !== SNAPSHOT_VERSION) {
    throw new MetadataError(
      `A metadata snapshot has format ${version}; this version of Moldau reads format ${SNAPSHOT_VERSION}. Upgrade this node.`,
    );
  }
  const loader = new SnapshotLoader({ offset: reader.int64(), epoch: reader.int64() });
  while (reader.remaining > 0) {
    const length = reader.uint32();
    if (length > reader.remaining) throw new MalformedBytesError('a snapshot ends inside a batch');
    loader.add(decodeBatch(reader.bytes(length)));
  }
  return loader.finish();
}

export function* imageToRecords(image: ClusterImage): IterableIterator<MetadataRecord> {
  if (image.clusterId !== '') yield { record: { kind: 'cluster', value: { clusterId: image.clusterId } } };
  for (const [name, level] of image.features) yield featureRecord(name, level);
  if (image.storeId !== '') yield storeRecord(image);
  for (const broker of image.brokers.values()) yield* brokerRecords(broker);
  for (const value of image.stopReservations.values()) yield { record: { kind: 'stopReservation', value } };
  for (const value of image.voterSeats.values()) yield { record: { kind: 'voterSeat', value } };
  for (const topic of image.topics.values()) {
    yield* topicRecords(topic);
    for (const partition of topic.partitions) yield { record: { kind: 'partition', value: partition } };
  }
  for (const configs of image.configs.values()) yield* configRecords(configs);
  for (const queues of image.queues.values()) yield* queues.map(queueRecord);
  for (const value of image.mirrors.values()) yield { record: { kind: 'mirror', value } };
  for (const point of image.mirrorPoints.values()) yield* pointRecords(point);
  for (const list of image.declaredLists.values()) yield declaredListRecord(list);
  // A restore keeps this order, so the denials of a team never lack their members.
  yield* allMemberships(image.teams).map(membershipRecord);
  for (const value of image.acls.values()) yield { record: { kind: 'acl', value } };
  for (const quotas of image.quotas.values()) yield* quotaRecords(quotas);
  for (const token of image.tokens.values()) yield tokenRecord(token);
  for (const credential of image.credentials.values()) yield scramRecord(credential);
  if (image.nextProducerId > 0) yield producerIdsRecord(image.nextProducerId);
}

export function featureRecord(name: string, level: number): MetadataRecord {
  return { record: { kind: 'featureLevel', value: { name, level } } };
}

export function storeRecord({ storeId, clusterManifest, restoreId, isRestoring }: StoreRecord): MetadataRecord {
  return { record: { kind: 'store', value: { storeId, clusterManifest, restoreId, isRestoring } } };
}

export function topicRecords({ topicId, name, tierId }: TopicImage): MetadataRecord[] {
  const topic: MetadataRecord = { record: { kind: 'topic', value: { topicId, name } } };
  return tierId === '' ? [topic] : [topic, { record: { kind: 'tier', value: { topicId, tierId } } }];
}

export function brokerRecords(broker: BrokerState): MetadataRecord[] {
  const { brokerId, brokerEpoch, fenced, shuttingDown, demotion } = broker;
  return [
    { record: { kind: 'registerBroker', value: broker } },
    { record: { kind: 'brokerState', value: { brokerId, brokerEpoch, fenced, shuttingDown, demotion } } },
  ];
}

export function configRecords(configs: ConfigsImage): MetadataRecord[] {
  return [...configs.values].map(([name, value]) => ({
    record: { kind: 'config', value: { resourceType: configs.type, resourceName: configs.name, name, value } },
  }));
}

export function queueRecord(value: QueueRecord): MetadataRecord {
  return { record: { kind: 'queue', value } };
}

export function quotaRecords({ entity, values }: ClientQuotas): MetadataRecord[] {
  return [...values].map(([key, value]) => ({ record: { kind: 'clientQuota', value: { entity, key, value } } }));
}

export function scramRecord(credential: ScramCredential): MetadataRecord {
  return { record: { kind: 'scramCredential', value: credential } };
}

export function producerIdsRecord(nextProducerId: number): MetadataRecord {
  return { record: { kind: 'producerIds', value: { brokerId: -1, brokerEpoch: -1, nextProducerId } } };
}
