import {
  assert,
  type BrokerEpoch,
  type ErrorCode,
  type LeaderEpoch,
  type NodeId,
  type Offset,
  type PartitionEpoch,
} from '@moldau/base';
import { countCopies, type DemotionScope, type DomainOf, secondsText } from '@moldau/metadata';
import type { FollowerPaces } from './follower-paces.ts';
import { Straggler } from './straggler.ts';

// The state of a leader during one leader epoch, and the two decisions that depend on it: how far the high watermark
// may advance, and which ISR to propose. This code does not wait, read a clock or send messages.
//
// committed ──decide──> committed + proposed ──commit──> committed'      (the metadata shows a newer partition epoch)
//                            └──────reject───> committed                 (only if the controller certainly did not commit)
//
// While a proposal is open, only the controller knows which of the two sets is valid. The high watermark therefore
// counts the union of both (the maximal ISR): every replica that may be elected next from either set has all records
// below it.

/** The state of a broker in the metadata, as far as the leader needs it. */
export interface BrokerView {
  readonly epoch: BrokerEpoch;
  readonly fenced: boolean;
  readonly shuttingDown: boolean;
}

type IsEnough = (isr: readonly NodeId[]) => boolean;

export interface LeaderStart {
  readonly nodeId: NodeId;
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: PartitionEpoch;
  readonly isr: readonly NodeId[];
  readonly replicas: readonly NodeId[];
  /** Log end offset when this epoch began. The true high watermark cannot be above it. */
  readonly epochStart: Offset;
  /** The high watermark that this replica had applied. It may be below the true one. */
  readonly highWatermark: Offset;
  readonly countedEnd: Offset;
  /** Whether an ISR meets the topic's minimums of replicas and zones. Asked only when the ISR or the rule changes. */
  readonly isEnough: IsEnough;
  readonly domainOf: DomainOf;
  readonly demotionOf: (brokerId: NodeId) => DemotionScope;
  /** Shared by all partitions that this broker leads. */
  readonly paces: FollowerPaces;
  readonly nowMs: number;
}

/** A proposed change of the ISR. It is sent to the controller again, unchanged, until its outcome is known. */
export interface IsrProposal {
  readonly leaderEpoch: LeaderEpoch;
  /** The partition epoch on which the change is based. The controller commits it only if this is still current. */
  readonly partitionEpoch: PartitionEpoch;
  readonly isr: readonly { readonly brokerId: NodeId; readonly brokerEpoch: BrokerEpoch }[];
}

/** A replica that leaves or joins the ISR, and why. */
export interface IsrChange {
  readonly brokerId: NodeId;
  readonly hasJoined: boolean;
  readonly cause: string;
  /** It leaves because it alone kept acknowledgements waiting. */
  readonly isSlow?: true;
}

/** A follower that is proposed for removal because it alone keeps acknowledgements waiting. */
export interface SlowFollower {
  readonly brokerId: NodeId;
  readonly cause: string;
  /** False if it has already left another partition for this. */
  readonly isNew: boolean;
}

/** How a leader has learnt that a follower is gone. */
const GONE_CAUSES = {
  dead: 'its replication stream broke, and its address refuses connections',
  copiesAnew: 'it copies the log anew',
  unsubscribed: 'it stopped following: its disk is full or has failed, it shuts down, or it knows a newer leader',
} as const;

interface Follower {
  /** The subscription whose reports count; undefined when there is none. */
  source: object | undefined;
  /** Broker epoch from the hello of its stream; undefined before the first subscription in this leader epoch. */
  brokerEpoch: BrokerEpoch | undefined;
  /** Undefined until the current subscription has reported. */
  countedEnd: Offset | undefined;
  /** Flushed log start offset; undefined until the current subscription has reported. */
  startOffset: Offset | undefined;
  /** The last round that it has reported. */
  round: number;
  /** The last time at which the follower is known to have had all records of the leader. */
  caughtUpMs: number;
  /** It had all records when the leader last looked, and so until the event that makes the leader look again. */
  hadEverything: boolean;
  /** When the current subscription was accepted; undefined until the leader has looked. */
  attachedMs: number | undefined;
  /** It has left the ISR for being slow, and has neither returned nor restarted since. */
  wasSlow: boolean;
  /** When the follower reaches this offset, it was caught up at `markMs`. */
  mark: Offset;
  markMs: number;
  /** The follower will send nothing until it subscribes again. */
  gone: keyof typeof GONE_CAUSES | undefined;
}

/** Time after a rejected proposal before the next one. The rejection shows that this broker's metadata is outdated. */
const REJECTED_REST_MS = 500;
/** Time that a follower has to subscribe to a new leader before it can count as slow. It tries at least every 500 ms. */
const SUBSCRIBE_MS_MAX = 1000;
/** The removal of a slow follower leaves at least this many copies, whatever `min.insync.replicas` allows. */
const COPIES_MIN = 2;

export class PartitionLeader {
  readonly leaderEpoch: LeaderEpoch;
  readonly epochStart: Offset;
  readonly startedMs: number;
  readonly #nodeId: NodeId;
  readonly #followers = new Map<NodeId, Follower>();
  readonly #paces: FollowerPaces;
  readonly #domainOf: DomainOf;
  readonly #demotionOf: (brokerId: NodeId) => DemotionScope;
  readonly #straggler = new Straggler();
  #replicas: readonly NodeId[];
  #isr: readonly NodeId[];
  #partitionEpoch: PartitionEpoch;
  #proposal: IsrProposal | undefined;
  /** The reasons for the open proposal. */
  #proposedChanges: readonly IsrChange[] = [];
  #isEnough: IsEnough;
  #hasMinIsr: boolean;
  #highWatermark: Offset;
  #countedEnd: Offset;
  #promisedEnd: Offset;
  #round = 0;
  #restUntilMs = 0;
  #awaitsReturn = false;

  constructor(start: LeaderStart) {
    assert(start.isr.includes(start.nodeId), 'a leader is in its ISR', { ...start });
    assert(start.highWatermark <= start.epochStart, 'the high watermark lies within the log', { ...start });
    this.leaderEpoch = start.leaderEpoch;
    this.epochStart = start.epochStart;
    this.#nodeId = start.nodeId;
    this.#paces = start.paces;
    this.#domainOf = start.domainOf;
    this.#demotionOf = start.demotionOf;
    this.startedMs = start.nowMs;
    this.#replicas = start.replicas;
    this.#isr = start.isr;
    this.#partitionEpoch = start.partitionEpoch;
    this.#isEnough = start.isEnough;
    this.#hasMinIsr = start.isEnough(start.isr);
    this.#highWatermark = start.highWatermark;
    this.#countedEnd = start.countedEnd;
    this.#promisedEnd = start.epochStart;
    for (const brokerId of start.replicas) this.#addFollower(brokerId, start.nowMs);
  }

  get highWatermark(): Offset {
    return this.#highWatermark;
  }

  /** The end of the records that this leader, or one before it, may have acknowledged without waiting for replicas. */
  get promisedEnd(): Offset {
    return this.#promisedEnd;
  }

  promise(end: Offset): void {
    if (end > this.#promisedEnd) this.#promisedEnd = end;
  }

  get partitionEpoch(): PartitionEpoch {
    return this.#partitionEpoch;
  }

  /** The ISR that the controller committed. */
  get isr(): readonly NodeId[] {
    return this.#isr;
  }

  get replicas(): readonly NodeId[] {
    return this.#replicas;
  }

  get proposal(): IsrProposal | undefined {
    return this.#proposal;
  }

  /** Whether the high watermark waits for a slow follower that is about to return. The next {@link decide} may end that. */
  get awaitsReturn(): boolean {
    return this.#awaitsReturn;
  }

  /** Whether the committed ISR has enough replicas and zones for acknowledgements. */
  get hasMinIsr(): boolean {
    return this.#hasMinIsr;
  }

  /**
   * Whether the high watermark has reached the start of this epoch. Until then it may be below the previous leader's.
   */
  get reachedEpochStart(): boolean {
    return this.#highWatermark >= this.epochStart;
  }

  /**
   * Whether the passing of time changes nothing: each member has a subscription and all records, and no other follower
   * waits to join.
   */
  get isAtRest(): boolean {
    for (const [brokerId, { hadEverything, source }] of this.#followers) {
      if (this.#isr.includes(brokerId) ? !hadEverything : source !== undefined) return false;
    }
    return !this.#awaitsReturn;
  }

  /** Whether each other member of the ISR has records that this replica has not flushed yet. */
  get isBehindFollowers(): boolean {
    return this.#isr.every((id) => id === this.#nodeId || (this.countedEndOf(id) ?? -1) > this.#countedEnd);
  }

  /** The last result of {@link beginRound}. */
  get round(): number {
    return this.#round;
  }

  /**
   * The last round that the whole maximal ISR has reported. Any successor comes from there while the ISR has its minimum,
   * so none had led when that round began.
   */
  get confirmedRound(): number {
    return Math.min(...this.maximalIsr().map((brokerId) => this.roundOf(brokerId)));
  }

  roundOf(brokerId: NodeId): number {
    return brokerId === this.#nodeId ? this.#round : (this.#followers.get(brokerId)?.round ?? 0);
  }

  /** Asks the followers whether they still follow. One that does not answer lags, as if it lacked a record. */
  beginRound(): number {
    return ++this.#round;
  }

  /** Applies the round in a report of the attached subscription. */
  confirm(brokerId: NodeId, source: object, { round, nowMs }: Readonly<Record<'round' | 'nowMs', number>>): void {
    const follower = this.#followers.get(brokerId);
    if (follower?.source !== source || round <= follower.round) return;
    follower.round = Math.min(round, this.#round);
    if ((follower.countedEnd ?? -1) >= this.#countedEnd) follower.caughtUpMs = nowMs;
  }

  /** The members of the committed and the proposed ISR. */
  maximalIsr(): readonly NodeId[] {
    const proposed = this.#proposal?.isr;
    if (proposed === undefined) return this.#isr;
    const proposedIds = proposed.map((member) => member.brokerId);
    return [...this.#isr, ...proposedIds.filter((id) => !this.#isr.includes(id))];
  }

  /** Whether an in-sync follower has no subscription. It may follow a newer leader that this broker is cut off from. */
  isrStreamDown(): boolean {
    return this.#isr.some((id) => this.lacksSubscription(id));
  }

  /** Whether the broker has subscribed in this epoch, and has not left. It may be between its two streams. */
  isFollowedBy(brokerId: NodeId): boolean {
    const follower = this.#followers.get(brokerId);
    return follower?.brokerEpoch !== undefined && follower.gone === undefined;
  }

  lacksSubscription(brokerId: NodeId): boolean {
    return brokerId !== this.#nodeId && this.#followers.get(brokerId)?.source === undefined;
  }

  /** Returns the counted end of a replica; undefined when its current subscription has not reported. */
  countedEndOf(brokerId: NodeId): Offset | undefined {
    return brokerId === this.#nodeId ? this.#countedEnd : this.#followers.get(brokerId)?.countedEnd;
  }

  /** Returns the end of the records that a replica which may be elected is known to have. */
  knownEndOf(brokerId: NodeId): Offset {
    return Math.max(this.#highWatermark, this.countedEndOf(brokerId) ?? 0);
  }

  /**
   * Sets this replica's own counted end: its flushed end, or its log end. A lower value, after the topic became
   * `flushed`, has no effect until the flushes have passed the value that already counted.
   */
  setCountedEnd(end: Offset): void {
    if (end > this.#countedEnd) this.#countedEnd = end;
  }

  /** Attaches a subscription whose log agrees with this one. Earlier reports of the follower no longer count. */
  attach(brokerId: NodeId, subscription: { readonly source: object; readonly brokerEpoch: BrokerEpoch }): void {
    const follower = this.#followers.get(brokerId);
    if (follower === undefined) return;
    if (follower.brokerEpoch !== undefined && follower.brokerEpoch !== subscription.brokerEpoch)
      follower.wasSlow = false;
    follower.source = subscription.source;
    follower.attachedMs = undefined;
    follower.brokerEpoch = subscription.brokerEpoch;
    follower.gone = undefined;
    follower.startOffset = undefined;
    follower.countedEnd = undefined;
  }

  /** Ends the subscription. Its last report stays valid, because the follower has these records. */
  detach(brokerId: NodeId, source: object): void {
    const follower = this.#followers.get(brokerId);
    if (follower?.source === source) follower.source = undefined;
  }

  /** Applies a report of the attached subscription. Reports of other subscriptions are late and are ignored. */
  progress(brokerId: NodeId, source: object, report: { readonly countedEnd: Offset; readonly nowMs: number }): void {
    const follower = this.#followers.get(brokerId);
    if (follower?.source !== source) return;
    const { countedEnd, nowMs } = report;
    if (follower.countedEnd !== undefined && countedEnd <= follower.countedEnd) return;
    const isFirst = follower.countedEnd === undefined;
    if (isFirst) this.#paces.subscribed(brokerId, { roundTripMs: nowMs - (follower.attachedMs ?? nowMs), nowMs });
    if (follower.hadEverything) follower.caughtUpMs = nowMs;
    follower.countedEnd = countedEnd;
    if (countedEnd >= follower.mark) {
      // `caughtUpMs` may already be later than the mark, if the follower had everything while no records arrived.
      follower.caughtUpMs = Math.max(follower.caughtUpMs, follower.markMs);
      follower.mark = this.#countedEnd;
      follower.markMs = nowMs;
      // The lag of a follower that fetches old records says nothing about its pace.
      if (!isFirst && (follower.wasSlow || this.#isr.includes(brokerId)))
        this.#paces.reported(brokerId, { lagMs: nowMs - follower.caughtUpMs, nowMs });
    }
    follower.hadEverything = this.#hasEverything(follower);
    if (follower.hadEverything) follower.caughtUpMs = nowMs;
  }

  /** Sets the flushed log start offset of a follower, from the attached subscription. */
  followerStarts(brokerId: NodeId, source: object, startOffset: Offset): void {
    const follower = this.#followers.get(brokerId);
    if (follower?.source === source) follower.startOffset = startOffset;
  }

  /** Notes the log start of a follower that must wait for its subscription, because it has older records. */
  followerWaits(brokerId: NodeId, startOffset: Offset): void {
    const follower = this.#followers.get(brokerId);
    if (follower !== undefined) follower.startOffset = startOffset;
  }

  /** Returns the log start offsets that the followers have reported. */
  reportedStarts(): { readonly brokerId: NodeId; readonly startOffset: Offset }[] {
    return [...this.#followers].flatMap(([brokerId, { startOffset }]) =>
      startOffset === undefined ? [] : { brokerId, startOffset },
    );
  }

  /**
   * Returns the lowest flushed log start offset of all replicas on live brokers; undefined when one has not reported.
   * Records below it are deleted for good on all of them.
   */
  lowWatermark(ownStart: Offset, lives: (brokerId: NodeId) => boolean): Offset | undefined {
    let lowest = ownStart;
    for (const [brokerId, { startOffset }] of this.#followers) {
      if (!lives(brokerId)) continue;
      if (startOffset === undefined) return undefined;
      lowest = Math.min(lowest, startOffset);
    }
    return lowest;
  }

  /** Returns the members of the committed ISR from which this offset can be read, with their counted ends (KIP-392). */
  readableFollowers(offset: Offset): { readonly brokerId: NodeId; readonly countedEnd: Offset }[] {
    const readable: { readonly brokerId: NodeId; readonly countedEnd: Offset }[] = [];
    for (const brokerId of this.#isr) {
      const { source, startOffset, countedEnd = -1 } = this.#followers.get(brokerId) ?? {};
      if (source === undefined || startOffset === undefined || offset < startOffset || offset > countedEnd) continue;
      readable.push({ brokerId, countedEnd });
    }
    return readable;
  }

  /**
   * Marks a follower whose process has ended, or that accepts no more records. It leaves the ISR at once instead of
   * after the lag time.
   */
  followerGone(brokerId: NodeId, how: keyof typeof GONE_CAUSES): void {
    const follower = this.#followers.get(brokerId);
    if (follower !== undefined && follower.source === undefined) follower.gone = how;
  }

  /**
   * Called periodically, unless the leader {@link isAtRest}.
   *
   * @param stalledMs how late this call is; a stall of the leader must not count as lag of its followers
   */
  tick(nowMs: number, stalledMs: number): void {
    for (const follower of this.#followers.values())
      follower.caughtUpMs = Math.min(nowMs, follower.caughtUpMs + stalledMs);
    this.#straggler.excuse(stalledMs, nowMs);
    this.#look(nowMs);
  }

  /** Calls back with each member that has lacked records, or a subscription, since that time. Called after {@link tick}. */
  forEachAwaited(sinceMs: number, awaited: (brokerId: NodeId) => void): void {
    for (const brokerId of this.#isr) {
      const follower = this.#followers.get(brokerId);
      if (follower !== undefined && !follower.hadEverything && follower.caughtUpMs <= sinceMs) awaited(brokerId);
    }
  }

  /** Advances the high watermark as far as the maximal ISR allows. @returns whether it moved */
  advance(): boolean {
    if (!this.hasMinIsr) return false;
    if (this.#awaitsReturn) return false;
    let lowest: Offset = this.#countedEnd;
    for (const brokerId of this.maximalIsr()) {
      const end = this.countedEndOf(brokerId);
      if (end === undefined) return false;
      if (end < lowest) lowest = end;
    }
    if (lowest <= this.#highWatermark) return false;
    this.#highWatermark = lowest;
    return true;
  }

  /**
   * Returns the next ISR to propose if a change is due and no proposal is open. The result becomes the open proposal.
   * Called in each turn that has changed an end or a subscription.
   */
  decide(
    brokers: (brokerId: NodeId) => BrokerView | undefined,
    nowMs: number,
    lagMsMax: number,
  ): IsrProposal | undefined {
    this.#look(nowMs);
    this.#awaitsReturn = false;
    if (this.#proposal !== undefined || !this.#mayChange(nowMs, lagMsMax)) return undefined;
    const keepingUp = this.#isr.filter((id) => id === this.#nodeId || !this.#mustLeave(id, nowMs, lagMsMax));
    // If a demoted follower is needed, all may take part, because any of them may be the one that works.
    const needsDemoted = !this.#isEnough(
      keepingUp.filter((id) => id === this.#nodeId || this.#demotionOf(id) === 'none'),
    );
    const staying = needsDemoted ? keepingUp : keepingUp.filter((id) => !this.#isKeptOut(id));
    // A slow or demoted follower returns at once if it is needed.
    const isDelayed = (id: NodeId): boolean =>
      (this.#isKeptOut(id) && !needsDemoted) ||
      (this.#followers.get(id)?.wasSlow === true &&
        this.#paces.isDelayed(id, nowMs, this.#demotionOf(id) !== 'none') &&
        this.#isSafe(staying));
    const candidates =
      nowMs < this.#restUntilMs
        ? []
        : this.#replicas.filter(
            (id) => !this.#isr.includes(id) && !isDelayed(id) && this.#mayJoin(id, brokers(id), nowMs, lagMsMax),
          );
    const joining = candidates.filter((id) => (this.countedEndOf(id) ?? -1) >= this.#highWatermark);
    if (staying.length === this.#isr.length && joining.length === 0) {
      this.#awaitsReturn = candidates.some((id) => this.#isAboutToReturn(id, nowMs));
      return undefined;
    }
    // The controller refuses this until it has examined the leader, which may be the one that is sick.
    if (staying.length + joining.length === 1 && this.#isr.length > 2 && nowMs < this.#restUntilMs) return undefined;
    const leaving = this.#isr.filter((id) => !staying.includes(id));
    this.#proposedChanges = [
      ...leaving.map((brokerId) => ({ brokerId, hasJoined: false, cause: this.#whyLeaves(brokerId, nowMs, lagMsMax) })),
      ...joining.map((brokerId) => ({ brokerId, hasJoined: true, cause: 'it has caught up with the leader' })),
    ];
    return this.#propose({ staying, joining }, brokers);
  }

  /**
   * Proposes the ISR without a follower that alone has kept acknowledgements waiting for longer than its limit. Called
   * only after {@link tick}, when the reports that arrived during a stall have been read.
   *
   * @param adding the replicas that a reassignment adds
   */
  removeSlow(
    brokers: (brokerId: NodeId) => BrokerView | undefined,
    adding: readonly NodeId[],
    nowMs: number,
  ): SlowFollower | undefined {
    const { brokerId } = this.#straggler;
    const follower = brokerId === undefined ? undefined : this.#followers.get(brokerId);
    if (brokerId === undefined || follower === undefined || this.#proposal !== undefined) return undefined;
    const isDemoted = this.#demotionOf(brokerId) !== 'none';
    const limitMs = this.#paces.limitMs(brokerId, isDemoted);
    if (this.#straggler.waitedMs(nowMs) < limitMs || nowMs < this.#restUntilMs) return undefined;
    if (follower.brokerEpoch === undefined && nowMs - this.startedMs < SUBSCRIBE_MS_MAX) return undefined;
    // Another running replica that is outside may have left for the same reason, also under an earlier leader.
    const isOutside = (id: NodeId): boolean =>
      !this.#isr.includes(id) &&
      !adding.includes(id) &&
      brokers(id)?.fenced === false &&
      this.#demotionOf(id) === 'none';
    const staying = this.#isr.filter((id) => id !== brokerId);
    const isKnownSick = isDemoted && this.#isEnough(staying);
    if (!isKnownSick && (this.#replicas.some(isOutside) || !this.#isSafe(staying))) return undefined;
    if (this.#propose({ staying, joining: [] }, brokers) === undefined) return undefined;
    follower.wasSlow = true;
    const isNew = this.#paces.left(brokerId, nowMs);
    const waited = `acknowledgements waited ${secondsText(limitMs)} for it alone`;
    const cause = isDemoted
      ? `${waited}; it may return when its broker is reinstated`
      : `${waited} (replica.slow.time.max.ms); it may return ${secondsText(this.#paces.returnDelayMs(brokerId))} after its next report`;
    this.#proposedChanges = [{ brokerId, hasJoined: false, cause, isSlow: true }];
    return { brokerId, cause, isNew };
  }

  /** Returns the changes of the open proposal if this ISR of the metadata is its result, otherwise none. */
  changesIn(isr: readonly NodeId[], partitionEpoch: PartitionEpoch): readonly IsrChange[] {
    const proposal = this.#proposal;
    if (proposal === undefined || partitionEpoch !== proposal.partitionEpoch + 1) return [];
    const isSame = isr.length === proposal.isr.length && proposal.isr.every(({ brokerId }) => isr.includes(brokerId));
    return isSame ? this.#proposedChanges : [];
  }

  /**
   * Proposes the ISR without this replica, because it can accept no more records and another replica must lead. Returns
   * undefined when the other members are too few for acknowledgements, or when one of them has no subscription.
   */
  resign(brokers: (brokerId: NodeId) => BrokerView | undefined, nowMs: number): IsrProposal | undefined {
    const staying = this.#isr.filter((id) => id !== this.#nodeId);
    if (this.#proposal !== undefined || !this.#isEnough(staying) || this.isrStreamDown()) return undefined;
    return nowMs < this.#restUntilMs ? undefined : this.#propose({ staying, joining: [] }, brokers);
  }

  #propose(
    { staying, joining }: { readonly staying: readonly NodeId[]; readonly joining: readonly NodeId[] },
    brokers: (brokerId: NodeId) => BrokerView | undefined,
  ): IsrProposal | undefined {
    const isr: { brokerId: NodeId; brokerEpoch: BrokerEpoch }[] = [];
    for (const brokerId of [...staying, ...joining]) {
      const registered = brokers(brokerId)?.epoch;
      // A joining member is named by the broker epoch that its stream reported. A remaining member may be named by the
      // epoch in the metadata: if it had restarted since, the controller would have raised the partition epoch, and the
      // proposal would fail.
      const brokerEpoch = joining.includes(brokerId) ? this.#followers.get(brokerId)?.brokerEpoch : registered;
      if (brokerEpoch === undefined) return undefined;
      isr.push({ brokerId, brokerEpoch });
    }
    this.#proposal = { leaderEpoch: this.leaderEpoch, partitionEpoch: this.#partitionEpoch, isr };
    return this.#proposal;
  }

  /** Applies the committed ISR from the metadata. Ignores older partition epochs. */
  commit(isr: readonly NodeId[], partitionEpoch: PartitionEpoch): void {
    if (partitionEpoch <= this.#partitionEpoch) return;
    assert(isr.includes(this.#nodeId), 'the leader of an epoch stays in its ISR', { isr: isr.join(), partitionEpoch });
    this.#isr = isr;
    for (const [brokerId, follower] of this.#followers) if (isr.includes(brokerId)) follower.wasSlow = false;
    this.#hasMinIsr = this.#isEnough(isr);
    this.#partitionEpoch = partitionEpoch;
    // The proposal is based on an older partition epoch, so it is either this commit or will never be committed.
    this.#proposal = undefined;
  }

  /** Applies a change of replicas or configs that did not begin a new leader epoch. */
  reconfigure(change: {
    readonly replicas: readonly NodeId[];
    /** Brokers whose replica has a new incarnation. Reports of the previous one no longer count. */
    readonly replaced?: readonly NodeId[];
    readonly isEnough: IsEnough;
    readonly nowMs: number;
  }): void {
    this.#replicas = change.replicas;
    for (const brokerId of change.replaced ?? []) this.#followers.delete(brokerId);
    this.#isEnough = change.isEnough;
    this.#hasMinIsr = change.isEnough(this.#isr);
    for (const brokerId of change.replicas) this.#addFollower(brokerId, change.nowMs);
    for (const brokerId of this.#followers.keys()) {
      if (!change.replicas.includes(brokerId)) this.#followers.delete(brokerId);
    }
  }

  /**
   * Handles a rejection by the controller.
   *
   * @returns `withdrawn` when the proposal is closed and the metadata will show the current state, `again` when it must
   *   be sent again
   */
  reject(code: ErrorCode, nowMs: number): 'withdrawn' | 'again' {
    if (this.#proposal === undefined) return 'withdrawn';
    if (code !== 'INELIGIBLE_REPLICA' && code !== 'INVALID_REQUEST') return 'again';
    this.#proposal = undefined;
    this.#restUntilMs = nowMs + REJECTED_REST_MS;
    return 'withdrawn';
  }

  #addFollower(brokerId: NodeId, nowMs: number): void {
    if (brokerId === this.#nodeId || this.#followers.has(brokerId)) return;
    this.#followers.set(brokerId, {
      source: undefined,
      brokerEpoch: undefined,
      countedEnd: undefined,
      startOffset: undefined,
      round: 0,
      // A new leader has not heard from the ISR members yet, so they count as caught up.
      caughtUpMs: this.#isr.includes(brokerId) ? nowMs : -Infinity,
      hadEverything: false,
      attachedMs: undefined,
      wasSlow: false,
      mark: this.#countedEnd,
      markMs: nowMs,
      gone: undefined,
    });
  }

  /** Notes the time of what has changed since the last look. So a partition without changes needs no periodic call. */
  #look(nowMs: number): void {
    for (const follower of this.#followers.values()) {
      if (follower.hadEverything) follower.caughtUpMs = nowMs;
      follower.hadEverything = this.#hasEverything(follower);
      if (follower.source !== undefined) follower.attachedMs ??= nowMs;
    }
    this.#straggler.observe(this, this.#countedEnd, nowMs);
  }

  /** Returns false in most turns, without an allocation. */
  #mayChange(nowMs: number, lagMsMax: number): boolean {
    for (const id of this.#isr)
      if (id !== this.#nodeId && (this.#mustLeave(id, nowMs, lagMsMax) || this.#isKeptOut(id))) return true;
    return this.#isr.length < this.#replicas.length;
  }

  #isKeptOut(brokerId: NodeId): boolean {
    const scope = brokerId === this.#nodeId ? 'none' : this.#demotionOf(brokerId);
    return scope === 'all' || (scope === 'leading' && this.#followers.get(brokerId)?.wasSlow === true);
  }

  /** Whether these members can do without a slow follower. */
  #isSafe(isr: readonly NodeId[]): boolean {
    return countCopies(isr, this.#domainOf) >= COPIES_MIN && this.#isEnough(isr);
  }

  /**
   * Under steady load the high watermark moves on before a distant follower has reached it. So it waits for one that
   * has left for being slow and is within its limit again, as it would for a member.
   */
  #isAboutToReturn(brokerId: NodeId, nowMs: number): boolean {
    const follower = this.#followers.get(brokerId);
    const limitMs = this.#paces.limitMs(brokerId);
    return follower?.wasSlow === true && Number.isFinite(limitMs) && nowMs - follower.caughtUpMs <= limitMs;
  }

  #mustLeave(brokerId: NodeId, nowMs: number, lagMsMax: number): boolean {
    const follower = this.#followers.get(brokerId);
    return follower === undefined || follower.gone !== undefined || !this.#keepsUp(follower, nowMs, lagMsMax);
  }

  #whyLeaves(brokerId: NodeId, nowMs: number, lagMsMax: number): string {
    const follower = this.#followers.get(brokerId);
    if (follower === undefined) return 'it is no longer a replica';
    if (follower.gone !== undefined) return GONE_CAUSES[follower.gone];
    if (this.#isKeptOut(brokerId)) return 'its broker is demoted';
    const behindMs = nowMs - follower.caughtUpMs;
    const lag = Number.isFinite(behindMs) ? `it was ${secondsText(behindMs)} behind` : 'it had never caught up';
    const stream = follower.source === undefined ? ' and had no replication stream' : '';
    return `${lag}${stream}; replica.lag.time.max.ms is ${lagMsMax}`;
  }

  #keepsUp(follower: Follower, nowMs: number, lagMsMax: number): boolean {
    return this.#hasEverything(follower) || nowMs - follower.caughtUpMs <= lagMsMax;
  }

  /**
   * Requires a subscription: a follower without one receives nothing, and the next record would wait for it until it
   * exceeds the lag time.
   */
  #hasEverything({ source, countedEnd, round }: Follower): boolean {
    return source !== undefined && countedEnd !== undefined && countedEnd >= this.#countedEnd && round >= this.#round;
  }

  /**
   * Whether a follower may join once it has reached the high watermark. That alone is not sufficient: with too few
   * in-sync replicas the high watermark stands still, and a follower that would have to leave at once may still reach it.
   */
  #mayJoin(brokerId: NodeId, broker: BrokerView | undefined, nowMs: number, lagMsMax: number): boolean {
    const follower = this.#followers.get(brokerId);
    if (follower?.source === undefined || follower.countedEnd === undefined) return false;
    if (broker === undefined || broker.fenced || broker.shuttingDown) return false;
    if (broker.epoch !== follower.brokerEpoch) return false;
    return follower.countedEnd >= this.epochStart && this.#keepsUp(follower, nowMs, lagMsMax);
  }
}
