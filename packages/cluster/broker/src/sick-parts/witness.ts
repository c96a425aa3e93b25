import type { MetadataOffset, NodeId, Ports, RpcHandler } from '@moldau/base';
import { type ClusterImage, longWaitMs, REPORTED_STALL_MS, reportedReading, StallMeter } from '@moldau/metadata';
import type { HeartbeatResponse, PeerStall, Stalls } from '@moldau/proto';
import type { DiskWatch, OnlineDirectory } from './disk-watch.ts';
import { PeerPings, type PingTests } from './peer-pings.ts';

/** Keeps a heartbeat within one small packet, which arrives also where large ones are lost. */
const PEERS_MAX = 32;
const PATH_LENGTH_MAX = 300;
/** A heartbeat is sent at once when a stall has changed by this share of the limit. */
const STEP_SHARE = 1 / 8;
/** A follower that was awaited stays in the report for this long, so that one heartbeat may be lost. */
const AWAITED_MS = 1_000;
/** After this many limits, the controller has demoted a broker even among busy ones, if it can. */
const STUCK_FACTOR = 2.25;

/** What the active controller asks of this broker. */
type Tests = Pick<HeartbeatResponse, 'stallLimitMs' | 'suspectIds' | 'testsDisks'>;

interface WitnessContext {
  readonly nodeId: NodeId;
  readonly disks: DiskWatch;
  readonly onlineDirectories: () => readonly OnlineDirectory[];
  readonly metadata: { readonly image: ClusterImage; readonly lag: number };
  readonly isRenewalLate: () => boolean;
  readonly lacksController: () => boolean;
  readonly patienceMs: () => number;
  /** Sends a heartbeat at once. */
  readonly changed: () => void;
}

/** Collects what has kept this broker waiting, for its heartbeats. The active controller draws the conclusions. */
export class Witness {
  readonly #context: WitnessContext;
  readonly #pings: PeerPings;
  readonly #metadata = new StallMeter();
  /** For each awaited follower, how long it stays in the report. */
  readonly #awaited = new Map<NodeId, number>();
  #appliedOffset: MetadataOffset = 0;
  #tests: Tests = { stallLimitMs: 0, suspectIds: [], testsDisks: false };
  #stalls: Stalls | undefined;
  /** The last report that was worth a heartbeat of its own. */
  #announced = '';
  #isClosed = false;

  constructor(ports: Pick<Ports, 'rpc' | 'stopProcess'>, context: WitnessContext) {
    this.#context = context;
    this.#pings = new PeerPings(ports, context.nodeId);
  }

  /** Undefined if nothing has lately kept this broker waiting. */
  get stalls(): Stalls | undefined {
    return this.#stalls;
  }

  /** How long a leader may wait for a follower before it is {@link awaited}. */
  get awaitedAfterMs(): number {
    const { stallLimitMs } = this.#tests;
    return stallLimitMs === 0 ? Number.POSITIVE_INFINITY : longWaitMs(stallLimitMs);
  }

  /** Returns the recent stall of a data directory if it has reached the limit. */
  diskStallMs(path: string): number | undefined {
    const stalledMs = this.#context.disks.stalledMs(path);
    return stalledMs >= (this.#tests.stallLimitMs || REPORTED_STALL_MS) ? stalledMs : undefined;
  }

  /** Whether the disk of this folder has stalled for so long that a demotion would have come by now. */
  isDiskStuck(folder: string): boolean {
    const stuckMs = STUCK_FACTOR * this.#tests.stallLimitMs;
    // The first comparison spares a healthy broker the search for the directory.
    return (this.#stalls?.diskMs ?? 0) > stuckMs && this.#context.disks.stalledMs(folder) > stuckMs;
  }

  /** Whether a long wait for this peer goes on, or has only just ended. */
  isStalling(brokerId: NodeId): boolean {
    const peer = this.#stalls?.peers.find((each) => each.brokerId === brokerId);
    return peer !== undefined && !peer.isOver && peer.stalledMs >= this.awaitedAfterMs;
  }

  unreachableIds(): NodeId[] {
    return this.#pings.unreachableIds(this.#pingTests());
  }

  /** Returns the peers that may be running, but answer no pings. */
  silentIds(): NodeId[] {
    return this.#pings.silentIds(this.#pingTests());
  }

  hasPeerWithController(): boolean {
    return this.#pings.hasPeerWithController(this.#pingTests());
  }

  handler(): RpcHandler {
    return this.#pings.handler(this.#context.lacksController);
  }

  /** Follows a response to a heartbeat. */
  told(tests: Tests): void {
    if (this.#isClosed) return;
    this.#tests = tests;
  }

  /** A follower keeps acknowledgements of this leader waiting. */
  awaited(brokerId: NodeId): void {
    if (this.#tests.stallLimitMs > 0) this.#awaited.set(brokerId, AWAITED_MS);
  }

  /** The replication stream of a follower has broken. */
  streamBroke(brokerId: NodeId): void {
    if (this.#tests.stallLimitMs > 0) this.#pings.streamBroke(brokerId);
  }

  /** @param elapsedMs the planned time since the last tick */
  tick(elapsedMs: number): void {
    if (this.#isClosed) return;
    for (const [brokerId, leftMs] of this.#awaited) {
      if (leftMs > 0) this.#awaited.set(brokerId, leftMs - elapsedMs);
      else this.#awaited.delete(brokerId);
    }
    const { stallLimitMs } = this.#tests;
    const peers = this.#pings.tick(this.#context.metadata.image.brokers, this.#pingTests(), elapsedMs);
    // Without demotions, a disk that stalls is still reported as a problem.
    if (stallLimitMs === 0) this.#context.disks.tick([], { elapsedMs, limitMs: REPORTED_STALL_MS, tests: 'none' });
    this.#stalls = stallLimitMs === 0 ? undefined : this.#measure(peers, { elapsedMs, limitMs: stallLimitMs });
    const coarse = this.#stalls === undefined ? '' : coarseText(this.#stalls, stallLimitMs * STEP_SHARE);
    if (coarse === this.#announced) return;
    this.#announced = coarse;
    this.#context.changed();
  }

  close(): void {
    this.#isClosed = true;
    this.#pings.close();
  }

  #pingTests(): PingTests {
    const { stallLimitMs, suspectIds } = this.#tests;
    const { isRenewalLate, patienceMs } = this.#context;
    return { stallLimitMs, suspectIds, isRenewalLate: isRenewalLate(), patienceMs: patienceMs() };
  }

  #measure(
    peers: readonly PeerStall[],
    tick: { readonly elapsedMs: number; readonly limitMs: number },
  ): Stalls | undefined {
    const { disks, metadata, onlineDirectories } = this.#context;
    const { offset } = metadata.image;
    if (offset > this.#appliedOffset) this.#metadata.progressed();
    this.#appliedOffset = offset;
    this.#metadata.tick(metadata.lag > 0, tick);
    const worst = disks.tick(onlineDirectories(), { ...tick, tests: this.#tests.testsDisks ? 'all' : 'stalled' });
    const [disk, changes] = [reportedReading(worst, tick.limitMs), reportedReading(this.#metadata, tick.limitMs)];
    const ownMs = disk.stalledMs + disk.burdenMs + changes.stalledMs + changes.burdenMs;
    if (ownMs + peers.length + this.#awaited.size === 0) return undefined;
    return {
      diskMs: disk.stalledMs,
      diskPath: worst.path.slice(-PATH_LENGTH_MAX),
      diskBurdenMs: disk.burdenMs,
      isDiskStallOver: disk.isOver,
      metadataMs: changes.stalledMs,
      metadataBurdenMs: changes.burdenMs,
      isMetadataStallOver: changes.isOver,
      peers: peers.slice(0, PEERS_MAX),
      awaitedIds: [...this.#awaited.keys()].slice(0, PEERS_MAX),
    };
  }
}

/** Returns a text that changes only when a stall has changed by a step. */
function coarseText({ diskMs, metadataMs, peers, awaitedIds }: Stalls, stepMs: number): string {
  const longestMs = [diskMs, metadataMs, ...peers.map(({ stalledMs }) => stalledMs).filter((ms) => ms > 0)];
  return `${longestMs.map((ms) => Math.floor(ms / stepMs)).join()} ${awaitedIds.join()}`;
}
