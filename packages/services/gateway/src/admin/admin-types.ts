/** The types of the admin routes, for programs that call them. */
export type * from './shapes/access.ts';
export type * from './shapes/backup.ts';
export type * from './shapes/cluster.ts';
export type * from './shapes/config.ts';
export type * from './shapes/group.ts';
export type * from './shapes/job.ts';
export type * from './shapes/placement.ts';
export type * from './shapes/queue.ts';
export type { Gap, PartialList, PartitionOutcomes, PlannedEffects, ResourceList } from './shapes/resource.ts';
export type * from './shapes/series.ts';
export type * from './shapes/topic.ts';
export type * from './shapes/transaction.ts';
