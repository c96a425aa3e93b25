import { heirMatchesOrigin } from './backup/heir-matches-origin.ts';
import { noGroupIsAhead } from './backup/no-group-is-ahead.ts';
import { pointMatchesHistory } from './backup/point-matches-history.ts';
import { pointsKeepComing } from './backup/points-keep-coming.ts';
import { restoreMatchesPoint } from './backup/restore-matches-point.ts';
import { transactionsAreWhole } from './backup/transactions-are-whole.ts';
import type { Invariant } from './checker.ts';
import { commitsAreFenced } from './groups/commits-are-fenced.ts';
import { committedOffsetsLast } from './groups/committed-offsets-last.ts';
import { coordinatorsInService } from './groups/coordinators-in-service.ts';
import { generationsGrow } from './groups/generations-grow.ts';
import { handedOver } from './groups/handed-over.ts';
import { memberEpochsGrow } from './groups/member-epochs-grow.ts';
import { offsetsMoveForward } from './groups/offsets-move-forward.ts';
import { oneAssignment } from './groups/one-assignment.ts';
import { oneCoordinator } from './groups/one-coordinator.ts';
import { oneOwner } from './groups/one-owner.ts';
import { sharedUntilAcknowledged } from './groups/shared-until-acknowledged.ts';
import { staleEpochsAreRejected } from './groups/stale-epochs-are-refused.ts';
import { cancelledStaysCancelled } from './jobs/cancelled-stays-cancelled.ts';
import { declarationHolds } from './jobs/declaration-holds.ts';
import { fatesAreTrue } from './jobs/fates-are-true.ts';
import { idsLast } from './jobs/ids-last.ts';
import { keysInOrder } from './jobs/keys-in-order.ts';
import { noJobIsLost } from './jobs/no-job-is-lost.ts';
import { noneIsEarly } from './jobs/none-is-early.ts';
import { oneJobPerId } from './jobs/one-job-per-id.ts';
import { oneJobPerTick } from './jobs/one-job-per-tick.ts';
import { startsOnce } from './jobs/starts-once.ts';
import { startsPromptly } from './jobs/starts-promptly.ts';
import { takeoverFinishesJobs } from './jobs/takeover-finishes-jobs.ts';
import { atLeastOneResult } from './loops/at-least-one-result.ts';
import { atMostOneResult } from './loops/at-most-one-result.ts';
import { completeDeadLetters } from './loops/complete-dead-letters.ts';
import { exactlyOneResult } from './loops/exactly-one-result.ts';
import { neverSilent } from './loops/never-silent.ts';
import { brokerEpochsAreUnique } from './metadata/broker-epochs-are-unique.ts';
import { coreIsNotDemoted } from './metadata/core-is-not-demoted.ts';
import { demotedLeadsLast } from './metadata/demoted-leads-last.ts';
import { epochsGrow } from './metadata/epochs-grow.ts';
import { fewAreDemoted } from './metadata/few-are-demoted.ts';
import { internalTopicsAreReplicated } from './metadata/internal-topics-are-replicated.ts';
import { isrAndElrSets } from './metadata/isr-and-elr-sets.ts';
import { isrIsActive } from './metadata/isr-is-active.ts';
import { leaderWasEligible } from './metadata/leader-was-eligible.ts';
import { producerIdsGrow } from './metadata/producer-ids-grow.ts';
import { reassignmentKeepsCopies } from './metadata/reassignment-keeps-copies.ts';
import { uncleanIsExcluded } from './metadata/unclean-is-excluded.ts';
import { deniedStaysUnread } from './mixed/denied-stays-unread.ts';
import { deniedStaysUnwritten } from './mixed/denied-stays-unwritten.ts';
import { jobsMatchInput } from './mixed/jobs-match-input.ts';
import { keysAreLinearizable } from './mixed/keys-are-linearizable.ts';
import { leaseTokensRise } from './mixed/lease-tokens-rise.ts';
import { readsMatchHistory } from './mixed/reads-match-history.ts';
import { resultsMatchInput } from './mixed/results-match-input.ts';
import { wholeInAllTopics } from './mixed/whole-in-all-topics.ts';
import { commitOnMajority } from './quorum/commit-on-majority.ts';
import { commitOwnTerm } from './quorum/commit-own-term.ts';
import { electionSafety } from './quorum/election-safety.ts';
import { leaderCompleteness } from './quorum/leader-completeness.ts';
import { logMatching } from './quorum/log-matching.ts';
import { noTwinVotes } from './quorum/no-twin-votes.ts';
import { oneVotePerTerm } from './quorum/one-vote-per-term.ts';
import { oneVoterChange } from './quorum/one-voter-change.ts';
import { roles } from './quorum/roles.ts';
import { snapshotAtLogStart } from './quorum/snapshot-at-log-start.ts';
import { stateMachineSafety } from './quorum/state-machine-safety.ts';
import { consistentRead } from './replication/consistent-read.ts';
import { deletedStaysDeleted } from './replication/deleted-stays-deleted.ts';
import { deposedLeaderIsSilent } from './replication/deposed-leader-is-silent.ts';
import { leaderCandidateCompleteness } from './replication/leader-candidate-completeness.ts';
import { partitionLeaderCompleteness } from './replication/leader-completeness.ts';
import { logsAgree } from './replication/logs-agree.ts';
import { nothingAcknowledgedIsLost } from './replication/nothing-acknowledged-is-lost.ts';
import { nothingSafeIsCut } from './replication/nothing-safe-is-cut.ts';
import { offsetsInOrder } from './replication/offsets-in-order.ts';
import { oneFetcher } from './replication/one-fetcher.ts';
import { replicationQuorumSuperset } from './replication/replication-quorum-superset.ts';
import { trueHighWatermark } from './replication/true-high-watermark.ts';
import { unitCountsOnce } from './replication/unit-counts-once.ts';
import { disksKeepTheirCopies } from './tier/disks-keep-their-copies.ts';
import { evictedIsUploaded } from './tier/evicted-is-uploaded.ts';
import { keysAreWrittenOnce } from './tier/keys-are-written-once.ts';
import { lastValuesSurvive } from './tier/last-values-survive.ts';
import { manifestMatchesHistory } from './tier/manifest-matches-history.ts';
import { noGarbageRemains } from './tier/no-garbage-remains.ts';
import { referencedObjectsExist } from './tier/referenced-objects-exist.ts';
import { startIsJustified } from './tier/start-is-justified.ts';
import { uploadsCatchUp } from './tier/uploads-catch-up.ts';
import { copiedOnce } from './transactions/copied-once.ts';
import { isolation } from './transactions/isolation.ts';
import { knownToCoordinator } from './transactions/known-to-coordinator.ts';
import { lastStableOffset } from './transactions/last-stable-offset.ts';
import { legalSteps } from './transactions/legal-steps.ts';
import { markersHaveHigherEpochs } from './transactions/markers-have-higher-epochs.ts';
import { nothingHangs } from './transactions/nothing-hangs.ts';
import { oneOutcome } from './transactions/one-outcome.ts';

/** Invariants that depend only on the controllers. They need no check while the controllers do not change. */
export const QUORUM_INVARIANTS: readonly Invariant[] = [
  electionSafety,
  logMatching,
  leaderCompleteness,
  commitOnMajority,
  commitOwnTerm,
  oneVoterChange,
  noTwinVotes,
  snapshotAtLogStart,
  roles,
  isrAndElrSets,
  isrIsActive,
  leaderWasEligible,
  epochsGrow,
  reassignmentKeepsCopies,
  brokerEpochsAreUnique,
  producerIdsGrow,
  internalTopicsAreReplicated,
  fewAreDemoted,
  demotedLeadsLast,
  coreIsNotDemoted,
];

/** Invariants that a world without a bucket need not check. */
export const TIER_INVARIANTS: readonly Invariant[] = [
  keysAreWrittenOnce,
  referencedObjectsExist,
  heirMatchesOrigin,
  manifestMatchesHistory,
  startIsJustified,
  evictedIsUploaded,
  disksKeepTheirCopies,
  lastValuesSurvive,
  uploadsCatchUp,
  noGarbageRemains,
  pointMatchesHistory,
  transactionsAreWhole,
  noGroupIsAhead,
  restoreMatchesPoint,
  pointsKeepComing,
];

/** Invariants that only a mixed seed can violate. */
export const MIXED_INVARIANTS: readonly Invariant[] = [
  readsMatchHistory,
  resultsMatchInput,
  jobsMatchInput,
  wholeInAllTopics,
  deniedStaysUnread,
  deniedStaysUnwritten,
  keysAreLinearizable,
  leaseTokensRise,
];

/** Invariants that only a seed with jobs can violate. */
export const JOB_INVARIANTS: readonly Invariant[] = [
  keysInOrder,
  oneJobPerId,
  oneJobPerTick,
  noJobIsLost,
  noneIsEarly,
  cancelledStaysCancelled,
  startsPromptly,
  startsOnce,
  idsLast,
  fatesAreTrue,
  declarationHolds,
  takeoverFinishesJobs,
];

/**
 * All invariants, in the order in which they run. The fifth (`stateMachineSafety`) records the committed entries, which
 * the fourth (`leaderCompleteness`) reads one step later.
 *
 * `replication-quorum-superset` does not include the ELR, which is empty whenever a high watermark may advance
 * (`isr-and-elr-sets`). Records that followers return to consumers have no checker of their own: `true-high-watermark`,
 * `nothing-acknowledged-is-lost` and `consistent-read` cover everything that is shown to a consumer by any broker.
 */
export const INVARIANTS: readonly Invariant[] = [
  electionSafety,
  oneVotePerTerm,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
  commitOnMajority,
  commitOwnTerm,
  oneVoterChange,
  noTwinVotes,
  snapshotAtLogStart,
  roles,
  isrAndElrSets,
  isrIsActive,
  leaderWasEligible,
  epochsGrow,
  uncleanIsExcluded,
  reassignmentKeepsCopies,
  brokerEpochsAreUnique,
  producerIdsGrow,
  internalTopicsAreReplicated,
  fewAreDemoted,
  demotedLeadsLast,
  coreIsNotDemoted,
  ...TIER_INVARIANTS,
  trueHighWatermark,
  unitCountsOnce,
  leaderCandidateCompleteness,
  replicationQuorumSuperset,
  partitionLeaderCompleteness,
  nothingAcknowledgedIsLost,
  logsAgree,
  offsetsInOrder,
  deletedStaysDeleted,
  nothingSafeIsCut,
  oneFetcher,
  consistentRead,
  commitsAreFenced,
  committedOffsetsLast,
  generationsGrow,
  handedOver,
  oneOwner,
  memberEpochsGrow,
  staleEpochsAreRejected,
  offsetsMoveForward,
  sharedUntilAcknowledged,
  oneAssignment,
  oneCoordinator,
  coordinatorsInService,
  legalSteps,
  knownToCoordinator,
  oneOutcome,
  markersHaveHigherEpochs,
  lastStableOffset,
  isolation,
  copiedOnce,
  nothingHangs,
  exactlyOneResult,
  atLeastOneResult,
  atMostOneResult,
  completeDeadLetters,
  neverSilent,
  ...MIXED_INVARIANTS,
  ...JOB_INVARIANTS,
  deposedLeaderIsSilent,
];
