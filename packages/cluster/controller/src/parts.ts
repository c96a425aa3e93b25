// The controller without its Raft quorum, for the tests of the broker. This entry is not published.
export { alterPartitionReassignments } from './managers/reassignments.ts';
export { QuorumController } from './quorum-controller.ts';
export type { QuorumListener, QuorumNode, QuorumState, VoterFeatures, VoterState } from './quorum-node.ts';
export { controllerHandlers } from './services.ts';
