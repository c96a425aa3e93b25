/**
 * The stops that the active controller has allowed. One object exists for each period in which this node is the active
 * controller.
 *
 *     free ──yes──> reserved ──a later run of the node has begun, or the time is over──> free
 *
 * A later run needs no reservation: it counts only once it is in sync. Reservations are copied to the metadata, so the
 * next active controller continues them. It gives each the full time again, because monotonic clocks cannot be compared.
 *
 * A yes for a shard reserves the stop of each shard of its unit.
 */
import { type NodeId, type Ports, RequestError, type Timer } from '@moldau/base';
import { type ClusterImage, shardsOfUnit } from '@moldau/metadata';
import type { MayStopRequest, MayStopResponse, MetadataRecord, StopReservationRecord } from '@moldau/proto';
import type { Decision } from '../managers/decision.ts';
import type { VoterState } from '../quorum-node.ts';
import { judgeStop, type StopVerdict } from './judge-stop.ts';

/** Marks a role that the node of a reservation does not have. */
const NO_RUN = -1;

/** The parts of the controller that the reservations need. */
interface ReservingCluster {
  projected(): ClusterImage;
  /** Writes a batch that no request waits for. */
  write(records: readonly MetadataRecord[]): void;
}

/** The controllers as the leader finds them. */
interface QuorumMembers {
  readonly voters: readonly VoterState[];
  readonly observers: readonly NodeId[];
  readonly returningIds: readonly NodeId[];
}

export class StopReservations {
  readonly #ports: Pick<Ports, 'clock' | 'timers' | 'logger'>;
  readonly #durationMs: number;
  readonly #cluster: ReservingCluster;
  readonly #held = new Map<NodeId, { readonly reservation: StopReservationRecord; readonly timer: Timer }>();
  /** The reasons of each node's last no. A waiting node asks twice a second, and only a change is logged. */
  readonly #refusals = new Map<NodeId, string>();

  constructor(ports: Pick<Ports, 'clock' | 'timers' | 'logger'>, durationMs: number, cluster: ReservingCluster) {
    this.#ports = ports;
    this.#durationMs = durationMs;
    this.#cluster = cluster;
    for (const reservation of cluster.projected().stopReservations.values()) this.#hold(reservation);
  }

  /** Answers and reserves in one step, so the next question sees this one. @throws RequestError for an unknown node */
  decide(
    { nodeId, validateOnly }: MayStopRequest,
    { voters, observers, returningIds }: QuorumMembers,
  ): Decision<MayStopResponse> {
    const image = this.#cluster.projected();
    if (!image.brokers.has(nodeId) && !observers.includes(nodeId) && !voters.some((each) => each.nodeId === nodeId)) {
      throw new RequestError(
        'BROKER_ID_NOT_REGISTERED',
        `Node ${nodeId} is neither a broker nor a controller of this cluster. Check its id.`,
      );
    }
    for (const { reservation } of this.#held.values()) {
      if (hasRestarted(reservation, image, voters)) this.#release(reservation.nodeId);
    }
    const { reasons, warnings } = judgeStop({ nodeId, image, voters, returningIds, reserved: this.#reserved(image) });
    const allowed = reasons.length === 0;
    const reserves = allowed && !validateOnly;
    if (!validateOnly) this.#log(nodeId, { reasons, warnings }, voters);
    for (const id of reserves ? shardsOfUnit([...image.brokers.values()], nodeId) : [])
      this.#hold(reservationOf(id, image, voters, Math.floor(this.#ports.clock.wallMs())));
    const response = {
      allowed,
      reasons,
      warnings,
      reservedMs: reserves ? this.#durationMs : 0,
    };
    return { records: this.#unwritten(), respond: () => response };
  }

  end(): void {
    for (const nodeId of this.#held.keys()) this.#release(nodeId);
  }

  /**
   * Returns the nodes that count as stopped. While a shard still runs with its reservation, the stop of its unit is yet
   * to come, also for a shard that has restarted meanwhile.
   */
  #reserved(image: ClusterImage): ReadonlySet<NodeId> {
    const brokers = [...image.brokers.values()];
    const runs = (nodeId: NodeId): boolean => image.brokers.get(nodeId)?.fenced === false;
    return new Set([...this.#held.keys()].flatMap((nodeId) => (runs(nodeId) ? shardsOfUnit(brokers, nodeId) : nodeId)));
  }

  #log(nodeId: NodeId, { reasons, warnings }: StopVerdict, voters: readonly VoterState[]): void {
    const { logger } = this.#ports;
    const votersInSync = voters.filter(({ isCaughtUp }) => isCaughtUp).map((voter) => voter.nodeId);
    const facts = { nodeId, votersInSync, reserved: [...this.#held.keys()] };
    if (reasons.length === 0) logger.info('stop reserved', { ...facts, warnings, durationMs: this.#durationMs });
    else if (this.#refusals.get(nodeId) !== reasons.join()) logger.info('stop refused', { ...facts, reasons });
    this.#refusals.set(nodeId, reasons.join());
  }

  #hold(reservation: StopReservationRecord): void {
    const { nodeId } = reservation;
    this.#release(nodeId);
    const timer = this.#ports.timers.after(this.#durationMs, () => {
      this.#release(nodeId);
      const records = this.#unwritten();
      if (records.length > 0) this.#cluster.write(records);
    });
    this.#held.set(nodeId, { reservation, timer });
  }

  #release(nodeId: NodeId): void {
    this.#held.get(nodeId)?.timer.cancel();
    this.#held.delete(nodeId);
  }

  /** Returns the records that bring the metadata up to date, also after a batch was rejected. */
  #unwritten(): MetadataRecord[] {
    const { stopReservations: stored } = this.#cluster.projected();
    const records: MetadataRecord[] = [];
    for (const nodeId of stored.keys()) {
      if (!this.#held.has(nodeId)) records.push({ record: { kind: 'removeStopReservation', value: { nodeId } } });
    }
    for (const { reservation: value } of this.#held.values()) {
      const old = stored.get(value.nodeId);
      const isStored = old?.brokerEpoch === value.brokerEpoch && old.controllerStartedMs === value.controllerStartedMs;
      if (!isStored) records.push({ record: { kind: 'stopReservation', value } });
    }
    return records;
  }
}

function reservationOf(
  nodeId: NodeId,
  image: ClusterImage,
  voters: readonly VoterState[],
  wallMs: number,
): StopReservationRecord {
  const voter = voters.find((each) => each.nodeId === nodeId);
  return {
    nodeId,
    brokerEpoch: image.brokers.get(nodeId)?.brokerEpoch ?? NO_RUN,
    // A silent voter may only be cut off. Its present run, if it has one, began before now.
    controllerStartedMs: voter === undefined ? NO_RUN : (voter.startedMs ?? wallMs),
  };
}

/** Whether each role that the node still has is in a later run. */
function hasRestarted(
  { nodeId, brokerEpoch, controllerStartedMs }: StopReservationRecord,
  image: ClusterImage,
  voters: readonly VoterState[],
): boolean {
  const broker = image.brokers.get(nodeId);
  const voter = voters.find((each) => each.nodeId === nodeId);
  const isBrokerBack = broker === undefined || broker.brokerEpoch > brokerEpoch;
  if (voter === undefined) return isBrokerBack;
  // A version that does not tell its start has replaced one that did.
  const isRolledBack = voter.startedMs === 0 && controllerStartedMs > 0;
  return isBrokerBack && (isRolledBack || (voter.startedMs ?? NO_RUN) > controllerStartedMs);
}
