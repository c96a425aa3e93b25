export { silentVoters, VOTER_SILENT_MS } from '@moldau/metadata';
export { accessRule, aclsApplyingTo } from './access.ts';
export { type Call, unlessRejected } from './call.ts';
export { planConfigChange } from './config-change.ts';
export { configLosses } from './config-losses.ts';
export { diagnose } from './diagnose.ts';
export { planFactor } from './factor-plan.ts';
export {
  type NamedPartition,
  partitionFindings,
  type ZoneFindings,
  zoneFindings,
} from './findings.ts';
export { type FirstRecord, firstRecords, type RecordPlace } from './first-records.ts';
export { deleteGroup, offsetsVersionOf } from './group-deletion.ts';
export { type ClusterLoads, measureLoads, ratesSince } from './measure-loads.ts';
export {
  type BalancePlan,
  type Cluster,
  isMoving,
  type MoveConstraints,
  PlanError,
  type PlannedMove,
  partitionsByKey,
  planBalance,
  planCancel,
  planDrain,
  planMoves,
  planPlacements,
  rejectWhileDown,
  runningBrokerIds,
  targetOf,
  wholeUnits,
} from './move-plans.ts';
export { alterMoves, cancelEffect, moveRequestOf, moveWarnings, setMoveRate } from './moves.ts';
export { offsetRanges } from './offset-ranges.ts';
export { addPartitions, GROWTH_EFFECTS } from './partition-growth.ts';
export { ranksOf, unpreferredPartitions } from './preferred-leaders.ts';
export { deleteQueue, planQueueDeletion } from './queue-deletion.ts';
export { planQueuePurge, purgeQueue } from './queue-purge.ts';
export type { QueueState } from './queue-state.ts';
export {
  changedSchedule,
  findQueue,
  findSchedules,
  jobRefusal,
  noQueue,
  noSchedule,
  topicOfQueue,
  topicsOf,
} from './queues.ts';
export { recordLossText, type TopicWithQueues, topicsForRecordDeletion } from './record-deletion.ts';
export { type Copy, type CopySize, copyOf, sumOf, withSizes } from './replica-sizes.ts';
export { commitsOf, planSeek, type Seek, type SeekTarget, type WantedSeek } from './seek-plan.ts';
export {
  groupOwner,
  ownerText,
  refuseAnyOwned,
  refuseJoiningOwned,
  refuseOwned,
  refuseOwnedAsLetters,
} from './state-owners.ts';
export { deletePlannedTopics, planTopicDeletion, purgeLossText } from './topic-deletion.ts';
