import { type AbortSignalLike, errorCodeFromNumber, errorNumber, NO_ERROR } from '@moldau/base';
import { type AddPartitionsToTransactionResponse, ApiService, CoordinationService } from '@moldau/proto';
import { MoldauError } from '../base/errors.ts';
import type { ClientParts } from '../cluster/client-parts.ts';
import { Coordinator, type CoordinatorOptions } from '../cluster/coordinator/coordinator.ts';
import { isFatal, transactionError } from '../cluster/coordinator/transaction-errors.ts';
import type { Standby } from '../cluster/standby.ts';

/** Producer id and epoch under which a producer writes. */
export interface TransactionalIdentity {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** A partition by the id of its topic. */
export interface PartitionById {
  readonly topicId: string;
  readonly partition: number;
}

/**
 * A transactional id at its coordinator. States:
 *
 *     unknown -> idle <-> begun -> ending -> idle
 *
 * `begun`: the cluster may have an open transaction. `ending`: the outcome is chosen and may be carried out already, so
 * only the same request can follow. Any state can become `fenced`, which is final. After a failover the id is `unknown`
 * again, and nothing more is sent for its last transaction.
 */
export class TransactionalId {
  readonly name: string;
  readonly #timeoutMs: number;
  readonly #coordinator: Coordinator;
  #identity: TransactionalIdentity | undefined;
  #state: 'idle' | 'begun' | 'ending' = 'idle';
  /** Outcome of a transaction that is `ending`. */
  #committed = false;
  /** Whether requests of the last transaction may still arrive under the current epoch. */
  #mustRaiseEpoch = false;
  /** The coordinator's count of unanswered calls when the current epoch was received. */
  #unansweredBeforeEpoch = 0;
  #hasUnansweredOffsets = false;
  #fenced: MoldauError | undefined;
  readonly #standby: Standby | undefined;
  /** The stay in the cluster that the identity belongs to. */
  #stay: AbortSignalLike | undefined;

  constructor(source: ClientParts, name: string, timeoutMs: number) {
    this.name = name;
    this.#standby = source.standby;
    this.#stay = source.standby?.stay;
    this.#timeoutMs = timeoutMs;
    this.#coordinator = new Coordinator(source, '', name);
  }

  /** Identity of the current transaction; undefined before the first one. */
  get identity(): TransactionalIdentity | undefined {
    return this.#identity;
  }

  /** Whether the client has left the cluster of the current transaction. */
  get hasMoved(): boolean {
    return this.#stay?.aborted === true;
  }

  /** Whether the cluster may have a transaction that this producer can abort. */
  get mayAbort(): boolean {
    return this.#state === 'begun' && this.#fenced === undefined && !this.hasMoved;
  }

  /** The error after which no transaction can follow. */
  get fatalError(): MoldauError | undefined {
    return this.#fenced;
  }

  /** Prepares the next transaction. @throws MoldauError */
  async prepare(limits: CoordinatorOptions): Promise<void> {
    if (this.hasMoved) this.#enterCluster();
    try {
      await this.settle(limits);
      if (this.#identity === undefined || this.#mustRaiseEpoch) await this.#initialize(limits);
    } catch (error) {
      if (!this.hasMoved) throw error;
      await this.prepare(limits);
    }
  }

  /** @throws MoldauError OUTCOME_UNKNOWN once, because a program takes the next transaction as proof of the last commit */
  #enterCluster(): void {
    const isUndecided = this.#state === 'ending' && this.#committed;
    this.#stay = this.#standby?.stay;
    this.#identity = undefined;
    this.#state = 'idle';
    if (!isUndecided) return;
    const message = `transactional id ${this.name}: the previous commit cannot be completed, because another cluster has taken over: check there whether its records have arrived. This transaction has not begun`;
    throw new MoldauError('OUTCOME_UNKNOWN', message);
  }

  /** Ends the last transaction, if that has failed so far. @throws MoldauError */
  async settle(limits: CoordinatorOptions): Promise<void> {
    if (this.#fenced !== undefined) throw this.#fenced;
    if (this.hasMoved) return;
    // The outcome of the last transaction is unknown. The same request again finishes it, or returns its response.
    if (this.#state === 'ending') await this.end(this.#committed, limits);
    if (this.#state === 'begun') await this.end(false, limits);
  }

  /** Must be called before the first record or offset of a transaction is sent. */
  begin(): void {
    if (this.#state === 'idle') this.#state = 'begun';
  }

  /** A group's coordinator may still receive offsets of this epoch, which would replace those of a later transaction. */
  offsetsUnanswered(): void {
    this.#hasUnansweredOffsets = true;
  }

  /**
   * Adds partitions to the transaction. Moldau's brokers do this on their own, and so does Kafka since
   * `transaction.version` 2.
   *
   * @throws MoldauError
   */
  async add(partitions: readonly PartitionById[], limits: CoordinatorOptions): Promise<void> {
    const request = { ...this.#current(), partitions, verifyOnly: false };
    const method = CoordinationService.addPartitionsToTransaction;
    this.#check(codeOfAll(await this.#coordinator.askUntil(method, request, codeOfAll, limits)));
  }

  /** Aborts the transaction, unless its outcome is chosen already. @throws MoldauError */
  async abort(limits: CoordinatorOptions): Promise<void> {
    if (this.mayAbort) await this.end(false, limits);
  }

  /**
   * Commits or aborts the transaction. Does nothing if no request of it was sent.
   *
   * @throws MoldauError OUTCOME_UNKNOWN if no response to a commit arrived
   */
  async end(committed: boolean, limits: CoordinatorOptions): Promise<void> {
    if (this.#state === 'idle') return;
    const before = this.#current();
    this.#state = 'ending';
    this.#committed = committed;
    const response = await this.#askToEnd({ ...before, committed }, limits);
    const code = response.errorCode === NO_ERROR ? undefined : errorCodeFromNumber(response.errorCode);
    if (committed && code === 'UNKNOWN_SERVER_ERROR') {
      // This is no rejection: the coordinator may have failed after it has stored the commit.
      const message = `transactional id ${this.name}: the coordinator has failed during the commit, so the transaction may be committed or not; the next transaction of this producer waits until that is decided`;
      throw new MoldauError('OUTCOME_UNKNOWN', message, { cause: transactionError(code, this.name) });
    }
    if (code !== undefined) {
      this.#mustRaiseEpoch = true;
      // The coordinator may not have heard of a transaction whose requests all failed. After a rejected commit, the
      // transaction must still be aborted.
      const isNothingOpen = code === 'INVALID_TXN_STATE' && !committed;
      this.#state = isNothingOpen ? 'idle' : 'begun';
      if (isNothingOpen) return;
      throw this.failed(transactionError(code, this.name));
    }
    this.#state = 'idle';
    const { producerId, producerEpoch } = response;
    // Before `transaction.version` 2, Kafka keeps the epoch. Late requests of an aborted transaction would then belong
    // to the next one, and so would an unanswered attempt to commit: it could commit a part of the next one.
    const isRaised = producerId !== before.producerId || producerEpoch !== before.producerEpoch;
    const hasUnanswered = this.#hasUnansweredOffsets || this.#coordinator.unansweredCalls > this.#unansweredBeforeEpoch;
    this.#mustRaiseEpoch = !isRaised && (!committed || hasUnanswered);
    this.#identity = { transactionalId: this.name, producerId, producerEpoch };
  }

  async #askToEnd(request: TransactionalIdentity & { readonly committed: boolean }, limits: CoordinatorOptions) {
    try {
      return await this.#coordinator.askUntil(ApiService.endTransaction, request, codeOf, limits);
    } catch (error) {
      if (!request.committed || !(error instanceof MoldauError)) throw error;
      const message = `transactional id ${this.name}: no response to the commit, so the transaction may be committed or not; the next transaction of this producer waits until that is decided (${error.message})`;
      throw new MoldauError('OUTCOME_UNKNOWN', message, { cause: error });
    }
  }

  async #initialize(limits: CoordinatorOptions): Promise<void> {
    const { identity } = this;
    const current = identity && { producerId: identity.producerId, producerEpoch: identity.producerEpoch };
    const request = { transactionalId: this.name, transactionTimeoutMs: this.#timeoutMs, current };
    const response = await this.#coordinator.askUntil(ApiService.initProducerId, request, codeOf, limits);
    this.#check(response.errorCode);
    const { producerId, producerEpoch } = response;
    this.#identity = { transactionalId: this.name, producerId, producerEpoch };
    this.#mustRaiseEpoch = false;
    this.#hasUnansweredOffsets = false;
    this.#unansweredBeforeEpoch = this.#coordinator.unansweredCalls;
  }

  #current(): TransactionalIdentity {
    if (this.#identity !== undefined) return this.#identity;
    throw new MoldauError('INVALID_ARGUMENT', `transactional id ${this.name} has no producer id yet`);
  }

  /** @throws MoldauError */
  #check(errorCode: number): void {
    if (errorCode !== NO_ERROR) throw this.failed(transactionError(errorCodeFromNumber(errorCode), this.name));
  }

  /** Remembers an error after which no transaction can follow. Returns it. */
  failed(error: MoldauError): MoldauError {
    if (isFatal(error)) this.#fenced ??= error;
    return error;
  }
}

function codeOf({ errorCode }: { readonly errorCode: number }): number {
  return errorCode;
}

const OPERATION_NOT_ATTEMPTED = errorNumber('OPERATION_NOT_ATTEMPTED');

/** Returns the error code of the whole request. If one partition is rejected, the others are not attempted. */
function codeOfAll(response: AddPartitionsToTransactionResponse): number {
  const { errorCode, partitionErrorCodes } = response;
  return partitionErrorCodes.find((code) => code !== NO_ERROR && code !== OPERATION_NOT_ATTEMPTED) ?? errorCode;
}
