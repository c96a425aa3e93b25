import { type RpcHandler, unaryHandler } from '@moldau/base';
import { BackupKeeperService as Service } from '@moldau/proto';
import type { StorageCoordinator } from '../../coordinator/storage-coordinator.ts';
import { answering } from '../points/point-access.ts';
import { listBackups, retireStore } from './folder-requests.ts';
import { Restore } from './restore.ts';

/** Gives the keeper the task of restores, and returns the handlers for it and for the stores of other clusters. */
export function restoreHandlers(coordinator: StorageCoordinator, hasAuthorizer: boolean): RpcHandler[] {
  const restore = coordinator.addTask((active) => new Restore(active, hasAuthorizer));
  return [
    unaryHandler(Service.restoreBackup, (request) =>
      answering(async () => (await restore(request.metadataOffset)).begin(request)),
    ),
    unaryHandler(Service.describeRestore, async ({ metadataOffset }) => (await restore(metadataOffset)).describe()),
    unaryHandler(Service.listBackups, (request) =>
      answering(async () => listBackups(await coordinator.active(request.metadataOffset), request)),
    ),
    unaryHandler(Service.retireStore, async (request) => {
      await answering(async () => retireStore(await coordinator.active(request.metadataOffset), request));
      return {};
    }),
  ];
}
