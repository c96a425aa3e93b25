import type { TransactionListing } from '@moldau/client';
import type { Route } from '../../app/route.ts';
import { adminRoute } from '../admin-route.ts';
import { toConstant } from '../constant-case.ts';
import type { Links } from '../links.ts';
import { partitionRef } from '../outcomes.ts';
import { listOf } from '../shapes/resource.ts';
import { TransactionData, TransactionDetail } from '../shapes/transaction.ts';

const TRANSACTION = '/transactions/{transactional_id}';

export function transactionRoutes(): Route[] {
  return [
    adminRoute(
      {
        method: 'get',
        path: '/transactions',
        id: 'listTransactions',
        summary: 'List the transactional ids',
        response: listOf(TransactionData),
      },
      async ({ admin, call, links }) =>
        links.list(
          'Transaction',
          (await admin.listTransactions(call)).map((each) => transactionData(links, each)),
        ),
    ),
    adminRoute(
      {
        method: 'get',
        path: TRANSACTION,
        id: 'getTransaction',
        summary: 'Describe the current or last transaction of an id',
        response: TransactionDetail,
      },
      async ({ admin, call, links, path }) => {
        const described = await admin.describeTransaction(path.transactional_id, call);
        return {
          ...transactionData(links, described),
          producer_epoch: described.producerEpoch,
          coordinator_id: described.coordinatorId,
          timeout_ms: described.timeoutMs,
          started_ms: described.startedMs ?? null,
          partitions: described.partitions.map(partitionRef),
        };
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: `${TRANSACTION}/abort`,
        id: 'abortTransaction',
        summary: 'Abort the open transaction, and fence its producer',
      },
      ({ admin, call, path }) => admin.abortTransaction(path.transactional_id, call),
    ),
  ];
}

function transactionData(links: Links, { transactionalId, state, producerId }: TransactionListing): TransactionData {
  return {
    ...links.resource('Transaction', 'transactions', transactionalId),
    transactional_id: transactionalId,
    state: toConstant(TransactionData.shape.state, state),
    producer_id: producerId,
  };
}
