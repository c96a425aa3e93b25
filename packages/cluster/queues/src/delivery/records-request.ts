import type { ErrorCode } from '@moldau/base';
import type { Claimant } from '../runs/record-state.ts';
import type { AcquiredRecords } from '../state/record-locks.ts';
import type { Candidate } from './last-attempts.ts';

/** The limits of a request for records. */
export interface RecordsWanted {
  readonly recordsMax: number;
  readonly bytesMax: number;
  /** Whether the last batch may be delivered to its end, so that it is not sent twice. */
  readonly isWholeBatches: boolean;
}

export interface DeliveredRecords {
  readonly acquired: readonly AcquiredRecords[];
  /** The whole batches that contain these records. */
  readonly parts: readonly Uint8Array[];
  readonly bytes: number;
  /** Whether it is a last attempt after a crash. */
  readonly isAlone: boolean;
  readonly release: () => void;
}

/** A member's request for records of one share partition, from either protocol. */
export interface RecordsRequest extends Candidate {
  readonly claimant?: Claimant | undefined;
  /** Returns the current limits of the request; undefined if it has ended. Called before records are acquired. */
  wants(): RecordsWanted | undefined;
  deliver(records: DeliveredRecords): void;
  /** Called when the preparation of a delivery has brought nothing for this request, or takes too long. */
  passedOver(): void;
  failed(error: { readonly code: ErrorCode; readonly message: string }): void;
}
