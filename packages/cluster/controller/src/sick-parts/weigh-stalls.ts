/**
 * Finds the sick brokers among the stalls that all brokers have reported. Pure.
 *
 * A broker tells the truth about its own disks and metadata. An unanswered ping only shows that one of two brokers, or
 * the way between them, is sick. So the broker with the most such links is blamed, and its links no longer count
 * against anybody. This repeats until no link is left. No broker is found sick on the word of one other, unless it
 * reports an overload that explains the stall.
 *
 * Leaders and coordinators must reach each other, so one end of a single bad link has to give up leading too. That is an
 * end which itself reports the link, unless the other links of the other end are worse: where connections break or lose
 * packets now and then, one link reaches the limit first by chance. Outages of the last minute count first, then links
 * that are slow now, and then the short stalls of the last minute, which a handshake with a distant peer causes too.
 *
 * Any stall is enough to count a broker as troubled, but it takes nearly the whole limit to find it sick. Reports of a
 * fault that strikes all brokers arrive at slightly different times, and the first must not be taken for the only one.
 * If most brokers are troubled, the stalls are weighed once more by how far they exceed the limit. So a disk that hangs
 * is found among busy ones.
 *
 * A stall that is over makes a broker troubled, but not sick. Otherwise it would be blamed as soon as the
 * stalls of the others have faded. Nor is a disk sick if most are about as slow: of equal disks, only the busy ones stall.
 */
import type { NodeId } from '@moldau/base';
import { brokersText, countCopies, type DomainOf, longWaitMs, secondsText, stallEndMs } from '@moldau/metadata';
import type { Demotion, PeerStall, Stalls } from '@moldau/proto';

/** A broker that is not fenced. */
export interface Witness {
  readonly brokerId: NodeId;
  /** Its last report. Undefined if its heartbeats are late, which makes the active controller a witness against it. */
  readonly stalls: Stalls | undefined;
  /** Whether the active controller may be the reason that it is late, and so is no witness. */
  readonly mayLackController?: boolean;
  /** For how long its heartbeats have got no response. It cannot know of the metadata that it lacks, and its lease ends. */
  readonly unansweredMs?: number;
  readonly isDemoted: boolean;
  /** The brokers with which its pings have lately stalled, in either direction. */
  readonly latelyStalledIds?: readonly NodeId[];
  /** Those of them with a stall of at least half of the limit. */
  readonly latelyLostIds?: readonly NodeId[];
  /** By follower. */
  readonly pastBreaks?: ReadonlyMap<NodeId, PastBreaks>;
  readonly hasLatelyAwaitedMetadata?: boolean;
  /** A moving average of the waits for metadata that it has reported. */
  readonly metadataMeanMs?: number;
  /** How much longer than usual it waits for others, because it is overloaded. */
  readonly patienceMs?: number;
}

/** What a broker has lately reported about the breaks of one replication stream. */
export interface PastBreaks {
  /** A moving average of the reports. */
  readonly meanMs: number;
  /** For how long each report has had breaks. */
  readonly reportedMs: number;
}

export type Sickness = Pick<Demotion, 'part' | 'evidence'> & Partial<Pick<Demotion, 'peerIds'>>;

export interface Weighing {
  /** The brokers to demote. Empty if more than half are troubled: then no healthy broker could take their work. */
  readonly sick: ReadonlyMap<NodeId, Sickness>;
  /** The brokers that have shown no health. */
  readonly unwell: ReadonlySet<NodeId>;
}

const WITNESSES_MIN = 2;
/** It takes a third failure domain to tell a bad link from a bad broker. */
const LINK_DOMAINS_MIN = 3;
const NAMED_WITNESSES_MAX = 5;
/** Latencies of disks count as alike within this factor, because single flushes vary. */
const DISK_LATENCY_FACTOR = 3;
/** The same for the rates at which streams break. They vary more, because they rest on few breaks. */
const BREAK_RATE_FACTOR = 8;
/** The same for the averages of the waits for metadata. */
const METADATA_WAIT_FACTOR = 6;

/** For each broker, the longer of the stalls that it and each peer have reported of one another. */
type Links = ReadonlyMap<NodeId, Map<NodeId, number>>;

interface Scale {
  /** Stalls up to this length are ignored. */
  readonly floorMs: number;
  readonly limitMs: number;
  /** Pings become frequent when a wait has become long, so they have only the rest of the limit. */
  readonly nearLimitMs: number;
  /** The part of a broker's wait for metadata that the controller has likely caused. */
  readonly excusedMsOf: (witness: Witness) => number;
}

export function weighStalls(witnesses: readonly Witness[], limitMs: number, domainOf: DomainOf): Weighing {
  const excusedMsOf = metadataExcuse(witnesses, limitMs, domainOf);
  const above = (floorMs: number): Scale => ({
    floorMs,
    limitMs: floorMs + limitMs,
    nearLimitMs: floorMs + limitMs - longWaitMs(limitMs),
    excusedMsOf,
  });
  const first = weigh(withBreaks(witnesses, limitMs, domainOf), above(0), domainOf);
  if (first.sick.size > 0) return { ...first, sick: namingBreaks(first.sick, witnesses) };
  const second = weigh(witnesses, above(limitMs), domainOf);
  return second.sick.size > 0 ? second : first;
}

/** Returns how many failure domains may have demoted brokers: half of them. */
export function demotedDomainsMax(witnesses: readonly Witness[], domainOf: DomainOf): number {
  return Math.floor(countDomains(witnesses, domainOf) / 2);
}

/** Returns the highest value that brokers in more failure domains than `domainsMax` reach. */
function reachedByMost(values: readonly (readonly [NodeId, number])[], domainsMax: number, domainOf: DomainOf): number {
  const highest = new Map<NodeId, number>();
  for (const [id, value] of values) highest.set(domainOf(id), Math.max(value, highest.get(domainOf(id)) ?? 0));
  return [...highest.values()].sort((left, right) => right - left)[domainsMax] ?? 0;
}

/**
 * If most brokers have lately waited for metadata, the controller is the likely cause, and the first to reach the limit is
 * not sick. But their past waits do not excuse a broker that keeps waiting far more than they did.
 */
function metadataExcuse(witnesses: readonly Witness[], limitMs: number, domainOf: DomainOf): Scale['excusedMsOf'] {
  const domainsMax = demotedDomainsMax(witnesses, domainOf);
  const isTrueOfMost = (isTrue: (witness: Witness) => boolean): boolean =>
    countDomains(witnesses.filter(isTrue), domainOf) > domainsMax;
  if (!isTrueOfMost(({ hasLatelyAwaitedMetadata = false }) => hasLatelyAwaitedMetadata)) return () => 0;
  if (isTrueOfMost(({ stalls }) => (stalls?.metadataMs ?? 0) > 0)) return () => limitMs;
  const meansMs = witnesses.map(({ brokerId, metadataMeanMs = 0 }) => [brokerId, metadataMeanMs] as const);
  const meanMsMax = Math.max(longWaitMs(limitMs), reachedByMost(meansMs, domainsMax, domainOf) * METADATA_WAIT_FACTOR);
  return ({ metadataMeanMs = 0 }) => (metadataMeanMs < meanMsMax ? limitMs : 0);
}

/**
 * Adds the breaks of both streams of a link to its stalls. They only count as the shortest stall, which makes a broker
 * troubled but not sick, in two cases. They may be one burst that is shorter than the limit. Or most links
 * break about as often, so that one would reach the limit by chance.
 */
function withBreaks(witnesses: readonly Witness[], limitMs: number, domainOf: DomainOf): Witness[] {
  const byId = new Map(witnesses.map((witness) => [witness.brokerId, witness]));
  const pastOf = (leftId: NodeId, rightId: NodeId): PastBreaks => {
    const [out, back] = [byId.get(leftId)?.pastBreaks?.get(rightId), byId.get(rightId)?.pastBreaks?.get(leftId)];
    return {
      meanMs: (out?.meanMs ?? 0) + (back?.meanMs ?? 0),
      reportedMs: Math.max(out?.reportedMs ?? 0, back?.reportedMs ?? 0),
    };
  };
  const domainsMax = demotedDomainsMax(witnesses, domainOf);
  const usualMsOf = ({ brokerId, latelyStalledIds = [] }: Witness): number => {
    const linksMs = latelyStalledIds.map((peerId) => [peerId, pastOf(brokerId, peerId).meanMs] as const);
    return reachedByMost(linksMs, domainsMax, domainOf);
  };
  const brokersMs = witnesses.map((witness) => [witness.brokerId, usualMsOf(witness)] as const);
  const usualMs = reachedByMost(brokersMs, domainsMax, domainOf);
  const breaksMsOf = ({ brokerId, isDemoted }: Witness, peer: PeerStall): number => {
    const other = byId.get(peer.brokerId);
    const breaksMs = peer.breaksMs + (other?.stalls?.peers.find((each) => each.brokerId === brokerId)?.breaksMs ?? 0);
    const isRare = peer.stalledMs === 0 && breaksMs <= longWaitMs(limitMs);
    // Rare resets are usual on some networks, and must not keep a broker demoted.
    if (isRare && (isDemoted || other?.isDemoted)) return 0;
    const { meanMs, reportedMs } = pastOf(brokerId, peer.brokerId);
    const mayBeBurst = reportedMs < limitMs + stallEndMs(limitMs);
    return mayBeBurst || meanMs < usualMs * BREAK_RATE_FACTOR ? Math.min(1, breaksMs) : breaksMs;
  };
  return witnesses.map((witness) => {
    const added = (peer: PeerStall): PeerStall => ({ ...peer, stalledMs: peer.stalledMs + breaksMsOf(witness, peer) });
    return { ...witness, stalls: witness.stalls && { ...witness.stalls, peers: witness.stalls.peers.map(added) } };
  });
}

function weigh(witnesses: readonly Witness[], scale: Scale, domainOf: DomainOf): Weighing {
  const { floorMs, limitMs, nearLimitMs, excusedMsOf } = scale;
  const links = linksOf(witnesses, floorMs);
  const domainsMax = demotedDomainsMax(witnesses, domainOf);
  const sick = new Map<NodeId, Sickness>();
  const unwell = new Set<NodeId>();
  const troubled: NodeId[] = [];
  const blame = (brokerId: NodeId, sickness: Sickness | undefined): void => {
    troubled.push(brokerId);
    if (sickness !== undefined) sick.set(brokerId, sickness);
    for (const peer of links.get(brokerId)?.keys() ?? []) links.get(peer)?.delete(brokerId);
    links.get(brokerId)?.clear();
  };
  const accusers = ({ brokerId }: Witness, stalledMsMin = 0): NodeId[] =>
    [...(links.get(brokerId) ?? [])].filter(([, ms]) => ms >= stalledMsMin).map(([peer]) => peer);
  const weightOf = (witness: Witness): number => countCopies(accusers(witness), domainOf) + Number(isLate(witness));
  const lostPeers = ({ brokerId, stalls }: Witness): NodeId[] =>
    (stalls?.peers ?? [])
      .filter((peer) => peer.stalledMs >= limitMs && !peer.isOver && links.get(brokerId)?.has(peer.brokerId))
      .map((peer) => peer.brokerId);
  const isOverloaded = ({ patienceMs = 0 }: Witness): boolean => patienceMs >= limitMs;
  const stillStalls = (fromId: NodeId, toId: NodeId): boolean =>
    (witnesses.find(({ brokerId }) => brokerId === fromId)?.stalls?.peers ?? []).some(
      (peer) => peer.brokerId === toId && peer.stalledMs > floorMs && !peer.isOver,
    );
  const diskSickness = ({ diskMs, diskPath, isDiskStallOver, diskLatencyMs }: Stalls): Sickness | undefined => {
    if (diskMs < limitMs || isDiskStallOver) return undefined;
    const asSlow = witnesses.filter(({ stalls }) => (stalls?.diskLatencyMs ?? 0) * DISK_LATENCY_FACTOR > diskLatencyMs);
    if (countDomains(asSlow, domainOf) > domainsMax) return undefined;
    const evidence = `its data directory ${diskPath} kept writes or reads waiting for ${secondsText(diskMs)}`;
    return { part: 'disk', evidence };
  };
  const contactSickness = (witness: Witness): Sickness | undefined => {
    const accuserIds = accusers(witness, nearLimitMs);
    const hasOtherWitness = (isLate(witness) && !witness.mayLackController) || isOverloaded(witness);
    if (countCopies(accuserIds, domainOf) + Number(hasOtherWitness) < WITNESSES_MIN) return undefined;
    if (!accuserIds.some((id) => stillStalls(id, witness.brokerId) || stillStalls(witness.brokerId, id)))
      return undefined;
    const evidence = contactEvidence(accuserIds, nearLimitMs, isLate(witness));
    return {
      part: 'contact',
      evidence: isOverloaded(witness) ? `${evidence}, and said that it is overloaded` : evidence,
    };
  };
  const linkSickness = (witness: Witness): Sickness | undefined =>
    lostPeers(witness).length === 0 || countDomains(witnesses, domainOf) < LINK_DOMAINS_MIN
      ? undefined
      : { part: 'link', evidence: linkEvidence(lostPeers(witness), limitMs), peerIds: lostPeers(witness) };
  const lostWeightOf = ({ latelyLostIds = [] }: Witness): number => countCopies(latelyLostIds, domainOf);
  const pastWeightOf = ({ latelyStalledIds = [] }: Witness): number => countCopies(latelyStalledIds, domainOf);
  const slowWeightOf = ({ brokerId, stalls }: Witness): number => {
    const reporterIds = witnesses.flatMap((each) => (each.stalls?.slowIds.includes(brokerId) ? each.brokerId : []));
    return countCopies([...reporterIds, ...(stalls?.slowIds ?? [])], domainOf);
  };
  const hasWorseLinks = (left: Witness, right: Witness): boolean =>
    (lostWeightOf(left) - lostWeightOf(right) ||
      slowWeightOf(left) - slowWeightOf(right) ||
      pastWeightOf(left) - pastWeightOf(right)) > 0;
  const verdictOn = (witness: Witness): [NodeId, Sickness | undefined] => {
    const sickness = contactSickness(witness) ?? linkSickness(witness);
    const peerId = sickness?.peerIds?.length === 1 && !witness.isDemoted ? sickness.peerIds[0] : undefined;
    const peer = witnesses.find(({ brokerId }) => brokerId === peerId);
    if (peer === undefined || !hasWorseLinks(peer, witness)) return [witness.brokerId, sickness];
    const evidence = `pings of broker ${witness.brokerId} to it went unanswered for ${secondsText(limitMs)}, and its other links have lately been slow too`;
    return [peer.brokerId, { part: 'link', evidence, peerIds: [witness.brokerId] }];
  };
  // Of two ends with the same weight, the demoted or overloaded one has the blame. Otherwise the choice should settle most links.
  const byBlame = (left: Witness, right: Witness): number =>
    weightOf(left) - weightOf(right) ||
    Number(left.isDemoted) - Number(right.isDemoted) ||
    Number(isOverloaded(left)) - Number(isOverloaded(right)) ||
    lostPeers(left).length - lostPeers(right).length ||
    accusers(left).length - accusers(right).length;

  for (const witness of witnesses) {
    const { brokerId, stalls, unansweredMs = 0 } = witness;
    if (stalls === undefined) continue;
    const excusedMs = excusedMsOf(witness);
    // A healthy broker has shorter waits for metadata, until it has replaced the stream of a sick controller.
    const isTroubled = stalls.diskMs > floorMs || Math.max(stalls.metadataMs - excusedMs, unansweredMs) >= nearLimitMs;
    if (isTroubled || stalls.metadataMs >= nearLimitMs) unwell.add(brokerId);
    if (isTroubled)
      blame(
        brokerId,
        contactSickness(witness) ??
          diskSickness(stalls) ??
          metadataSickness(stalls, unansweredMs, { limitMs, excusedMs }),
      );
  }
  let open = witnesses.filter((witness) => weightOf(witness) > 0);
  while (countCopies(troubled, domainOf) <= domainsMax) {
    if (open.length === 0) return { sick, unwell };
    const worst = open.reduce((found, witness) => (byBlame(witness, found) > 0 ? witness : found));
    const [blamedId, sickness] = verdictOn(worst);
    unwell.add(blamedId);
    blame(blamedId, sickness);
    open = open.filter((witness) => witness.brokerId !== blamedId && weightOf(witness) > 0);
  }
  for (const { brokerId } of open) unwell.add(brokerId);
  return { sick: new Map(), unwell };
}

function isLate({ stalls }: Witness): boolean {
  return stalls === undefined;
}

function countDomains(witnesses: readonly Witness[], domainOf: DomainOf): number {
  return new Set(witnesses.map(({ brokerId }) => domainOf(brokerId))).size;
}

function linksOf(witnesses: readonly Witness[], floorMs: number): Links {
  const links = new Map(witnesses.map(({ brokerId }) => [brokerId, new Map<NodeId, number>()]));
  for (const { brokerId, stalls } of witnesses) {
    for (const { brokerId: peer, stalledMs } of stalls?.peers ?? []) {
      if (peer === brokerId || stalledMs <= floorMs || !links.has(peer)) continue;
      const longestMs = Math.max(stalledMs, links.get(peer)?.get(brokerId) ?? 0);
      links.get(peer)?.set(brokerId, longestMs);
      links.get(brokerId)?.set(peer, longestMs);
    }
  }
  return links;
}

function metadataSickness(
  stalls: Stalls,
  unansweredMs: number,
  { limitMs, excusedMs }: Readonly<Record<'limitMs' | 'excusedMs', number>>,
): Sickness | undefined {
  const { metadataMs } = stalls;
  if (unansweredMs < limitMs && (metadataMs - excusedMs < limitMs || stalls.isMetadataStallOver)) return undefined;
  const waitedMs = Math.max(metadataMs, unansweredMs);
  return { part: 'metadata', evidence: `it waited ${secondsText(waitedMs)} for changes of the metadata` };
}

/** Says in the evidence against a contact or a link if not only pings have counted. */
function namingBreaks(sick: Weighing['sick'], witnesses: readonly Witness[]): Weighing['sick'] {
  const endIds = witnesses.flatMap(({ brokerId, stalls }) =>
    (stalls?.peers ?? []).flatMap((peer) => (peer.breaksMs > 0 ? [brokerId, peer.brokerId] : [])),
  );
  const named = (brokerId: NodeId, sickness: Sickness): Sickness =>
    endIds.includes(brokerId) && (sickness.part === 'contact' || sickness.part === 'link')
      ? { ...sickness, evidence: `${sickness.evidence}; broken replication streams have counted as waits too` }
      : sickness;
  return new Map([...sick].map(([brokerId, sickness]) => [brokerId, named(brokerId, sickness)]));
}

function contactEvidence(accusers: readonly NodeId[], stalledMs: number, wasLate: boolean): string {
  const heartbeats = wasLate ? 'its heartbeats were late too' : 'its heartbeats arrived';
  return `pings between it and ${peersText(accusers)} went unanswered for ${secondsText(stalledMs)}; ${heartbeats}`;
}

function linkEvidence(peerIds: readonly NodeId[], stalledMs: number): string {
  return `its pings to ${peersText(peerIds)} went unanswered for ${secondsText(stalledMs)}`;
}

function peersText(brokerIds: readonly NodeId[]): string {
  const named = brokerIds.toSorted((left, right) => left - right).slice(0, NAMED_WITNESSES_MAX);
  return brokersText(named) + (brokerIds.length > named.length ? ` and ${brokerIds.length - named.length} more` : '');
}
