import type { ManifestEntry, MessageCodec } from '@moldau/proto';
import { DeletedTopicEntry, LenderEntry, PlacesEntry, PointEntry, RestoreEntry, ScrubEntry } from '@moldau/proto';

/**
 * A kind of entry, such as a restore point. The storage coordinator keeps entries beside the partition manifests, both
 * in its log and in the cluster manifest.
 */
export interface EntryKind<Value> {
  /** The name of the kind. It is stored with each entry, and must not contain a slash. */
  readonly name: string;
  readonly codec: MessageCodec<Value>;
  /**
   * Returns the tier ids of the topics whose partition manifests the storage coordinator must keep while this entry
   * exists.
   */
  readonly keeps?: (value: Value) => readonly string[];
}

export const POINT_ENTRIES: EntryKind<PointEntry> = { name: 'point', codec: PointEntry };
export const LENDER_ENTRIES: EntryKind<LenderEntry> = { name: 'lender', codec: LenderEntry };
export const PLACES_ENTRIES: EntryKind<PlacesEntry> = { name: 'places', codec: PlacesEntry };
export const RESTORE_ENTRIES: EntryKind<RestoreEntry> = { name: 'restore', codec: RestoreEntry };
export const SCRUB_ENTRIES: EntryKind<ScrubEntry> = { name: 'scrub', codec: ScrubEntry };
export const DELETED_TOPIC_ENTRIES: EntryKind<DeletedTopicEntry> = {
  name: 'deleted',
  codec: DeletedTopicEntry,
  keeps: ({ tierId }) => [tierId],
};

/** Decodes a cluster manifest's entries of one kind, such as its restore points, and returns them by their id. */
export function entriesOf<Value>(
  { name, codec }: EntryKind<Value>,
  entries: Iterable<ManifestEntry>,
): Map<string, Value> {
  return new Map([...entries].filter(({ kind }) => kind === name).map(({ id, value }) => [id, codec.decode(value)]));
}
