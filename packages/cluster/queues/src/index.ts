export type { BrokerView } from './broker-view.ts';
export type { OfferReceiver } from './delivery/last-attempts.ts';
export type {
  DeliveredRecords,
  LedSharePartition,
  RecordsRequest,
  RecordsWanted,
} from './delivery/led-share-partition.ts';
export { shareDenial } from './delivery/share-denial.ts';
export { type SharedFetch, ShareFetching } from './delivery/share-fetching.ts';
export type { SharedPartition } from './delivery/share-sessions.ts';
export { trimmedBatch } from './delivery/trimmed-batch.ts';
export { isAtJobId } from './ids/job-records.ts';
export { coordinatedQueues, READ_MS_MAX } from './inspection/coordinated-queues.ts';
export { Queues } from './queues.ts';
export type { Acknowledgement, AcknowledgeType } from './state/share-partition.ts';
