import { type Disk, DiskError, enforce, type RpcHandler, unaryHandler } from '@moldau/base';
import type { LogDirectory } from '@moldau/log';
import { type ClusterImage, topicByName } from '@moldau/metadata';
import { ApiService, LogDirInfo, type ReplicaSize } from '@moldau/proto';
import type { Authorizer } from '../access/authorization/authorizer.ts';
import type { DataDirectories } from '../partitions/directories/data-directories.ts';
import type { MoveParts } from '../partitions/disk-moves/move-parts.ts';
import type { StrayReplicas } from '../partitions/strays/stray-replicas.ts';
import { requestDiskMoves } from '../requests/admin/request-disk-moves.ts';
import { withAudit } from '../requests/forwarding/forward.ts';

interface LogDirParts extends MoveParts {
  readonly disks: { unansweredMs(path: string): number | undefined };
  readonly strays: StrayReplicas;
}

/** Handlers for the data directories. Each broker answers only for its own. */
export function logDirHandlers(
  { cordons, directories, disks, moves, observer, ports, strays }: LogDirParts,
  authorizer: Authorizer,
  /** @throws RequestError when no directory with this name is offline or hangs */
  replace: (name: string) => Promise<void>,
): RpcHandler[] {
  const infoOf = (directory: LogDirectory): LogDirInfo =>
    LogDirInfo.create({
      directoryId: directory.directoryId,
      path: directory.path,
      stalledMs: disks.unansweredMs(directory.path),
      ...(cordons.isCordoned(directory) && { cordoned: true, drained: cordons.isDrained(directory) }),
    });
  return [
    unaryHandler(ApiService.describeLogDirs, async ({ topics, withSpace }, call) => {
      enforce(authorizer.admit(call).clusterRejection('describeLogDirs'));
      const offline = directories.offline.map(({ reason, ...directory }) =>
        LogDirInfo.create({ ...directory, problem: reason }),
      );
      const online =
        withSpace === true
          ? await Promise.all(
              directories.online.map((directory) => withSizes(ports.disk, directory, infoOf(directory))),
            )
          : directories.online.map(infoOf);
      return { logDirs: [...online, ...offline], replicas: sizesOf(observer.image, directories, topics) };
    }),
    unaryHandler(ApiService.describeReplicaLogDirs, async (_, call) => {
      enforce(authorizer.admit(call).clusterRejection('describeLogDirs'));
      return { replicas: moves.describe() };
    }),
    unaryHandler(ApiService.alterReplicaLogDirs, async (request, call) => ({
      outcomes: await requestDiskMoves(authorizer.admit(call), moves, request.moves),
    })),
    unaryHandler(ApiService.describeStrays, async (_, call) => {
      enforce(authorizer.admit(call).clusterRejection('describeLogDirs'));
      return await strays.describe();
    }),
    unaryHandler(ApiService.discardStrays, async ({ paths }, call) => {
      const access = authorizer.admit(call);
      enforce(access.clusterRejection('discardStrays'));
      await withAudit(
        access,
        () => strays.discard(paths),
        () => paths.map((path) => ({ action: 'discardStrays', resource: `directory ${path}` })),
      );
      return {};
    }),
    unaryHandler(ApiService.replaceLogDir, async ({ logDir }, call) => {
      const access = authorizer.admit(call);
      enforce(access.clusterRejection('replaceLogDir'));
      await withAudit(
        access,
        () => replace(logDir),
        () => [{ action: 'replaceLogDir', resource: `directory ${logDir}` }],
      );
      return {};
    }),
  ];
}

async function withSizes(disk: Pick<Disk, 'space'>, directory: LogDirectory, info: LogDirInfo): Promise<LogDirInfo> {
  const sizeBytes = [...directory.logs()].reduce((sum, log) => sum + log.sizeBytes, 0);
  // A new query of a stalled disk would wait too.
  const known = info.stalledMs === undefined ? undefined : directory.lastSpace;
  try {
    const { totalBytes, freeBytes, fileSystem } = known ?? (await disk.space(directory.path));
    return { ...info, sizeBytes, totalBytes, usableBytes: freeBytes, fileSystem };
  } catch (error) {
    // Only a failed write or read takes a directory offline. The response shows that the space is unknown.
    if (!(error instanceof DiskError)) throw error;
    return { ...info, sizeBytes };
  }
}

function sizesOf(image: ClusterImage, { online }: DataDirectories, topics: readonly string[]): ReplicaSize[] {
  const names = new Map(topics.map((name) => [topicByName(image, name)?.topicId, name]));
  return online.flatMap((directory) =>
    [...directory.logs()].flatMap(({ name: { topicId, partition }, sizeBytes }) => {
      const topic = names.get(topicId);
      return topic === undefined ? [] : [{ topic, partition, sizeBytes }];
    }),
  );
}
