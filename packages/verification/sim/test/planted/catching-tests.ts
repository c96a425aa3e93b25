/** An ordinary test that must fail with a planted bug. */
interface CatchingTest {
  readonly bug: string;
  /** The path below `packages/`. */
  readonly file: string;
  /** A part of the name of the test. */
  readonly name: string;
  /** The failure that the bug causes. */
  readonly failure: RegExp;
}

export const CATCHING_TESTS: readonly CatchingTest[] = [
  {
    bug: 'move-drops-frames',
    file: 'cluster/broker/test/partitions/disk-moves/disk-move-faults.slow.test.ts',
    name: 'at any step, and a start with',
    failure: /expected .* to (deeply equal \[\]|match object \{ errorCode)/,
  },
  {
    bug: 'void-copy-counts',
    file: 'cluster/broker/test/partitions/disk-moves/disk-move-faults.slow.test.ts',
    name: 'at any step, and a start with',
    failure: /expected \[.*\] to deeply equal \[\]/,
  },
  {
    bug: 'move-without-hold',
    file: 'cluster/log/test/move.test.ts',
    name: 'no flush counts while the commit is open',
    failure: /expected 3 to be 2/,
  },
  {
    bug: 'commit-old-term',
    file: 'cluster/raft/test/raft-cluster.sim.test.ts',
    name: 'seeds keep all invariants and recover',
    failure: /a leader commits entries of its own term/,
  },
  {
    bug: 'config-change-before-own-term-commit',
    file: 'cluster/raft/test/raft-cluster.sim.test.ts',
    name: 'seeds keep all invariants and recover',
    failure: /changes voters after committing in its own term/,
  },
  {
    bug: 'wiped-voter-keeps-vote',
    file: 'cluster/raft/test/raft-cluster.sim.test.ts',
    name: 'seeds keep all invariants and recover',
    failure: /a new leader has all committed entries/,
  },
  {
    bug: 'snapshot-drops-later-entries',
    file: 'cluster/raft/test/raft-cluster.sim.test.ts',
    name: 'seeds keep all invariants and recover',
    failure: /a snapshot moves forward/,
  },
  {
    bug: 'vote-not-fsynced',
    file: 'cluster/controller/test/quorum/quorum-faults.sim.test.ts',
    name: 'seeds keep all invariants and recover',
    failure: /InvariantError/,
  },
  {
    bug: 'unheard-leader-keeps-leading',
    file: 'cluster/controller/test/quorum/quorum-faults.sim.test.ts',
    name: 'steps down without a majority',
    failure: /length of 1 but got 2/,
  },
  {
    bug: 'fenced-broker-elected',
    file: 'cluster/controller/test/faults.sim.test.ts',
    name: 'keeps the invariants and recovers',
    failure: /active members|an unfenced broker is elected|sets and leader/,
  },
  {
    bug: 'fenced-broker-elected',
    file: 'cluster/controller/test/managers.test.ts',
    name: 'a fenced member of the ELR is not elected',
    failure: /expected 2 to be -1/,
  },
  {
    bug: 'unclean-broker-kept-in-elr',
    file: 'cluster/controller/test/managers.test.ts',
    name: 'does not stay eligible',
    failure: /\[ 1 \] to deeply equal \[\]/,
  },
  {
    bug: 'no-broker-epoch-check',
    file: 'cluster/controller/test/managers.test.ts',
    name: 'a member from an earlier run is rejected',
    failure: /0 to be 107/,
  },
  {
    bug: 'expand-without-epoch-start-check',
    file: 'cluster/broker/test/partitions/partition-leader.test.ts',
    name: 'below the epoch start does not join',
    failure: /\[ 1, 2, 3 \] to be undefined/,
  },
  {
    bug: 'expand-without-epoch-start-check',
    file: 'cluster/broker/test/partitions/replication/replication.sim.test.ts',
    name: 'of a restarted leader does not join its ISR',
    failure: /true to be false/,
  },
  {
    bug: 'hw-from-committed-isr',
    file: 'cluster/broker/test/partitions/partition-leader.test.ts',
    name: 'every possible ISR holds everything',
    failure: /broker \d of ISR/,
  },
  {
    bug: 'shrink-before-commit',
    file: 'cluster/broker/test/partitions/partition-leader.test.ts',
    name: 'every possible ISR holds everything',
    failure: /broker \d of ISR/,
  },
  {
    bug: 'progress-credited-to-reused-subscription',
    file: 'cluster/broker/test/partitions/partition-leader.test.ts',
    name: 'every possible ISR holds everything',
    failure: /broker \d of ISR/,
  },
  {
    bug: 'slow-follower-leaves-one-copy',
    file: 'cluster/broker/test/partitions/slow-follower.test.ts',
    name: 'it stays to keep',
    failure: /\[ '1' \] to deeply equal \[\]/,
  },
  {
    bug: 'slow-follower-leaves-below-minimum',
    file: 'cluster/broker/test/partitions/slow-follower.test.ts',
    name: 'it stays to keep',
    failure: /\[ '12' \] to deeply equal \[\]/,
  },
  {
    bug: 'two-slow-followers-leave',
    file: 'cluster/broker/test/partitions/slow-follower.test.ts',
    name: 'a second one stays',
    failure: /\[ '1245', '125' \] to deeply equal \[ '1245' \]/,
  },
  {
    bug: 'slow-follower-returns-at-once',
    file: 'cluster/broker/test/partitions/slow-follower.test.ts',
    name: 'its delay doubles',
    failure: /to deeply equal \[ 1, 2, 4/,
  },
  {
    bug: 'leader-stall-counts-as-slowness',
    file: 'cluster/broker/test/partitions/slow-follower.test.ts',
    name: 'a stall of the leader does not count',
    failure: /\[ '12' \] to deeply equal \[\]/,
  },
  {
    bug: 'new-directory-believes-its-clock',
    file: 'cluster/broker/test/partitions/directories/new-directory-clock.sim.test.ts',
    name: 'wall clock is weeks ahead keeps records',
    failure: /20 to be \+0/,
  },
  {
    bug: 'partition-assigned-before-release',
    file: 'cluster/coordinators/test/modern-group-property.test.ts',
    name: 'a partition has at most one owner',
    failure: /Property failed/,
  },
  {
    bug: 'stale-member-epoch-accepted',
    file: 'cluster/coordinators/test/modern-group-property.test.ts',
    name: 'a partition has at most one owner',
    failure: /Property failed/,
  },
  {
    bug: 'producer-epoch-not-raised-per-transaction',
    file: 'cluster/coordinators/test/transaction-property.test.ts',
    name: 'each transaction has the outcome',
    failure: /ends only its own transaction|opened after its end/,
  },
  {
    bug: 'expired-transaction-not-aborted',
    file: 'cluster/broker/test/requests/transactions/transactions.sim.test.ts',
    name: 'an expired transaction is aborted',
    failure: /'Ongoing' to be 'CompleteAbort'/,
  },
  {
    bug: 'two-outcomes-of-one-transaction',
    file: 'cluster/broker/test/requests/transactions/transaction-faults.sim.test.ts',
    name: 'whose markers are partly written',
    failure: /'commit', 'abort'/,
  },
  {
    bug: 'transaction-without-verification',
    file: 'cluster/broker/test/requests/transactions/partition-transactions.sim.test.ts',
    name: 'a late batch does not block consumers',
    failure: /to match object \{ lastStableOffset/,
  },
  {
    bug: 'share-acknowledged-before-stored',
    file: 'cluster/broker/test/queues/share-faults.sim.test.ts',
    name: 'confirmed records stay done',
    failure: /delivered again/,
  },
  {
    bug: 'truncation-not-journaled',
    file: 'cluster/log/test/crash-model.test.ts',
    name: 'loses nothing flushed',
    failure: /to be less than or equal/,
  },
  {
    bug: 'clean-marker-not-deleted',
    file: 'cluster/log/test/crash-model.test.ts',
    name: 'loses nothing flushed',
    failure: /'clean' to be 'crashed-intact'/,
  },
  {
    bug: 'segment-not-synced',
    file: 'cluster/log/test/segment-writes.test.ts',
    name: 'direct write: survives a loss of power',
    failure: /'damaged' to be 'crashed-intact'/,
  },
  {
    bug: 'shared-file-not-synced',
    file: 'cluster/log/test/shared-file.test.ts',
    name: 'a loss of power after any event',
    failure: /'damaged' to be 'crashed-intact'/,
  },
  {
    bug: 'shared-damage-not-reported',
    file: 'cluster/log/test/shared-file.test.ts',
    name: 'a missing file',
    failure: /'clean' to be 'damaged'/,
  },
  {
    bug: 'torn-segment-taken-for-whole',
    file: 'cluster/log/test/crash-model.test.ts',
    name: 'loses nothing flushed',
    failure: /'damaged' to be 'crashed-intact'/,
  },
  {
    bug: 'reused-file-named-before-header',
    file: 'cluster/log/test/frame-log.test.ts',
    name: 'at any step of the reuse',
    failure: /corrupt: /,
  },
  {
    bug: 'spare-file-used-before-its-name',
    file: 'cluster/log/test/frame-log.test.ts',
    name: 'at any step of the reuse',
    failure: /corrupt: /,
  },
  {
    bug: 'corruption-cut-as-torn-tail',
    file: 'cluster/log/test/damage.test.ts',
    name: 'not cut like a torn tail',
    failure: /\[\] to have a length of 2/,
  },
  {
    bug: 'ack-before-fsync',
    file: 'cluster/log/test/partition-log.test.ts',
    name: 'reported as flushed survives',
    failure: /end offset in seed/,
  },
  {
    bug: 'duplicate-answered-with-new-offset',
    file: 'cluster/log/test/partition-log.test.ts',
    name: 'a duplicate gets its own offset',
    failure: /to match object \{ kind: 'duplicate'/,
  },
  {
    bug: 'retention-above-high-watermark',
    file: 'cluster/log/test/partition-log.test.ts',
    name: 'above the high watermark are kept',
    failure: /\d+ to be \+0/,
  },
  {
    bug: 'aborted-index-lost-at-restart',
    file: 'cluster/log/test/transactions/transactions.test.ts',
    name: 'stay hidden after a clean stop',
    failure: /expected \d+ to be \d+/,
  },
  {
    bug: 'last-stable-offset-ignores-open-transactions',
    file: 'cluster/log/test/transactions/transactions.test.ts',
    name: 'of an open transaction are hidden',
    failure: /\[ 'open' \]/,
  },
  {
    bug: 'marker-with-equal-epoch-accepted',
    file: 'cluster/log/test/transactions/transactions.test.ts',
    name: 'does not end the next transaction',
    failure: /\[\] to deeply equal \[ 'second' \]/,
  },
  {
    bug: 'dial-without-deadline',
    file: 'verification/sim/test/world/long-cut.sim.test.ts',
    name: 'returns soon after a long cut',
    failure: /to be less than 5000/,
  },
  {
    bug: 'isr-counts-with-answer',
    file: 'cluster/broker/test/partitions/replication/replication.sim.test.ts',
    name: 'counts until the metadata confirms',
    failure: /to be greater than or equal to 2000/,
  },
  {
    bug: 'silent-voter-may-stop',
    file: 'cluster/controller/test/may-stop.sim.test.ts',
    name: 'slow controllers that all wait to stop',
    failure: /a majority keeps running/,
  },
  {
    bug: 'deposed-leader-keeps-serving',
    file: 'cluster/broker/test/partitions/replication/replication.sim.test.ts',
    name: 'cut off from the controller and its followers',
    failure: /does not hold after/,
  },
  {
    bug: 'replicated-topic-becomes-flushed',
    file: 'cluster/controller/test/managers.test.ts',
    name: 'a replicated topic cannot become flushed',
    failure: /'ok'.*'INVALID_CONFIG'/,
  },
];
