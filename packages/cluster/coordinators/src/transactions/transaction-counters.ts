/** Counters of a broker's transactions since its start. They are plain fields, read at each scrape. */
export class TransactionCounters {
  /** Transactions whose commit is decided. */
  commits = 0;
  /** Transactions whose abort is decided, including expired ones. */
  aborts = 0;
  /** Transactions that were aborted after their timeout. */
  timeouts = 0;
  /** Transactional ids that were deleted because they were not used. */
  expirations = 0;
}
