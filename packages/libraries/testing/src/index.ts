export type { ErrorCode, LogLevel } from '@moldau/base';
export type { ClusterOptions } from './options.ts';
export { startCluster } from './start-cluster.ts';
export type * from './types.ts';
