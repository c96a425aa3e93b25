/**
 * An active controller whose metadata is below level 18. It changes nothing until the old cluster has stopped, so the
 * old version can return. Then it commits one batch. A crash before that commit leaves the old metadata, and the next
 * active controller begins again.
 *
 *     waiting ──all voters are new, and no broker is heard──> committing ──committed──> ended
 */
import { NO_ERROR, type NodeId, type Ports, RequestError, type RpcStream, sleep } from '@moldau/base';
import {
  conversionAdvice,
  METADATA_VERSION,
  METADATA_VERSION_MIN,
  secondsText,
  supportsFeature,
} from '@moldau/metadata';
import { type HeartbeatRequest, HeartbeatResponse } from '@moldau/proto';
import { rejection, type WatchedCluster } from '../brokers/broker-watch.ts';
import type { ControllerTimes } from '../config.ts';
import type { MetadataWriter } from '../metadata-writer.ts';
import type { VoterFeatures } from '../quorum-node.ts';
import { conversionBatch } from './converted-records.ts';

const CHECK_MS = 250;
/** The silence after which a broker counts as stopped. It is longer than for a fencing, because nothing undoes the batch. */
const SILENT_SESSIONS = 2;

type ConvertedCluster = Pick<
  WatchedCluster,
  'leaderId' | 'term' | 'committed' | 'isOverdue' | 'stallMsMax' | 'patienceMs'
> & { readonly writer: MetadataWriter };

export class Conversion {
  readonly #ports: Ports;
  readonly #times: ControllerTimes;
  readonly #cluster: ConvertedCluster;
  readonly #level: number;
  readonly #startMs: number;
  /** When each broker of the old version last sent a heartbeat. */
  readonly #heardMs = new Map<NodeId, number>();
  /** The brokers that have restarted with this version. They send no heartbeats until the conversion is done. */
  readonly #waitingIds = new Set<NodeId>();
  #obstacle = 'It is asking the other controllers for their version.';
  #isEnded = false;

  constructor(ports: Ports, times: ControllerTimes, cluster: ConvertedCluster) {
    this.#ports = ports;
    this.#times = times;
    this.#cluster = cluster;
    this.#level = cluster.committed.features.get(METADATA_VERSION) ?? 0;
    this.#startMs = ports.clock.nowMs();
  }

  /** Resolves when the batch is committed, or after {@link end}. */
  async run(): Promise<void> {
    const { logger, timers } = this.#ports;
    while (!this.#isEnded) {
      const voters = await this.#cluster.writer.quorum.voterFeatures();
      if (this.#isEnded) return;
      const obstacle = this.#obstacleOf(voters) ?? (await this.#commit());
      if (obstacle === undefined) {
        logger.info('metadata converted', { from: this.#level, level: METADATA_VERSION_MIN });
        return;
      }
      const isNew = obstacle !== this.#obstacle;
      this.#obstacle = obstacle;
      if (isNew) logger.warn('the conversion of the metadata waits', { reason: this.refusal().message });
      await sleep(timers, CHECK_MS);
    }
  }

  end(): void {
    this.#isEnded = true;
  }

  /** A broker of this version holds the directories of this id, so its silence need not be awaited. */
  brokerWaits(brokerId: NodeId): void {
    if (this.#cluster.committed.brokers.has(brokerId)) this.#waitingIds.add(brokerId);
  }

  /** The response to every request. */
  refusal(): RequestError {
    const message = `The active controller changes nothing until it has converted the metadata. ${this.#obstacle} ${conversionAdvice(this.#level)}`;
    return new RequestError('UNSUPPORTED_VERSION', message);
  }

  /** Renews the lease of an old broker, so that it serves its partitions while the operator reads the refusal. */
  heartbeat(stream: RpcStream<HeartbeatResponse>, request: HeartbeatRequest): void {
    const cluster = this.#cluster;
    const { brokerId, sequence } = request;
    const broker = cluster.committed.brokers.get(brokerId);
    if (broker !== undefined) this.#heardMs.set(brokerId, this.#ports.clock.nowMs());
    const isRenewed = broker?.brokerEpoch === request.brokerEpoch && cluster.writer.inFlightCount === 0;
    if (!isRenewed || cluster.isOverdue) {
      stream.send(rejection('NOT_CONTROLLER', sequence, cluster));
      return;
    }
    stream.send(
      HeartbeatResponse.create({
        sequence,
        sessionTimeoutMs: this.#times.sessionTimeoutMs,
        fenced: broker.fenced,
        mayShutDown: request.wantsShutdown,
        errorCode: NO_ERROR,
        controllerId: cluster.leaderId,
        controllerEpoch: cluster.term,
        committedOffset: cluster.committed.offset,
      }),
    );
  }

  #obstacleOf(voters: readonly VoterFeatures[]): string | undefined {
    const silent = voters.filter(({ features }) => features === undefined).map(({ nodeId }) => nodeId);
    if (silent.length > 0)
      return `It waits for ${named('controller', silent)} to answer. If one is lost, remove its voter with the old version.`;
    const old = voters
      .filter(({ features = [] }) => supportsFeature(features, METADATA_VERSION, this.#level))
      .map(({ nodeId }) => nodeId);
    if (old.length > 0) return `It waits for ${named('controller', old)} to run this version.`;
    const { stallMsMax, patienceMs } = this.#cluster;
    const silenceMs = SILENT_SESSIONS * this.#times.sessionTimeoutMs + stallMsMax + patienceMs;
    const nowMs = this.#ports.clock.nowMs();
    const running = [...this.#cluster.committed.brokers.keys()].filter((brokerId) => {
      const heardMs = this.#heardMs.get(brokerId) ?? (this.#waitingIds.has(brokerId) ? undefined : this.#startMs);
      return heardMs !== undefined && nowMs - heardMs < silenceMs;
    });
    if (running.length === 0) return undefined;
    return `It waits until the old version has not run on ${named('broker', running)} for ${secondsText(SILENT_SESSIONS * this.#times.sessionTimeoutMs)}.`;
  }

  /** Returns why the batch was not committed, if so. */
  async #commit(): Promise<string | undefined> {
    const { writer } = this.#cluster;
    try {
      await writer.write(conversionBatch(writer.projected), { text: 'the metadata was converted' }).settled;
      return undefined;
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return error.message;
    }
  }
}

function named(role: string, nodeIds: readonly NodeId[]): string {
  return `${role}${nodeIds.length === 1 ? '' : 's'} ${nodeIds.toSorted((left, right) => left - right).join(', ')}`;
}
