import type { Mix } from '../mixed/mix.ts';
import type { FaultKind } from '../options.ts';

/** A planted bug, which proves that a checker catches its kind. */
export interface PlantedCase {
  /** Its name in `mutations.ts`. */
  readonly bug: string;
  readonly inverts: string;
  /** The invariant that the bug violates. */
  readonly primary: string;
  /** Kinds of faults that the bug needs. With all other kinds beside them, too few seeds would trigger it. */
  readonly only?: readonly FaultKind[];
  /** Whether the bug needs tiered seeds. */
  readonly isTiered?: boolean;
  /** Whether the bug needs seeds with units. */
  readonly hasUnits?: boolean;
  /** Whether the bug needs seeds with jobs. */
  readonly hasJobs?: boolean;
  /** Whether the bug needs seeds with lasting faults. */
  readonly isLasting?: boolean;
  /** The features and actions of the mixed seeds that the bug needs. */
  readonly mix?: Mix;
  /** Another invariant that the bug may violate first, and why. */
  readonly alternative?: { readonly invariant: string; readonly because: string };
}

/** Returns whether `check` is an expected catch of this bug. */
export function catches({ primary, alternative }: PlantedCase, check: string): boolean {
  return check === primary || check === alternative?.invariant;
}

/**
 * Catches records that were acknowledged too early: too few members have them, which shows as soon as one is examined.
 */
const CANDIDATES = 'replication/leader-candidate-completeness';

/**
 * The bugs that seeds catch. Seeds trigger the other bugs too rarely or never; `test/planted/catching-tests.ts` names the
 * tests that catch those.
 */
export const PLANTED_CASES: readonly PlantedCase[] = [
  {
    bug: 'moved-copy-stays-void',
    inverts: 'a start puts a replica aside that has moved to another disk',
    primary: CANDIDATES,
  },
  {
    bug: 'hw-from-committed-isr',
    inverts: 'the high watermark ignores members whose joining is only proposed',
    primary: 'replication/replication-quorum-superset',
  },
  {
    // Needs a leader that starts with the high watermark of its last checkpoint, alone, and a follower with exactly
    // that much that joins while its disk is slow. So all nodes lose power, and one returns with a slow disk.
    bug: 'expand-without-epoch-start-check',
    inverts: 'a follower joins the ISR although it lacks the start of this leader epoch',
    primary: CANDIDATES,
    only: ['power-loss-of-all', 'slow-disk', 'slow-link'],
  },
  {
    // Three places check the same condition, and each alone keeps such a follower out: the leader's choice of whom to
    // propose, the epoch that it names, and the controller's validation. The bug disables all three.
    bug: 'no-broker-epoch-check',
    inverts: 'a follower joins the ISR on the progress of an earlier run of its broker',
    primary: CANDIDATES,
    only: ['power-loss', 'slow-link', 'metadata-lag'],
  },
  {
    bug: 'shrink-before-commit',
    inverts: 'a member stops counting when its removal from the ISR is only proposed',
    primary: 'replication/replication-quorum-superset',
  },
  {
    bug: 'hw-under-min-isr',
    inverts: 'the high watermark moves although the committed ISR is too small',
    primary: CANDIDATES,
  },
  {
    bug: 'shards-count-twice',
    inverts: 'two shards of one unit count as two in-sync replicas',
    primary: 'replication/unit-counts-once',
    hasUnits: true,
  },
  {
    bug: 'truncate-to-hw',
    inverts: 'a new follower truncates to its high watermark instead of by epoch',
    primary: CANDIDATES,
  },
  {
    bug: 'ack-before-flush',
    inverts: 'the leader counts records that it has not flushed',
    primary: CANDIDATES,
  },
  {
    bug: 'ack-before-fsync',
    inverts: 'the log reports a flush when the flush begins',
    primary: CANDIDATES,
    only: ['power-loss', 'power-loss-of-all', 'slow-disk'],
  },
  {
    bug: 'follower-reports-unflushed-end',
    inverts: 'a follower reports records that it has not flushed',
    primary: CANDIDATES,
  },
  {
    bug: 'unclean-broker-kept-in-elr',
    inverts: 'a damaged or emptied replica stays eligible as leader',
    primary: 'metadata/unclean-is-excluded',
  },
  {
    bug: 'fenced-broker-elected',
    inverts: 'a fenced member of ISR or ELR is elected',
    primary: 'metadata/leader-was-eligible',
    alternative: {
      invariant: 'metadata/isr-is-active',
      because: 'the elected broker joins the ISR, where no fenced broker may be, and this is checked first',
    },
  },
  {
    bug: 'replicated-topic-becomes-flushed',
    inverts: 'a replicated topic becomes flushed although its acknowledged records may not be on disk',
    primary: CANDIDATES,
  },
  {
    bug: 'unclean-election-keeps-members',
    inverts: 'replicas that were eligible before an unclean election stay in the ISR beside the new leader',
    primary: 'metadata/isr-is-active',
  },
  {
    bug: 'clean-marker-not-deleted',
    inverts: 'the marker of a clean stop is not deleted, so the next crash counts as a clean stop',
    primary: 'metadata/unclean-is-excluded',
  },
  {
    bug: 'vote-not-fsynced',
    inverts: 'a vote is answered before it is on disk',
    primary: 'quorum/one-vote-per-term',
  },
  {
    bug: 'commit-old-term',
    inverts: 'a leader commits entries of earlier terms by counting replicas',
    primary: 'quorum/commit-own-term',
  },
  {
    bug: 'wiped-voter-keeps-vote',
    inverts: 'replicas are identified by node id alone',
    primary: 'quorum/roles',
    alternative: {
      invariant: 'quorum/leader-completeness',
      because: 'a replica with an empty disk can elect a leader before its own role is wrong',
    },
  },
  {
    bug: 'deposed-leader-keeps-serving',
    inverts: 'a partition leader that lost its lease and its followers still answers',
    primary: 'replication/deposed-leader-is-silent',
  },
  {
    bug: 'unheard-leader-keeps-leading',
    inverts: 'a quorum leader that no majority answers does not step down',
    primary: 'replication/deposed-leader-is-silent',
    only: ['partition', 'one-way-partition'],
  },
  {
    bug: 'deposed-controller-answers',
    inverts: 'a request that changes nothing is answered without a check that this controller still leads',
    primary: 'replication/deposed-leader-is-silent',
    only: ['pause', 'stall'],
  },
  {
    bug: 'list-offsets-before-applied-hw',
    inverts: 'a new leader reports an end offset that may be below an acknowledged record',
    primary: 'replication/true-high-watermark',
  },
  {
    bug: 'duplicate-answered-with-new-offset',
    inverts: 'a duplicate batch is answered with the log end offset instead of its own offset',
    primary: 'replication/consistent-read',
  },
  {
    // The bug also disables the log's own assertion against this, so that the checker has to catch it.
    bug: 'retention-above-high-watermark',
    inverts: 'retention deletes records that are not replicated yet',
    primary: 'replication/nothing-safe-is-cut',
    alternative: {
      invariant: 'replication/offsets-in-order',
      because: 'the log start is then above the high watermark of the same replica, and this is checked first',
    },
  },
  {
    bug: 'compaction-drops-last-value',
    inverts: 'compaction removes the last value of a key',
    primary: CANDIDATES,
    alternative: {
      invariant: 'replication/leader-completeness',
      because: 'the leader may be the first to compact its log',
    },
  },
  {
    bug: 'compaction-drops-marker-early',
    inverts: 'compaction removes a transaction marker in its first pass',
    primary: 'replication/leader-candidate-completeness',
    alternative: {
      invariant: 'replication/leader-completeness',
      because: 'the leader may be the first to compact its log',
    },
  },
  {
    // The value that replaces the removed one must be truncated, or at least not be replicated yet.
    bug: 'compaction-above-high-watermark',
    inverts: 'compaction removes a value because of a later one that is not replicated yet',
    primary: CANDIDATES,
  },
  {
    bug: 'deletion-answered-before-followers',
    inverts: 'a deletion of records is answered before the followers have deleted them',
    primary: 'replication/deleted-stays-deleted',
  },
  {
    bug: 'follower-shows-unreplicated',
    inverts: 'a follower serves consumers records that are not replicated yet',
    primary: 'replication/true-high-watermark',
  },
  {
    bug: 'duplicate-answered-before-hw',
    inverts: 'a resent batch is acknowledged before the original is replicated',
    primary: 'replication/true-high-watermark',
  },
  {
    bug: 'truncation-not-journaled',
    inverts: 'a truncation is not written to the journal, so a replay restores the divergent tail',
    primary: 'replication/offsets-in-order',
    alternative: {
      invariant: CANDIDATES,
      because: 'the restored tail may replace acknowledged records and still agree with the epoch history',
    },
    only: ['power-loss-of-all', 'partition', 'kill'],
  },
  {
    bug: 'replayed-truncation-keeps-hw',
    inverts: 'a log that was truncated after an unclean election returns from a crash with its old high watermark',
    primary: 'replication/true-high-watermark',
    only: ['crash-after-truncation'],
  },
  {
    bug: 'reassignment-completes-before-isr',
    inverts: 'a reassignment removes the old replicas before the new ones are in the ISR',
    primary: 'metadata/reassignment-keeps-copies',
  },
  {
    bug: 'reassigned-replica-starts-in-isr',
    inverts: 'a replica that a reassignment adds starts in the ISR although it is empty',
    primary: 'metadata/reassignment-keeps-copies',
  },
  {
    bug: 'progress-credited-to-reused-subscription',
    inverts: 'progress that an earlier subscription reported counts for the next one',
    primary: CANDIDATES,
  },
  {
    bug: 'offline-replica-made-anew',
    inverts: 'a replica whose data directory is offline is replaced by an empty log',
    primary: CANDIDATES,
    only: ['directory-away'],
  },
  {
    bug: 'offline-replica-made-anew',
    inverts: 'the same, with a read-only directory',
    primary: CANDIDATES,
    only: ['directory-read-only'],
  },
  {
    bug: 'corrupt-journal-trusted',
    inverts: 'logs are treated as complete although their journal is corrupt',
    primary: CANDIDATES,
    only: ['directory-rotten'],
  },
  {
    bug: 'log-failure-ends-node',
    inverts: 'a failure to write a log line ends the node',
    primary: 'error NodeFailure',
  },
  {
    // The controller's response has to arrive before a raised min.insync.replicas, under which the removed replica is
    // still eligible.
    bug: 'isr-counts-with-answer',
    inverts: 'a leader acknowledges with a smaller ISR before it knows the min.insync.replicas that goes with it',
    primary: CANDIDATES,
    only: ['metadata-lag', 'kill', 'power-loss'],
  },
  {
    bug: 'ages-by-wall-clock',
    inverts: 'retention computes ages from the wall clock, and deletes young records when the clock jumps',
    primary: 'replication/nothing-safe-is-cut',
    only: ['clock-jump'],
  },
  {
    bug: 'new-directory-believes-its-clock',
    inverts: 'a new data directory computes ages from the wall clock at its creation, and deletes young records',
    primary: 'replication/nothing-safe-is-cut',
  },
  {
    bug: 'offsets-expire-by-wall-clock',
    inverts: 'committed offsets expire when the wall clock of their coordinator jumps ahead',
    primary: 'groups/committed-offsets-last',
    only: ['clock-jump', 'pause'],
  },
  {
    bug: 'partition-assigned-before-release',
    inverts: 'the coordinator gives a partition to its next owner before the previous one has released it',
    primary: 'groups/one-owner',
  },
  {
    bug: 'stale-member-epoch-accepted',
    inverts: 'a commit with the epoch before a revocation is accepted',
    primary: 'groups/stale-epochs-are-refused',
  },
  {
    // The leader of the partition, or the coordinator of the state, must fail before the state is stored.
    bug: 'share-acknowledged-before-stored',
    inverts: 'an acknowledgement in a share group is confirmed before it is stored',
    primary: 'groups/shared-until-acknowledged',
  },
  {
    bug: 'group-commit-ignores-generation',
    inverts: 'a commit of an older generation is accepted',
    primary: 'groups/commits-are-fenced',
  },
  {
    bug: 'rebalance-awaits-nobody',
    inverts: 'a generation begins before its members have rejoined, and so before they have released their partitions',
    primary: 'groups/handed-over',
  },
  {
    bug: 'sync-hands-old-assignment',
    inverts: 'a member gets its assignment of the previous generation instead of the new one',
    primary: 'groups/one-assignment',
    alternative: {
      invariant: 'groups/handed-over',
      because:
        'a member may get a partition that another member still reads before that member gets its old assignment again',
    },
  },
  {
    bug: 'group-offsets-not-loaded',
    inverts: 'a new coordinator does not load the offsets that the previous one stored',
    primary: 'groups/committed-offsets-last',
  },
  {
    bug: 'group-commit-answered-before-high-watermark',
    inverts: "a commit is answered as soon as it is in the leader's log",
    primary: 'groups/committed-offsets-last',
  },
  {
    bug: 'two-coordinators-answer',
    inverts: 'a coordinator keeps answering although another broker leads its partition',
    primary: 'groups/one-coordinator',
  },
  {
    bug: 'producer-epoch-not-raised-per-transaction',
    inverts: 'a producer keeps its epoch after a transaction',
    primary: 'transactions/markers-have-higher-epochs',
  },
  {
    bug: 'transaction-without-verification',
    inverts: 'a partition begins a transaction without asking its coordinator',
    primary: 'transactions/known-to-coordinator',
  },
  {
    bug: 'marker-with-equal-epoch-accepted',
    inverts: 'a marker that arrives twice ends the next transaction of its producer too',
    primary: 'transactions/one-outcome',
    alternative: {
      invariant: 'transactions/markers-have-higher-epochs',
      because: 'the next transaction may have the same outcome',
    },
    only: ['late-markers'],
  },
  {
    bug: 'last-stable-offset-ignores-open-transactions',
    inverts: 'records of open transactions count as stable',
    primary: 'transactions/last-stable-offset',
  },
  {
    bug: 'aborted-index-lost-at-restart',
    inverts: 'a log forgets at a restart which transactions were aborted',
    primary: 'transactions/isolation',
  },
  {
    bug: 'expired-transaction-not-aborted',
    inverts: 'a transaction stays open after its timeout',
    primary: 'transactions/nothing-hangs',
  },
  {
    bug: 'two-outcomes-of-one-transaction',
    inverts: 'a new coordinator aborts a transaction that the previous one has decided to commit',
    primary: 'transactions/one-outcome',
  },
  {
    bug: 'manifest-ignores-version',
    inverts: 'the storage coordinator accepts a late commit',
    primary: 'tier/manifest-matches-history',
    isTiered: true,
    only: ['late-commits'],
  },
  {
    bug: 'constant-object-id',
    inverts: 'objects of a generation share a key',
    primary: 'tier/keys-are-written-once',
    isTiered: true,
  },
  {
    bug: 'evict-by-unsaved-manifest',
    inverts: 'a leader evicts what no cluster manifest has yet',
    primary: 'tier/evicted-is-uploaded',
    isTiered: true,
  },
  {
    bug: 'follower-evicts',
    inverts: 'a follower applies the local retention itself',
    primary: 'tier/evicted-is-uploaded',
    isTiered: true,
  },
  {
    bug: 'upload-to-log-end',
    inverts: 'records are uploaded before they are replicated',
    primary: 'tier/manifest-matches-history',
    isTiered: true,
    only: ['pause'],
  },
  {
    bug: 'commit-before-put',
    inverts: 'a manifest is committed while its objects are on their way',
    primary: 'tier/referenced-objects-exist',
    isTiered: true,
  },
  {
    bug: 'unclean-without-recovery',
    inverts: 'an uncleanly elected leader ignores the bucket',
    primary: 'tier/manifest-matches-history',
    isTiered: true,
    only: ['crash-after-truncation'],
  },
  {
    bug: 'stable-end-ignores-transactions',
    inverts: 'records of open transactions may be evicted',
    primary: 'tier/manifest-matches-history',
    isTiered: true,
  },
  {
    bug: 'later-aborts-are-skipped',
    inverts: 'a read of the bucket finds only the aborts of its own extent',
    primary: 'transactions/isolation',
    isTiered: true,
    only: ['bucket-throttle'],
  },
  {
    bug: 'cleaner-ignores-bucket',
    inverts: 'a disk drops a tombstone while the bucket has the value',
    primary: 'tier/last-values-survive',
    isTiered: true,
    only: ['slow-upload'],
  },
  {
    bug: 'old-generation-is-accepted',
    inverts: 'a slow round commits objects that a garbage collection has deleted',
    primary: 'tier/referenced-objects-exist',
    isTiered: true,
    only: ['slow-upload'],
  },
  {
    bug: 'garbage-collection-ignores-failed-read',
    inverts: 'a garbage collection deletes although it could not read a tree',
    primary: 'tier/referenced-objects-exist',
    isTiered: true,
    only: ['failed-get'],
  },
  {
    bug: 'garbage-collection-deletes-nothing',
    inverts: 'unused objects stay',
    primary: 'tier/no-garbage-remains',
    isTiered: true,
  },
  {
    bug: 'local-start-as-log-start',
    inverts: 'a leader without its manifest names its local start as the log start',
    primary: 'tier/start-is-justified',
    isTiered: true,
  },
  {
    bug: 'time-search-ignores-bucket',
    inverts: 'a search by time finds no evicted record',
    primary: 'replication/consistent-read',
    isTiered: true,
  },
  {
    bug: 'manifest-is-opened-once',
    inverts: 'uploads end with the first commit that fails',
    primary: 'tier/uploads-catch-up',
    isTiered: true,
    only: ['clean-restart'],
  },
  {
    bug: 'failed-get-reads-as-gap',
    inverts: 'a reader skips an extent that cannot be downloaded',
    primary: 'replication/consistent-read',
    isTiered: true,
    only: ['failed-get'],
  },
  {
    bug: 'point-without-hold',
    inverts: 'commits go on while a point is cut',
    primary: 'backup/transactions-are-whole',
    isTiered: true,
  },
  {
    bug: 'point-before-markers',
    inverts: 'a point does not wait for the markers of decided commits',
    primary: 'backup/transactions-are-whole',
    isTiered: true,
  },
  {
    bug: 'data-before-positions',
    inverts: 'a point cuts the data before the groups',
    primary: 'backup/no-group-is-ahead',
    isTiered: true,
  },
  {
    bug: 'point-without-freeze',
    inverts: 'records are deleted while a point is cut',
    primary: 'backup/no-group-is-ahead',
    isTiered: true,
  },
  {
    bug: 'point-takes-short-manifest',
    inverts: 'a point does not wait for the uploads',
    primary: 'backup/point-matches-history',
    isTiered: true,
  },
  {
    bug: 'garbage-collection-ignores-points',
    inverts: 'a garbage collection deletes what only a point reaches',
    primary: 'tier/referenced-objects-exist',
    isTiered: true,
  },
  {
    bug: 'garbage-collection-ignores-pins',
    inverts: 'a garbage collection deletes what another cluster uses',
    primary: 'tier/referenced-objects-exist',
    isTiered: true,
  },
  {
    bug: 'renewed-pin-is-empty',
    inverts: 'a garbage collection replaces its pin by one that holds nothing',
    primary: 'tier/referenced-objects-exist',
    isTiered: true,
  },
  {
    bug: 'truncation-commits-open-transactions',
    inverts: 'a truncation commits the transactions that it divides',
    primary: 'backup/heir-matches-origin',
    isTiered: true,
  },
  {
    bug: 'truncation-without-aborts',
    inverts: 'transactions stay open after a truncation',
    primary: 'backup/heir-matches-origin',
    isTiered: true,
  },
  {
    bug: 'fork-passes-its-time',
    inverts: 'a fork by time has later records',
    primary: 'backup/heir-matches-origin',
    isTiered: true,
  },
  {
    bug: 'deletion-without-closure',
    inverts: 'a topic takes records after its last upload',
    primary: 'backup/heir-matches-origin',
    isTiered: true,
  },
  {
    bug: 'groups-are-not-downloaded',
    inverts: 'a restored coordinator starts with an empty log',
    primary: 'backup/restore-matches-point',
    isTiered: true,
  },
  {
    bug: 'disks-evict-without-local-retention',
    inverts: 'disks give up uploaded records although no local retention is set',
    primary: 'tier/disks-keep-their-copies',
    mix: ['backups'],
  },
  {
    bug: 'points-wait-for-every-topic',
    inverts: 'one unhealthy topic stops all restore points',
    primary: 'backup/points-keep-coming',
    mix: ['backups'],
  },
  {
    bug: 'past-topics-have-todays-acls',
    inverts: 'a deleted topic loses its protection with its ACL',
    primary: 'mixed/denied-stays-unread',
    mix: ['acls', 'tiering'],
  },
  {
    bug: 'forks-need-no-write',
    inverts: 'a fork or an undelete writes to a topic without the right to write',
    primary: 'mixed/denied-stays-unwritten',
    mix: ['acls', 'tiering'],
  },
  {
    bug: 'returning-replica-keeps-its-log',
    inverts: 'a follower continues its log although the leader has dropped tombstones and markers after its end',
    primary: 'mixed/reads-match-history',
    mix: ['compaction', 'long-absence'],
  },
  {
    bug: 'recovery-elects-by-stale-isr',
    inverts: 'a recovery elects by the ISR of the surviving metadata, without comparing the logs',
    primary: 'replication/leader-candidate-completeness',
    mix: ['lose-quorum'],
  },
  {
    bug: 'recovery-takes-any-log',
    inverts: 'a recovery takes the shorter logs for as good as the longest',
    primary: 'replication/leader-candidate-completeness',
    mix: ['lose-quorum'],
  },
  {
    bug: 'recovery-keeps-producer-ids',
    inverts: 'a recovery continues with the producer ids of the surviving metadata',
    primary: 'metadata/producer-ids-grow',
    mix: ['lose-quorum'],
  },
  {
    bug: 'recovery-raises-epochs-by-one',
    inverts: 'a recovery continues just above the partition epochs of the surviving metadata',
    primary: 'metadata/epochs-grow',
    mix: ['lose-quorum'],
  },
  {
    bug: 'any-observer-gets-the-vote',
    inverts: "the repair does not check who answers at a voter's address",
    primary: 'quorum/no-twin-votes',
    mix: ['empty-controller'],
  },
  {
    bug: 'key-is-freed-before-its-end-is-stored',
    inverts: 'the next job of a key is delivered before the end of the earlier one is stored',
    primary: 'jobs/keys-in-order',
    hasJobs: true,
  },
  {
    bug: 'retry-frees-its-key',
    inverts: 'later jobs of a key overtake one that waits for its retry',
    primary: 'jobs/keys-in-order',
    hasJobs: true,
  },
  {
    bug: 'ids-are-not-rebuilt',
    inverts: 'a new leader does not read the ids of earlier jobs',
    primary: 'jobs/one-job-per-id',
    hasJobs: true,
  },
  {
    bug: 'progress-outside-its-transaction',
    inverts: 'the progress of a schedule is stored before the transaction of its jobs commits',
    primary: 'jobs/one-job-per-tick',
    hasJobs: true,
  },
  {
    bug: 'retention-ignores-queues',
    inverts: 'the log start passes unfinished jobs',
    primary: 'replication/nothing-safe-is-cut',
    hasJobs: true,
  },
  {
    bug: 'thinning-drops-delayed-jobs',
    inverts: 'a thinning takes the earliest delayed job of a run for finished',
    primary: CANDIDATES,
    hasJobs: true,
  },
  {
    bug: 'timed-out-job-is-accepted',
    inverts: 'a handler that returns after its timeout counts as a success',
    primary: 'jobs/no-job-is-lost',
    hasJobs: true,
  },
  {
    bug: 'delays-end-early',
    inverts: 'the time of a delayed job is rounded down to a second',
    primary: 'jobs/none-is-early',
    hasJobs: true,
  },
  {
    bug: 'cancel-takes-running-jobs',
    inverts: 'cancel reports a job that a worker has as cancelled',
    primary: 'jobs/cancelled-stays-cancelled',
    hasJobs: true,
  },
  {
    bug: 'failed-jobs-run-alone',
    inverts: 'the last attempt of a job runs alone without a crash',
    primary: 'jobs/starts-promptly',
    mix: ['queues'],
  },
  {
    bug: 'claims-are-refused',
    inverts: 'a new leader grants no claim',
    primary: 'jobs/starts-once',
    mix: ['queues'],
  },
  {
    bug: 'ids-forget-their-queue',
    inverts: 'a handler gets only the partition and offset as the default id',
    primary: 'jobs/ids-last',
    mix: ['queues'],
  },
  {
    bug: 'old-version-declares-again',
    inverts: 'an old version of a program turns the declaration back',
    primary: 'jobs/declaration-holds',
    mix: ['queues'],
  },
  {
    bug: 'failed-jobs-count-as-done',
    inverts: 'the state does not note that a job has failed',
    primary: 'jobs/fates-are-true',
    mix: ['queues'],
  },
  {
    bug: 'demoted-keeps-leading',
    inverts: 'a demotion moves no leadership',
    primary: 'metadata/demoted-leads-last',
    isLasting: true,
  },
  {
    bug: 'read-without-round',
    inverts: 'a leader answers a read by key without asking its followers',
    primary: 'mixed/keys-are-linearizable',
    mix: ['keys'],
  },
  {
    bug: 'retry-is-judged-again',
    inverts: 'the conditions of a repeated batch are judged again',
    primary: 'mixed/keys-are-linearizable',
    mix: ['keys'],
    only: ['lossy-link', 'reset', 'kill'],
  },
  {
    bug: 'index-keeps-truncated-entries',
    inverts: 'the index of keys keeps the entries of truncated records',
    primary: 'mixed/keys-are-linearizable',
    mix: ['keys'],
  },
  {
    bug: 'merge-drops-tombstone',
    inverts: 'a merge drops a tombstone although an older run has its key',
    primary: 'mixed/keys-are-linearizable',
    mix: ['keys'],
  },
  {
    bug: 'version-ignores-epoch',
    inverts: 'a version holds whatever its epoch',
    primary: 'mixed/keys-are-linearizable',
    mix: ['keys'],
  },
];
