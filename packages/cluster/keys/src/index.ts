export { isAtCondition } from './appends/conditions.ts';
export type { BrokerView } from './broker-view.ts';
export { Keys } from './keys.ts';
export type { LedRead } from './reads/find.ts';
export { READS_MAX } from './reads/key-reads.ts';
