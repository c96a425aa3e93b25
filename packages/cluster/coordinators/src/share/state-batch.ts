import type { Offset } from '@moldau/base';
import type { ShareFates, ShareTotals } from '@moldau/proto';

/** The delivery count has 16 bits in records and responses. It stays at this value, which is above every delivery limit. */
export const DELIVERY_COUNT_MAX = 32_767;

/**
 * States that survive a failover. `archiving`: not yet copied to the dead-letter topic. `delayed`: the records whose
 * headers give them the batch's `dueMs` or a later time were never delivered, and the others are done.
 */
export type StoredState = 'available' | 'acknowledged' | 'archiving' | 'archived' | 'delayed';

/** The stored state of the records `[first, end)`. Records without one are available and were never delivered. */
export interface StateBatch {
  readonly first: Offset;
  readonly end: Offset;
  readonly state: StoredState;
  readonly deliveryCount: number;
  /** Unix time in ms before which the records are not delivered; 0: none. */
  readonly dueMs: number;
  /**
   * The latest time that a header gives to one of the records, without those that wait in a `delayed` batch. Undefined
   * if it is unknown.
   */
  readonly passedMs?: number | undefined;
  /** Number of records that wait in a `delayed` batch. */
  readonly waitingCount?: number | undefined;
  /** These records, as in `waiting-list.ts`. With it, all others of the batch are done, whatever their headers say. */
  readonly waitingList?: Uint8Array | undefined;
  /** The delivery count and due time of each listed record, if some of them wait for a retry. */
  readonly retryList?: Uint8Array | undefined;
  /** Unix time in ms until which a worker may claim these `available` records. The other fields omit that delivery. */
  readonly lockEndMs?: number | undefined;
  /** Time that was left of that lock when it was stored. The next leader counts it down, because wall clocks differ. */
  readonly lockLeftMs?: number | undefined;
}

/** What a leader needs to continue. The batches are in order and do not overlap. */
export interface StoredRecords {
  readonly startOffset: Offset;
  readonly batches: readonly StateBatch[];
  /** Undefined if nothing was counted. */
  readonly totals?: ShareTotals | undefined;
  /** Only a declared queue has them. In a change, their lists have only the new ranges. */
  readonly fates?: ShareFates | undefined;
  /** The wall clock of the leader that last stored a retry, at that moment. The times of all retries are of that clock. */
  readonly retryClockMs?: number | undefined;
}

/** Changes that must be stored. `change` is the number by which the partition's leader knows them. */
export interface StateChanges extends StoredRecords {
  readonly change: number;
}
