import { counter, type ErrorCode, gauge, type MetricSample, RecentlyUsed, topicPartitionKey } from '@moldau/base';
import type { LogDirectory, LogMove, PartitionLog } from '@moldau/log';
import { brokerDynamicConfig, hasReplica, partitionOf, topicById, topicByName } from '@moldau/metadata';
import type { ReplicaLogDir, ReplicaLogDirMove } from '@moldau/proto';
import type { ReplicaId, WantedMove } from '../directories/move-ledger.ts';
import type { MoveParts } from './move-parts.ts';

/** Time for which a broker remembers the directory for a replica that it does not have yet. */
const PREFERENCE_MS = 10 * 60_000;
/** Maximum number of failed moves whose reasons a broker remembers. */
const FAILURES_MAX = 10_000;

export interface MoveRejection {
  readonly code: ErrorCode;
  readonly message: string;
}

/**
 * The moves of replicas between the data directories of this broker (KIP-113). They run one at a time, in the order of
 * their requests.
 *
 *     wanted ──> running ──> done | failed
 *        └──────────┴──a request for another directory──> wanted, or done if the replica is there
 */
export class DiskMoves {
  readonly #parts: () => MoveParts;
  readonly #isServing: () => boolean;
  /** Includes the running move. */
  readonly #wanted: Map<string, WantedMove>;
  /** By the time at which they expire. */
  readonly #preferred = new Map<string, { readonly path: string; readonly untilMs: number }>();
  readonly #failures = new RecentlyUsed<string, { readonly path: string; readonly reason: string }>({
    entriesMax: FAILURES_MAX,
  });
  #running: { readonly wanted: WantedMove; readonly move: LogMove } | undefined;
  #working: Promise<void> | undefined;
  #isClosed = false;
  readonly #counts = { done: 0, failed: 0, bytes: 0 };

  /** @param isServing whether the broker is active and not closing */
  constructor(unfinished: readonly WantedMove[], parts: () => MoveParts, isServing: () => boolean) {
    this.#wanted = new Map(unfinished.map((each) => [keyOf(each), each]));
    this.#parts = parts;
    this.#isServing = isServing;
  }

  get isIdle(): boolean {
    return this.#working === undefined;
  }

  /** Returns the rejection of each move, if any. The accepted ones are durable when this resolves. */
  async request(moves: readonly ReplicaLogDirMove[]): Promise<(MoveRejection | undefined)[]> {
    const { ledger, replicas } = this.#parts();
    const accepted: (ReplicaId & { readonly path: string | undefined })[] = [];
    const rejections = moves.map((move) => {
      const judged = this.#judge(move);
      if (judged === undefined || 'code' in judged) return judged;
      const key = keyOf(judged);
      this.#failures.delete(key);
      if (this.#wanted.get(key)?.path === judged.path) return undefined;
      const running = this.#running !== undefined && keyOf(this.#running.wanted) === key ? this.#running : undefined;
      running?.move.cancel('it was cancelled');
      const source = replicas.directoryOf(judged);
      // The cancellation of the running move is a move too, because that one may be past its commit.
      const isDone = running === undefined && typeof source === 'object' && source.path === judged.path;
      if (isDone) this.#wanted.delete(key);
      else this.#wanted.set(key, judged);
      accepted.push(isDone ? { ...judged, path: undefined } : judged);
      return undefined;
    });
    await this.#orStop(ledger.want(accepted));
    this.tick();
    return rejections;
  }

  /** Forgets the move of a replica that was lost with its directory, and the failure of that move. */
  replicaLost(replica: ReplicaId): void {
    const { ledger, ports } = this.#parts();
    this.#failures.delete(keyOf(replica));
    if (!this.#isClosed && this.#wanted.delete(keyOf(replica)))
      ledger.want([{ ...replica, path: undefined }]).catch(ports.stopProcess);
  }

  /** Returns the path that was requested for a replica before it existed. */
  preferredPath(replica: ReplicaId): string | undefined {
    return this.#preferred.get(keyOf(replica))?.path;
  }

  /** Lists the replicas in online directories. Leaves out those of topics that the metadata does not name. */
  describe(): ReplicaLogDir[] {
    const { directories, observer } = this.#parts();
    return directories.online.flatMap((directory) =>
      [...directory.logs()].flatMap((log) => {
        const topic = topicById(observer.image, log.name.topicId)?.name;
        if (topic === undefined) return [];
        const { path } = directory;
        const failure = this.#failures.get(keyOf(log.name));
        const moveFailure = failure === undefined || failure.path === path ? '' : failure.reason;
        const { sizeBytes, name } = log;
        return [{ topic, partition: name.partition, path, sizeBytes, future: this.#futureOf(log, path), moveFailure }];
      }),
    );
  }

  /** Called periodically. Continues the moves that had to wait. */
  tick(): void {
    const { ports } = this.#parts();
    for (const [key, { untilMs }] of this.#preferred) {
      if (untilMs > ports.clock.nowMs()) break;
      this.#preferred.delete(key);
    }
    if (this.#wanted.size === 0) return;
    this.#working ??= this.#work().then(() => {
      this.#working = undefined;
    }, ports.stopProcess);
  }

  *samples(): Iterable<MetricSample> {
    const { done, failed, bytes } = this.#counts;
    const name = 'moldau_broker_disk_moves';
    yield gauge(`${name}_pending`, 'Moves between data directories that run or wait', this.#wanted.size);
    yield counter(`${name}_total`, 'Replicas that have moved to another data directory', done);
    yield counter(`${name}_bytes_total`, 'Size of the replicas that have moved to another data directory', bytes);
    yield counter(`${name}_failed_total`, 'Moves between data directories that have failed', failed);
  }

  /** Ends the running move. The next start begins it again. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#running?.move.cancel('the broker stops');
    await this.#working;
    await this.#parts().ledger.written;
  }

  /** Returns undefined when there is nothing to do. */
  #judge({ topic, partition, path }: ReplicaLogDirMove): WantedMove | MoveRejection | undefined {
    const { config, observer, ports, replicas } = this.#parts();
    const { image } = observer;
    const topicId = topicByName(image, topic)?.topicId ?? '';
    const wanted = { topicId, partition, path };
    const key = keyOf(wanted);
    const source = replicas.directoryOf(wanted);
    if (!this.#isClosed && typeof source === 'object' && source.path === path) {
      this.#failures.delete(key);
      return this.#wanted.has(key) ? wanted : undefined;
    }
    const target = this.#target(path);
    if ('code' in target) return target;
    if (source === 'offline') return { code: 'KAFKA_STORAGE_ERROR', message: 'the replica is offline' };
    if (source === undefined || this.#isClosed) {
      this.#preferred.delete(key);
      if (partitionOf(image, topicId, partition) !== undefined)
        this.#preferred.set(key, { path, untilMs: ports.clock.nowMs() + PREFERENCE_MS });
      return { code: 'REPLICA_NOT_AVAILABLE', message: `broker ${config.nodeId} does not have this replica` };
    }
    return wanted;
  }

  #target(path: string): LogDirectory | MoveRejection {
    const { cordons, directories } = this.#parts();
    const target = directories.online.find((each) => each.path === path);
    if (target !== undefined)
      return cordons.isCordoned(target)
        ? { code: 'INVALID_REPLICA_ASSIGNMENT', message: `${path} is cordoned` }
        : target;
    if (directories.offline.some((each) => each.path === path))
      return { code: 'KAFKA_STORAGE_ERROR', message: `${path} is offline` };
    const paths = directories.online.map((each) => each.path).join(', ');
    return { code: 'LOG_DIR_NOT_FOUND', message: `the target is none of the data directories ${paths}` };
  }

  #futureOf(log: PartitionLog, path: string): ReplicaLogDir['future'] {
    const wanted = this.#wanted.get(keyOf(log.name));
    if (wanted === undefined || wanted.path === path) return undefined;
    const waiting = { copiedBytes: 0, offsetLag: log.endOffset - log.startOffset };
    return { path: wanted.path, ...(this.#running?.wanted === wanted ? this.#running.move.progress : waiting) };
  }

  async #work(): Promise<void> {
    const { config, directories, ledger, observer, replicas } = this.#parts();
    const isAssigned = ({ topicId, partition }: ReplicaId): boolean => {
      const state = partitionOf(observer.image, topicId, partition);
      return state !== undefined && hasReplica(state, config.nodeId);
    };
    for (const [key, wanted] of this.#wanted) {
      if (this.#isClosed || !this.#isServing() || !directories.areRegistered) return;
      const source = replicas.directoryOf(wanted);
      // Its log is being opened.
      if (source === undefined && isAssigned(wanted)) continue;
      const failure = typeof source === 'object' ? await this.#move(wanted, source) : 'the replica is offline';
      if (this.#isClosed || this.#wanted.get(key) !== wanted) continue;
      this.#wanted.delete(key);
      if (failure !== undefined && isAssigned(wanted)) this.#failed(wanted, failure);
      await ledger.want([{ ...wanted, path: undefined }]);
    }
  }

  /** Returns the reason if the replica has not moved. */
  async #move(wanted: WantedMove, source: LogDirectory): Promise<string | undefined> {
    const { config, ledger, logger, observer, replicas } = this.#parts();
    const { topicId, partition, path } = wanted;
    const log = source.get(topicId, partition);
    if (log === undefined || source.path === path) return undefined;
    const target = this.#target(path);
    if ('code' in target) return target.message;
    if (target.get(topicId, partition) !== undefined)
      return `${path} holds an earlier replica of the partition, which a restart of the broker puts aside`;
    const move = source.move(log, target, {
      bytesPerSecondMax: () => brokerDynamicConfig(observer.image, config.nodeId).diskMoveBytesPerSecondMax,
      markVoid: (copy) =>
        this.#orStop(
          ledger.mark([
            { topicId, partition, directoryId: source.directoryId, isVoid: copy === 'source' },
            { topicId, partition, directoryId: target.directoryId, isVoid: copy === 'target' },
          ]),
        ),
      switched: () => replicas.moved(wanted, { source, target }),
    });
    this.#running = { wanted, move };
    const failure = await move.ended;
    this.#running = undefined;
    if (failure !== undefined) return failure;
    const { sizeBytes } = log;
    this.#counts.done++;
    this.#counts.bytes += sizeBytes;
    logger.info('replica has moved to another data directory', { ...wanted, sizeBytes, heldMs: move.heldMs });
    return undefined;
  }

  #failed(wanted: WantedMove, reason: string): void {
    const { logger, observer, timeline } = this.#parts();
    const topic = topicById(observer.image, wanted.topicId)?.name ?? '';
    this.#counts.failed++;
    this.#failures.set(keyOf(wanted), { path: wanted.path, reason });
    logger.error('replica cannot move to another data directory', { ...wanted, topic, reason });
    timeline.events.diskMoveFailed({ ...wanted, topic }, reason);
  }

  /** Never settles if the write fails: nobody may act on an unknown outcome. */
  #orStop(write: Promise<void>): Promise<void> {
    return new Promise((resolve) => {
      write.then(resolve, this.#parts().ports.stopProcess);
    });
  }
}

function keyOf({ topicId, partition }: ReplicaId): string {
  return topicPartitionKey(topicId, partition);
}
