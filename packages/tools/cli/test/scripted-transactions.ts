import { errorNumber } from '@moldau/base';
import { ApiService } from '@moldau/proto';

/** Transactional ids, each with an open transaction in partition 0 of `orders` or without one. */
export class ScriptedTransactions {
  readonly states = new Map<string, 'Ongoing' | 'CompleteCommit' | 'PrepareAbort'>();
  #lists = 0;

  /** Returns undefined for a request that does not concern transactions. */
  answer(path: string, request: unknown): unknown {
    const { transactionalId } = request as { readonly transactionalId: string };
    const state = this.states.get(transactionalId);
    switch (path) {
      case ApiService.listTransactions.path:
        return { errorCode: 0, transactions: this.#listed() };
      case ApiService.describeTransaction.path:
        return state === undefined ? { errorCode: errorNumber('TRANSACTIONAL_ID_NOT_FOUND') } : describe(state);
      case ApiService.abortTransaction.path:
        if (state !== 'Ongoing') return { errorCode: errorNumber('INVALID_TXN_STATE'), message: '' };
        this.states.set(transactionalId, 'PrepareAbort');
        return { errorCode: 0, message: '' };
      default:
        return undefined;
    }
  }

  /** All brokers are this one, and only one of them may list the transactions. */
  #listed(): unknown[] {
    this.#lists++;
    if (this.#lists % 3 !== 1) return [];
    return [...this.states].map(([transactionalId, state]) => ({ transactionalId, state, producerId: 7 }));
  }
}

function describe(state: string): unknown {
  const isOpen = state === 'Ongoing';
  const partitions = isOpen ? [{ topic: 'orders', partition: 0 }] : [];
  const producer = { producerId: 7, producerEpoch: 3, timeoutMs: 60_000 };
  return { errorCode: 0, state, ...producer, startedMs: isOpen ? 1_700_000_000_000 : -1, partitions };
}
