/** Counters of a broker's groups since its start. They are plain fields, read at each scrape. */
export class GroupCounters {
  /** Rebalances that ended with an assignment. */
  rebalances = 0;
  /** New target assignments of groups whose coordinator assigns the partitions. */
  targetAssignments = 0;
  /** Offsets whose commit was replicated. */
  commits = 0;
  /** Deleted offsets, including expired ones. */
  deletions = 0;
  expirations = 0;
  /** Loads of partitions of the offsets topic, and their total time. */
  loads = 0;
  loadMs = 0;
}
