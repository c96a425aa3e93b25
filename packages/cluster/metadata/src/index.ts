export * from './acls/acl.ts';
export { selectAcls } from './acls/acl-filter.ts';
export { AclSet } from './acls/acl-set.ts';
export * from './acls/deciding-acl.ts';
export * from './configs/balance-config.ts';
export {
  AUTO_REPLICA_REBALANCE,
  BALANCE_CONFIGS_OF_LEVEL_8,
  CORDONED_LOG_DIRS,
  REASSIGNMENT_RATE,
} from './configs/balance-configs.ts';
export { BROKER_CONFIGS, SKIPPED_RECORDS } from './configs/broker-configs.ts';
export type { ConfigDefinition, ConfigScope, ConfigType } from './configs/config-definition.ts';
export { isSecret } from './configs/config-definition.ts';
export {
  canonicalValue,
  configDefinition,
  configProblem,
  integerValue,
  keptValue,
  listValue,
} from './configs/config-value.ts';
export { GROUP_CONFIGS } from './configs/group-configs.ts';
export { MIRROR_CONFIGS, type MirrorState, mirrorConfigProblem, mirrorStateOf } from './configs/mirror-configs.ts';
export { NODE_CONFIGS } from './configs/node-configs.ts';
export * from './configs/resolve.ts';
export * from './configs/share-group-config.ts';
export * from './configs/skipped-records.ts';
export { isThrottled, type ThrottledReplicas } from './configs/throttled-replicas.ts';
export * from './configs/topic-config.ts';
export { TOPIC_CONFIGS } from './configs/topic-configs.ts';
export { validationConfigProblem } from './configs/validation-configs.ts';
export { isLevelTooLow } from './feature-level.ts';
export * from './features.ts';
export { advanceImage, applyBatch, decodeBatch, encodeBatch, METADATA_BATCH_VERSION } from './image/apply-batch.ts';
export * from './image/client-quotas.ts';
export type { BrokerDelta, ClusterDelta, ImageCopies, PartitionDelta } from './image/cluster-delta.ts';
export * from './image/cluster-image.ts';
export * from './image/delegation-tokens.ts';
export { diffImages } from './image/diff-images.ts';
export type { BatchPosition } from './image/image-builder.ts';
export { MetadataError } from './image/metadata-error.ts';
export { MetadataStore } from './image/metadata-store.ts';
export * from './image/scram-credentials.ts';
export { ShardedMap } from './image/sharded-map.ts';
export { decodeSnapshot, encodeSnapshot, imageToBatches, SnapshotLoader } from './image/snapshot.ts';
export * from './partition/alter-partition.ts';
export * from './partition/broker-events.ts';
export * from './partition/change-partition.ts';
export * from './partition/directory-verdict.ts';
export * from './partition/in-sync-minimum.ts';
export * from './partition/partition-invariants.ts';
export * from './partition/partition-problems.ts';
export * from './partition/partition-state.ts';
export * from './partition/reassignment.ts';
export { balanceReplicas } from './placement/balance-replicas.ts';
export { type MoveRequest, moveReplicas } from './placement/move-replicas.ts';
export { type PlacementBroker, type PlacementRequest, placeReplicas } from './placement/place-replicas.ts';
export { assignmentProblem } from './placement/validate-assignment.ts';
export { AffectedTopics, brokersText } from './timeline/affected-topics.ts';
export * from './timeline/timeline.ts';
export { isInternalTopic, topicCollisionKey } from './topic-name.ts';
