import type { Offset } from '@moldau/base';

/** The delivery count has 16 bits in records and responses. It stays at this value, which is above every delivery limit. */
export const DELIVERY_COUNT_MAX = 32_767;

/** States that survive a failover. `archiving`: not yet copied to the dead-letter topic. */
export type StoredState = 'available' | 'acknowledged' | 'archiving' | 'archived';

/** The stored state of the records `[first, end)`. Records without one are available and were never delivered. */
export interface StateBatch {
  readonly first: Offset;
  readonly end: Offset;
  readonly state: StoredState;
  readonly deliveryCount: number;
  /** Unix time in ms before which the records are not delivered; 0: none. */
  readonly dueMs: number;
}

/** Changes that must be stored. `change` is the number by which the partition's leader knows them. */
export interface StateChanges {
  readonly change: number;
  readonly startOffset: Offset;
  readonly batches: readonly StateBatch[];
}
