import {
  type AbortSignalLike,
  type ErrorCode,
  errorCodeFromNumber,
  isRetriable,
  NO_ERROR,
  type Offset,
  STREAMS_OFFSET_PREFIX,
} from '@moldau/base';
import {
  ApiService,
  type CommitOffsetsRequest,
  type CommitOffsetsResponse,
  type CommitTransactionOffsetsResponse,
} from '@moldau/proto';
import { MoldauError } from '../../base/errors.ts';
import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import { backoffAfter, backoffMs, delay, throwIfAborted } from '../../base/waiting.ts';
import type { ClientParts } from '../../cluster/client-parts.ts';
import type { Coordinator } from '../../cluster/coordinator/coordinator.ts';
import { groupError } from '../../cluster/coordinator/group-errors.ts';
import { OFFSETS_PER_REQUEST } from '../../cluster/coordinator/group-offsets.ts';
import type { OffsetTransaction } from '../../transactions/transaction.ts';
import type { PartitionReader, Place } from '../fetch/partition-reader.ts';
import type { ReaderSet } from '../fetch/reader-set.ts';
import { withMarks, withoutMarks } from './offset-marks.ts';

/** Offset to commit for one partition. */
export interface Commit {
  readonly reader: PartitionReader;
  readonly place: Place;
  readonly metadata: string;
}

/**
 * Returns the place to commit with this metadata. The offsets of a stream application stay where its tasks have put them,
 * so that it can tell when a tool has moved one.
 */
export function placeToCommit({ reader, place, metadata }: Commit): Place {
  return metadata.startsWith(STREAMS_OFFSET_PREFIX) ? place : reader.pastMarkers(place);
}

interface Stored extends Omit<Commit, 'reader'> {
  /** The metadata with its marks, as the coordinator has it. */
  readonly marked: string;
}

/** Identity of the member at the time of a commit. */
export interface CommittingMember {
  readonly memberId: string;
  readonly instanceId: string;
  /** -1 if it belongs to none. */
  readonly generation: number;
  /** Whether the generation is known and no rebalance is in progress. */
  readonly isSettled: boolean;
}

export interface CommitLimits {
  readonly timeoutMs: number;
  readonly signal: AbortSignalLike;
  /** Transaction that contains the offsets. They count when it is committed. */
  readonly transaction?: OffsetTransaction | undefined;
  /** Whether the commit is rejected if an earlier one may still arrive and set its offsets back. */
  readonly mustLast?: boolean;
}

/** Timeout of one request. A working coordinator answers within `offsets.commit.timeout.ms`. */
const ATTEMPT_TIMEOUT_MS = 10_000;

/**
 * Sends commits one at a time, so that none overtakes another. Commits only for partitions that the member has had
 * since the call. For one that was given up and came back, another member may have committed a higher offset.
 *
 * While a commit is under way, the committed offsets of its partitions are unknown. {@link Committer.processed} and
 * {@link Committer.attemptEnded} keep the member from acting on the old ones.
 *
 * An attempt without a response is outside of that order: its connection may deliver it after any later commit. Commits
 * have no sequence numbers, and a member may join again in the same epoch. So only a new member id fences it for certain.
 */
export class Committer {
  readonly #source: ClientParts;
  readonly #coordinator: Coordinator;
  readonly #readers: ReaderSet;
  readonly #member: () => CommittingMember;
  readonly #refused: (code: ErrorCode, generation: number) => void;
  readonly #committed = new WeakMap<PartitionReader, Stored>();
  /** The latest commit of each partition, which may still wait or have an unknown outcome. */
  readonly #requested = new WeakMap<PartitionReader, Commit>();
  /** Member id of the last attempt outside of a transaction that got no response. */
  #unansweredMemberId: string | undefined;
  #last: Promise<void> = Promise.resolve();
  /** The attempt that has no response yet. */
  #underWay: { readonly commits: readonly Commit[]; readonly attempt: Promise<unknown> } | undefined;

  constructor(
    source: ClientParts,
    coordinator: Coordinator,
    of: {
      readonly readers: ReaderSet;
      readonly member: () => CommittingMember;
      /** Called when the coordinator no longer accepts the member. */
      readonly refused: (code: ErrorCode, generation: number) => void;
    },
  ) {
    this.#source = source;
    this.#coordinator = coordinator;
    this.#readers = of.readers;
    this.#member = of.member;
    this.#refused = of.refused;
  }

  /** Whether the coordinator may still accept an attempt that got no response. */
  get hasUnanswered(): boolean {
    return this.#unansweredMemberId === this.#member().memberId;
  }

  committedOffset(reader: PartitionReader): Offset | undefined {
    return this.#committed.get(reader)?.place.offset;
  }

  /** Remembers that a new reader is at the committed offset, which has this stored metadata. */
  found(reader: PartitionReader, metadata: string): void {
    const place = { offset: reader.position, leaderEpoch: reader.positionEpoch };
    this.#committed.set(reader, { place, metadata: withoutMarks(metadata), marked: metadata });
  }

  /** Remembers the committed offset of a partition. */
  isCommitted(commit: Commit, marked: string = toWire(commit).metadata): void {
    const { reader, place, metadata } = commit;
    this.#committed.set(reader, { place, metadata, marked });
    this.#readers.uncommitted.committed(reader, place);
  }

  /** The committed offset of a partition was deleted with its topic. */
  forget(reader: PartitionReader): void {
    this.#committed.delete(reader);
  }

  /** Returns the positions that are processed and not committed, or that a later commit may replace. */
  processed(readers: readonly PartitionReader[]): readonly Commit[] {
    return readers.flatMap((reader) => {
      const processed = this.#readers.processed(reader);
      if (processed === undefined) return [];
      const place = reader.pastMarkers(processed);
      const committed = this.#committed.get(reader);
      const requested = this.#requested.get(reader) ?? committed;
      const isSame = committed?.place.offset === place.offset && requested?.place.offset === place.offset;
      return isSame && hasMarks(reader, committed) ? [] : [{ reader, place, metadata: '' }];
    });
  }

  /**
   * Returns the positions that only markers, and aborted or skipped records separate from the committed offsets. They
   * say nothing about the application's work, and keep its metadata.
   */
  passedOver(readers: readonly PartitionReader[]): readonly Commit[] {
    return readers.flatMap((reader) => {
      const committed = this.#committed.get(reader);
      if (committed === undefined) return [];
      const { metadata } = committed;
      const place = placeToCommit({ ...committed, reader });
      if (place.offset === committed.place.offset && hasMarks(reader, committed)) return [];
      // A commit with an open outcome must not be undone.
      const requested = this.#requested.get(reader) ?? committed;
      const isSame = requested.metadata === metadata && placeToCommit({ ...requested, reader }).offset === place.offset;
      return isSame ? [{ reader, place, metadata }] : [];
    });
  }

  /**
   * Resolves when no attempt to commit one of these partitions is under way. A member must await this before it fetches
   * the offsets of partitions that it gets. With server-side assignment it can lose them and join again in the same
   * epoch, so the coordinator may still accept that attempt. Later attempts for a lost reader are not sent.
   */
  async attemptEnded(partitions: readonly PartitionName[]): Promise<void> {
    if (this.#underWay === undefined) return;
    const { commits, attempt } = this.#underWay;
    const keys = new Set(partitions.map(partitionKey));
    // The caller of the commit receives its failure.
    if (commits.some(({ reader }) => keys.has(partitionKey(reader)))) await Promise.allSettled([attempt]);
  }

  /** Resolves when the offsets are replicated. @throws MoldauError */
  commit(commits: readonly Commit[], limits: CommitLimits): Promise<void> {
    for (const each of commits) this.#requested.set(each.reader, each);
    const mine = this.#last.then(() => this.#commitTraced(commits, limits));
    // The caller receives the failure. It does not affect the next commit.
    this.#last = mine.catch(() => undefined);
    return mine;
  }

  #commitTraced(commits: readonly Commit[], limits: CommitLimits): Promise<void> {
    const channel = this.#source.ports.tracing?.commit;
    if (!channel?.hasSubscribers || commits.length === 0) return this.#commit(commits, limits);
    const offsets = commits.map(({ reader: { topic, partition }, place }) => {
      return { topic, partition, offset: BigInt(place.offset) };
    });
    return channel.tracePromise(() => this.#commit(commits, limits), { group: this.#coordinator.groupId, offsets });
  }

  async #commit(commits: readonly Commit[], limits: CommitLimits): Promise<void> {
    const { timeoutMs, signal, transaction, mustLast } = limits;
    // The attempts of this commit have the same offsets, so they cannot set each other back.
    if (mustLast && this.hasUnanswered) throw groupError('ILLEGAL_GENERATION', this.#coordinator.groupId);
    const { clock, timers, random } = this.#source.ports;
    const deadlineMs = clock.nowMs() + timeoutMs;
    let open = commits;
    for (let attempts = 1; open.length > 0; attempts++) {
      throwIfAborted(signal);
      this.#checkOwned(open);
      const attempt = this.#attempt(open, { timeoutMs: deadlineMs - clock.nowMs(), signal, transaction });
      this.#underWay = { commits: open, attempt };
      const { left, failure } = await attempt.finally(() => {
        this.#underWay = undefined;
      });
      open = left;
      if (failure === undefined) {
        attempts = 0;
        continue;
      }
      const waitMs = backoffMs(random, attempts);
      if (!failure.retriable || clock.nowMs() + waitMs >= deadlineMs) throw failure;
      await delay(timers, backoffAfter(failure.code, { waitMs, attempts }), signal);
    }
  }

  /** @throws MoldauError ILLEGAL_GENERATION */
  #checkOwned(commits: readonly Commit[]): void {
    // A member that was removed during a change keeps its readers until the application has processed its records.
    const isMember = this.#member().generation >= 0;
    const lost = commits.find(({ reader }) => !(isMember && this.#readers.has(reader)))?.reader;
    if (lost === undefined) return;
    const { topic, partition } = lost;
    throw groupError('ILLEGAL_GENERATION', this.#coordinator.groupId, { topic, partition });
  }

  /** Sends one request. Returns the commits that failed, with the reason. */
  async #attempt(
    commits: readonly Commit[],
    limits: CommitLimits,
  ): Promise<{ readonly left: readonly Commit[]; readonly failure: MoldauError | undefined }> {
    const { groupId } = this.#coordinator;
    const { isSettled: wasSettled, ...member } = this.#member();
    const now = commits.slice(0, OFFSETS_PER_REQUEST);
    const offsets = now.map(toWire);
    let codes: readonly number[];
    try {
      codes = await this.#send({ groupId, ...member, offsets }, limits);
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      return { left: commits, failure: error };
    }
    const failed: Commit[] = [];
    let failure: MoldauError | undefined;
    for (const [index, each] of now.entries()) {
      const number = codes[index] ?? NO_ERROR;
      if (number === NO_ERROR) {
        // A transaction may still be aborted.
        if (limits.transaction === undefined) this.isCommitted(each, offsets[index]?.metadata);
        continue;
      }
      failed.push(each);
      const code = errorCodeFromNumber(number);
      const { topic, partition } = each.reader;
      failure ??= this.#isTransient(code, member.generation, wasSettled)
        ? groupError(code, groupId, { topic, partition, retriable: true })
        : this.#final(code, member.generation, { topic, partition });
    }
    return { left: [...failed, ...commits.slice(now.length)], failure };
  }

  /** Returns the error codes of the offsets. */
  async #send(request: CommitOffsetsRequest, limits: CommitLimits): Promise<readonly number[]> {
    const { signal, transaction } = limits;
    const onUnanswered = (): void => {
      if (transaction === undefined) this.#unansweredMemberId = request.memberId;
      else transaction.unanswered();
    };
    const options = { timeoutMs: Math.min(Math.max(limits.timeoutMs, 1), ATTEMPT_TIMEOUT_MS), signal, onUnanswered };
    const firstOf = (codes: readonly number[]): number | undefined => codes.find((code) => code !== NO_ERROR);
    if (transaction === undefined) {
      const codeOf = ({ errorCodes }: CommitOffsetsResponse) => firstOf(errorCodes);
      return (await this.#coordinator.ask(ApiService.commitOffsets, request, codeOf, options)).errorCodes;
    }
    const codesOf = ({ errorCode, offsetErrorCodes }: CommitTransactionOffsetsResponse): readonly number[] =>
      errorCode === NO_ERROR ? offsetErrorCodes : request.offsets.map(() => errorCode);
    const answer = await this.#coordinator.ask(
      ApiService.commitTransactionOffsets,
      { ...request, ...transaction.identity },
      (response) => firstOf(codesOf(response)),
      options,
    );
    return codesOf(answer);
  }

  /** Whether the group is changing to another generation, in which the member may still have these partitions. */
  #isTransient(code: ErrorCode, generation: number, wasSettled: boolean): boolean {
    // With a stale epoch, the response to a heartbeat with the next one is under way.
    if (code === 'REBALANCE_IN_PROGRESS' || code === 'STALE_MEMBER_EPOCH' || isRetriable(code)) return true;
    if (code !== 'ILLEGAL_GENERATION' && code !== 'UNKNOWN_MEMBER_ID') return false;
    const { generation: nowGeneration, isSettled } = this.#member();
    return !wasSettled || !isSettled || nowGeneration !== generation;
  }

  #final(
    code: ErrorCode,
    generation: number,
    place: { readonly topic: string; readonly partition: number },
  ): MoldauError {
    const isOfMember = code === 'ILLEGAL_GENERATION' || code === 'UNKNOWN_MEMBER_ID' || code === 'FENCED_INSTANCE_ID';
    if (isOfMember) this.#refused(code, generation);
    return groupError(code, this.#coordinator.groupId, place);
  }
}

/** Whether a commit was rejected because partitions moved to other members. */
export function isLoss(error: unknown): boolean {
  return error instanceof MoldauError && (error.code === 'ILLEGAL_GENERATION' || error.code === 'UNKNOWN_MEMBER_ID');
}

/** Whether an offset has the marks that this member would give it. If not, as after an operator's seek, it is committed again. */
function hasMarks({ cleanOffset }: PartitionReader, { place, metadata, marked }: Stored): boolean {
  return withMarks(place, metadata, cleanOffset).metadata === marked;
}

function toWire({ reader, place, metadata: given }: Commit) {
  const { topic, topicId, partition, cleanOffset } = reader;
  const { offset } = place;
  const { leaderEpoch, metadata } = withMarks(place, given, cleanOffset);
  // Uses the topic id, because offsets of a deleted topic are invalid in a new topic of the same name.
  return { topic: topicId === '' ? topic : '', topicId, partition, offset, leaderEpoch, metadata };
}
