import { z } from '@hono/zod-openapi';
import { Long, PartitionRef, resource } from './resource.ts';

/** `GET ~/transactions` */
export const TransactionData = z
  .object({
    ...resource,
    transactional_id: z.string(),
    state: z.enum([
      'EMPTY',
      'ONGOING',
      'PREPARE_COMMIT',
      'PREPARE_ABORT',
      'COMPLETE_COMMIT',
      'COMPLETE_ABORT',
      'UNKNOWN',
    ]),
    producer_id: Long,
  })
  .openapi('TransactionData');
export type TransactionData = z.infer<typeof TransactionData>;

/** `GET ~/transactions/{transactional_id}`; a `POST` to `abort` below it aborts the open transaction. */
export const TransactionDetail = TransactionData.extend({
  producer_epoch: z.int(),
  coordinator_id: z.int(),
  timeout_ms: z.int(),
  started_ms: Long.nullable(),
  partitions: z.array(PartitionRef),
}).openapi('TransactionDetail');
export type TransactionDetail = z.infer<typeof TransactionDetail>;
