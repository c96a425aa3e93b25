/**
 * Configuration of nodes for packages that start them with their own ports. A process with one node uses `runServer`.
 */
export { type NodeConfig, nodeConfig } from './node-config.ts';
export { brokerConfig, controllerConfig } from './roles.ts';
export type { RunningRole } from './running-role.ts';
