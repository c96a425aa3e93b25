/** The simulated brokers, for the tests of packages that run within a broker. */
export { AuditLog } from '../../src/access/audit/audit-log.ts';
export { Authorizer } from '../../src/access/authorization/authorizer.ts';
export type { BrokerConfig } from '../../src/config.ts';
export { DirectoryReads, DiskReads } from '../../src/partitions/disk-reads.ts';
export { History } from '../../src/partitions/history.ts';
export type { Partition } from '../../src/partitions/partition.ts';
export { AclWorld, allow, BOOTSTRAP, EVERYTHING } from '../access/permissions/acl-world.ts';
export { batchOf as rawBatchOf, join, type RecordParts, sized, varint } from './batch-corpus.ts';
export { BrokerWorld, batchOf, type TestConsumer } from './broker-world.ts';
export { GroupWorld } from './group-world.ts';
export { COPY_CONFIGS, MarkedCopy, pairsOf } from './marked-copy.ts';
export { EXPIRING, fillers, type Job, QueueWorld } from './queue-world.ts';
export { ACCEPT, REJECT, RELEASE, RENEW, recordsOf, ShareMember, ShareWorld } from './share-world.ts';
