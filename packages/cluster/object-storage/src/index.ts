export { notKept } from './backups/forks/deleted-topics.ts';
export { changesValidation } from './backups/topic-template.ts';
export type { OpenManifest } from './broker-view.ts';
export type { StorageCoordinatorClient } from './coordinator/coordinator-client.ts';
export type { StorageCoordinator } from './coordinator/storage-coordinator.ts';
export { TIER_LIMITS_DEFAULT } from './formats/limits.ts';
export { objectKey } from './formats/object-key.ts';
export { StorageCoordination } from './storage-coordination.ts';
export { Tiering } from './tiering.ts';
