export { hostIncludes, isSubnet } from '@moldau/base';
export * from './acls/acl.ts';
export { selectAcls } from './acls/acl-filter.ts';
export { AclSet } from './acls/acl-set.ts';
export * from './acls/deciding-acl.ts';
export * from './acls/declared-lists.ts';
export * from './acls/teams.ts';
export * from './configs/backup-config.ts';
export * from './configs/balance-config.ts';
export * from './configs/declared-queue.ts';
export { recordDeletionProblem, topicDeletionProblem } from './configs/deletion-problems.ts';
export * from './configs/held-compaction.ts';
export { internalTopicRisks } from './configs/internal-topic-risks.ts';
export * from './configs/kept-topics.ts';
export * from './configs/repair-config.ts';
export * from './configs/resolve.ts';
export * from './configs/share-group-config.ts';
export * from './configs/skipped-records.ts';
export * from './configs/tiering-problems.ts';
export * from './configs/topic-config.ts';
export * from './configs/topic-config-problems.ts';
export * from './failure-domains.ts';
export * from './features.ts';
export * from './heap-bytes.ts';
export * from './heap-shares.ts';
export * from './history/recovered-image.ts';
export { surveyOf } from './history/survey.ts';
export {
  allUnelected,
  electedRecords,
  incompleteRecords,
  isUncleanElection,
  provenRecord,
  type Unelected,
  unelectedOf,
} from './history/unelected.ts';
export { advanceImage, applyBatch, decodeBatch, encodeBatch, METADATA_BATCH_VERSION } from './image/apply-batch.ts';
export * from './image/client-quotas.ts';
export type { BrokerDelta, ClusterDelta, ImageCopies, PartitionDelta } from './image/cluster-delta.ts';
export * from './image/cluster-image.ts';
export * from './image/delegation-tokens.ts';
export { diffImages } from './image/diff-images.ts';
export {
  briefHistoryOf,
  compareHistories,
  historyOf,
  historyRefusal,
  isHistoryNote,
  markRecords,
  RECOVERY_ADVICE,
  recoveryEpochOf,
  recoveryIdOf,
} from './image/history.ts';
export type { BatchPosition } from './image/image-builder.ts';
export { lastRecoveryEpoch, RESTORE_EPOCH_GAP } from './image/last-recovery.ts';
export { MetadataError } from './image/metadata-error.ts';
export { MetadataStore } from './image/metadata-store.ts';
export {
  isSameMark,
  isSamePosition,
  LEFT_OUT_TOPICS_MAX,
  type MirrorPoint,
  type MirrorPoints,
  markedStableOffset,
  markKey,
  NO_POINT,
  pointAfter,
  pointHead,
  pointRecord,
  positionKey,
} from './image/mirror-points.ts';
export * from './image/partition-state.ts';
export * from './image/scram-credentials.ts';
export {
  decodeSnapshot,
  encodeSnapshot,
  imageToBatches,
  producerIdsRecord,
  queueRecord,
  SnapshotLoader,
  storeRecord,
} from './image/snapshot.ts';
export * from './mirrors/closed-groups.ts';
export * from './mirrors/mirror-records.ts';
export * from './mirrors/mirror-scope.ts';
export * from './mirrors/transitions.ts';
export * from './old-level.ts';
export * from './partition/alter-partition.ts';
export * from './partition/broker-events.ts';
export * from './partition/change-partition.ts';
export * from './partition/directory-verdict.ts';
export { failoverEpochAt, failoverEpochOfId, firstProducerIdOf } from './partition/failover-epoch.ts';
export * from './partition/in-sync-minimum.ts';
export * from './partition/leader-zone-config.ts';
export * from './partition/leader-zones.ts';
export * from './partition/move-mark.ts';
export * from './partition/partition-invariants.ts';
export * from './partition/partition-problems.ts';
export * from './partition/partition-target.ts';
export * from './partition/reassignment.ts';
export { balanceReplicas } from './placement/balance-replicas.ts';
export { addLoad, type BrokerSpace, evenLoads, type Load, noLoad, replicaLoad } from './placement/even-loads.ts';
export { crowding } from './placement/even-replicas.ts';
export { type MoveRequest, moveReplicas } from './placement/move-replicas.ts';
export {
  bestSeat,
  ChosenSeats,
  type PlacementBroker,
  type PlacementRequest,
  placeReplicas,
  type Seat,
  takeSeats,
} from './placement/place-replicas.ts';
export { topicSizeProblem } from './placement/topic-size.ts';
export { assignmentProblem } from './placement/validate-assignment.ts';
export * from './position-bytes.ts';
export { isOrphanedSave, parseSavedTopicName, savedTopicName } from './saved-topic-name.ts';
export { ShardedMap } from './sharded-map.ts';
export * from './share-fates.ts';
export * from './share-state-within.ts';
export * from './sick-parts/demotion.ts';
export * from './sick-parts/stall-meter.ts';
export { AffectedTopics, brokersText, firstPartitions } from './timeline/affected-topics.ts';
export { LoadMeter, PATIENCE_MS_MAX } from './timeline/load-meter.ts';
export * from './timeline/problem-kinds.ts';
export * from './timeline/timeline.ts';
export {
  INTERNAL_TOPICS,
  isGroupsTopic,
  isInternalTopic,
  MIRRORS_TOPIC,
  SERVICE_TOPICS,
  TIER_STATE_TOPIC,
  topicCollisionKey,
} from './topic-name.ts';
