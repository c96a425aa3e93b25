import type { KeeperNote, MessageCodec } from '@moldau/proto';
import { DeletedNote, LenderNote, PlacesNote, PointNote, RestoreNote, ScrubNote } from '@moldau/proto';

/** A kind of record that the keeper stores besides heads, in its log and in its catalogs. */
export interface NoteKind<Value> {
  /** Stored, and without a slash. */
  readonly name: string;
  readonly codec: MessageCodec<Value>;
  /** Returns the tier ids whose heads must stay while the note does. */
  readonly keeps?: (value: Value) => readonly string[];
}

export const POINT_NOTES: NoteKind<PointNote> = { name: 'point', codec: PointNote };
export const LENDER_NOTES: NoteKind<LenderNote> = { name: 'lender', codec: LenderNote };
export const PLACES_NOTES: NoteKind<PlacesNote> = { name: 'places', codec: PlacesNote };
export const RESTORE_NOTES: NoteKind<RestoreNote> = { name: 'restore', codec: RestoreNote };
export const SCRUB_NOTES: NoteKind<ScrubNote> = { name: 'scrub', codec: ScrubNote };
export const DELETED_NOTES: NoteKind<DeletedNote> = {
  name: 'deleted',
  codec: DeletedNote,
  keeps: ({ tierId }) => [tierId],
};

/** Returns the notes of one kind, by their id. */
export function notesOf<Value>({ name, codec }: NoteKind<Value>, notes: Iterable<KeeperNote>): Map<string, Value> {
  return new Map([...notes].filter(({ kind }) => kind === name).map(({ id, value }) => [id, codec.decode(value)]));
}
