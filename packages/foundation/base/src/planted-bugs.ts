/**
 * Deliberate bugs, which tests and the simulator switch on to prove that their checks detect such faults. Each inverts
 * a condition at the place that consults {@link PlantedBugs}. Production passes an empty set.
 */
export type PlantedBug =
  // Raft.
  /** The shell answers `persisted` before the sync, so a crash forgets a vote. */
  | 'vote-not-fsynced'
  /** A leader commits entries of earlier terms by counting replicas (figure 8 of the Raft paper). */
  | 'commit-old-term'
  /** A leader accepts a voter change before an entry of its own term is committed. */
  | 'config-change-before-own-term-commit'
  /** Replicas are identified by node id alone, so a voter with an emptied disk votes in place of the old one. */
  | 'wiped-voter-keeps-vote'
  /** A leader that hears from no majority does not step down. */
  | 'unheard-leader-keeps-leading'
  /** A snapshot replaces the log although the log has caught up with it meanwhile. */
  | 'snapshot-drops-later-entries'
  // Controllers.
  /** A fenced member of an ELR is elected leader. */
  | 'fenced-broker-elected'
  /** A damaged or emptied replica stays eligible as leader. */
  | 'unclean-broker-kept-in-elr'
  /** A reassignment removes the old replicas at once, before the new ones are in the ISR. */
  | 'reassignment-completes-before-isr'
  /** A replica that a reassignment adds joins the ISR while it is still empty. */
  | 'reassigned-replica-starts-in-isr'
  /** A request that changes nothing is answered without confirming that this node still leads. */
  | 'deposed-controller-answers'
  /** A `replicated` topic becomes `flushed` although acknowledged records may not be on disk. */
  | 'replicated-topic-becomes-flushed'
  /** Replicas that were eligible before an unclean election stay in the ISR beside the new leader. */
  | 'unclean-election-keeps-members'
  // Controllers and brokers.
  /** A follower joins the ISR on progress that an earlier run of its broker reported. */
  | 'no-broker-epoch-check'
  // Replication.
  /** The high watermark ignores ISR members that are proposed but not committed. */
  | 'hw-from-committed-isr'
  /** A follower joins the ISR although it lacks the start of this leader epoch. */
  | 'expand-without-epoch-start-check'
  /** An ISR member that is proposed for removal no longer counts. */
  | 'shrink-before-commit'
  /** The high watermark advances although the committed ISR is too small. */
  | 'hw-under-min-isr'
  /** A new follower truncates to its high watermark instead of by leader epoch (before KIP-101). */
  | 'truncate-to-hw'
  /** The leader counts its log end offset, not its flushed end, in a `flushed` topic. */
  | 'ack-before-flush'
  /** A follower reports its log end offset, not its flushed end, in a `flushed` topic. */
  | 'follower-reports-unflushed-end'
  /** A leader without a lease and without its in-sync followers still answers. */
  | 'deposed-leader-keeps-serving'
  /** A new leader returns an end offset that may lie below an acknowledged record. */
  | 'list-offsets-before-applied-hw'
  /** A resent batch is acknowledged before the original is replicated. */
  | 'duplicate-answered-before-hw'
  /** Progress that a follower reported on an earlier subscription counts for the next one. */
  | 'progress-credited-to-reused-subscription'
  /** A follower serves consumers up to its log end offset. */
  | 'follower-shows-unreplicated'
  /** A deletion of records is answered as soon as the leader has done it. */
  | 'deletion-answered-before-followers'
  /** A new data directory trusts the wall clock at its creation for the ages of records. */
  | 'new-directory-believes-its-clock'
  /** A replica in an offline data directory is replaced by an empty log. */
  | 'offline-replica-made-anew'
  /** An ISR takes effect with the controller's answer instead of with the metadata. */
  | 'isr-counts-with-answer'
  // Groups.
  /** A commit from an older generation is accepted. */
  | 'group-commit-ignores-generation'
  /** A commit is answered as soon as it is in the leader's log. */
  | 'group-commit-answered-before-high-watermark'
  /** A coordinator continues although another broker leads its partition. */
  | 'two-coordinators-answer'
  /** A generation begins before all members have rejoined and released their partitions. */
  | 'rebalance-awaits-nobody'
  /** A member gets its assignment of the previous generation. */
  | 'sync-hands-old-assignment'
  /** A new coordinator does not load the offsets committed at the previous one. */
  | 'group-offsets-not-loaded'
  /** The coordinator gives a partition to its next owner before the previous one has released it. */
  | 'partition-assigned-before-release'
  /** A member commits offsets with the epoch that it had before its last revocation. */
  | 'stale-member-epoch-accepted'
  /** Committed offsets expire when the coordinator's wall clock jumps ahead. */
  | 'offsets-expire-by-wall-clock'
  // Transactions.
  /** A producer keeps its epoch after a transaction, so a late request can change the next one. */
  | 'producer-epoch-not-raised-per-transaction'
  /** A transaction stays open after its timeout. */
  | 'expired-transaction-not-aborted'
  /** A new coordinator aborts a transaction that the previous one has committed in some partitions. */
  | 'two-outcomes-of-one-transaction'
  // Share groups.
  /** An acknowledgement is confirmed before its state is stored. */
  | 'share-acknowledged-before-stored'
  // The log.
  /** A flushed end is reported when its flush starts, not when it ends. */
  | 'ack-before-fsync'
  /** Bytes written straight to a segment count as flushed although the segment was not synced. */
  | 'segment-not-synced'
  /** The remains of such a write after a crash are not compared with its checksum. */
  | 'torn-segment-taken-for-whole'
  /** A truncation is not written to the journal, so a replay restores the divergent tail. */
  | 'truncation-not-journaled'
  /** The replay of a truncation keeps the high watermark of the checkpoint. */
  | 'replayed-truncation-keeps-hw'
  /** The marker of a clean stop is not deleted, so the next crash counts as a clean stop. */
  | 'clean-marker-not-deleted'
  /** Invalid bytes below a durable end are cut instead of reported. */
  | 'corruption-cut-as-torn-tail'
  /** A duplicate is answered with the log end offset instead of its original offset. */
  | 'duplicate-answered-with-new-offset'
  /** Retention deletes segments that are not replicated yet. */
  | 'retention-above-high-watermark'
  /** Compaction removes the last value of a key too. */
  | 'compaction-drops-last-value'
  /** Compaction removes a transaction marker without waiting for its records to go and for its delete horizon. */
  | 'compaction-drops-marker-early'
  /** Compaction takes records into account that are not replicated yet, and may never be. */
  | 'compaction-above-high-watermark'
  /** The age of records follows the wall clock even when it jumps. */
  | 'ages-by-wall-clock'
  /** A log with a corrupt journal is taken as complete. */
  | 'corrupt-journal-trusted'
  // Transactions in partitions.
  /** Consumers with `read_committed` get records of open transactions. */
  | 'last-stable-offset-ignores-open-transactions'
  /** After a restart, consumers with `read_committed` get the records of transactions that were aborted before. */
  | 'aborted-index-lost-at-restart'
  /** A marker that arrives twice ends the next transaction of its producer too. */
  | 'marker-with-equal-epoch-accepted'
  /** A late batch begins a transaction that its coordinator does not know. */
  | 'transaction-without-verification'
  // Processes.
  /** A log line that cannot be written stops the node. */
  | 'log-failure-ends-node'
  // Connections.
  /** A dial waits as long as the kernel does. */
  | 'dial-without-deadline';

export type PlantedBugs = ReadonlySet<PlantedBug>;

export const NO_BUGS: PlantedBugs = new Set();
