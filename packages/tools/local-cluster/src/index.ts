export { type IssuedCertificate, initAuthority, issueCertificates, renewCertificates } from './authority/authority.ts';
export { lockedNodeSettings } from './authority/holder.ts';
export { activeController, ensureTopic, type PartitionFacts, partitionsOf } from './cluster-facts.ts';
export { html, Markup } from './markup.ts';
export { endsWithUs } from './programs/ends-with-us.ts';
export { installed, installedJars, KAFKA_VERSION } from './programs/installed.ts';
export { runTool } from './programs/tool.ts';
export { runScript, type Script, wholeNumber } from './script.ts';
export {
  type ClusterIdentity,
  DevError,
  DevUsageError,
  HOST,
  type NodePlan,
  newIdentity,
  nodeProperties,
  planNodes,
} from './supervisor/cluster-plan.ts';
export { askSupervisor, type ControlAction, type ControlAnswer, type NodeStatus } from './supervisor/control.ts';
export { DATA_DEFAULT } from './supervisor/data-directory.ts';
export { type DevContext, type DevUpOptions, devUp } from './supervisor/dev-up.ts';
export { findFreePorts } from './supervisor/free-ports.ts';
export { openIdentity } from './supervisor/identity-file.ts';
export { LocalCluster, type LocalClusterOptions } from './supervisor/local-cluster.ts';
export type { NodeProcess } from './supervisor/node-process.ts';
export { isAlive } from './supervisor/pid.ts';
