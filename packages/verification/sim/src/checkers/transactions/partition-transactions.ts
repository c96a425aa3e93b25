import type { Offset } from '@moldau/base';
import type {
  ProducerName,
  TransactionBatch,
  TransactionEvent,
  TransactionMarker,
} from '../../ghost/transaction-history.ts';

/** The records of one transaction in one partition, as far as they are replicated. */
export interface PartitionTransaction extends ProducerName {
  readonly key: string;
  readonly firstOffset: Offset;
  readonly batches: TransactionBatch[];
  /** Undefined while the transaction is open. */
  marker: TransactionMarker | undefined;
}

/** Divides the replicated log of each partition into transactions. */
export class PartitionTransactions {
  readonly #all = new Map<string, PartitionTransaction[]>();
  /** Open transactions by `topicId:partition producer id`. */
  readonly #open = new Map<string, PartitionTransaction>();

  /** Returns the transaction that the batch begins, or that the marker ends. */
  note(event: TransactionEvent): PartitionTransaction | undefined {
    if (event.kind !== 'batch' && event.kind !== 'marker') return undefined;
    const { key, producerId, producerEpoch, baseOffset } = event;
    const name = `${key} ${producerId}`;
    const open = this.#open.get(name);
    if (event.kind === 'marker') {
      if (open !== undefined) open.marker = event;
      this.#open.delete(name);
      return open;
    }
    open?.batches.push(event);
    if (open !== undefined) return undefined;
    const begun: PartitionTransaction = {
      key,
      producerId,
      producerEpoch,
      firstOffset: baseOffset,
      batches: [event],
      marker: undefined,
    };
    this.#open.set(name, begun);
    const all = this.#all.get(key) ?? [];
    this.#all.set(key, all);
    all.push(begun);
    return begun;
  }

  /** Returns the transactions of a partition, by first offset. */
  of(key: string): readonly PartitionTransaction[] {
    return this.#all.get(key) ?? [];
  }

  isOpen(key: string, { producerId, producerEpoch }: ProducerName): boolean {
    return this.#open.get(`${key} ${producerId}`)?.producerEpoch === producerEpoch;
  }
}
