import type { KafkaContext } from '../kafka-context.ts';
import type { KafkaHandler } from '../kafka-handler.ts';
import { initProducerIdHandler } from './22-init-producer-id.ts';
import { addPartitionsToTxnHandler } from './24-add-partitions-to-txn.ts';
import { addOffsetsToTxnHandler } from './25-add-offsets-to-txn.ts';
import { endTxnHandler } from './26-end-txn.ts';
import { describeTransactionsHandler } from './65-describe-transactions.ts';
import { listTransactionsHandler } from './66-list-transactions.ts';

/** Handlers of all APIs that the coordinators of transactions answer. */
export function transactionHandlers(context: KafkaContext): readonly KafkaHandler[] {
  return [
    initProducerIdHandler(context),
    addPartitionsToTxnHandler(context),
    addOffsetsToTxnHandler(context),
    endTxnHandler(context),
    describeTransactionsHandler(context),
    listTransactionsHandler(context),
  ];
}
