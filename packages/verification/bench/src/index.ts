/** What the tests of other packages use. */
export { LoneKafka } from './against/contestants/lone-kafka.ts';
export { kafkaJars } from './against/rivals.ts';
export { ACCOUNTS, OPENING_SUM } from './backup/bank.ts';
export { DrillCluster } from './backup/drill-cluster.ts';
export { FAULTS } from './faults/faults.ts';
export { missingRequirement } from './faults/requirements.ts';
export { SystemProcess } from './faults/system-process.ts';
export { KafkaPeer } from './kafka-peer.ts';
export { SEAWEED, seaweedBucket, startSeaweed } from './storage/seaweed.ts';
