import type { KeyOperation, KeyWrite } from '@moldau/history';

/** What the clients of a mixed seed have found, beside what the replicated logs say that they should. */
export type Audit =
  /** A reader with `read_committed` has read a partition to its end. Records are `offset value`. */
  | {
      readonly kind: 'read';
      readonly where: string;
      readonly expected: readonly string[];
      readonly found: readonly string[];
    }
  /** An application of streams, or a share group, has worked through the shared topic. */
  | ({ readonly kind: 'results' | 'jobs'; readonly found: readonly string[] } & Inputs)
  /** The records of one transaction, by their outcome in their partitions. */
  | { readonly kind: 'transaction'; readonly committed: readonly string[]; readonly aborted: readonly string[] }
  /** All calls of the clients that have raced for keys, and all records of those keys. */
  | { readonly kind: 'keys'; readonly operations: readonly KeyOperation[]; readonly log: readonly KeyWrite[] }
  /** A client begins to hold the lease. */
  | { readonly kind: 'lease'; readonly token: bigint }
  /** An ACL denies the user this record from the time of its writing. */
  | { readonly kind: 'denied'; readonly user: string; readonly value: string }
  | { readonly kind: 'shown'; readonly user: string; readonly value: string; readonly where: string }
  /** An ACL denies the user writing to a topic of this name. */
  | { readonly kind: 'write-denied'; readonly user: string; readonly topic: string }
  | { readonly kind: 'written'; readonly user: string; readonly topic: string; readonly way: string };

/** Names of records, once for each time that they were written. */
export interface Inputs {
  /** The committed ones that the topic still has. */
  readonly due: readonly string[];
  /** Also those that were committed before retention, compaction or an unclean election took them. */
  readonly allowed: readonly string[];
}
