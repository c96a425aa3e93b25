import { type RpcHandler, unaryHandler } from '@moldau/base';
import { BackupKeeperService as Service } from '@moldau/proto';
import type { StorageCoordinator } from '../../coordinator/storage-coordinator.ts';
import { answering } from '../points/point-access.ts';
import { listBackups, retireStore } from './folder-requests.ts';
import { Restore } from './restore.ts';

/**
 * Adds restores to the storage coordinator's tasks. Returns the handlers for restores, and for listing and retiring
 * cluster folders.
 */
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
