export { CONTROLLER_TIMES, type ControllerConfig, type ControllerTimes, type InitialVoter } from './config.ts';
export { type Controller, type ControllerHealth, type ControllerInspection, start } from './controller.ts';
export { readDirectoryMeta } from './quorum/directory-meta.ts';
export { QuorumDirectoryError } from './quorum/quorum-directory-error.ts';
export type { QuorumNode, QuorumState } from './quorum-node.ts';
export type { RecoveryPlan } from './recovery/plan-recovery.ts';
export { type RecoveryOptions, type RecoveryOutcome, recoverQuorum } from './recovery/recover-quorum.ts';
export { type Survivor, stoppedBroker, stoppedController } from './recovery/survivor.ts';
