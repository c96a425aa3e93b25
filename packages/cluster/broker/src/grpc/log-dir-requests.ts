import { type Disk, DiskError, type RpcHandler, unaryHandler } from '@moldau/base';
import type { LogDirectory } from '@moldau/log';
import { type ClusterImage, topicByName } from '@moldau/metadata';
import { ApiService, LogDirInfo, type ReplicaSize } from '@moldau/proto';
import { enforce } from '../authorization/access.ts';
import type { Authorizer } from '../authorization/authorizer.ts';
import type { DataDirectories } from '../directories/data-directories.ts';
import { withAudit } from '../service/forwarding/forward.ts';

/** Handlers for the data directories. Each broker answers only for its own. */
export function logDirHandlers(
  disk: Pick<Disk, 'space'>,
  authorizer: Authorizer,
  directories: DataDirectories,
  image: () => ClusterImage,
  /** @throws RequestError when no offline directory has this name */
  replace: (name: string) => Promise<void>,
): RpcHandler[] {
  return [
    unaryHandler(ApiService.describeLogDirs, async ({ topics, withSpace }, call) => {
      enforce(authorizer.admit(call).clusterRejection('describeLogDirs'));
      const offline = directories.offline.map(({ reason, ...directory }) =>
        LogDirInfo.create({ ...directory, problem: reason }),
      );
      const online =
        withSpace === true
          ? await Promise.all(directories.online.map((directory) => withSizes(disk, directory)))
          : directories.online.map(({ directoryId, path }) => LogDirInfo.create({ directoryId, path }));
      return { logDirs: [...online, ...offline], replicas: sizesOf(image(), directories, topics) };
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

async function withSizes(disk: Pick<Disk, 'space'>, directory: LogDirectory): Promise<LogDirInfo> {
  const { directoryId, path } = directory;
  const sizeBytes = [...directory.logs()].reduce((sum, log) => sum + log.sizeBytes, 0);
  try {
    const { totalBytes, freeBytes } = await disk.space(path);
    return LogDirInfo.create({ directoryId, path, sizeBytes, totalBytes, usableBytes: freeBytes });
  } catch (error) {
    // Only a failed write or read takes a directory offline. The response shows that the space is unknown.
    if (!(error instanceof DiskError)) throw error;
    return LogDirInfo.create({ directoryId, path, sizeBytes });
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
