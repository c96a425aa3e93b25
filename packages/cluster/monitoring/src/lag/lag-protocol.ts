// The values of `LagService` that both the leader of a partition and its callers use.

/**
 * Stands for an unknown time: the partition is not led here, its log cannot be read, or the record has no timestamp.
 */
export const TIME_UNKNOWN = -1;
/** Stands for the timestamp of the next record if a consumer at this offset has no record left to read. */
export const NO_RECORD = -2;
/** Records are about to be deleted when they have used this share of their topic's retention, by time or by size. */
export const EXPIRING_SHARE = 0.8;
