import { counted, DiskError, type Logger, type NodeId, quoted, RequestError, Semaphore } from '@moldau/base';
import type { LogDirectory, PartitionLog, ReplicaName, StrayFolder } from '@moldau/log';
import {
  aboutBroker,
  CALM_MOVE_MARGIN,
  type ClusterImage,
  hasReplica,
  isSameCluster,
  partitionOf,
  problemOf,
  repairConfig,
  topicById,
} from '@moldau/metadata';
import type { ClusterProblem, DescribeStraysResponse, StrayReplica } from '@moldau/proto';
import type { DataDirectories } from '../directories/data-directories.ts';
import type { ReleaseLedger } from './release-ledger.ts';

/** Replicas in one response, which then has about 2 MB. */
const LISTED_MAX = 10_000;

interface StrayParts {
  readonly nodeId: NodeId;
  readonly logger: Logger;
  readonly directories: DataDirectories;
  readonly releases: ReleaseLedger;
  /** Returns the metadata; undefined while the broker does not act on it. */
  readonly image: () => ClusterImage | undefined;
}

/** A log that waits in its place for metadata that knows it, or a folder under `stray/`. */
type Stray = { readonly directory: LogDirectory; readonly path: string; readonly replica: ReplicaName } & (
  | { readonly log: PartitionLog }
  | { readonly folder: StrayFolder }
);

/** The replicas that this broker does not serve, and keeps until an operator discards them: each may be a last copy. */
export class StrayReplicas {
  readonly #parts: StrayParts;
  readonly #folders = new WeakMap<LogDirectory, readonly StrayFolder[]>();
  readonly #unassignedLogs = new WeakMap<LogDirectory, { image: ClusterImage; logs: readonly PartitionLog[] }>();
  readonly #turns = new Semaphore(1);
  #isReviewing = false;

  constructor(parts: StrayParts) {
    this.#parts = parts;
  }

  /** Reads `stray/` again, and deletes what has expired in the directories whose age clock is set. */
  async review(dated: readonly LogDirectory[]): Promise<void> {
    const { directories, image, logger, releases } = this.#parts;
    const current = image();
    if (this.#isReviewing || current === undefined) return;
    const percentMax = repairConfig(current).diskPercentMax - CALM_MOVE_MARGIN;
    this.#isReviewing = true;
    try {
      await this.#turns.run(async () => {
        await this.#readFolders();
        // The void copy of a move may be all that is left, while the disk with the valid one is away.
        if (directories.offline.length > 0) return;
        const isSettled = directories.areRegistered && this.#unassigned().every((each) => !this.#isReleased(each));
        if (isSettled && image() !== undefined) releases.prune();
        for (const directory of dated) await directory.expireStrays(percentMax);
      });
    } catch (err) {
      if (!(err instanceof DiskError)) throw err;
      logger.error('stray/ cannot be read or cleaned; retrying', { err });
    } finally {
      this.#isReviewing = false;
    }
  }

  problems(): ClusterProblem[] {
    const { nodeId } = this.#parts;
    const all = this.#all();
    if (all.length === 0) return [];
    return [
      problemOf('stray-replicas', {
        ...aboutBroker(nodeId),
        isWarning: all.every((stray) => 'folder' in stray),
        summary: `broker ${nodeId} has set ${counted(all.length, 'replica')} aside, whose records may exist nowhere else`,
        cause:
          'it has seen no deletion or move of them: the metadata went back, a disk came back, or an older version left them',
        nextStep: `list them with \`moldau replica strays ${nodeId}\`, and save what you need with \`moldau debug dump-log PATH --records\` on that machine. Only then run \`moldau replica discard ${nodeId} PATH\``,
      }),
    ];
  }

  /** @throws RequestError */
  describe(): Promise<DescribeStraysResponse> {
    return this.#forRequest(async (all, image) => {
      const strays: StrayReplica[] = [];
      for (const stray of all.slice(0, LISTED_MAX)) {
        const { topicId, partition } = stray.replica;
        const sizeBytes = 'log' in stray ? stray.log.sizeBytes : await stray.directory.strays.sizeBytes(stray.folder);
        strays.push({ path: stray.path, topicId, topic: topicById(image, topicId)?.name ?? '', partition, sizeBytes });
      }
      return { strays, count: all.length };
    });
  }

  /** Deletes the replicas with these paths, or none if one is no stray. @throws RequestError */
  discard(paths: readonly string[]): Promise<void> {
    return this.#forRequest(async (all) => {
      const [wanted, known] = [new Set(paths), new Set(all.map(({ path }) => path))];
      const unknown = paths.find((path) => !known.has(path));
      if (unknown !== undefined)
        throw new RequestError('INVALID_REQUEST', `This broker has no stray replica at ${quoted(unknown)}.`);
      const chosen = all.filter(({ path }) => wanted.has(path));
      for (const { path } of chosen) this.#parts.logger.warn('stray replica is discarded', { path });
      // The logs go in this turn, before new metadata can assign one of them.
      const logs = chosen.filter((stray) => 'log' in stray);
      await Promise.all(logs.map(({ directory, replica }) => directory.delete(replica.topicId, replica.partition)));
      for (const stray of chosen) if ('folder' in stray) await stray.directory.strays.remove(stray.folder);
      await this.#readFolders();
    });
  }

  /** Resolves when no file is in use. */
  close(): Promise<void> {
    return this.#turns.run(() => this.#parts.releases.written);
  }

  async #forRequest<T>(work: (all: readonly Stray[], image: ClusterImage) => Promise<T>): Promise<T> {
    try {
      return await this.#turns.run(async () => {
        await this.#readFolders();
        const image = this.#parts.image();
        if (image === undefined)
          throw new RequestError('BROKER_NOT_AVAILABLE', 'This broker has no current metadata. Try again.');
        return await work(this.#all(), image);
      });
    } catch (cause) {
      if (!(cause instanceof DiskError)) throw cause;
      throw new RequestError('KAFKA_STORAGE_ERROR', `The stray replicas are out of reach: ${cause.message}`, { cause });
    }
  }

  async #readFolders(): Promise<void> {
    const { directories, releases } = this.#parts;
    // A folder from before the release was set aside for another cause, and may have other records.
    const isProven = ({ replica, sinceMs }: StrayFolder): boolean =>
      sinceMs >= (releases.releasedMs(replica) ?? Infinity);
    for (const directory of directories.online)
      this.#folders.set(directory, await directory.strays.markObsolete(isProven));
  }

  #all(): Stray[] {
    const folders = this.#parts.directories.online.flatMap((directory) =>
      (this.#folders.get(directory) ?? []).map((folder) => ({ directory, folder, ...folder })),
    );
    return [...this.#unassigned().filter((each) => !this.#isReleased(each)), ...folders];
  }

  #isReleased({ replica }: Stray): boolean {
    return this.#parts.releases.releasedMs(replica) !== undefined;
  }

  #unassigned(): Stray[] {
    const image = this.#parts.image();
    if (image === undefined) return [];
    return this.#parts.directories.online.flatMap((directory) =>
      this.#unassignedIn(directory, image)
        .filter((log) => directory.get(log.name.topicId, log.name.partition) === log)
        .map((log) => ({ directory, log, path: log.directory, replica: log.name })),
    );
  }

  /** Visits the logs only when the metadata has changed, so that idle partitions cost nothing. */
  #unassignedIn(directory: LogDirectory, image: ClusterImage): readonly PartitionLog[] {
    const known = this.#unassignedLogs.get(directory);
    if (known !== undefined && isSameCluster(known.image, image)) return known.logs;
    const logs = [...directory.logs()].filter(({ name }) => {
      const state = partitionOf(image, name.topicId, name.partition);
      return state === undefined || !hasReplica(state, this.#parts.nodeId);
    });
    this.#unassignedLogs.set(directory, { image, logs });
    return logs;
  }
}
