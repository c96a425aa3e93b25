/**
 * Decides which brokers are suspected, demoted and reinstated, for one term of the active controller. Pure: fed with
 * heartbeats and ticks. Its time passes only in ticks, so a stall of the controller makes nobody late.
 *
 *   healthy ──late, awaited or waiting──> suspect ──found sick──> demoted ──healthy for its delay──> healthy
 *      ^───────no stall for a while─────────┘
 */
import { type BrokerEpoch, DoublingDelay, type NodeId, present } from '@moldau/base';
import {
  type ClusterImage,
  countCopies,
  domainsIn,
  HEARTBEAT_MS_MAX,
  isActive,
  isDemotedIn,
  secondsText,
  stallWindowMs,
} from '@moldau/metadata';
import type { Demotion, HeartbeatRequest, Stalls } from '@moldau/proto';
import { STALL_TIME } from '@moldau/settings';
import { demotedDomainsMax, NO_STALLS, type Sickness, type Witness, weighStalls } from './weigh-stalls.ts';

/** The time of health before a broker is reinstated. It doubles with each demotion. */
const DELAY = { msMin: 2_000, msMax: 60_000 } as const;
/** Keeps a heartbeat's response within one small packet, and limits the pings of each broker. */
const SUSPECTS_MAX = 32;
/** A leader is cleared after this many times the limit. A sick one is demoted before that. */
const CLEARED_FACTOR = 1.5;
/** Above the interval of heartbeats, whatever the limit is. */
const LATE_MS_MIN = 750;

/** A demotion, or without one the end of a demotion. */
export interface DemotionChange {
  readonly brokerId: NodeId;
  readonly demotion: Omit<Demotion, 'sinceMs'> | undefined;
  readonly cause: string;
}

interface Tick {
  readonly elapsedMs: number;
  readonly limitMs: number;
  /** That of this controller. It excuses late heartbeats and metadata, but no disk and no ping. */
  readonly patienceMs: number;
  /** Further time for a broker that gets no responses, because this controller may be about to hand over. */
  readonly handoverMs?: number;
}

/** One run of a broker. */
interface Observed {
  readonly brokerEpoch: BrokerEpoch;
  /** Undefined before its first heartbeat in this term. */
  heardMs: number | undefined;
  /** When a heartbeat last ended a gap that had made it late. */
  returnedMs: number;
  stalls: Stalls;
  /** That of its last heartbeat. */
  patienceMs: number;
  /** Since when its heartbeats have said that they get no response. */
  unansweredSinceMs?: number | undefined;
  suspectedUntilMs: number;
  /** When it was last no suspect. */
  trustedMs: number;
  /** When it first and last asked to remove all followers of a partition. */
  alone: { readonly firstMs: number; readonly lastMs: number } | undefined;
  unwellMs: number;
  readonly delay: DoublingDelay;
  demotedMs: number;
  /** Whether another broker has gone down during this demotion. Its partitions may then have a single copy. */
  isNeeded?: boolean;
}

export class Demotions {
  readonly #connectGraceMs: number;
  readonly #observed = new Map<NodeId, Observed>();
  #nowMs = 0;
  #limitMs = 0;
  /** The limits of the last window that no later one has reached, highest first. */
  #pastLimits: { readonly limitMs: number; readonly atMs: number }[] = [];
  #patienceMs = 0;
  #handoverMs = 0;
  #suspectIds: readonly NodeId[] = [];
  #hasSlowDisk = false;
  #witnessCount = 0;

  /** @param connectGraceMs the time in which brokers usually find a new active controller */
  constructor(connectGraceMs: number) {
    this.#connectGraceMs = connectGraceMs;
  }

  /** The limit of the last tick; 0 if no broker is demoted. */
  get limitMs(): number {
    return this.#limitMs;
  }

  /** The brokers that the others must ping, sorted. */
  get suspectIds(): readonly NodeId[] {
    return this.#suspectIds;
  }

  /** Whether a broker that is not demoted reports a stall of a disk. The others must then show that theirs are faster. */
  get hasSlowDisk(): boolean {
    return this.#hasSlowDisk;
  }

  /**
   * A leader asks to remove all its followers, which makes it a suspect. Returns whether it has asked for so long that it
   * would be demoted by now, if it were sick.
   */
  clears(brokerId: NodeId): boolean {
    const observed = this.#observed.get(brokerId);
    if (observed === undefined || this.#limitMs === 0) return this.#limitMs === 0;
    const windowMs = stallWindowMs(this.#limitMs);
    const { alone } = observed;
    const firstMs = alone !== undefined && this.#nowMs - alone.lastMs < windowMs ? alone.firstMs : this.#nowMs;
    Object.assign(observed, { alone: { firstMs, lastMs: this.#nowMs }, suspectedUntilMs: this.#nowMs + windowMs });
    return this.#nowMs - firstMs >= this.#limitMs * CLEARED_FACTOR;
  }

  heard({ brokerId, brokerEpoch, stalls = NO_STALLS, unanswered, patienceMs }: HeartbeatRequest): void {
    const observed = this.#of({ brokerId, brokerEpoch });
    if (observed.heardMs !== undefined && this.#isLate(observed)) observed.returnedMs = this.#nowMs;
    observed.heardMs = this.#nowMs;
    observed.stalls = stalls;
    observed.patienceMs = patienceMs;
    observed.unansweredSinceMs = unanswered ? (observed.unansweredSinceMs ?? this.#nowMs) : undefined;
  }

  /** Returns the changes that are due. One that is not written is returned again. */
  tick(image: ClusterImage, tick: Tick): DemotionChange[] {
    this.#patienceMs = tick.patienceMs;
    this.#handoverMs = tick.handoverMs ?? 0;
    this.#nowMs += tick.elapsedMs;
    this.#limitMs = tick.limitMs;
    const fromMs = this.#nowMs - stallWindowMs(tick.limitMs);
    this.#pastLimits = this.#pastLimits.filter(({ limitMs, atMs }) => limitMs > tick.limitMs && atMs > fromMs);
    this.#pastLimits.push({ limitMs: tick.limitMs, atMs: this.#nowMs });
    const witnesses = this.#limitMs === 0 ? [] : this.#witnesses(image);
    if (witnesses.length < this.#witnessCount)
      for (const { brokerId } of witnesses) present(this.#observed.get(brokerId), 'a witness').isNeeded = true;
    this.#witnessCount = witnesses.length;
    this.#suspect(image, witnesses);
    if (this.#limitMs > 0)
      return this.#suspectIds.length > 0 && this.#hasHeardAll(witnesses) ? this.#decide(image, witnesses) : [];
    const demoted = [...image.brokers.keys()].filter((brokerId) => isDemotedIn(image, brokerId));
    return demoted.map((brokerId) => ({ brokerId, demotion: undefined, cause: `${STALL_TIME} is 0` }));
  }

  #witnesses(image: ClusterImage): Witness[] {
    for (const brokerId of this.#observed.keys()) if (!image.brokers.has(brokerId)) this.#observed.delete(brokerId);
    const witnesses: Witness[] = [];
    const allHeardMs = this.#allHeardMs(image);
    for (const broker of image.brokers.values()) {
      const observed = this.#of(broker);
      if (isActive(broker))
        witnesses.push({
          brokerId: broker.brokerId,
          stalls: this.#isLate(observed) ? undefined : this.#reportOf(observed),
          // Brokers need time to find a new controller. Later, the others must have been heard since this one was due.
          mayLackController:
            this.#nowMs < this.#lateAfterMs ||
            (observed.heardMs ?? Number.NEGATIVE_INFINITY) + HEARTBEAT_MS_MAX >= allHeardMs,
          isDemoted: broker.demotion !== undefined,
          patienceMs: observed.patienceMs,
        });
      else Object.assign(observed, { suspectedUntilMs: 0, trustedMs: this.#nowMs, unwellMs: this.#nowMs });
    }
    return witnesses;
  }

  /**
   * Returns until when this controller is known to have heard all brokers that are not late. A cut of its own links makes
   * them late one after the other, and they also return one after the other.
   */
  #allHeardMs(image: ClusterImage): number {
    let allHeardMs = this.#nowMs;
    for (const broker of image.brokers.values()) {
      const observed = this.#of(broker);
      if (!isActive(broker) || this.#isLate(observed)) continue;
      if (this.#nowMs - observed.returnedMs < this.#lateAfterMs) return Number.NEGATIVE_INFINITY;
      allHeardMs = Math.min(allHeardMs, observed.heardMs ?? allHeardMs);
    }
    return allHeardMs;
  }

  /**
   * Returns the report of a broker, without the waits that this controller may have caused. One whose heartbeats get no
   * response cannot know of the metadata that it lacks, so that time counts as a wait for it.
   */
  #reportOf({ stalls, unansweredSinceMs = this.#nowMs }: Observed): Stalls {
    const unexcused = (ms: number): number => Math.max(0, ms - this.#patienceMs);
    const unansweredMs = unexcused(this.#nowMs - unansweredSinceMs - this.#handoverMs);
    return {
      ...stalls,
      metadataMs: Math.max(unexcused(stalls.metadataMs), unansweredMs),
      metadataBurdenMs: Math.max(stalls.metadataBurdenMs, unansweredMs),
      isMetadataStallOver: stalls.isMetadataStallOver && unansweredMs === 0,
    };
  }

  /** Whether each broker has reported, or is late. Otherwise the first to report a dead peer would be blamed for it. */
  #hasHeardAll(witnesses: readonly Witness[]): boolean {
    return witnesses.every(
      ({ brokerId, stalls }) => stalls === undefined || this.#observed.get(brokerId)?.heardMs !== undefined,
    );
  }

  #isLate({ heardMs }: Observed): boolean {
    if (heardMs === undefined) return this.#nowMs >= this.#connectGraceMs;
    return this.#nowMs - heardMs >= this.#lateAfterMs;
  }

  get #lateAfterMs(): number {
    return Math.max(LATE_MS_MIN, (this.#limitMs + this.#patienceMs) / 2);
  }

  #suspect(image: ClusterImage, witnesses: readonly Witness[]): void {
    const named = new Set<NodeId>();
    this.#hasSlowDisk = false;
    for (const { brokerId, stalls, isDemoted } of witnesses) {
      const { diskMs, metadataMs, awaitedIds, peers } = stalls ?? NO_STALLS;
      if (stalls === undefined || isDemoted || diskMs + metadataMs + awaitedIds.length > 0) named.add(brokerId);
      for (const id of awaitedIds) named.add(id);
      // Either end may be at fault, unless one is known to be.
      for (const { brokerId: peerId, stalledMs } of isDemoted ? [] : peers)
        if (stalledMs > 0 && !isDemotedIn(image, peerId)) named.add(brokerId).add(peerId);
      this.#hasSlowDisk ||= diskMs > 0 && !isDemoted;
    }
    const suspects: NodeId[] = [];
    for (const { brokerId } of witnesses) {
      const observed = this.#observed.get(brokerId);
      if (observed === undefined) continue;
      if (named.has(brokerId)) observed.suspectedUntilMs = this.#nowMs + stallWindowMs(this.#limitMs);
      if (observed.suspectedUntilMs > this.#nowMs) suspects.push(brokerId);
      else observed.trustedMs = this.#nowMs;
    }
    const rank = (id: NodeId): number => Number(!isDemotedIn(image, id)) + Number(!named.has(id));
    suspects.sort((left, right) => rank(left) - rank(right));
    this.#suspectIds = suspects.slice(0, SUSPECTS_MAX).sort((left, right) => left - right);
  }

  #decide(image: ClusterImage, witnesses: readonly Witness[]): DemotionChange[] {
    const domainOf = domainsIn(image);
    // After an overload, the meters still have waits that its higher limit has excused.
    const { limitMs } = present(this.#pastLimits[0], 'the limit of this tick');
    const { sick, unwell } = weighStalls(witnesses, limitMs, domainOf);
    const demoted = witnesses.filter(({ isDemoted }) => isDemoted).map(({ brokerId }) => brokerId);
    // A bad link may be only the first sign of a sick broker.
    const newlySick = [...sick].filter(([brokerId, { part, peerIds = [] }]) => {
      if (!peerIds.every((id) => this.#isExamined(id))) return false;
      const known = image.brokers.get(brokerId)?.demotion?.part;
      return known === undefined || (known === 'link' && part !== 'link');
    });
    const isCrowded =
      newlySick.length > 0 &&
      countCopies([...demoted, ...sick.keys()], domainOf) > demotedDomainsMax(witnesses, domainOf);
    const changes: DemotionChange[] = [];
    for (const brokerId of demoted) {
      const observed = this.#observed.get(brokerId);
      if (observed === undefined) continue;
      observed.demotedMs = this.#nowMs;
      if (unwell.has(brokerId)) observed.unwellMs = this.#nowMs;
      const healthyMs = this.#nowMs - observed.unwellMs;
      const isDue = healthyMs >= (image.brokers.get(brokerId)?.demotion?.delayMs ?? 0);
      if (unwell.has(brokerId) || !(isDue || isCrowded || observed.isNeeded)) continue;
      const cause = isDue
        ? `it has been healthy for ${secondsText(healthyMs)}`
        : 'it is no longer sick, and another broker is sick or down';
      changes.push({ brokerId, demotion: undefined, cause });
    }
    return [...changes, ...newlySick.map(([brokerId, sickness]) => this.#demote(brokerId, sickness))];
  }

  /** Whether all brokers have had the time to ping this suspect, and to report on it. */
  #isExamined(brokerId: NodeId): boolean {
    return this.#nowMs - present(this.#observed.get(brokerId), 'a witness').trustedMs >= this.#limitMs / 2;
  }

  #demote(brokerId: NodeId, sickness: Sickness): DemotionChange {
    const observed = present(this.#observed.get(brokerId), 'a witness');
    const demotion = { peerIds: [], ...sickness, delayMs: observed.delay.raise(this.#nowMs - observed.demotedMs) };
    Object.assign(observed, { demotedMs: this.#nowMs, unwellMs: this.#nowMs, isNeeded: false });
    return { brokerId, demotion, cause: sickness.evidence };
  }

  #of({ brokerId, brokerEpoch }: { readonly brokerId: NodeId; readonly brokerEpoch: BrokerEpoch }): Observed {
    const known = this.#observed.get(brokerId);
    if (known?.brokerEpoch === brokerEpoch) return known;
    const times = { heardMs: undefined, unwellMs: this.#nowMs, demotedMs: Number.NEGATIVE_INFINITY };
    const observed = {
      brokerEpoch,
      stalls: NO_STALLS,
      returnedMs: Number.NEGATIVE_INFINITY,
      patienceMs: 0,
      suspectedUntilMs: 0,
      trustedMs: this.#nowMs,
      alone: undefined,
      delay: new DoublingDelay(DELAY),
      ...times,
    };
    this.#observed.set(brokerId, observed);
    return observed;
  }
}
