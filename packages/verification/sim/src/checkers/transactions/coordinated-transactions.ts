import type {
  ProducerName,
  TransactionEvent,
  TransactionOutcome,
  TransactionStep,
} from '../../ghost/transaction-history.ts';

/** A transaction as its coordinator has written it to its log. */
export interface CoordinatedTransaction {
  readonly partitions: ReadonlySet<string>;
  /** Undefined until the outcome is decided. */
  readonly outcome: TransactionOutcome | undefined;
}

/** The last transaction of each producer and epoch. */
export class CoordinatedTransactions {
  readonly #transactions = new Map<string, CoordinatedTransaction>();

  note(event: TransactionEvent): void {
    if (event.kind !== 'step' || event.state === 'Empty' || event.state.startsWith('Complete')) return;
    const outcome = event.state === 'Ongoing' ? undefined : event.state === 'PrepareCommit' ? 'commit' : 'abort';
    this.#transactions.set(nameOf(recordsOf(event)), { partitions: new Set(event.partitions), outcome });
  }

  get(producer: ProducerName): CoordinatedTransaction | undefined {
    return this.#transactions.get(nameOf(producer));
  }
}

/** Returns the producer of the records of this transaction. Only its end may have raised the epoch. */
export function recordsOf({ producerId, producerEpoch, state, isEpochRaised }: TransactionStep): ProducerName {
  return { producerId, producerEpoch: isEpochRaised && state !== 'Ongoing' ? producerEpoch - 1 : producerEpoch };
}

function nameOf({ producerId, producerEpoch }: ProducerName): string {
  return `${producerId} ${producerEpoch}`;
}
