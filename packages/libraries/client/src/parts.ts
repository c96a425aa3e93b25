/** The inside of a client, for packages of this workspace that make calls of their own. It is not published. */
export { partsOf } from './client-parts.ts';
export { askLeaders } from './cluster/leader-calls.ts';
export { EARLIEST, LATEST, listOffsets } from './cluster/list-offsets.ts';
export { errorFromCall, errorFromWire } from './errors.ts';
export { Coordinator } from './group/coordinator.ts';
export { fetchCommitted } from './group/group-offsets.ts';
export type { GroupSource as ClientParts } from './group/group-source.ts';
export { partitionKey } from './partition-name.ts';
export { abortable, type Deferred, deferred, delay, Ending } from './waiting.ts';
