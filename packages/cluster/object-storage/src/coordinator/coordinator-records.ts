// The records of `__tier_state`. Values are protobuf. A key is one of these texts:
//   `summary`
//   `head/TIER/PARTITION` for a partition manifest
//   `note/KIND/ID` for an entry of the cluster manifest
import { ownBytes, type PartitionId, type Random, utf8Decode, utf8Encode } from '@moldau/base';
import type { RecordFormat } from '@moldau/coordinators';
import { ManifestEntry, StorageSummary, TierManifest } from '@moldau/proto';
import type { EntryKind } from '../formats/manifest-entries.ts';
import type { PartitionManifest } from '../formats/partition-manifest.ts';

export interface ManifestKey {
  readonly tierId: string;
  readonly partition: PartitionId;
}

/** A record that stores a partition manifest, or deletes it if `manifest` is undefined. */
export interface ManifestRecord extends ManifestKey {
  readonly manifest: PartitionManifest | undefined;
}

/** A record that stores an entry of the cluster manifest, or deletes it if `entry` is undefined. */
interface EntryRecord extends Pick<ManifestEntry, 'kind' | 'id'> {
  readonly entry: ManifestEntry | undefined;
}

export type StateChange = ManifestRecord | EntryRecord;
export type StorageRecord = StateChange | { readonly summary: StorageSummary };

export function manifestName({ tierId, partition }: ManifestKey): string {
  return `head/${tierId}/${partition}`;
}

export function entryName({ kind, id }: Pick<ManifestEntry, 'kind' | 'id'>): string {
  return `note/${kind}/${id}`;
}

/**
 * Returns the change that stores an entry of the cluster manifest, or deletes it if `value` is undefined. The encoded
 * value may take up to 512 KiB.
 */
export function entryChange<Value>(of: EntryKind<Value>, id: string, value: Value | undefined): StateChange {
  const key = { kind: of.name, id };
  if (value === undefined) return { ...key, entry: undefined };
  return {
    ...key,
    entry: { ...key, version: 0, value: ownBytes(of.codec.encode(value)), tierIds: of.keeps?.(value) ?? [] },
  };
}

export function versioned(change: StateChange, random: Random): StateChange {
  if ('manifest' in change) return { ...change, manifest: change.manifest && withNewVersion(change.manifest, random) };
  return { ...change, entry: change.entry && { ...change.entry, version: random.uint32() } };
}

/**
 * Returns the manifest with a new version of 52 random bits. A counter would not do: it could repeat an earlier value
 * after `__tier_state` has lost its last records.
 */
export function withNewVersion(manifest: PartitionManifest, random: Random): PartitionManifest {
  return { ...manifest, version: (random.uint32() >>> 12) * 2 ** 32 + random.uint32() };
}

export const STORAGE_RECORDS: RecordFormat<StorageRecord> = {
  encode(record) {
    if ('summary' in record) return { key: utf8Encode('summary'), value: StorageSummary.encode(record.summary) };
    if ('entry' in record)
      return {
        key: utf8Encode(entryName(record)),
        value: record.entry === undefined ? null : ManifestEntry.encode(record.entry),
      };
    return {
      key: utf8Encode(manifestName(record)),
      value: record.manifest === undefined ? null : TierManifest.encode(record.manifest),
    };
  },
  decode(key, value) {
    const [kind, first = '', ...rest] = utf8Decode(key).split('/');
    if (kind === 'summary') return { summary: StorageSummary.decode(value ?? new Uint8Array()) };
    // Decode a copy, because the entry's value would otherwise be a view of the log's buffer.
    if (kind === 'note')
      return {
        kind: first,
        id: rest.join('/'),
        entry: value === null ? undefined : ManifestEntry.decode(new Uint8Array(value)),
      };
    if (kind !== 'head') return undefined;
    return {
      tierId: first,
      partition: Number(rest[0]),
      manifest: value === null ? undefined : TierManifest.decode(value),
    };
  },
  tooLarge: 'INVALID_REQUEST',
};
