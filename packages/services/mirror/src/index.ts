export { type Call, type Clusters, isUnanswered } from './cluster/call.ts';
export type { Registries } from './cluster/registries.ts';
export { someNames } from './cluster/some-names.ts';
export type { RecoveryPoint } from './compare/recovery-points.ts';
export type { PartitionStatus } from './compare/reported-partitions.ts';
export { findSplits, type SplitTransactions } from './compare/split-transactions.ts';
export { Copier } from './copy/copier.ts';
export type { SavedRecords } from './history/saved-topics.ts';
export { type Drill, drill } from './operations/drill.ts';
export { type FailbackPlan, failBack, planFailback, type Surplus } from './operations/failback.ts';
export { failOver } from './operations/failover.ts';
export {
  changeLink,
  compareClusters,
  createLink,
  deleteLink,
  editLink,
  type LinkScope,
  type NewLink,
  newLink,
  readLink,
} from './operations/links.ts';
export { openSource } from './operations/open-source.ts';
export { type RepairedPartition, repairCopies } from './operations/repair.ts';
export {
  describeLinks,
  isLagKnown,
  type LinkStatus,
  type MirrorLag,
  topicLags,
  totalLag,
} from './operations/status.ts';
export { resolveStep } from './operations/step.ts';
