import type { Offset } from '@moldau/base';
import type { BatchHeader, PurgeState } from '@moldau/records';
import type { MoldauError } from '../../base/errors.ts';

/** The answer of a broker to a fetch, before the consumer takes its records. */
export interface FetchedRange {
  readonly topicId: string;
  /** The offset that was asked for. */
  readonly start: Offset;
  readonly batches: readonly Pick<BatchHeader, 'baseOffset' | 'lastOffsetDelta' | 'recordCount'>[];
  /** The offset after the last record that consumers can read. */
  readonly end: Offset;
  /** undefined for Apache Kafka. */
  readonly purge: PurgeState | undefined;
}

/** Decides whether fetched records continue those that were read before. See `CopyHistory`. */
export interface HistoryCheck {
  /** `later`: fetch them again in a moment. An error is thrown after the earlier records are delivered. */
  admit(range: FetchedRange): 'take' | 'later' | MoldauError;
  /** The next records come from a mirror of the partition, which has another topic id. */
  failedOver(): void;
}
