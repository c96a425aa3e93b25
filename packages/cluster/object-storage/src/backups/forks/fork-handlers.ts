import { RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import type { BrokerChannels } from '@moldau/coordinators';
import { BackupKeeperService, TierForksService } from '@moldau/proto';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import type { StorageCoordinator } from '../../coordinator/storage-coordinator.ts';
import type { Scrub } from '../../scrub/scrub.ts';
import { answering } from '../points/point-access.ts';
import { verifyPoint } from '../points/verify-point.ts';
import { Forks } from './forks.ts';

/**
 * The most forks, undeletes and verifications that the storage coordinator serves at once. Each has its own cache and
 * downloads.
 */
const READING_REQUESTS_MAX = 4;

/**
 * Returns the storage coordinator's gRPC handlers that fork, delete, undelete and purge tiered topics, list the deleted
 * topics, and verify restore points. It also registers the task `Forks`, which serves these requests while this broker
 * is the storage coordinator.
 */
export function forkHandlers(
  coordinator: StorageCoordinator,
  channels: BrokerChannels,
  scrubOf: (active: ActiveCoordinator) => Scrub,
): RpcHandler[] {
  const current = coordinator.addTask((active) => new Forks(active, channels, scrubOf(active)));
  let running = 0;
  const reading = async <T>(
    { metadataOffset }: { metadataOffset: number },
    work: (forks: Forks) => Promise<T>,
  ): Promise<T> => {
    const forks = await current(metadataOffset);
    if (running === READING_REQUESTS_MAX)
      throw new RequestError(
        'COORDINATOR_LOAD_IN_PROGRESS',
        `${running} forks or verifications are running; try again`,
      );
    running++;
    return await answering(() => work(forks)).finally(() => running--);
  };
  return [
    unaryHandler(BackupKeeperService.forkTopic, (request) => reading(request, (forks) => forks.fork(request))),
    unaryHandler(BackupKeeperService.undeleteTopic, (request) => reading(request, (forks) => forks.undelete(request))),
    unaryHandler(BackupKeeperService.verifyBackup, (request) =>
      reading(request, async () => verifyPoint((await coordinator.active(request.metadataOffset)).context, request)),
    ),
    unaryHandler(BackupKeeperService.listDeletedTopics, async ({ metadataOffset, name }) =>
      (await current(metadataOffset)).listDeleted(name),
    ),
    unaryHandler(BackupKeeperService.purgeDeletedTopic, async (request) => {
      const forks = await current(request.metadataOffset);
      await answering(() => forks.purge(request));
      return {};
    }),
    unaryHandler(BackupKeeperService.describePointSource, (request) =>
      reading(request, (forks) => forks.describePointSource(request)),
    ),
    unaryHandler(TierForksService.deleteTopics, async (request) =>
      (await current(request.metadataOffset)).deletions.delete(request),
    ),
  ];
}
