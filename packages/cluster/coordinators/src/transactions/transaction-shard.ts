import { assert, type ErrorCode, isRetriable, type ProducerId, present } from '@moldau/base';
import { textBytes } from '@moldau/metadata';
import { unnotedMsMax } from '../runtime/budget.ts';
import { Ledger } from '../runtime/ledger.ts';
import { Shard, type ShardPartition } from '../runtime/shard.ts';
import { complete, type Decision, type DecisionContext, fence, type Transaction } from './transaction.ts';
import type { TransactionContext } from './transaction-context.ts';
import { TRANSACTION_RECORDS, type TransactionRecord } from './transaction-records.ts';

/** Time that a change may take to be replicated before the client gets an error. */
const WRITE_TIMEOUT_MS = 5000;
/** Maximum number of records in a batch of deletions. */
const DELETIONS_PER_BATCH = 1000;
/** Heap that a transactional id takes beside its text and the partitions of an open transaction. */
const ID_BYTES = 700;
/** The same for a topic and for a partition of an open transaction. */
const [TOPIC_BYTES, PARTITION_BYTES] = [250, 30];
/** A transaction may always take so much, so a flood of ids does not stop the producers that run. */
const GRANTED_BYTES = 8 * 1024;
/** A record that changes no state: it deletes the empty transactional id, which no producer can have. */
const NO_CHANGE: TransactionRecord = { transactionalId: '', value: null };

/** A transactional id. */
interface Entry {
  /** The replicated state; undefined if nothing is replicated yet, or if the id is deleted. */
  replicated: Transaction | undefined;
  /** The state after all records that are in the log. Requests are decided by it. */
  appended: Transaction | undefined;
  /** Number of records that are not replicated yet. */
  pending: number;
}

interface IdleId {
  readonly transactionalId: string;
  readonly idleMs: number;
}

type Decide = (transaction: Transaction | undefined, context: DecisionContext) => Decision;
type Response = { readonly error: ErrorCode } | { readonly error: undefined; readonly transaction: Transaction };

/**
 * The transactions of one partition of `__transaction_state` during one leader epoch of this broker. Only this object
 * changes them. A change is answered and acted on when its record is replicated, in the order of the log.
 */
export class TransactionShard extends Shard<TransactionRecord> {
  readonly #context: TransactionContext;
  readonly #entries = new Map<string, Entry>();
  readonly #ledger = new Ledger();
  /** When open transactions are aborted, by the monotonic clock. */
  readonly #timeouts = new Map<string, number>();
  /** Transactions that have all their markers, but whose completion the log has rejected. */
  readonly #incomplete = new Set<string>();
  /** Transactions whose commit waits for a hold. Neither a later request nor the timeout overtakes it. */
  readonly #held = new Set<string>();
  /** For each decision whose markers were sent, the topics that still lack one. */
  readonly #unmarked = new WeakMap<Transaction, () => string[]>();
  /** Requests that wait for replication. */
  readonly #unanswered = new Set<(error: ErrorCode) => void>();

  constructor(context: TransactionContext, of: ShardPartition) {
    super(context, TRANSACTION_RECORDS, of);
    this.#context = context;
  }

  /** Number of transactional ids, including those that are not replicated yet. */
  get size(): number {
    return this.#entries.size;
  }

  get bytes(): number {
    return this.#ledger.bytes;
  }

  /** Number of open transactions. */
  get openCount(): number {
    return this.#timeouts.size;
  }

  /** Returns the replicated state of a transactional id. */
  get(transactionalId: string): Transaction | undefined {
    return this.#entries.get(transactionalId)?.replicated;
  }

  /** The replicated state of all transactional ids. */
  *all(): Iterable<readonly [transactionalId: string, transaction: Transaction]> {
    for (const [transactionalId, { replicated }] of this.#entries) {
      if (replicated !== undefined) yield [transactionalId, replicated];
    }
  }

  /** Returns a function that lists the topics in which a commit that is in the log now may still lack a marker. */
  watchCommits(): () => string[] {
    const committing: Transaction[] = [];
    for (const { appended } of this.#entries.values())
      if (appended?.state === 'PrepareCommit') committing.push(appended);
    // A decision that is not replicated yet may send its markers at any moment.
    return () => committing.flatMap((decided) => this.#unmarked.get(decided)?.() ?? [...decided.partitions.keys()]);
  }

  /** Returns the producers that have a transaction, or have had one within this time. */
  activeProducers(withinMs: number): ProducerId[] {
    const sinceMs = this.ageMs - withinMs;
    return [...this.#entries.values()].flatMap(({ appended }) =>
      appended !== undefined && (appended.partitions.size > 0 || appended.updatedMs >= sinceMs)
        ? appended.producerId
        : [],
    );
  }

  /**
   * Aborts the open transactions that match, and fences their producers. Returns true if none was open or lacked a marker,
   * once it is certain that no successor has a later state.
   */
  async abortAll(matches: (transaction: Transaction) => boolean): Promise<boolean> {
    // A transaction has partitions from its beginning until it is complete.
    const isUnfinished = (each: Transaction | undefined): each is Transaction =>
      each !== undefined && each.partitions.size > 0 && matches(each);
    const unfinished = [...this.#entries].filter(([, { appended }]) => isUnfinished(appended));
    if (unfinished.length === 0) {
      const none = 'TRANSACTIONAL_ID_NOT_FOUND';
      return (await this.#confirm({ error: none })).error === none;
    }
    const abort = async (transactionalId: string): Promise<void> => {
      // It may have waited for a hold, behind a commit.
      const { error } = await this.request(transactionalId, (transaction, context) =>
        isUnfinished(transaction) && transaction.state === 'Ongoing'
          ? fence(transaction, context)
          : { kind: 'rejected', error: 'CONCURRENT_TRANSACTIONS' },
      );
      if (error === undefined)
        this.#context.logger.info('a transaction is aborted, because its topic is being deleted', { transactionalId });
    };
    await Promise.all(unfinished.map(([transactionalId]) => abort(transactionalId)));
    return false;
  }

  /**
   * Carries out a request. Answers with the state after it when that is replicated.
   *
   * @throws RequestError when there is no producer id now
   */
  async request(transactionalId: string, decide: Decide): Promise<Response> {
    let newProducerId: ProducerId | undefined;
    let decision = this.#decide(transactionalId, decide);
    for (;;) {
      const commits = decision.kind === 'changed' && decision.next.state === 'PrepareCommit';
      if (this.#held.has(transactionalId) || (commits && this.#context.hold.isOn)) {
        this.#held.add(transactionalId);
        await this.#context.hold.wait();
        this.#held.delete(transactionalId);
      } else if (decision.kind === 'needs-producer-id') {
        assert(newProducerId === undefined, 'one new producer id is enough');
        newProducerId = await this.#context.newProducerId();
      } else break;
      const { fault } = this;
      if (fault !== undefined) return { error: fault };
      decision = this.#decide(transactionalId, decide, newProducerId);
    }
    if (decision.kind === 'changed') return await this.#change(transactionalId, decision);
    const entry = this.#entries.get(transactionalId);
    // The state on which this response is based may still be lost. Clients try again.
    if (entry !== undefined && entry.pending > 0) return { error: 'CONCURRENT_TRANSACTIONS' };
    if (decision.kind === 'unchanged') {
      const response = {
        error: undefined,
        transaction: present(entry?.appended, 'the state of a known transactional id'),
      };
      return decision.isOutcome ? await this.#confirm(response) : response;
    }
    const { error } = decision;
    if (error === 'INVALID_TXN_STATE') {
      const fields = { transactionalId, state: entry?.appended?.state };
      this.#context.logger.warn('a request does not fit the state of its transaction', fields);
    }
    return isRetriable(error) ? { error } : await this.#confirm({ error });
  }

  /**
   * Called periodically. Aborts transactions that are open for too long.
   *
   * @param stalledMs time since the last call in which this broker served nobody; it does not count for the producers
   */
  sweep(nowMs: number, stalledMs: number): void {
    if (stalledMs > 0) for (const [id, dueMs] of this.#timeouts) this.#timeouts.set(id, dueMs + stalledMs);
    this.log.expire(nowMs);
    if (this.fault !== undefined) return;
    for (const transactionalId of this.#incomplete) this.#complete(transactionalId);
    for (const [transactionalId, dueMs] of this.#timeouts) {
      if (dueMs <= nowMs && !this.#held.has(transactionalId))
        this.#step(transactionalId, () => this.#timedOut(transactionalId));
    }
  }

  #timedOut(transactionalId: string): void {
    const decision = this.#decide(transactionalId, (transaction, context) =>
      fence(present(transaction, 'an open transaction'), context),
    );
    // Otherwise the producer has just ended it.
    if (decision.kind !== 'changed') return;
    const isWritten = this.#write([{ transactionalId, value: decision.next }]) === undefined;
    if (!isWritten) return;
    this.#context.counters.timeouts++;
    const { producerId, producerEpoch, timeoutMs } = decision.next;
    const fields = { transactionalId, producerId, producerEpoch, timeoutMs };
    this.#context.logger.info('a transaction is aborted after its timeout', fields);
  }

  /** Deletes transactional ids that have not been used for `transactional.id.expiration.ms`. */
  deleteExpired(): void {
    if (this.fault !== undefined) return;
    const { idExpirationMs } = this.#context.settings;
    this.deleteIdle(this.idle().filter(({ idleMs }) => idleMs >= idExpirationMs));
    // The timestamp of the batch stores the time. A rejected write is repeated at the next check.
    if (this.size > 0 && this.log.unnotedMs >= unnotedMsMax(idExpirationMs)) this.#write([NO_CHANGE]);
  }

  /** Returns the transactional ids without an open transaction. */
  idle(): IdleId[] {
    const { ageMs } = this;
    return [...this.#entries].flatMap(([transactionalId, { replicated, pending }]) => {
      if (replicated === undefined || pending > 0) return [];
      const { state, updatedMs } = replicated;
      const isIdle = state === 'Empty' || state === 'CompleteCommit' || state === 'CompleteAbort';
      return isIdle ? { transactionalId, idleMs: ageMs - updatedMs } : [];
    });
  }

  /** Deletes some of the ids that {@link idle} has just returned. A rejected deletion is repeated at the next check. */
  deleteIdle(ids: readonly IdleId[]): void {
    for (let at = 0; at < ids.length; at += DELETIONS_PER_BATCH) {
      const records = ids
        .slice(at, at + DELETIONS_PER_BATCH)
        .map(({ transactionalId }) => ({ transactionalId, value: null }));
      const concerns = (record: TransactionRecord): boolean =>
        records.some(({ transactionalId }) => transactionalId === record.transactionalId);
      if (this.log.step(concerns, () => this.#write(records) === undefined) !== true) return;
      this.#context.counters.expirations += records.length;
    }
  }

  protected dropState(): void {
    for (const reject of [...this.#unanswered]) reject('NOT_COORDINATOR');
    this.#entries.clear();
    this.#ledger.clear();
    this.#timeouts.clear();
    this.#incomplete.clear();
  }

  #decide(transactionalId: string, decide: Decide, newProducerId?: number): Decision {
    return decide(this.#entries.get(transactionalId)?.appended, { ageMs: this.ageMs, newProducerId });
  }

  #change(transactionalId: string, { next, error }: Decision & { readonly kind: 'changed' }): Promise<Response> {
    const isNew = !this.#entries.has(transactionalId);
    if (isNew && !this.#context.hasRoom()) return Promise.resolve({ error: 'COORDINATOR_NOT_AVAILABLE' });
    if (isNew && !this.#context.budget.admits()) return Promise.resolve({ error: 'POLICY_VIOLATION' });
    const [bytes, held] = [bytesOf(transactionalId, next), this.#entries.get(transactionalId)?.appended];
    const growth = bytes > GRANTED_BYTES ? bytes - bytesOf(transactionalId, held) : 0;
    if (!isNew && growth > 0 && !this.#context.budget.admits(growth))
      return Promise.resolve({ error: 'TRANSACTION_ABORTABLE' });
    const response = error === undefined ? { error, transaction: next } : { error };
    return this.#respondAfter({ transactionalId, value: next }, response);
  }

  /**
   * Returns a final response once it is certain that the state behind it was the latest. A successor of which this broker
   * has not heard may have a later state. The followers then replicate no further record of this broker.
   */
  #confirm(response: Response): Promise<Response> {
    return this.#respondAfter(NO_CHANGE, response);
  }

  /** Writes the record. Returns the response when the record is replicated, or else the error of the write. */
  #respondAfter(record: TransactionRecord, response: Response): Promise<Response> {
    return new Promise((resolve) => {
      const respond = (error: ErrorCode | undefined): void => {
        this.#unanswered.delete(respond);
        resolve(error === undefined ? response : { error });
      };
      const rejected = this.#write([record], respond);
      if (rejected === undefined) this.#unanswered.add(respond);
      else respond(rejected);
    });
  }

  /**
   * Writes one batch. Returns the error code if nothing was written.
   *
   * @param respond called when the records are replicated or the time limit has passed; both may happen
   */
  #write(
    records: readonly TransactionRecord[],
    respond: (error: ErrorCode | undefined) => void = () => undefined,
  ): ErrorCode | undefined {
    const changes = records.filter((record) => record !== NO_CHANGE);
    const committed = (): void => {
      respond(this.log.serves ? undefined : 'NOT_COORDINATOR');
      for (const record of changes) this.#replicated(record);
    };
    const write = { committed, timedOut: () => respond('COORDINATOR_NOT_AVAILABLE') };
    const rejected = this.log.append(records, write, WRITE_TIMEOUT_MS);
    if (rejected !== undefined) return rejected;
    for (const { transactionalId, value } of changes) {
      const entry = this.#entryOf(transactionalId);
      entry.appended = value ?? undefined;
      entry.pending++;
      this.#ledger.set(transactionalId, bytesOf(transactionalId, entry.appended));
    }
    return undefined;
  }

  #replicated({ transactionalId, value }: TransactionRecord): void {
    const entry = this.#entryOf(transactionalId);
    entry.pending--;
    entry.replicated = value ?? undefined;
    if (value === null) {
      if (entry.pending === 0) this.#remove(transactionalId);
      return;
    }
    const { state } = value;
    if (state === 'PrepareCommit') this.#context.counters.commits++;
    if (state === 'PrepareAbort') this.#context.counters.aborts++;
    this.#follow(transactionalId, value, state === 'PrepareCommit');
  }

  /** Does what the state requires: watches the timeout of an open transaction, or sends the markers of a decided one. */
  #follow(transactionalId: string, transaction: Transaction, committed: boolean): void {
    const { state, timeoutMs, startedMs, isEpochRaised } = transaction;
    if (state === 'Ongoing') {
      if (this.#timeouts.has(transactionalId)) return;
      // The monotonic clock measures the rest of the time, because a correction of the wall clock must not prolong it.
      const leftMs = Math.min(timeoutMs, Math.max(0, startedMs + timeoutMs - this.ageMs));
      this.#timeouts.set(transactionalId, this.#context.clock.nowMs() + leftMs);
      return;
    }
    this.#timeouts.delete(transactionalId);
    if (state !== 'PrepareCommit' && state !== 'PrepareAbort') return;
    const { producerId, producerEpoch, partitions } = transaction;
    const { leaderEpoch: coordinatorEpoch } = this;
    const end = { producerId, producerEpoch, coordinatorEpoch, committed, keepsEpoch: !isEpochRaised, partitions };
    const unmarked = this.#context.markers.send(end, this, () => this.#complete(transactionalId));
    this.#unmarked.set(transaction, unmarked);
  }

  #complete(transactionalId: string): void {
    this.#step(transactionalId, () => {
      const transaction = present(this.#entries.get(transactionalId)?.appended, 'a transaction with markers');
      const value = complete(transaction, { ageMs: this.ageMs });
      const isWritten = this.#write([{ transactionalId, value }]) === undefined;
      if (isWritten) this.#incomplete.delete(transactionalId);
      else this.#incomplete.add(transactionalId);
    });
  }

  #step(transactionalId: string, run: () => void): void {
    this.log.step((record) => record.transactionalId === transactionalId, run);
  }

  #entryOf(transactionalId: string): Entry {
    let entry = this.#entries.get(transactionalId);
    if (entry === undefined) {
      entry = { replicated: undefined, appended: undefined, pending: 0 };
      this.#entries.set(transactionalId, entry);
    }
    return entry;
  }

  #remove(transactionalId: string): void {
    this.#entries.delete(transactionalId);
    this.#ledger.set(transactionalId, 0);
  }

  protected replayed({ transactionalId, value }: TransactionRecord): void {
    if (value === null) this.#remove(transactionalId);
    else {
      Object.assign(this.#entryOf(transactionalId), { replicated: value, appended: value });
      this.#ledger.set(transactionalId, bytesOf(transactionalId, value));
    }
  }

  protected loadFailed(err: Error): void {
    this.#context.logger.error('transactions could not be loaded; retrying', { partition: this.partition, err });
    this.#entries.clear();
    this.#ledger.clear();
  }

  protected loaded(): void {
    const fields = { partition: this.partition, transactionalIds: this.#entries.size, bytes: this.log.bytes };
    this.#context.logger.info('transactions are loaded', fields);
    for (const [transactionalId, transaction] of [...this.all()]) {
      const committed = transaction.state === 'PrepareCommit';
      this.#step(transactionalId, () => this.#follow(transactionalId, transaction, committed));
    }
  }
}

function bytesOf(transactionalId: string, transaction: Transaction | undefined): number {
  let bytes = ID_BYTES + textBytes(transactionalId);
  for (const [topic, { size }] of transaction?.partitions ?? [])
    bytes += TOPIC_BYTES + textBytes(topic) + size * PARTITION_BYTES;
  return bytes;
}
