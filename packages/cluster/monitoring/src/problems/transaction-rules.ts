import { durationText, shortened } from '@moldau/base';
import { problemOf } from '@moldau/metadata';
import type { BlockedPartition, ClusterProblem, FindTransactionsResponse, OpenTransaction } from '@moldau/proto';

/**
 * Returns a problem for each partition in which a transaction stays open too long. The cause comes from what the
 * transaction coordinators know about the producer.
 */
export function transactionProblems(
  blocked: readonly BlockedPartition[],
  { transactions, isComplete }: FindTransactionsResponse,
  wallMs: number,
): ClusterProblem[] {
  const byProducer = new Map(transactions.map((each) => [each.producerId, each]));
  return blocked.map(({ topic, partition, offset, producerId, openMs }) => {
    const open = byProducer.get(producerId);
    // Use the producer's current transaction only if it includes this partition. Otherwise it is a later one, whose end
    // will not unblock the partition.
    const known = open?.topics.some((each) => each.topic === topic && each.partitions.includes(partition))
      ? open
      : undefined;
    const name = known?.transactionalId ?? `producer ${producerId}`;
    return problemOf('transaction-hanging', {
      subject: { kind: 'transaction', name },
      summary: `a transaction of ${shortened(name)} stays open, and readers of committed records wait behind it`,
      sinceMs: Math.round(wallMs - openMs),
      topics: [{ topic, partitions: [partition] }],
      record: { topic, partition, offset },
      ...explanationOf(known, isComplete),
    });
  });
}

function explanationOf(known: OpenTransaction | undefined, isComplete: boolean): Partial<ClusterProblem> {
  const fixFirst = 'first fix the problems of brokers and partitions that `moldau why` shows';
  if (known?.isEnding)
    return { cause: 'its outcome is decided, but cannot be written to all partitions', nextStep: fixFirst };
  if (known !== undefined) {
    return {
      cause: `its producer has neither committed nor aborted it; its timeout is ${durationText(known.timeoutMs)}`,
      nextStep:
        'look in the log of the producer; if the producer is gone, abort the transaction in the console or with `moldau txn abort`',
      isWarning: true,
    };
  }
  if (!isComplete) return { cause: 'some transaction coordinators do not answer', nextStep: fixFirst };
  return {
    cause: 'no transaction coordinator knows it any more, so it will never time out',
    nextStep: 'abort it on the page of transactions in the console',
  };
}
