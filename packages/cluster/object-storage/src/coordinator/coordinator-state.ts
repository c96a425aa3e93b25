import { getOrCreate } from '@moldau/base';
import type { ClusterImage, TopicImage } from '@moldau/metadata';
import { type HeadError, type HeadItem, type KeeperNote, KeeperSummary } from '@moldau/proto';
import { type NoteKind, notesOf } from '../formats/manifest-entries.ts';
import { type Head, NEW_HEAD } from '../formats/partition-manifest.ts';
import { generationMin } from '../garbage-collection/collect-garbage.ts';
import { type HeadRecord, headName, type KeeperChange, type KeeperRecord, noteName } from './coordinator-records.ts';

/** Heads in one request, and in one write of the keeper. They take up to 512 KiB. */
export const HEADS_PER_WRITE_MAX = 500;

/** What the records of `__tier_state` add up to, and the rules by which a head changes. */
export class KeeperState {
  summary: KeeperSummary = KeeperSummary.create({});
  /** By {@link headName}. */
  readonly heads: Map<string, HeadRecord> = new Map();
  /** By {@link noteName}. */
  readonly notes: Map<string, KeeperNote> = new Map();
  /** Counts the changes of heads and notes. */
  changes = 0;
  #digest = 0;
  readonly #decoded = new Map<string, ReadonlyMap<string, unknown>>();

  /** Returns the notes of one kind, by their id. The map is the same until one of them changes. */
  notesOf<Value>(kind: NoteKind<Value>): ReadonlyMap<string, Value> {
    return getOrCreate(this.#decoded, kind.name, () => notesOf(kind, this.notes.values())) as ReadonlyMap<
      string,
      Value
    >;
  }

  apply(record: KeeperRecord): void {
    if ('summary' in record) {
      this.summary = record.summary;
      return;
    }
    this.changes++;
    this.#digest = this.digestAfter([record]);
    if ('note' in record) {
      this.#decoded.delete(record.kind);
      if (record.note === undefined) this.notes.delete(noteName(record));
      else this.notes.set(noteName(record), record.note);
    } else if (record.head === undefined) this.heads.delete(headName(record));
    else this.heads.set(headName(record), record);
  }

  /** The records must have different keys. */
  digestAfter(records: readonly KeeperChange[]): number {
    return records.reduce((sum, each) => {
      const [next, old] =
        'note' in each
          ? [each.note, this.notes.get(noteName(each))]
          : [each.head, this.heads.get(headName(each))?.head];
      return (sum + ((next?.version ?? 0) >>> 0) - ((old?.version ?? 0) >>> 0)) >>> 0;
    }, this.#digest);
  }

  /**
   * Whether no record is missing, and the state descends from the saved catalog. Disks have given up records on the
   * strength of that catalog, and the sweep has deleted what earlier heads reach.
   */
  continues({ storeId, catalog }: ClusterImage): boolean {
    const { store, catalogs, digest } = this.summary;
    return store === storeId && catalogs.includes(catalog) && digest === this.#digest;
  }

  /** Returns the next head, which still needs its version. */
  decide(image: ClusterImage, verb: 'open' | 'commit', item: HeadItem): Head | Exclude<HeadError, 'unspecified'> {
    const { head = NEW_HEAD, generation = Infinity } = item;
    const leaderEpoch = tieredTopics(image).get(item.tierId)?.partitions[item.partition]?.leaderEpoch;
    if (leaderEpoch === undefined || leaderEpoch < head.leaderEpoch) return 'unknown-tier';
    if (leaderEpoch > head.leaderEpoch) return 'fenced';
    const current = this.heads.get(headName(item))?.head;
    if (verb === 'open') return { ...(current ?? NEW_HEAD), leaderEpoch };
    if (current?.version !== head.version) return 'stale-version';
    // A round may have begun before a reset.
    const isOfOldStore = head.root !== undefined && head.root.store !== this.summary.store;
    return isOfOldStore || generation < generationMin(this.summary) ? 'old-generation' : head;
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
