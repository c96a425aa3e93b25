/**
 * Finds the sick brokers among the stalls that all brokers have reported. Pure.
 *
 * One rule judges each disk, each link and the metadata against the same part in most failure domains: it is sick if it
 * still stalls, its stall exceeds twice theirs by the limit, and it has three times their burden.
 * docs/design/sick-parts.md says what this misjudges. A change must improve the totals of `npm run sim -- --grid`.
 *
 * A broker is believed about its own disks and metadata. A link has two ends, so the broker whose links have the most
 * burden is blamed first, and its links then count against nobody else.
 */
import type { NodeId } from '@moldau/base';
import {
  brokersText,
  countCopies,
  type DomainOf,
  longWaitMs,
  type StallReading,
  secondsText,
  worseReading,
} from '@moldau/metadata';
import { type Demotion, Stalls } from '@moldau/proto';

/** A broker that is not fenced. */
export interface Witness {
  readonly brokerId: NodeId;
  /** Its last report. Undefined if its heartbeats are late, which makes the active controller a witness against it. */
  readonly stalls: Stalls | undefined;
  /** Whether the active controller may be the reason that it is late, and so is no witness. */
  readonly mayLackController?: boolean;
  readonly isDemoted: boolean;
  /** How much longer than usual it waits for others, because it is overloaded. */
  readonly patienceMs?: number;
}

export type Sickness = Pick<Demotion, 'part' | 'evidence'> & Partial<Pick<Demotion, 'peerIds'>>;

export interface Weighing {
  /** The brokers to demote. Empty if more than half are sick or late: then no healthy broker could take their work. */
  readonly sick: ReadonlyMap<NodeId, Sickness>;
  /** The brokers that have shown no health. */
  readonly unwell: ReadonlySet<NodeId>;
}

export const NO_STALLS: Stalls = Stalls.create({});
/** Parts count as alike within these factors. That of the burden takes waits 3 times as long, or 9 times as frequent. */
const ALIKE_FACTORS = { stalledMs: 2, burdenMs: 3 } as const;
const WITNESSES_MIN = 2;
/** It takes a third failure domain to tell a bad link from a bad broker. */
const LINK_DOMAINS_MIN = 3;
const NAMED_WITNESSES_MAX = 5;

type Part = 'disk' | 'metadata' | 'link';
type Measure = keyof typeof ALIKE_FACTORS;
/** A value for each of some brokers. */
type Values = readonly (readonly [NodeId, number])[];

export function weighStalls(witnesses: readonly Witness[], limitMs: number, domainOf: DomainOf): Weighing {
  const scale = new Scale(witnesses, limitMs, domainOf);
  const sick = new Map<NodeId, Sickness>();
  const unwell = new Set<NodeId>();
  for (const witness of scale.worstFirst(witnesses)) {
    if (!scale.isUnwell(witness)) continue;
    const sickness = scale.contactSickness(witness) ?? scale.ownSickness(witness) ?? scale.linkSickness(witness);
    if (sickness !== undefined) sick.set(witness.brokerId, sickness);
    unwell.add(witness.brokerId);
    scale.dropLinks(witness);
  }
  const isTooMany = (ids: readonly NodeId[]): boolean =>
    countCopies(ids, domainOf) > demotedDomainsMax(witnesses, domainOf);
  const outIds = [...sick.keys(), ...witnesses.filter(isLate).map(({ brokerId }) => brokerId)];
  if (isTooMany(outIds)) return { sick: new Map(), unwell };
  // A demoted broker that is merely unwell makes room for one that is sick.
  const keptIds = witnesses.flatMap(({ brokerId, isDemoted }) => (isDemoted && unwell.has(brokerId) ? brokerId : []));
  return { sick, unwell: sick.size > 0 && isTooMany([...outIds, ...keptIds]) ? new Set(outIds) : unwell };
}

/** Returns how many failure domains may have demoted brokers: half of them. */
export function demotedDomainsMax(witnesses: readonly Witness[], domainOf: DomainOf): number {
  return Math.floor(countDomains(witnesses, domainOf) / 2);
}

/** Judges the parts of one broker against those of all. */
class Scale {
  readonly #limitMs: number;
  /** Pings become frequent when a wait has become long, so witnesses have only the rest of the limit. */
  readonly #contactLimitMs: number;
  readonly #domainOf: DomainOf;
  readonly #domainCount: number;
  /** By broker and peer: the worse of what the two have reported of one another. */
  readonly #links = new Map<NodeId, Map<NodeId, StallReading>>();
  /** Values up to these are like those of most failure domains. */
  readonly #alike: Readonly<Record<Part, Record<Measure, number>>>;

  constructor(witnesses: readonly Witness[], limitMs: number, domainOf: DomainOf) {
    this.#limitMs = limitMs;
    this.#contactLimitMs = limitMs - longWaitMs(limitMs);
    this.#domainOf = domainOf;
    this.#domainCount = countDomains(witnesses, domainOf);
    for (const { brokerId } of witnesses) this.#links.set(brokerId, new Map());
    for (const { brokerId, stalls = NO_STALLS } of witnesses) {
      for (const peer of stalls.peers) {
        const theirs = this.#links.get(peer.brokerId);
        if (theirs === undefined || peer.brokerId === brokerId) continue;
        const own = readingOf(peer.stalledMs, peer.isOver, peer.burdenMs);
        const link = worseReading(own, theirs.get(brokerId) ?? own);
        theirs.set(brokerId, link);
        this.#links.get(brokerId)?.set(peer.brokerId, link);
      }
    }
    const domainsMax = demotedDomainsMax(witnesses, domainOf);
    const ofMost = (values: Values): number => this.#byDomain(values)[domainsMax] ?? 0;
    const alike = (msOf: (witness: Witness, measure: Measure) => number): Record<Measure, number> => {
      const alikeMs = (measure: Measure): number =>
        ALIKE_FACTORS[measure] * ofMost(witnesses.map((witness) => [witness.brokerId, msOf(witness, measure)]));
      return { stalledMs: alikeMs('stalledMs'), burdenMs: alikeMs('burdenMs') };
    };
    this.#alike = {
      disk: alike((witness, measure) => diskOf(witness)[measure]),
      metadata: alike((witness, measure) => metadataOf(witness)[measure]),
      link: alike((witness, measure) => ofMost(this.#linkValues(witness, measure))),
    };
  }

  isUnwell(witness: Witness): boolean {
    const parts = [diskOf(witness), metadataOf(witness), ...this.#linksOf(witness).map(([, link]) => link)];
    return isLate(witness) || parts.some(({ stalledMs }) => stalledMs >= longWaitMs(this.#limitMs));
  }

  /** Sorts the brokers by how likely they are the cause. Of two equal ends of a link, one that has reported it comes first. */
  worstFirst(witnesses: readonly Witness[]): Witness[] {
    const weighed = witnesses.map((witness) => {
      const signs = [isLate(witness), witness.isDemoted, this.#isOverloaded(witness), this.ownSickness(witness)];
      // One link that hangs must not outweigh several bad ones.
      const linksMs = this.#byDomain(this.#linkValues(witness, 'burdenMs')).reduce(
        (sum, ms) => sum + Math.min(ms, this.#limitMs),
        0,
      );
      const reportedMs = Math.max(0, ...(witness.stalls?.peers ?? []).map(({ stalledMs }) => stalledMs));
      return { witness, weightMs: linksMs + signs.filter(Boolean).length * this.#contactLimitMs, reportedMs };
    });
    weighed.sort((left, right) => right.weightMs - left.weightMs || right.reportedMs - left.reportedMs);
    return weighed.map(({ witness }) => witness);
  }

  dropLinks({ brokerId }: Witness): void {
    for (const peerId of this.#links.get(brokerId)?.keys() ?? []) this.#links.get(peerId)?.delete(brokerId);
    this.#links.delete(brokerId);
  }

  ownSickness(witness: Witness): Sickness | undefined {
    const { diskPath, diskMs, metadataMs } = witness.stalls ?? NO_STALLS;
    if (this.#isSick('disk', diskOf(witness))) {
      const evidence = `its data directory ${diskPath} kept writes or reads waiting for ${secondsText(diskMs)}`;
      return { part: 'disk', evidence };
    }
    if (!this.#isSick('metadata', metadataOf(witness))) return undefined;
    return { part: 'metadata', evidence: `it waited ${secondsText(metadataMs)} for changes of the metadata` };
  }

  /** The contact of a broker is as bad as two witnesses say. The active controller or its own overload may be one. */
  contactSickness(witness: Witness): Sickness | undefined {
    const hasOtherWitness = (isLate(witness) && !witness.mayLackController) || this.#isOverloaded(witness);
    const confirmedMs = (measure: Measure): number =>
      this.#byDomain(this.#linkValues(witness, measure))[WITNESSES_MIN - 1 - Number(hasOtherWitness)] ?? 0;
    const lost = this.#linksOf(witness).filter(([, { stalledMs }]) => stalledMs >= this.#contactLimitMs);
    const isOver = lost.every(([, link]) => link.isOver);
    const contact = { stalledMs: confirmedMs('stalledMs'), isOver, burdenMs: confirmedMs('burdenMs') };
    if (!this.#isSick('link', contact, this.#contactLimitMs)) return undefined;
    const heartbeats = isLate(witness) ? 'its heartbeats were late too' : 'its heartbeats arrived';
    const overload = this.#isOverloaded(witness) ? ', and said that it is overloaded' : '';
    const lostIds = lost.map(([peerId]) => peerId);
    return { part: 'contact', evidence: `${linksText(lostIds, this.#contactLimitMs)}; ${heartbeats}${overload}` };
  }

  /** Leaders and coordinators must reach each other, so one end of a single bad link has to give up leading too. */
  linkSickness(witness: Witness): Sickness | undefined {
    const peerIds = this.#linksOf(witness).flatMap(([peerId, link]) => (this.#isSick('link', link) ? peerId : []));
    if (peerIds.length === 0 || isLate(witness) || this.#domainCount < LINK_DOMAINS_MIN) return undefined;
    return { part: 'link', evidence: linksText(peerIds, this.#limitMs), peerIds };
  }

  #isSick(part: Part, { stalledMs, isOver, burdenMs }: StallReading, limitMs = this.#limitMs): boolean {
    const alike = this.#alike[part];
    // The window bounds a stall, but not the burden of a part that hangs.
    const isLonger = Math.max(stalledMs, burdenMs) >= alike.stalledMs + limitMs;
    return !isOver && stalledMs >= limitMs && isLonger && burdenMs >= alike.burdenMs;
  }

  #isOverloaded({ patienceMs = 0 }: Witness): boolean {
    return patienceMs >= this.#limitMs;
  }

  #linksOf({ brokerId }: Witness): [NodeId, StallReading][] {
    return [...(this.#links.get(brokerId) ?? [])];
  }

  #linkValues(witness: Witness, measure: Measure): Values {
    return this.#linksOf(witness).map(([peerId, link]) => [peerId, link[measure]]);
  }

  /** Returns the highest value of each failure domain, highest first. */
  #byDomain(values: Values): number[] {
    const highest = new Map<NodeId, number>();
    for (const [id, ms] of values) highest.set(this.#domainOf(id), Math.max(ms, highest.get(this.#domainOf(id)) ?? 0));
    return [...highest.values()].sort((left, right) => right - left);
  }
}

/** Brokers of 0.3.0 report no burden of links and metadata. */
function readingOf(stalledMs: number, isOver: boolean, burdenMs: number): StallReading {
  return { stalledMs, isOver, burdenMs: burdenMs || stalledMs };
}

function diskOf({ stalls = NO_STALLS }: Witness): StallReading {
  return readingOf(stalls.diskMs, stalls.isDiskStallOver, stalls.diskBurdenMs);
}

function metadataOf({ stalls = NO_STALLS }: Witness): StallReading {
  return readingOf(stalls.metadataMs, stalls.isMetadataStallOver, stalls.metadataBurdenMs);
}

function isLate({ stalls }: Witness): boolean {
  return stalls === undefined;
}

function countDomains(witnesses: readonly Witness[], domainOf: DomainOf): number {
  return new Set(witnesses.map(({ brokerId }) => domainOf(brokerId))).size;
}

function linksText(peerIds: readonly NodeId[], stalledMs: number): string {
  const named = peerIds.toSorted((left, right) => left - right).slice(0, NAMED_WITNESSES_MAX);
  const peers =
    brokersText(named) + (peerIds.length > named.length ? ` and ${peerIds.length - named.length} more` : '');
  return `pings or replication between it and ${peers} stalled for ${secondsText(stalledMs)}`;
}
