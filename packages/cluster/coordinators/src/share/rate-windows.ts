import { ByteReader, ByteWriter, MalformedBytesError, uuidFromBytes, uuidToBytes } from '@moldau/base';
import { textBytes } from '@moldau/metadata';
import { StoredRateWindow, type StoreRateWindowRequest } from '@moldau/proto';
import type { RecordFormat } from '../runtime/coordinator-log.ts';
import { Ledger } from '../runtime/ledger.ts';
import { readString, string } from '../runtime/record-fields.ts';
import { coordinatorKey, SHARE_RECORDS, type SharePartitionKey, type ShareRecord } from './share-records.ts';

// The used permits of rate limits with long windows. Each lies in
// `__share_group_state` beside the state of its partition 0, and is not part of it: a reset of the offsets frees no permit.
//
//   key     i16 9, string group with i16 length, 16 bytes topic id
//   value   i16 0, a `StoredRateWindow` in Protobuf; null is a deletion

const KEY_KIND = 9;
const VALUE_VERSION = 0;
const UUID_BYTES = 16;
/** Most entries of a window. Its writer joins them into about a hundred. */
const USES_MAX = 1000;
const WRITER_LENGTH_MAX = 64;
/** Heap of a window beside its names, and of one entry. */
const WINDOW_BYTES = 500;
const USE_BYTES = 64;
/** A window counts with this many entries from its start, so that no budget must refuse its growth. */
const USES_COUNTED_MIN = 102;

export interface RateRecord {
  readonly kind: 'rate';
  readonly key: SharePartitionKey;
  readonly value: StoredRateWindow | null;
}

/** All records of `__share_group_state`. */
export const SHARE_AND_RATE_RECORDS: RecordFormat<ShareRecord | RateRecord> = {
  tooLarge: SHARE_RECORDS.tooLarge,
  encode(record) {
    if (record.kind !== 'rate') return SHARE_RECORDS.encode(record);
    const { key, value } = record;
    return {
      key: string(new ByteWriter(64).int16(KEY_KIND), key.groupId).bytes(uuidToBytes(key.topicId)).finish(),
      value: value && new ByteWriter(256).int16(VALUE_VERSION).bytes(StoredRateWindow.encode(value)).finish(),
    };
  },
  decode(keyBytes, valueBytes) {
    const reader = new ByteReader(keyBytes);
    if (reader.int16() !== KEY_KIND) return SHARE_RECORDS.decode(keyBytes, valueBytes);
    const key = { groupId: readString(reader), topicId: uuidFromBytes(reader.bytes(UUID_BYTES)), partition: 0 };
    return { kind: 'rate', key, value: valueBytes && decodeValue(valueBytes) };
  },
};

function decodeValue(bytes: Uint8Array): StoredRateWindow {
  const reader = new ByteReader(bytes);
  const version = reader.int16();
  if (version !== VALUE_VERSION) throw new MalformedBytesError(`unknown version ${version} of a rate window`);
  return StoredRateWindow.decode(reader.bytes(reader.remaining));
}

export function isRateWindow(window: StoredRateWindow | undefined): window is StoredRateWindow {
  return window !== undefined && window.uses.length <= USES_MAX && window.writer.length <= WRITER_LENGTH_MAX;
}

/** A window to store, and the last one of another writer that it includes. */
export type RateWrite = Pick<StoreRateWindowRequest, 'seenWriter' | 'seenSequence'> & {
  readonly window: StoredRateWindow;
};

/** The rate windows of one shard. Pure. */
export class RateWindows {
  readonly #windows = new Map<string, { readonly key: SharePartitionKey; readonly value: StoredRateWindow }>();
  readonly #ledger = new Ledger();

  get bytes(): number {
    return this.#ledger.bytes;
  }

  get(key: SharePartitionKey): StoredRateWindow | undefined {
    return this.#windows.get(coordinatorKey(key))?.value;
  }

  /** Returns the stored window if the write would lose permits of it: it is of another writer and unseen, or newer. */
  conflict(key: SharePartitionKey, { window, seenWriter, seenSequence }: RateWrite): StoredRateWindow | undefined {
    const stored = this.get(key);
    if (stored?.writer === window.writer) return stored.sequence < window.sequence ? undefined : stored;
    return stored?.writer === seenWriter && stored.sequence === seenSequence ? undefined : stored;
  }

  apply({ key, value }: RateRecord): void {
    const name = coordinatorKey(key);
    if (value === null) this.#windows.delete(name);
    else this.#windows.set(name, { key, value });
    this.#ledger.set(name, value === null ? 0 : bytesOf(value) + textBytes(name) + textBytes(key.groupId));
  }

  /** Returns the deletions of the windows whose permits are all free again. */
  expired(wallMs: number): RateRecord[] {
    const over = [...this.#windows.values()].filter(({ value }) => value.expiresMs <= wallMs);
    return over.map(({ key }) => ({ kind: 'rate', key, value: null }));
  }

  clear(): void {
    this.#windows.clear();
    this.#ledger.clear();
  }
}

function bytesOf({ uses }: StoredRateWindow): number {
  return WINDOW_BYTES + USE_BYTES * Math.max(uses.length, USES_COUNTED_MIN);
}
