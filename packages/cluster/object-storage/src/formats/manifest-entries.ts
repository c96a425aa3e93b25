import type { ManifestEntry, MessageCodec } from '@moldau/proto';
import { DeletedTopicEntry, LenderEntry, PlacesEntry, PointEntry, RestoreEntry, ScrubEntry } from '@moldau/proto';

/** A kind of record that the keeper stores besides heads, in its log and in its catalogs. */
export interface EntryKind<Value> {
  /** Stored, and without a slash. */
  readonly name: string;
  readonly codec: MessageCodec<Value>;
  /** Returns the tier ids whose heads must stay while the note does. */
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

/** Returns the notes of one kind, by their id. */
export function entriesOf<Value>(
  { name, codec }: EntryKind<Value>,
  entries: Iterable<ManifestEntry>,
): Map<string, Value> {
  return new Map([...entries].filter(({ kind }) => kind === name).map(({ id, value }) => [id, codec.decode(value)]));
}
