import { exponentialBackoffMs, type NodeId, type Ports, RequestError } from '@moldau/base';
import { type ClusterImage, drainedZones, isSameCluster, partitionsToBetterZones, zonesIn } from '@moldau/metadata';
import type { ClusterProblem, PartitionChangeRecord } from '@moldau/proto';
import type { BalancedCluster } from '../balance/balancer.ts';
import { electable, partitionChanges } from '../managers/decision.ts';
import { BALANCED_PER_BATCH_MAX } from '../managers/replication.ts';
import type { QuorumNode } from '../quorum-node.ts';
import type { RepairPart, RepairTurn } from './repair-loop.ts';

/** Time between two handovers. It doubles: the role comes back if the brokers reach this node better, and then stays. */
const REST = { msMin: 10_000, msMax: 3_600_000 } as const;

type DrainPorts = Pick<Ports, 'clock' | 'logger' | 'stopProcess'>;

interface DrainingNode extends Pick<BalancedCluster, 'unsteadyIds' | 'write'> {
  /** Empty if unknown. */
  readonly zone: string;
  readonly quorum: () => Pick<QuorumNode, 'voterStates' | 'transferLeadership'>;
}

/**
 * Keeps drained zones free of leaders, and then of the active controller. An operator waits for that, so it has a turn
 * each second, also while the repair is off or paused. One object serves all terms of a node.
 */
export class ZoneDrain implements RepairPart {
  readonly #ports: DrainPorts;
  readonly #node: DrainingNode;
  /** Offset of the last image in which no leader could leave. */
  #doneImage: ClusterImage | undefined;
  /** Empty unless this node is active. */
  #drained: readonly string[] = [];
  #isHandingOver = false;
  #rest: { readonly count: number; readonly untilMs: number } | undefined;

  constructor(ports: DrainPorts, node: DrainingNode) {
    this.#ports = ports;
    this.#node = node;
  }

  /** Reports nothing, because `zone-findings.ts` judges what is committed. */
  turn({ image }: RepairTurn): readonly ClusterProblem[] {
    this.#drained = drainedZones(image);
    if (this.#drained.length > 0 && !isSameCluster(this.#doneImage, image)) this.#moveLeaders(image);
    const isResting = this.#rest !== undefined && this.#ports.clock.nowMs() < this.#rest.untilMs;
    if (!this.#drained.includes(this.#node.zone)) this.#rest = undefined;
    else if (isSameCluster(this.#doneImage, image) && !isResting && !this.#isHandingOver)
      this.#handOver().catch((error: unknown) => this.#ports.stopProcess(error));
    return [];
  }

  end(): void {
    this.#drained = [];
    this.#doneImage = undefined;
  }

  #moveLeaders(image: ClusterImage): void {
    const zoneOf = zonesIn(image);
    const gives = (id: NodeId): boolean => this.#drained.includes(zoneOf(id));
    const movesWithout = (avoided: readonly NodeId[]): PartitionChangeRecord[] =>
      partitionsToBetterZones(image, electable(image), { changesMax: BALANCED_PER_BATCH_MAX, avoided, gives });
    const unsteadyIds = this.#node.unsteadyIds();
    const changes = movesWithout(unsteadyIds);
    if (changes.length > 0) this.#node.write(partitionChanges(changes), "the leader's zone is drained");
    // Heartbeats become steady without a new image.
    else if (unsteadyIds.length === 0 || movesWithout([]).length === 0) this.#doneImage = image;
  }

  async #handOver(): Promise<void> {
    const { clock, logger } = this.#ports;
    const quorum = this.#node.quorum();
    this.#isHandingOver = true;
    try {
      const voters = await quorum.voterStates();
      const outside = voters.filter(({ isCaughtUp, rack = '' }) => isCaughtUp && !this.#drained.includes(rack));
      const voterId = (outside.find(({ rack }) => rack) ?? outside[0])?.nodeId;
      if (voterId === undefined || !this.#drained.includes(this.#node.zone)) return;
      const count = (this.#rest?.count ?? 0) + 1;
      this.#rest = { count, untilMs: clock.nowMs() + exponentialBackoffMs(REST, count) };
      logger.info('the zone of this controller is drained, so it hands over', { voterId });
      await quorum.transferLeadership(voterId);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      logger.warn('the handover failed', { err: error });
    } finally {
      this.#isHandingOver = false;
    }
  }
}
