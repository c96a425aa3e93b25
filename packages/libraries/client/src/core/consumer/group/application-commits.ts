// The commits that the application asks for. They follow two rules:
//
// 1. A commit covers all records that it stands for, or it is rejected. The coordinator cannot check that: it sees
//    neither a partition that the request leaves out, nor in which generation a record was handed out.
// 2. After a transaction of the producer that commits the consumer's offsets has failed, the next record is the first
//    one that is not committed. If the outcome is unknown, the offsets of the group decide it. The first commit shows
//    which producer that is, so it is rejected if the loop has gone on after a failed transaction of its client.
import type { AbortSignalLike } from '@moldau/base';
import { checkedOffset, checkPartitions } from '../../base/checks.ts';
import { MoldauError } from '../../base/errors.ts';
import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import { backoffMs, delay, throwIfAborted } from '../../base/waiting.ts';
import type { ClientParts } from '../../cluster/client-parts.ts';
import { checkedMetadata, type OffsetAndMetadata } from '../../cluster/coordinator/committed-offset.ts';
import type { Coordinator } from '../../cluster/coordinator/coordinator.ts';
import { fetchCommitted } from '../../cluster/coordinator/group-offsets.ts';
import { failureTime, type TransactionFailures } from '../../cluster/transaction-failures.ts';
import type { OffsetTransaction, TransactionOutcome } from '../../transactions/transaction.ts';
import type { ReaderSet } from '../fetch/reader-set.ts';
import { type Commit, type Committer, placeToCommit } from './committer.ts';

interface Limits {
  readonly timeoutMs: number;
  readonly signal: AbortSignalLike;
}

/** A transaction whose outcome is unknown, with its offsets. */
interface Doubt {
  readonly transaction: OffsetTransaction;
  readonly commits: readonly Commit[];
}

/** Time after which the wait for the outcome of a transaction is logged. */
const DECIDE_ATTEMPT_MS = 10_000;

export class ApplicationCommits {
  readonly #source: ClientParts;
  readonly #coordinator: Coordinator;
  readonly #committer: Committer;
  readonly #readers: ReaderSet;
  #unknownOutcome: Doubt | undefined;
  /** The same for offsets that the application has named. It matters only if the loop is left at their record. */
  #unknownNamed: Doubt | undefined;
  /** The producer whose transaction has committed all delivered records last. */
  #transactionalId: string | undefined;
  /** A failed transaction of another producer while records were uncommitted: `passed` once the loop has gone on. */
  #otherFailure: 'current' | 'passed' | undefined;
  /** Whether the last transaction has failed, and the application has not repeated it. */
  #hasFailed = false;
  /** A partition whose records the loop still has, although their failed transaction was committed after all. */
  #committedAfterAll: PartitionName | undefined;
  /** Whether the application was told of the orphans. */
  #isRejected = false;
  /** Of this client, and of those whose producers have committed its offsets. */
  readonly #watched = new Set<TransactionFailures>();
  /** When the loop has asked for the first of its uncommitted records, and for the last one. */
  readonly #asked = { start: 0, end: 0 };
  readonly #onFailed = (transactionalId: string): void => {
    if (this.#readers.uncommitted.isEmpty) return;
    if (transactionalId === this.#transactionalId) this.#hasFailed = true;
    else this.#otherFailure ??= 'current';
  };

  constructor(
    source: ClientParts,
    of: { readonly coordinator: Coordinator; readonly committer: Committer; readonly readers: ReaderSet },
  ) {
    this.#source = source;
    this.#coordinator = of.coordinator;
    this.#committer = of.committer;
    this.#readers = of.readers;
  }

  /**
   * Without a transaction, records that are read again break no promise. So the commit is rejected only while the
   * application still processes records of a lost partition.
   *
   * @throws MoldauError
   */
  async commit(offsets: readonly OffsetAndMetadata[] | undefined, limits: Limits): Promise<void> {
    if (offsets !== undefined) checkPartitions('offsets', offsets);
    throwIfAborted(limits.signal);
    if (this.#unknownOutcome !== undefined) await this.#decide(limits);
    const readers = this.#readers;
    const commits = offsets?.map((each) => this.#commitOf(each)) ?? this.#delivered();
    // The offset of a partition that is read again may be that of a new record.
    const lost = readers.lostWhileProcessing.filter((each) => offsets === undefined || !each.isResumed);
    this.#reject(lost, offsets, limits.signal);
    if (offsets === undefined) this.#logOrphans();
    this.#otherFailure = undefined;
    for (const { reader, place } of commits) readers.processedUpTo(reader, place);
    await this.#committer.commit(commits, limits);
  }

  /** With `offsets` the application keeps the positions itself, so the second rule does not apply. @throws MoldauError */
  async commitIn(
    transaction: OffsetTransaction,
    offsets: readonly OffsetAndMetadata[] | undefined,
    limits: Limits,
  ): Promise<void> {
    const readers = this.#readers;
    let commits: readonly Commit[] = [];
    if (offsets === undefined) this.#hasFailed = false;
    else checkPartitions('offsets', offsets);
    this.#unknownNamed = undefined;
    transaction.onEnded((outcome) => {
      this.#ended(commits, outcome);
      if (offsets !== undefined && outcome === 'unknown') this.#unknownNamed = { transaction, commits };
      if (offsets !== undefined || outcome === 'committed') return;
      this.#hasFailed = true;
      if (outcome === 'unknown')
        this.#unknownOutcome = { transaction, commits: [...(this.#unknownOutcome?.commits ?? []), ...commits] };
    });
    if (this.#unknownOutcome !== undefined) await this.#decide(limits);
    throwIfAborted(limits.signal);
    if (offsets === undefined && this.#committedAfterAll !== undefined)
      throw this.#rejection(this.#committedAfterAll, 'the last transaction with its records was committed after all');
    if (offsets === undefined) this.#noteClient(transaction.failures);
    this.#noteProducer(offsets === undefined ? transaction.identity.transactionalId : undefined);
    const orphans = readers.uncommitted.orphans.filter((each) => offsets === undefined || !each.isResumed);
    this.#reject([...readers.lostWhileProcessing, ...orphans], offsets, limits.signal);
    commits = offsets?.map((each) => this.#commitOf(each)) ?? [...this.#delivered(), ...this.#beforeSeeks()];
    for (const { reader, place } of commits) readers.uncommitted.staged(reader, place);
    if (commits.length > 0) transaction.begin();
    await this.#committer.commit(commits, { ...limits, transaction });
  }

  /** Hears of the failed transactions of a client, also of those that were not given the offsets. */
  watchFailures(failures: TransactionFailures): void {
    failures.listeners.add(this.#onFailed);
    this.#watched.add(failures);
  }

  unwatchFailures(): void {
    for (const { listeners } of this.#watched) listeners.delete(this.#onFailed);
    this.#watched.clear();
  }

  /** The application asks for more records. Returns whether {@link recover} must come first. */
  askedForMore(): boolean {
    if (this.#isRejected) this.#readers.uncommitted.forgetOrphans();
    this.#isRejected = false;
    if (this.#otherFailure !== undefined) this.#otherFailure = 'passed';
    this.#noteAsked();
    return this.#hasFailed || this.#unknownOutcome !== undefined || this.#readers.hasTaken;
  }

  get isInDoubt(): boolean {
    return this.#unknownOutcome !== undefined;
  }

  /**
   * Returns to the first record that a loop has put back, or a failed transaction or run has not committed. It waits for an unknown outcome as
   * long as a loop waits for records: until the cluster answers.
   *
   * @throws MoldauError
   */
  async recover(signal: AbortSignalLike): Promise<void> {
    const { logger, timers, random } = this.#source.ports;
    if (this.#readers.unconfirmed !== undefined) this.#unknownOutcome ??= this.#unknownNamed;
    this.#unknownNamed = undefined;
    for (let attempts = 1; this.#unknownOutcome !== undefined; attempts++) {
      try {
        await this.#decide({ timeoutMs: DECIDE_ATTEMPT_MS, signal });
      } catch (error) {
        if (!(error instanceof MoldauError && error.retriable)) throw error;
        const { code, message: reason } = error;
        logger.warn('consumer.outcome_awaited', { group: this.#coordinator.groupId, code, reason });
        await delay(timers, backoffMs(random, attempts), signal);
      }
    }
    this.#readers.putBack();
    if (this.#hasFailed) this.#readers.rewindUncommitted();
    if (this.#readers.uncommitted.isEmpty) this.#otherFailure = undefined;
    this.#noteAsked();
    this.#readers.rewindTaken();
    this.#hasFailed = false;
    this.#committedAfterAll = undefined;
  }

  #noteAsked(): void {
    this.#asked.end = failureTime();
    if (this.#readers.uncommitted.isEmpty) this.#asked.start = this.#asked.end;
  }

  /** The first commit through another client shows which failures the loop has missed. */
  #noteClient(failures: TransactionFailures): void {
    if (!this.#watched.has(failures) && failures.mayLieBetween(this.#asked)) this.#otherFailure = 'passed';
    this.watchFailures(failures);
  }

  /** @param transactionalId undefined if the application names the offsets @throws MoldauError ILLEGAL_GENERATION */
  #noteProducer(transactionalId: string | undefined): void {
    const isNew = transactionalId !== undefined && transactionalId !== this.#transactionalId;
    const mayBeSkipped = isNew && this.#otherFailure === 'passed';
    const skipped = mayBeSkipped ? this.#readers.all.find((each) => this.#readers.uncommitted.has(each)) : undefined;
    if (skipped !== undefined)
      throw this.#rejection(skipped, 'the loop has gone on after a failed transaction, so its records are read again');
    this.#transactionalId = transactionalId;
    this.#otherFailure = undefined;
  }

  #ended(commits: readonly Commit[], outcome: TransactionOutcome): void {
    this.#readers.uncommitted.transactionEnded(outcome === 'committed');
    if (outcome !== 'committed') return;
    for (const commit of commits) this.#committed(commit);
    const offsets = commits.map(({ reader: { topic, partition }, place: { offset } }) => ({
      topic,
      partition,
      offset,
    }));
    this.#source.ownCommits.addOffsets(this.#coordinator.groupId, offsets);
  }

  #committed(commit: Commit): void {
    this.#readers.processedUpTo(commit.reader, commit.place);
    this.#committer.isCommitted(commit);
  }

  /** The coordinator returns the offsets only when no open transaction has newer ones. @throws MoldauError */
  async #decide(limits: Limits): Promise<void> {
    const doubt = this.#unknownOutcome;
    if (doubt === undefined) return;
    await doubt.transaction.settle(limits.signal);
    const commits = doubt.commits.filter(({ reader }) => this.#readers.has(reader));
    const partitions = new Set(commits.map(({ reader }) => reader));
    const found = await fetchCommitted(this.#coordinator, [...partitions], limits);
    if (this.#unknownOutcome !== doubt) return;
    this.#unknownOutcome = undefined;
    const offsets = new Map(found.map((each) => [partitionKey(each), each.offset]));
    for (const commit of commits) {
      const { reader, place } = commit;
      if (offsets.get(partitionKey(reader)) !== BigInt(place.offset)) continue;
      const wasUncommitted = this.#readers.uncommitted.has(reader);
      this.#committed(commit);
      if (wasUncommitted) this.#committedAfterAll = reader;
    }
  }

  /** Throws if the commit stands for one of these partitions. @throws MoldauError ILLEGAL_GENERATION, CLOSED */
  #reject(
    gone: readonly PartitionName[],
    offsets: readonly PartitionName[] | undefined,
    signal: AbortSignalLike,
  ): void {
    if (gone.length === 0) return;
    const asked = offsets && new Set(offsets.map(partitionKey));
    const found = gone.find((each) => asked?.has(partitionKey(each)) ?? true);
    if (found === undefined) return;
    throwIfAborted(signal);
    this.#isRejected = true;
    throw this.#rejection(
      found,
      'this consumer has lost or given it up since it got its records, so they are read again',
    );
  }

  #rejection({ topic, partition }: PartitionName, reason: string): MoldauError {
    const message = `group ${this.#coordinator.groupId}: the offset of ${topic}/${partition} cannot be committed, because ${reason}: go on with the next record`;
    return new MoldauError('ILLEGAL_GENERATION', message, { topic, partition });
  }

  #logOrphans(): void {
    const { uncommitted } = this.#readers;
    const partitions = uncommitted.orphans.map(({ topic, partition }) => ({ topic, partition }));
    if (partitions.length === 0) return;
    this.#source.ports.logger.warn('consumer.commit_incomplete', { group: this.#coordinator.groupId, partitions });
    uncommitted.forgetOrphans();
  }

  #delivered(): readonly Commit[] {
    return this.#readers.all.flatMap((reader) => {
      const place = this.#readers.delivered(reader);
      return place === undefined ? [] : [{ reader, place: reader.pastMarkers(place), metadata: '' }];
    });
  }

  /**
   * Returns the offsets from before seeks. Their records need an offset in their transaction, also while the new
   * position is unknown.
   */
  #beforeSeeks(): readonly Commit[] {
    const readers = this.#readers;
    return readers.all
      .filter((each) => readers.delivered(each) === undefined)
      .filter((each) => readers.uncommitted.has(each) || readers.isProcessing(each))
      .map((reader) => ({ reader, place: { offset: reader.position, leaderEpoch: -1 }, metadata: '' }));
  }

  /** @throws MoldauError INVALID_ARGUMENT */
  #commitOf({ topic, partition, offset: given, metadata }: OffsetAndMetadata): Commit {
    const reader = this.#readers.find({ topic, partition });
    const details = { topic, partition };
    if (reader === undefined)
      throw new MoldauError('INVALID_ARGUMENT', `${topic}/${partition} is not assigned to this member`, details);
    const offset = checkedOffset('offset', given, details);
    const asked = {
      reader,
      place: { offset, leaderEpoch: reader.epochBefore(offset) },
      metadata: checkedMetadata(metadata),
    };
    return { ...asked, place: placeToCommit(asked) };
  }
}
