/**
 * Elects the first leaders after a recovery. One object exists for each period in which this node is the active controller.
 * It asks only unfenced brokers: they have applied metadata in which these partitions have no leader, so their logs rest.
 */
import {
  counted,
  getOrCreate,
  type NodeId,
  type Ports,
  present,
  RequestError,
  RpcError,
  type Timer,
  topicPartitionKey,
} from '@moldau/base';
import {
  AffectedTopics,
  allUnelected,
  type BrokerState,
  brokersText,
  type ClusterImage,
  changePartition,
  electedRecords,
  firstPartitions,
  inSyncMinimum,
  isActive,
  type PartitionState,
  partitionContext,
  problemOf,
  provenRecord,
  recoveryIdOf,
  type Unelected,
} from '@moldau/metadata';
import {
  type ClusterProblem,
  type DescribeLogsResponse,
  type MetadataRecord,
  type PartitionChangeRecord,
  RecoveryService,
  type UnelectedPartition,
} from '@moldau/proto';
import { electable, partitionChanges } from '../managers/decision.ts';
import { type BrokerLog, judgeLogs, type LogVerdict } from './judge-logs.ts';

const ROUND_MS = 500;
/** A round visits each waiting partition, so many of them lengthen the pause. */
const PAUSE_MS_PER_PARTITION = 0.1;
const ASK_TIMEOUT_MS = 5_000;
/** For this long, an election waits for all replicas. The last one may have records that were sent with acks=1. */
const ALL_REPLICAS_WAIT_MS = 5_000;
const PROBLEMS_MAX = 20;

interface ElectingCluster {
  image(): ClusterImage;
  write(records: readonly MetadataRecord[], cause: string): void;
}

export class LogElections {
  readonly #ports: Ports;
  readonly #cluster: ElectingCluster;
  readonly #startMs: number;
  /** Those of the last round, by partition. */
  #verdicts = new Map<string, LogVerdict>();
  /** The brokers that were away for all or part of the last round. */
  #awayIds: readonly NodeId[] = [];
  #timer: Timer | undefined;
  #hasEnded = false;

  constructor(ports: Ports, cluster: ElectingCluster) {
    this.#ports = ports;
    this.#cluster = cluster;
    this.#startMs = ports.clock.nowMs();
    this.#schedule();
  }

  /** Returns the replica with the best log of those that have answered; none while one that has returned is still to be asked. */
  bestOf(state: PartitionState): NodeId | undefined {
    const isElectable = electable(this.#cluster.image());
    if (state.replicas.some(({ brokerId }) => this.#awayIds.includes(brokerId) && isElectable(brokerId)))
      return undefined;
    return this.#verdicts.get(keyOf(state))?.best.find(isElectable);
  }

  list(): UnelectedPartition[] {
    const image = this.#cluster.image();
    return allUnelected(image).map(({ state }) => {
      const verdict = this.#verdicts.get(keyOf(state));
      const silentIds = verdict?.silentIds ?? state.replicas.map(({ brokerId }) => brokerId);
      return { topic: topicOf(image, state), partition: state.partition, reason: verdict?.doubt ?? '', silentIds };
    });
  }

  get problems(): ClusterProblem[] {
    const byReason = Map.groupBy(this.list(), ({ reason }) => reason);
    byReason.delete('');
    return [...byReason].slice(0, PROBLEMS_MAX).map(([cause, partitions]) => {
      const topics = new AffectedTopics();
      for (const { topic, partition } of partitions) topics.add(topic, partition);
      const summary = `${counted(partitions.length, 'partition')} without a leader since the quorum was recovered`;
      return problemOf('recovery-waiting', { summary, cause, ...firstPartitions(topics.sorted()) });
    });
  }

  end(): void {
    this.#hasEnded = true;
    this.#timer?.cancel();
  }

  #schedule(): void {
    const image = this.#cluster.image();
    if (allUnelected(image).length + electedRecords(image).length === 0) return;
    const pauseMs = ROUND_MS + this.#verdicts.size * PAUSE_MS_PER_PARTITION;
    this.#timer = this.#ports.timers.after(pauseMs, () => void this.#round().catch(this.#ports.stopProcess));
  }

  async #round(): Promise<void> {
    const asked = [...this.#cluster.image().brokers.values()].filter(isActive);
    const answers = new Map(
      await Promise.all(asked.map(async (each) => [each.brokerId, await this.#ask(each)] as const)),
    );
    if (this.#hasEnded) return;
    const image = this.#cluster.image();
    const logs = new Map<string, BrokerLog[]>();
    const silent: NodeId[] = [];
    for (const [brokerId, broker] of image.brokers) {
      const answer = answers.get(brokerId);
      if (answer?.brokerEpoch !== broker.brokerEpoch || !isActive(broker)) silent.push(brokerId);
      else for (const log of answer.logs) getOrCreate(logs, keyOf(log), () => []).push({ ...log, brokerId });
    }
    const unreached = asked.map(({ brokerId }) => brokerId).filter((id) => answers.get(id) === undefined);
    const waitsForAll = this.#ports.clock.nowMs() < this.#startMs + ALL_REPLICAS_WAIT_MS;
    const changes: PartitionChangeRecord[] = [];
    this.#verdicts = new Map();
    this.#awayIds = silent.filter((id) => !unreached.includes(id));
    for (const each of allUnelected(image)) {
      const minimum = inSyncMinimum(image, topicOf(image, each.state));
      const verdict = judgeLogs(each, logs.get(keyOf(each.state)) ?? [], silent, minimum);
      const isDue = verdict.doubt === undefined && !(waitsForAll && verdict.silentIds.length > 0);
      const change = isDue ? election(image, each, verdict) : undefined;
      if (change?.leader === undefined) this.#verdicts.set(keyOf(each.state), withUnreached(verdict, unreached));
      else changes.push(change);
    }
    const records = [...electedRecords(image), ...partitionChanges(changes), ...changes.map(provenRecord)];
    if (records.length > 0) this.#cluster.write(records, 'the quorum was recovered, and the logs were compared');
    this.#schedule();
  }

  async #ask({ brokerId, grpcAddress }: BrokerState): Promise<DescribeLogsResponse | undefined> {
    const recoveryId = recoveryIdOf(this.#cluster.image());
    const channel = this.#ports.rpc.connect(grpcAddress, { purpose: 'recovery', clientId: 'controller' });
    try {
      return await channel.call(RecoveryService.describeLogs, { recoveryId }, { timeoutMs: ASK_TIMEOUT_MS });
    } catch (err) {
      if (!(err instanceof RpcError || err instanceof RequestError)) throw err;
      this.#ports.logger.warn('broker does not describe its logs', { brokerId, err });
      return undefined;
    } finally {
      channel.close();
    }
  }
}

/** An active broker that has not answered may have the best log, so not even an unclean election passes it over. */
function withUnreached(verdict: LogVerdict, unreached: readonly NodeId[]): LogVerdict {
  const ids = verdict.silentIds.filter((id) => unreached.includes(id));
  if (ids.length === 0 || verdict.doubt === undefined) return verdict;
  const doubt = `the active controller cannot get the logs of ${brokersText(ids)}, despite heartbeats: let the controllers reach the brokers' gRPC addresses`;
  return { ...verdict, best: [], doubt };
}

/** The best logs have every acknowledged record, as the members of an ELR do. */
function election(image: ClusterImage, { state }: Unelected, { best }: LogVerdict): PartitionChangeRecord | undefined {
  const context = partitionContext(image, topicOf(image, state), electable(image));
  const elr = state.isRecoveringFromBucket ? best.slice(0, 1) : best;
  return changePartition({ ...state, elr }, { election: 'at-once' }, context);
}

function keyOf({ topicId, partition }: Pick<PartitionState, 'topicId' | 'partition'>): string {
  return topicPartitionKey(topicId, partition);
}

function topicOf(image: ClusterImage, { topicId }: PartitionState): string {
  return present(image.topics.get(topicId), 'the topic of a partition').name;
}
