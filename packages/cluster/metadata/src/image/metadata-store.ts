/**
 * The applied image on disk, so that a restart need not fetch the whole metadata. Changes of leaders and ISRs
 * are not synced: a crash loses only the latest writes, each entirely, and the next start continues from an earlier
 * offset. A large change takes several writes, and a crash may come between them. Entries can also vanish from the store
 * without an error (one flipped bit in the store's own log removes others with it). The digest detects both: a broker
 * must never take a missing topic for a deleted one.
 *
 *     acl/FIELDS               acl
 *     applied                  version, offset, epoch, number of all other entries, and their digest
 *     broker/ID                registerBroker, brokerState
 *     cluster, producer-ids    one record each
 *     config/TYPE/NAME         the resource's config records
 *     declared/LIST/PRINCIPAL  declaredList
 *     feature/NAME             featureLevel
 *     mirror/NAME/PEER         mirror
 *     point/[MIRROR]           mirrorPoint with the number, the time and the topics that are left out
 *     point/[MIRROR,KIND,KEY]  mirrorPoint with one mark or one position
 *     quota/ENTITY             the entity's clientQuota records
 *     scram/MECHANISM/USER     scramCredential
 *     stop/ID                  stopReservation
 *     store                    store
 *     teams/USER               the user's membership records
 *     token/ID                 delegationToken
 *     topic/ID                 topic, tier, queue
 *     topic/ID/NUMBER          partition; sorted after its topic
 *     voter/ID                 voterSeat
 */

import { ByteReader, ByteWriter, crc32c, type KeyValueChange, type KeyValueStore, utf8Encode } from '@moldau/base';
import type { Acl, MetadataRecord, MirrorPointRecord } from '@moldau/proto';
import { aclKey } from '../acls/acl.ts';
import { declaredListRecord } from '../acls/declared-lists.ts';
import { membershipRecord } from '../acls/teams.ts';
import { decodeBatch, encodeBatch } from './apply-batch.ts';
import type { ClusterDelta } from './cluster-delta.ts';
import { type ClusterImage, configResourceKey, EMPTY_IMAGE, type TopicImage, topicByName } from './cluster-image.ts';
import { tokenRecord } from './delegation-tokens.ts';
import { type BatchPosition, ImageBuilder } from './image-builder.ts';
import { diffPoints, markKey, type PointDelta, pointHead, pointRecord, positionKey } from './mirror-points.ts';
import type { PartitionState } from './partition-state.ts';
import {
  brokerRecords,
  configRecords,
  featureRecord,
  producerIdsRecord,
  queueRecord,
  quotaRecords,
  scramRecord,
  storeRecord,
  topicRecords,
} from './snapshot.ts';

const STORE_VERSION = 1;
const APPLIED = 'applied';
const APPLIED_BYTES = 28;
/** Greater than every key in the store. */
const KEYS_END = '~';
/** Padding with which the keys of partitions sort by number. */
const PARTITION_DIGITS = 10;
/** Entries of one write. They block the event loop for about 10 ms. */
const WRITE_ENTRIES_MAX = 1_000;

export class MetadataStore {
  readonly #store: KeyValueStore;
  readonly #digest = new EntriesDigest();

  constructor(store: KeyValueStore) {
    this.#store = store;
  }

  /** Returns what {@link read} does. It empties a store that is not usable, so that the metadata can be fetched again. */
  async load(): Promise<ClusterImage> {
    const image = await this.read();
    if (image === EMPTY_IMAGE && this.#digest.count > 0) await this.replace(EMPTY_IMAGE);
    return image;
  }

  /**
   * Returns the last saved image, and changes nothing. Returns the empty image when nothing was saved, when another
   * version of the store wrote it, or when the digest does not match.
   */
  async read(): Promise<ClusterImage> {
    let applied: AppliedPosition | undefined;
    const entries: (readonly [string, Uint8Array])[] = [];
    for await (const [key, value] of this.#store.entries({ from: '', to: KEYS_END })) {
      if (key === APPLIED) applied = decodeApplied(value);
      else entries.push([key, value]);
    }
    this.#digest.clear();
    for (const [key, value] of entries) this.#digest.set(key, value);
    if (applied?.count !== this.#digest.count || applied.sum !== this.#digest.sum) return EMPTY_IMAGE;
    const builder = new ImageBuilder(EMPTY_IMAGE, applied);
    for (const [, value] of entries) for (const record of decodeBatch(value).records) builder.apply(record);
    return builder.finish().image;
  }

  /** Saves the changes up to `image`. Accepts the deltas of several consecutive batches. One save runs at a time. */
  save(deltas: readonly ClusterDelta[], image: ClusterImage): Promise<void> {
    const changes: Changes = new Map();
    for (const delta of deltas) deltaChanges(delta, image, changes);
    return this.#write(changes, image, { sync: deltas.some(needsSync) });
  }

  /** Replaces all entries by those of `image`. */
  async replace(image: ClusterImage): Promise<void> {
    const changes: Changes = new Map();
    for await (const [key] of this.#store.entries({ from: '', to: KEYS_END })) changes.set(key, undefined);
    this.#digest.clear();
    putCluster(image, changes);
    for (const name of image.features.keys()) putFeature(image, name, changes);
    for (const brokerId of image.brokers.keys()) putBroker(image, brokerId, changes);
    for (const nodeId of image.stopReservations.keys()) putStopReservation(image, nodeId, changes);
    for (const nodeId of image.voterSeats.keys()) putVoterSeat(image, nodeId, changes);
    for (const configs of image.configs.values()) putConfigs(image, configResourceKey(configs), changes);
    for (const key of image.mirrors.keys()) putMirror(image, key, changes);
    for (const all of diffPoints(EMPTY_IMAGE.mirrorPoints, image.mirrorPoints)) putPoint(image, all, changes);
    for (const acl of image.acls.values()) putAcl(image, acl, changes);
    for (const user of image.teams.keys()) putTeams(image, user, changes);
    for (const key of image.declaredLists.keys()) putDeclaredList(image, key, changes);
    for (const key of image.quotas.keys()) putQuotas(image, key, changes);
    for (const id of image.tokens.keys()) putToken(image, id, changes);
    for (const key of image.credentials.keys()) putCredential(image, key, changes);
    for (const topic of image.topics.values()) {
      putTopic(image, topic, changes);
      for (const partition of topic.partitions) putPartition(partition, changes);
    }
    await this.#write(changes, image, { sync: true });
  }

  async #write(changes: Changes, { offset, epoch }: BatchPosition, last: { readonly sync: boolean }): Promise<void> {
    changes.delete(APPLIED);
    let entries: KeyValueChange[] = [];
    for (const [key, records] of changes) {
      if (entries.length === WRITE_ENTRIES_MAX) {
        await this.#store.write(entries, { sync: false });
        entries = [];
      }
      const value = records && encodeBatch(records, 0);
      this.#digest.set(key, value);
      entries.push({ key, value });
    }
    const { count, sum } = this.#digest;
    entries.push({ key: APPLIED, value: encodeApplied({ offset, epoch, count, sum }) });
    await this.#store.write(entries, last);
  }
}

/**
 * Whether a loss of power must not take the change back. A broker that has forgotten a replica cannot prove its later
 * removal, and a lost quorum is recovered from this copy.
 */
function needsSync({ acls, configs, credentials, mirrors, partitions, topicsDeleted }: ClusterDelta): boolean {
  if ([acls, configs, credentials, mirrors, topicsDeleted].some(({ length }) => length > 0)) return true;
  return partitions.some(({ before, after }) => before?.replicas !== after.replicas);
}

/** Incremental checksum of a set of entries: the sum of the checksums of its members. */
class EntriesDigest {
  readonly #members = new Map<string, number>();
  #sum = 0;

  get count(): number {
    return this.#members.size;
  }

  get sum(): number {
    return this.#sum;
  }

  set(key: string, value: Uint8Array | undefined): void {
    const before = this.#members.get(key) ?? 0;
    const now = value === undefined ? 0 : crc32c(value, crc32c(utf8Encode(key)));
    if (value === undefined) this.#members.delete(key);
    else this.#members.set(key, now);
    this.#sum = (this.#sum - before + now) >>> 0;
  }

  clear(): void {
    this.#members.clear();
    this.#sum = 0;
  }
}

/** The records of each key; undefined deletes it. */
type Changes = Map<string, readonly MetadataRecord[] | undefined>;

function deltaChanges(delta: ClusterDelta, image: ClusterImage, changes: Changes): void {
  if (delta.clusterIdChanged || delta.storeChanged || delta.producerIdsChanged) putCluster(image, changes);
  for (const name of delta.features) putFeature(image, name, changes);
  for (const { brokerId } of delta.brokers) putBroker(image, brokerId, changes);
  for (const nodeId of delta.stopReservations) putStopReservation(image, nodeId, changes);
  for (const nodeId of delta.voterSeats) putVoterSeat(image, nodeId, changes);
  for (const resource of delta.configs) putConfigs(image, configResourceKey(resource), changes);
  for (const key of delta.mirrors) putMirror(image, key, changes);
  for (const changed of delta.mirrorPoints) putPoint(image, changed, changes);
  for (const acl of delta.acls) putAcl(image, acl, changes);
  for (const user of delta.teamMembers) putTeams(image, user, changes);
  for (const key of delta.declaredLists) putDeclaredList(image, key, changes);
  for (const key of delta.quotas) putQuotas(image, key, changes);
  for (const id of delta.tokens) putToken(image, id, changes);
  for (const key of delta.credentials) putCredential(image, key, changes);
  for (const topic of delta.topicsCreated) putTopic(image, topic, changes);
  for (const { type, name } of delta.configs) {
    // Its tier id or its queues may have changed.
    const topic = type === 'topic' ? topicByName(image, name) : undefined;
    if (topic !== undefined) putTopic(image, topic, changes);
  }
  for (const { after } of delta.partitions) putPartition(after, changes);
  for (const topic of delta.topicsDeleted) {
    changes.set(topicKey(topic.topicId), undefined);
    for (const partition of topic.partitions) changes.set(partitionKey(partition), undefined);
  }
}

function putCluster(image: ClusterImage, changes: Changes): void {
  if (image.clusterId !== '')
    changes.set('cluster', [{ record: { kind: 'cluster', value: { clusterId: image.clusterId } } }]);
  if (image.storeId !== '') changes.set('store', [storeRecord(image)]);
  changes.set('producer-ids', [producerIdsRecord(image.nextProducerId)]);
}

function putFeature(image: ClusterImage, name: string, changes: Changes): void {
  const level = image.features.get(name);
  changes.set(`feature/${name}`, level === undefined ? undefined : [featureRecord(name, level)]);
}

function putBroker(image: ClusterImage, brokerId: number, changes: Changes): void {
  const broker = image.brokers.get(brokerId);
  changes.set(`broker/${brokerId}`, broker === undefined ? undefined : brokerRecords(broker));
}

function putStopReservation(image: ClusterImage, nodeId: number, changes: Changes): void {
  const value = image.stopReservations.get(nodeId);
  changes.set(`stop/${nodeId}`, value === undefined ? undefined : [{ record: { kind: 'stopReservation', value } }]);
}

function putVoterSeat(image: ClusterImage, nodeId: number, changes: Changes): void {
  const value = image.voterSeats.get(nodeId);
  changes.set(`voter/${nodeId}`, value === undefined ? undefined : [{ record: { kind: 'voterSeat', value } }]);
}

function putConfigs(image: ClusterImage, key: string, changes: Changes): void {
  const configs = image.configs.get(key);
  changes.set(`config/${key}`, configs === undefined ? undefined : configRecords(configs));
}

function putMirror(image: ClusterImage, key: string, changes: Changes): void {
  const value = image.mirrors.get(key);
  changes.set(`mirror/${key}`, value === undefined ? undefined : [{ record: { kind: 'mirror', value } }]);
}

function putPoint(image: ClusterImage, { key, marks, positions }: PointDelta, changes: Changes): void {
  const point = image.mirrorPoints.get(key);
  const put = (names: readonly string[], part: Partial<MirrorPointRecord> | undefined): void => {
    changes.set(`point/${JSON.stringify([key, ...names])}`, point && part && [pointRecord(point, part)]);
  };
  put([], point && pointHead(point));
  for (const name of marks.map(markKey)) {
    const mark = point?.marks.get(name);
    put(['mark', name], mark && { marks: [mark] });
  }
  for (const name of positions.map(positionKey)) {
    const position = point?.positions.get(name);
    put(['position', name], position && { positions: [position] });
  }
}

function putAcl(image: ClusterImage, value: Acl, changes: Changes): void {
  changes.set(`acl/${aclKey(value)}`, image.acls.has(value) ? [{ record: { kind: 'acl', value } }] : undefined);
}

function putQuotas(image: ClusterImage, key: string, changes: Changes): void {
  const quotas = image.quotas.get(key);
  changes.set(`quota/${key}`, quotas === undefined ? undefined : quotaRecords(quotas));
}

function putTeams(image: ClusterImage, user: string, changes: Changes): void {
  const records = image.teams.get(user)?.map((team) => membershipRecord({ team, user }));
  changes.set(`teams/${user}`, records);
}

function putDeclaredList(image: ClusterImage, key: string, changes: Changes): void {
  const list = image.declaredLists.get(key);
  changes.set(`declared/${key}`, list === undefined ? undefined : [declaredListRecord(list)]);
}

function putToken(image: ClusterImage, id: string, changes: Changes): void {
  const token = image.tokens.get(id);
  changes.set(`token/${id}`, token === undefined ? undefined : [tokenRecord(token)]);
}

function putCredential(image: ClusterImage, key: string, changes: Changes): void {
  const credential = image.credentials.get(key);
  changes.set(`scram/${key}`, credential === undefined ? undefined : [scramRecord(credential)]);
}

function putTopic(image: ClusterImage, topic: TopicImage, changes: Changes): void {
  const queues = image.queues.get(topic.topicId) ?? [];
  changes.set(topicKey(topic.topicId), [...topicRecords(topic), ...queues.map(queueRecord)]);
}

function putPartition(partition: PartitionState, changes: Changes): void {
  changes.set(partitionKey(partition), [{ record: { kind: 'partition', value: partition } }]);
}

function topicKey(topicId: string): string {
  return `topic/${topicId}`;
}

function partitionKey({ topicId, partition }: PartitionState): string {
  return `topic/${topicId}/${String(partition).padStart(PARTITION_DIGITS, '0')}`;
}

interface AppliedPosition extends BatchPosition {
  readonly count: number;
  readonly sum: number;
}

/** u32 version | u64 offset | u64 epoch | u32 count | u32 sum */
function encodeApplied({ offset, epoch, count, sum }: AppliedPosition): Uint8Array {
  const writer = new ByteWriter();
  writer.uint32(STORE_VERSION).int64(offset).int64(epoch).uint32(count).uint32(sum);
  return writer.finish();
}

/** Returns undefined for an entry of another version. */
function decodeApplied(bytes: Uint8Array): AppliedPosition | undefined {
  const reader = new ByteReader(bytes);
  if (bytes.length !== APPLIED_BYTES || reader.uint32() !== STORE_VERSION) return undefined;
  return { offset: reader.int64(), epoch: reader.int64(), count: reader.uint32(), sum: reader.uint32() };
}
