import { CountsByName } from '@moldau/monitoring';

/** Counters of a broker's share groups since its start. They are plain fields, read at each scrape. */
export class ShareCounters {
  /** Deliveries of records to members. */
  deliveries = 0;
  /** Records whose acknowledgement was stored. */
  acknowledgements = 0;
  /** Claims of running records that were granted, and those that came too late. */
  claims = 0;
  claimsRefused = 0;
  /** Accepted records by group, for the charts. */
  readonly done: CountsByName = new CountsByName();
  /** Dead letters that were written, and those of them that lack the content that the group wants. */
  deadLetters = 0;
  deadLettersWithoutContent = 0;
  /** Records that got no dead letter, because the group's dead-letter topic was unset while they waited. */
  deadLettersFailed = 0;
  /** Delays in headers that cannot be read, and those that are longer than the retention of their topic. */
  unreadableDelays = 0;
  delaysBeyondRetention = 0;
  /** Records that were deleted from the log before they were done. */
  deletedRecords = 0;
}
