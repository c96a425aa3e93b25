/** The simulated brokers, for the tests of packages that run within a broker. */
export { DiskReads } from '../../src/partitions/disk-reads.ts';
export type { Partition } from '../../src/partitions/partition.ts';
export { batchOf as rawBatchOf, join, type RecordParts, sized, varint } from './batch-corpus.ts';
export { BrokerWorld, batchOf, type TestConsumer } from './broker-world.ts';
export { REJECT, ShareMember } from './share-world.ts';
