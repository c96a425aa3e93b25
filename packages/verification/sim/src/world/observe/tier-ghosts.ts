import { bytesEqual, type Offset, type PartitionId, type TopicId, utf8Decode } from '@moldau/base';
import type { PartitionFrame } from '@moldau/log';
import { type ClusterImage, partitionOf, recoveryIdOf, TIER_STATE_TOPIC } from '@moldau/metadata';
import { ManifestEntry, PointEntry, TierManifest } from '@moldau/proto';
import { type BatchRecord, readBatchRecords, splitBatches } from '@moldau/records';
import { changedReplicas } from '../../checkers/changes.ts';
import { ImageTracker } from '../../checkers/image-tracker.ts';
import { partitionsOf } from '../../checkers/partition-state.ts';
import type { BucketCopy } from '../../ghost/bucket-ghost.ts';
import type { Ghost } from '../../ghost/ghost.ts';
import type { PartitionGhost } from '../../ghost/partition-ghost.ts';
import { partitionKey } from '../../ghost/partition-key.ts';
import type { Observation } from '../../observation.ts';
import { noteHeirs, notePoint } from './backup-ghosts.ts';
import type { BucketReader } from './bucket-reader.ts';
import type { SeenLog } from './log-ghosts.ts';
import { readPointGhost } from './point-reader.ts';

/** Position and value of the byte that marks a blob as a page. */
const PAGE_KIND = { at: 1, value: 2 };

/**
 * Gives the ghost of each tiered partition its copies. The committed one comes from the replicated records of the
 * storage coordinator's log, and the saved one from the cluster manifest that the controllers name. No broker is asked.
 */
export class TierGhosts {
  readonly #ghost: Ghost;
  readonly #reader: BucketReader;
  readonly #images = new ImageTracker();
  /** Maps each tier id that ever existed to its topic. */
  readonly #topicIds = new Map<string, TopicId>();
  /**
   * Records of the storage coordinator's logs, by `offset epoch`, with the wall clock of their author at true time 0.
   */
  readonly #appended = new Map<string, BatchRecord & { readonly wallOriginMs: number }>();
  #replicatedEnd: Offset = 0;
  #wallMs = 0;
  #image: ClusterImage | undefined;

  constructor(ghost: Ghost, reader: BucketReader) {
    this.#ghost = ghost;
    this.#reader = reader;
  }

  /** The ghost keeps the keys, since no broker can know of the loss at once. */
  bucketLost(): void {
    this.#ghost.bucket.isLost = true;
    this.#reader.knowsRepairs = true;
  }

  /** Called before a put or, without bytes, a deletion. */
  objectChanged(key: string, bytes: Uint8Array | undefined): void {
    const { bucket, tierCoverage } = this.#ghost;
    this.#ghost.isAlarmed = true;
    if (bytes === undefined) {
      bucket.deletions++;
      if (bucket.keys.delete(key) && key.includes('/objects/')) tierCoverage.sweptObjects++;
      return;
    }
    // A lost spare is put again, and its encryption has a new salt.
    const isRenewed = this.#reader.knowsRepairs && key.includes('/spares/');
    if (!isRenewed && !bytesEqual(this.#reader.written.get(key) ?? bytes, bytes)) bucket.overwritten.push(key);
    if (key.includes('/objects/') && bytes[PAGE_KIND.at] === PAGE_KIND.value) tierCoverage.pages++;
    this.#reader.written.set(key, bytes);
    bucket.keys.add(key);
  }

  logChanged(
    log: SeenLog,
    frame: PartitionFrame,
    { wallMs, nowMs }: Readonly<Record<'wallMs' | 'nowMs', number>>,
  ): void {
    const { name } = log;
    const wallOriginMs = wallMs - nowMs;
    this.#wallMs = Math.max(this.#wallMs, wallMs);
    if (frame.kind === 'start' || frame.kind === 'reset') this.#noteStart(log, frame);
    const isRecoveringFromBucket =
      this.#image && partitionOf(this.#image, name.topicId, name.partition)?.isRecoveringFromBucket;
    if (
      frame.kind === 'reset' &&
      isRecoveringFromBucket &&
      !this.#ghost.backup.unborn.has(partitionKey(name.topicId, name.partition))
    )
      this.#ghost.tierCoverage.recoveredHistories++;
    if (frame.kind !== 'append' || name.topicId !== this.#ghost.topicIds.get(TIER_STATE_TOPIC)) return;
    // A copy, because the log reuses its memory.
    const batches = new Uint8Array(frame.batches);
    for (const { header, position } of splitBatches(batches)) {
      if (this.#appended.has(`${header.baseOffset} ${header.leaderEpoch}`)) continue;
      for (const record of readBatchRecords(batches, header, position))
        this.#appended.set(`${record.offset} ${header.leaderEpoch}`, { ...record, wallOriginMs });
    }
  }

  look(observation: Observation): void {
    for (const { before, after } of this.#images.next(observation)) {
      this.#image = after;
      this.#noteTiers(before ?? after, after);
      if (before?.storeId && after.storeId !== before.storeId) this.#noteReset();
      // A recovered quorum may name an older one. All that the lost quorum has saved must stay all the same.
      const isStale =
        before && recoveryIdOf(before) !== recoveryIdOf(after) && after.clusterManifest < before.clusterManifest;
      if (after.clusterManifest !== '' && after.clusterManifest !== before?.clusterManifest && !isStale)
        this.#noteClusterManifest(after);
      this.#ghost.backup.images.push({ atMs: observation.nowMs, image: after });
      noteHeirs(this.#ghost, after, observation.nowMs);
    }
    const topicId = this.#ghost.topicIds.get(TIER_STATE_TOPIC);
    for (const replica of changedReplicas(observation)) {
      if (replica.role !== 'leader' || replica.topicId !== topicId) continue;
      const log = this.#ghost.log(replica.brokerId, replica.key);
      for (; this.#replicatedEnd < replica.highWatermark; this.#replicatedEnd++) {
        const {
          key,
          value,
          wallOriginMs = 0,
        } = this.#appended.get(`${this.#replicatedEnd} ${log.at(this.#replicatedEnd)?.epoch}`) ?? {};
        const [kind, tierId = '', partition] = key ? utf8Decode(key).split('/') : [];
        if (kind === 'head' && value) this.#noteManifest(tierId, Number(partition), TierManifest.decode(value));
        if (kind === 'note' && value) this.#noteEntry(ManifestEntry.decode(value), wallOriginMs, observation);
      }
    }
  }

  #noteStart({ name, directory, endOffset }: SeenLog, frame: PartitionFrame & { kind: 'start' | 'reset' }): void {
    const key = partitionKey(name.topicId, name.partition);
    const known = this.#ghost.everKnown.get(key);
    if (known === undefined || known.tierId === '') return;
    const startOffset = frame.kind === 'start' ? frame.startOffset : frame.offset;
    known.shortEnd = Math.max(known.shortEnd, startOffset);
    if (frame.kind === 'start')
      this.#ghost.bucket.evictions.push({ key, directory, startOffset, endOffset, wallMs: this.#wallMs });
  }

  #noteEntry({ kind, id, value }: ManifestEntry, wallOriginMs: number, { nowMs }: Observation): void {
    if (kind !== 'point' || this.#ghost.backup.points.some((point) => point.id === id)) return;
    const note = PointEntry.decode(value);
    // Wall clocks have whole milliseconds.
    const beganMs = note.timeMs - Math.ceil(wallOriginMs);
    notePoint(this.#ghost, readPointGhost(this.#reader, note, beganMs > nowMs ? 0 : Math.max(beganMs, 0)));
  }

  #noteTiers(before: ClusterImage, after: ClusterImage): void {
    const { tierCoverage, everKnown, backup } = this.#ghost;
    for (const { key, topicId, partition, state } of partitionsOf(after)) {
      const tierId = after.topics.get(topicId)?.tierId ?? '';
      const known = everKnown.get(key);
      this.#topicIds.set(tierId, topicId);
      if (
        partitionOf(before, topicId, partition)?.isRecoveringFromBucket &&
        !state.isRecoveringFromBucket &&
        !backup.unborn.has(key)
      )
        tierCoverage.bucketRecoveries++;
      if (known === undefined || known.tierId === tierId) continue;
      if (tierId === '') tierCoverage.switchesOff++;
      // A reset of the cluster folder costs only what the disks lack, or may still evict.
      const { ms, bytes } = known.localRetention;
      const keepsRest = after.storeId !== before.storeId && Math.min(ms, bytes) === Infinity;
      known.giveUpBelow(keepsRest ? Math.min(known.safeEnd, known.shortEnd) : known.safeEnd);
      [known.tierId, known.uploaded, known.saved] = [tierId, undefined, undefined];
    }
  }

  /** The cluster has given up its folder, with all points and deleted topics. */
  #noteReset(): void {
    const { bucket, backup } = this.#ghost;
    [bucket.clusterManifest, bucket.kept, bucket.isLost, backup.saved] = [undefined, [], false, []];
  }

  #noteClusterManifest({ storeId, clusterManifest }: ClusterImage): void {
    const { bucket, backup, tierCoverage, partitions, unsettled } = this.#ghost;
    bucket.clusterManifest = `${storeId}/catalogs/${clusterManifest}`;
    const { manifests, generation, entries } = this.#reader.clusterManifest(bucket.clusterManifest);
    backup.saved = backup.points.filter((point) => entries.some(({ kind, id }) => kind === 'point' && id === point.id));
    const noted = entries.flatMap(({ tierIds }) => tierIds);
    bucket.kept = manifests.flatMap(({ tierId, manifest }) =>
      manifest && (manifest.truncation || noted.includes(tierId)) ? this.#reader.copy(tierId, manifest) : [],
    );
    tierCoverage.savedClusterManifests++;
    tierCoverage.garbageCollections = generation - 1;
    const absent = new Set([...partitions.values(), ...unsettled.values()]);
    for (const { tierId, partition, manifest } of manifests) {
      const known = this.#touch(tierId, partition);
      if (known === undefined || manifest === undefined || manifest.end < 0 || manifest.truncation !== undefined)
        continue;
      // The leader may not know yet that tiering was switched off.
      if (known.tierId !== tierId) known.giveUpBelow(manifest.stableEnd);
      else {
        const same = [known.uploaded, known.saved].find((copy) => copy?.manifest.version === manifest.version);
        known.saved = same ?? this.#reader.copy(tierId, manifest);
        absent.delete(known);
      }
    }
    for (const known of absent) known.saved = undefined;
  }

  #noteManifest(tierId: string, partition: PartitionId, manifest: TierManifest): void {
    const known = this.#touch(tierId, partition);
    known?.retained(manifest.start);
    if (known?.tierId !== tierId || manifest.end < 0 || manifest.truncation !== undefined) return;
    const copy = this.#reader.copy(tierId, manifest);
    if (known.uploaded !== undefined) this.#count(known.uploaded, copy);
    else if (manifest.firstCopyEnd > manifest.end) this.#ghost.tierCoverage.firstCopies++;
    known.uploaded = copy;
  }

  #count(before: BucketCopy, { manifest, extents, log }: BucketCopy): void {
    const { tierCoverage } = this.#ghost;
    if (manifest.start > before.manifest.start) tierCoverage.raisedStarts++;
    else if (manifest.end === before.manifest.end && log.recordCount < before.log.recordCount)
      tierCoverage.bucketCompactions++;
    if (manifest.end <= before.manifest.end) return;
    tierCoverage.uploads++;
    tierCoverage.sealedExtents += extents.filter(({ at, end }) => !at?.isPack && end > before.manifest.end).length;
    const loose = extents.filter(({ at }) => at?.isPack);
    if (loose.some(({ base, end }) => before.extents.some((old) => base < old.end && old.end < end)))
      tierCoverage.merges++;
  }

  #touch(tierId: string, partition: PartitionId): PartitionGhost | undefined {
    const key = partitionKey(this.#topicIds.get(tierId) ?? '', partition);
    this.#ghost.touched.add(key);
    return this.#ghost.everKnown.get(key);
  }
}
