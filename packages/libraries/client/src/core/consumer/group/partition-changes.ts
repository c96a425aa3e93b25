import { MoldauError } from '../../base/errors.ts';
import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import { delay, LinkedAbortController } from '../../base/waiting.ts';
import type { ClientParts } from '../../cluster/client-parts.ts';
import type { Coordinator } from '../../cluster/coordinator/coordinator.ts';
import type { AssignedReader } from '../fetch/carried-readers.ts';
import type { OnUnreadable, PartitionReader } from '../fetch/partition-reader.ts';
import type { ReaderSet } from '../fetch/reader-set.ts';
import { assignedReaders } from './assigned-readers.ts';
import { type Commit, type Committer, isLoss } from './committer.ts';
import type { MemberChange } from './group-member.ts';
import type { ClientGroupSettings } from './group-settings.ts';
import type { RebalanceListener } from './membership-options.ts';

/** Objects that changes need. */
export interface ChangeParts {
  readonly coordinator: Coordinator;
  readonly committer: Committer;
  readonly readers: ReaderSet;
  readonly onUnreadable: OnUnreadable | undefined;
  readonly listener: RebalanceListener;
  /** Whether a partition without an offset is newer than the group. */
  readonly isAdded: (partition: PartitionName) => boolean;
  /** Whether the member belongs to a generation, so that its partitions are its own. */
  readonly isMember: () => boolean;
  readonly aborter: LinkedAbortController;
}

/** Timeout of the commit before partitions are given up. Other members wait for it. */
const LAST_COMMIT_TIMEOUT_MS = 3_000;
const ASSIGN_ATTEMPT_TIMEOUT_MS = 10_000;
const ASSIGN_RETRY_MS = 200;
/** Time for which a partition whose first offset is unknown, as without a leader, holds up the others. */
const LOCATE_MS_MAX = 1_000;

/**
 * Adds partitions to a consumer and removes them. Before it gives up a partition, it waits until the application has
 * processed its current records, or until the partition is lost.
 */
export class PartitionChanges {
  readonly #source: ClientParts;
  readonly #settings: ClientGroupSettings;
  readonly #of: ChangeParts;
  /** Number of the latest change. Earlier ones are obsolete. */
  #number = 0;
  /** Set while a partition that is to be given up waits for the application. */
  #returned: PromiseWithResolvers<void> | undefined;
  #waits = true;

  constructor(source: ClientParts, settings: ClientGroupSettings, of: ChangeParts) {
    this.#source = source;
    this.#settings = settings;
    this.#of = of;
  }

  /** Returns false if a later change replaced this one, or if the consumer was closed. */
  async carryOut({ losesAll, revoke, assign }: MemberChange): Promise<boolean> {
    const number = ++this.#number;
    const isOver = (): boolean => this.#number !== number || this.#of.aborter.aborted;
    // An earlier change may still wait for the application. It is obsolete and must end.
    this.handedBack();
    if (losesAll) await this.#lose();
    else await this.#giveUp(revoke, isOver);
    if (isOver()) return false;
    const assigned = assign.length === 0 ? [] : await this.#readersOf(assign, isOver);
    if (isOver()) return false;
    for (const { reader, committed, metadata = '' } of assigned) {
      if (committed !== undefined) this.#of.committer.found(reader, metadata);
      reader.withheld = true;
    }
    const readers = assigned.map(({ reader }) => reader);
    // An application that hears of the change expects its pauses to have ended, and may never resume them.
    const keepsPauses = this.#of.listener.onLost === undefined && this.#of.listener.onAssigned === undefined;
    this.#of.readers.carried.passOn(assigned, { nowMs: this.#source.ports.clock.nowMs(), keepsPauses });
    this.#of.readers.add(readers);
    await this.#callListener('onAssigned', readers);
    if (isOver()) return false;
    for (const reader of readers) reader.withheld = false;
    return true;
  }

  /**
   * Commits the first positions of these readers. Without that, the next member would look up a later start, and skip the
   * records between. Returns those that are left out, because their earliest offset is still unknown.
   *
   * @throws MoldauError
   */
  async storeStarts(unstored: readonly PartitionReader[]): Promise<readonly PartitionReader[]> {
    const { readers, committer, aborter } = this.#of;
    const waiting = new LinkedAbortController(aborter);
    await Promise.race([readers.located(unstored), delay(this.#source.ports.timers, LOCATE_MS_MAX, waiting)]);
    waiting.abort(new MoldauError('CLOSED', 'the wait has ended'));
    waiting.unlink();
    for (;;) {
      await readers.located(unstored.filter(({ start }) => start !== 'earliest'));
      const open = unstored.filter((each) => readers.has(each) && committer.committedOffset(each) === undefined);
      const unlocated = open.filter(({ start, failure }) => start !== undefined && failure === undefined);
      const commits = committer.processed(open.filter(({ start }) => start === undefined));
      try {
        await committer.commit(commits, { timeoutMs: ASSIGN_ATTEMPT_TIMEOUT_MS, signal: aborter });
        return unlocated;
      } catch (error) {
        if (!(isLoss(error) || (error instanceof MoldauError && error.retriable))) throw error;
        this.#source.ports.logger.debug('consumer.start_unstored', { err: error });
        await delay(this.#source.ports.timers, ASSIGN_RETRY_MS, aborter);
      }
    }
  }

  /** The application has processed its current records. */
  handedBack(): void {
    this.#returned?.resolve();
    this.#returned = undefined;
  }

  /** Stops waiting for the application, which may never request records again. */
  waitNoMore(): void {
    this.#waits = false;
    this.handedBack();
  }

  /** Removes all partitions at once, even during another change. */
  async loseAll(): Promise<void> {
    this.#number++;
    await this.#lose();
  }

  async #lose(): Promise<void> {
    const { readers } = this.#of;
    const lost = readers.all;
    readers.remove(lost);
    await this.#callListener('onLost', lost);
  }

  /** Stops the delivery of these partitions, waits for the application, commits, and removes them. */
  async #giveUp(partitions: readonly PartitionName[], isOver: () => boolean): Promise<void> {
    const { readers, isMember } = this.#of;
    const keys = new Set(partitions.map(partitionKey));
    const going = readers.all.filter((each) => keys.has(partitionKey(each)));
    const begun = going.filter((each) => !each.withheld);
    for (const reader of going) reader.withheld = true;
    while (this.#waits && going.some((reader) => readers.isProcessing(reader))) {
      this.#returned = Promise.withResolvers();
      await this.#returned.promise;
      if (isOver()) return;
    }
    if (this.#settings.autoCommit && isMember()) await this.autoCommit(going, LAST_COMMIT_TIMEOUT_MS);
    // After a rebalance, the next member passes over the same records.
    else if (!this.#waits && isMember())
      await this.tryCommit(this.#of.committer.passedOver(begun), LAST_COMMIT_TIMEOUT_MS);
    if (isOver()) return;
    await this.#callListener(isMember() ? 'onRevoked' : 'onLost', going);
    if (!isOver()) readers.remove(going);
  }

  async #readersOf(partitions: readonly PartitionName[], isOver: () => boolean): Promise<readonly AssignedReader[]> {
    const { autoOffsetReset, autoCommit } = this.#settings;
    const { onUnreadable, isAdded, coordinator, committer, aborter } = this.#of;
    await committer.attemptEnded(partitions);
    for (;;) {
      try {
        const limits = { timeoutMs: ASSIGN_ATTEMPT_TIMEOUT_MS, signal: aborter };
        return await assignedReaders(this.#source, coordinator, partitions, {
          ...limits,
          autoOffsetReset,
          autoCommit,
          isAdded,
          onUnreadable,
        });
      } catch (error) {
        if (isOver()) return [];
        if (!(error instanceof MoldauError && error.retriable)) throw error;
        this.#source.ports.logger.debug('consumer.offsets_unanswered', { code: error.code, message: error.message });
        await delay(this.#source.ports.timers, ASSIGN_RETRY_MS, aborter);
      }
    }
  }

  async #callListener(event: keyof RebalanceListener, readers: readonly PartitionReader[]): Promise<void> {
    if (readers.length === 0) return;
    const partitions = readers.map(({ topic, partition }) => ({ topic, partition }));
    this.#source.ports.logger.debug('consumer.partitions', {
      group: this.#settings.groupId,
      change: event,
      partitions,
    });
    await this.#of.listener[event]?.(partitions);
  }

  /** Commits processed records. */
  autoCommit(readers: readonly PartitionReader[], timeoutMs: number): Promise<void> {
    return this.tryCommit(this.#of.committer.processed(readers), timeoutMs);
  }

  /** A failure is only logged: the next commit includes these records, or the next reader reads them again. */
  async tryCommit(commits: readonly Commit[], timeoutMs: number): Promise<void> {
    if (commits.length === 0) return;
    try {
      await this.#of.committer.commit(commits, { timeoutMs, signal: this.#of.aborter });
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      const { code, message: reason } = error;
      this.#source.ports.logger.warn('consumer.commit_failed', { group: this.#settings.groupId, code, reason });
    }
  }
}
