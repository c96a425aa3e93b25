import type { ErrorCode } from '@moldau/base';
import type { AcquiredRecords } from '../state/share-partition.ts';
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
  /** The batches with these records, in whole. */
  readonly parts: readonly Uint8Array[];
  readonly bytes: number;
  readonly release: () => void;
}

export interface RecordsRequest extends Candidate {
  /** Called before records are acquired. Undefined: the request has ended. */
  wants(): RecordsWanted | undefined;
  deliver(records: DeliveredRecords): void;
  /** Called when the preparation of a delivery has brought nothing for this request, or takes too long. */
  passedOver(): void;
  failed(error: { readonly code: ErrorCode; readonly message: string }): void;
}
