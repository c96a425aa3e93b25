// The records of `__tier_state`. A key is the text `summary`, `head/TIER/PARTITION` or `note/KIND/ID`, and a value is protobuf.
import { ownBytes, type PartitionId, type Random, utf8Decode, utf8Encode } from '@moldau/base';
import type { RecordFormat } from '@moldau/coordinators';
import { KeeperNote, KeeperSummary, TierHead } from '@moldau/proto';
import type { NoteKind } from '../formats/manifest-entries.ts';
import type { Head } from '../formats/partition-manifest.ts';

export interface HeadKey {
  readonly tierId: string;
  readonly partition: PartitionId;
}

/** Without a head, it deletes the key. */
export interface HeadRecord extends HeadKey {
  readonly head: Head | undefined;
}

/** Without a note, it deletes the key. */
interface NoteRecord extends Pick<KeeperNote, 'kind' | 'id'> {
  readonly note: KeeperNote | undefined;
}

export type KeeperChange = HeadRecord | NoteRecord;
export type KeeperRecord = KeeperChange | { readonly summary: KeeperSummary };

export function headName({ tierId, partition }: HeadKey): string {
  return `head/${tierId}/${partition}`;
}

export function noteName({ kind, id }: Pick<KeeperNote, 'kind' | 'id'>): string {
  return `note/${kind}/${id}`;
}

/** Returns the change that stores a note, or without a value deletes it. A value takes at most 512 KiB. */
export function noteChange<Value>(of: NoteKind<Value>, id: string, value: Value | undefined): KeeperChange {
  const key = { kind: of.name, id };
  if (value === undefined) return { ...key, note: undefined };
  return {
    ...key,
    note: { ...key, version: 0, value: ownBytes(of.codec.encode(value)), tierIds: of.keeps?.(value) ?? [] },
  };
}

export function versioned(change: KeeperChange, random: Random): KeeperChange {
  if ('head' in change) return { ...change, head: change.head && withNewVersion(change.head, random) };
  return { ...change, note: change.note && { ...change.note, version: random.uint32() } };
}

/** A version has 52 random bits. A counter could return to an earlier value when the log loses its end. */
export function withNewVersion(head: Head, random: Random): Head {
  return { ...head, version: (random.uint32() >>> 12) * 2 ** 32 + random.uint32() };
}

export const KEEPER_RECORDS: RecordFormat<KeeperRecord> = {
  encode(record) {
    if ('summary' in record) return { key: utf8Encode('summary'), value: KeeperSummary.encode(record.summary) };
    if ('note' in record)
      return {
        key: utf8Encode(noteName(record)),
        value: record.note === undefined ? null : KeeperNote.encode(record.note),
      };
    return {
      key: utf8Encode(headName(record)),
      value: record.head === undefined ? null : TierHead.encode(record.head),
    };
  },
  decode(key, value) {
    const [kind, first = '', ...rest] = utf8Decode(key).split('/');
    if (kind === 'summary') return { summary: KeeperSummary.decode(value ?? new Uint8Array()) };
    // A copy, because the note's value would be a view of the log's buffer.
    if (kind === 'note')
      return {
        kind: first,
        id: rest.join('/'),
        note: value === null ? undefined : KeeperNote.decode(new Uint8Array(value)),
      };
    if (kind !== 'head') return undefined;
    return { tierId: first, partition: Number(rest[0]), head: value === null ? undefined : TierHead.decode(value) };
  },
  tooLarge: 'INVALID_REQUEST',
};
