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

/** Heads in one request, and in one write of the keeper. They take up to 512 KiB. */
export const MANIFESTS_PER_WRITE_MAX = 500;

/** What the records of `__tier_state` add up to, and the rules by which a head changes. */
export class CoordinatorState {
  summary: StorageSummary = StorageSummary.create({});
  /** By {@link manifestName}. */
  readonly manifests: Map<string, ManifestRecord> = new Map();
  /** By {@link entryName}. */
  readonly entries: Map<string, ManifestEntry> = new Map();
  /** Counts the changes of heads and notes. */
  changes = 0;
  #digest = 0;
  readonly #decoded = new Map<string, ReadonlyMap<string, unknown>>();

  /** Returns the notes of one kind, by their id. The map is the same until one of them changes. */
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

  /** The records must have different keys. */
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
   * Whether no record is missing, and the state descends from the saved catalog. Disks have given up records on the
   * strength of that catalog, and the sweep has deleted what earlier heads reach.
   */
  continues({ storeId, clusterManifest }: ClusterImage): boolean {
    const { folder, clusterManifests, digest } = this.summary;
    return folder === storeId && clusterManifests.includes(clusterManifest) && digest === this.#digest;
  }

  /** Returns the next head, which still needs its version. */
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
    // A round may have begun before a reset.
    const isOfOldFolder = manifest.root !== undefined && manifest.root.folder !== this.summary.folder;
    return isOfOldFolder || generation < generationMin(this.summary) ? 'old-generation' : manifest;
  }
}

const indexes = new WeakMap<ClusterImage['topics'], ReadonlyMap<string, TopicImage>>();

/** Returns the topics by their tier id. */
export function tieredTopics({ topics }: ClusterImage): ReadonlyMap<string, TopicImage> {
  const index =
    indexes.get(topics) ??
    new Map([...topics.values()].filter(({ tierId }) => tierId !== '').map((topic) => [topic.tierId, topic]));
  indexes.set(topics, index);
  return index;
}
