import { getOrCreate } from '@moldau/base';
import type { ClusterImage, TopicImage } from '@moldau/metadata';
import { type ManifestEntry, type ManifestError, type ManifestItem, StorageSummary } from '@moldau/proto';
import { type EntryKind, entriesOf } from '../formats/manifest-entries.ts';
import { NEW_MANIFEST, type PartitionManifest } from '../formats/partition-manifest.ts';
import { generationMin } from '../garbage-collection/collect-garbage.ts';
import {
  entryName,
  type ManifestRecord,
  manifestName,
  type StateChange,
  type StorageRecord,
} from './coordinator-records.ts';

/** The most partition manifests in one request, and in one write to `__tier_state`. They take up to 512 KiB. */
export const MANIFESTS_PER_WRITE_MAX = 500;

/**
 * The storage coordinator's state, built from the records of `__tier_state`, and the rules for changing a partition
 * manifest.
 */
export class CoordinatorState {
  summary: StorageSummary = StorageSummary.create({});
  /** The partition manifests, by {@link manifestName}. */
  readonly manifests: Map<string, ManifestRecord> = new Map();
  /** The other entries of the cluster manifest, such as restore points, by {@link entryName}. */
  readonly entries: Map<string, ManifestEntry> = new Map();
  /** Counts the changes to `manifests` and `entries`. */
  changes = 0;
  #digest = 0;
  readonly #decoded = new Map<string, ReadonlyMap<string, unknown>>();

  /** Returns the decoded entries of one kind, by their id. It returns the same map until one of them changes. */
  entriesOf<Value>(kind: EntryKind<Value>): ReadonlyMap<string, Value> {
    return getOrCreate(this.#decoded, kind.name, () => entriesOf(kind, this.entries.values())) as ReadonlyMap<
      string,
      Value
    >;
  }

  apply(record: StorageRecord): void {
    if ('summary' in record) {
      this.summary = record.summary;
      return;
    }
    this.changes++;
    this.#digest = this.digestAfter([record]);
    if ('entry' in record) {
      this.#decoded.delete(record.kind);
      if (record.entry === undefined) this.entries.delete(entryName(record));
      else this.entries.set(entryName(record), record.entry);
    } else if (record.manifest === undefined) this.manifests.delete(manifestName(record));
    else this.manifests.set(manifestName(record), record);
  }

  /**
   * Returns the sum of the versions of all partition manifests and entries, as it will be after these changes. The sum
   * reveals records that `__tier_state` has lost. No two changes may have the same key.
   */
  digestAfter(records: readonly StateChange[]): number {
    return records.reduce((sum, each) => {
      const [next, old] =
        'entry' in each
          ? [each.entry, this.entries.get(entryName(each))]
          : [each.manifest, this.manifests.get(manifestName(each))?.manifest];
      return (sum + ((next?.version ?? 0) >>> 0) - ((old?.version ?? 0) >>> 0)) >>> 0;
    }, this.#digest);
  }

  /**
   * Whether the state is complete and descends from the saved cluster manifest. An older state is unsafe: brokers have
   * deleted local records because of that cluster manifest, and garbage collection has deleted objects that only
   * earlier manifests referred to.
   */
  continues({ storeId, clusterManifest }: ClusterImage): boolean {
    const { folder, clusterManifests, digest } = this.summary;
    return folder === storeId && clusterManifests.includes(clusterManifest) && digest === this.#digest;
  }

  /** Returns the partition manifests that belong neither to a topic nor to an entry. */
  unusedManifests(image: ClusterImage): ManifestRecord[] {
    const topics = tieredTopics(image);
    const kept = new Set([...this.entries.values()].flatMap(({ tierIds }) => tierIds));
    return [...this.manifests.values()].filter(({ tierId }) => !topics.has(tierId) && !kept.has(tierId));
  }

  /**
   * Decides on a request to open or commit a partition manifest. Returns the next manifest, still without its new
   * version, or the reason for a rejection.
   */
  decide(
    image: ClusterImage,
    verb: 'open' | 'commit',
    item: ManifestItem,
  ): PartitionManifest | Exclude<ManifestError, 'unspecified'> {
    const { manifest = NEW_MANIFEST, generation = Infinity } = item;
    const leaderEpoch = tieredTopics(image).get(item.tierId)?.partitions[item.partition]?.leaderEpoch;
    if (leaderEpoch === undefined || leaderEpoch < manifest.leaderEpoch) return 'unknown-tier';
    if (leaderEpoch > manifest.leaderEpoch) return 'fenced';
    const current = this.manifests.get(manifestName(item))?.manifest;
    if (verb === 'open') return { ...(current ?? NEW_MANIFEST), leaderEpoch };
    if (current?.version !== manifest.version) return 'stale-version';
    // The upload may have begun before `moldau storage reset` gave the cluster a new folder.
    const isOfOldFolder = manifest.root !== undefined && manifest.root.folder !== this.summary.folder;
    return isOfOldFolder || generation < generationMin(this.summary) ? 'old-generation' : manifest;
  }
}

const indexes = new WeakMap<ClusterImage['topics'], ReadonlyMap<string, TopicImage>>();

/** Returns the tiered topics by their tier id. */
export function tieredTopics({ topics }: ClusterImage): ReadonlyMap<string, TopicImage> {
  const index =
    indexes.get(topics) ??
    new Map([...topics.values()].filter(({ tierId }) => tierId !== '').map((topic) => [topic.tierId, topic]));
  indexes.set(topics, index);
  return index;
}
