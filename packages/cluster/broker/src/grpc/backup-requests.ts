// A broker authorizes and audits the calls of BackupApi. The storage coordinator does the work, and does not know the
// client.
import { type RpcHandler, type UnaryMethod, unaryHandler } from '@moldau/base';
import type { StorageCoordinatorClient } from '@moldau/object-storage';
import { BackupApiService as Api, BackupKeeperService as Coordinator } from '@moldau/proto';
import type { Services } from '../requests/services.ts';
import { BackupCall, type Versioned } from './backup-call.ts';
import { forkTopic, listDeletedTopics, purgeDeletedTopic, undeleteTopic } from './fork-requests.ts';

/** Time for which a call waits for the metadata that its client has seen. */
const METADATA_WAIT_MS = 1000;

export function backupHandlers(services: Services, storageClient: StorageCoordinatorClient): RpcHandler[] {
  const handler = <Request extends Versioned, Response>(
    method: UnaryMethod<Request, Response>,
    serve: (call: BackupCall, request: Request) => Promise<Response>,
  ): RpcHandler =>
    unaryHandler(method, async (request, context) => {
      await services.observer.awaitOffset(request.metadataOffset, METADATA_WAIT_MS);
      return await serve(new BackupCall(services, storageClient, context), request);
    });
  return [
    handler(Api.listBackups, async (call, request) => {
      call.needs('describeBackups');
      return request.allStores || call.hasStorageCoordinator()
        ? await call.ask(Coordinator.listBackups, request)
        : { stores: [] };
    }),
    handler(Api.createBackup, (call, request) => {
      call.needs('createBackup');
      call.needsStore('A restore point needs a topic, and the cluster config backup.enable=true.');
      return call.change('createBackup', 'restore point', Coordinator.createBackup, request);
    }),
    handler(Api.deleteBackups, (call, request) => {
      call.needs('deleteBackups');
      call.needsStore('So it has no restore point.');
      return call.change('deleteBackups', 'restore points', Coordinator.deleteBackups, request);
    }),
    handler(Api.verifyBackup, (call, request) => {
      call.needs('verifyBackup');
      if (request.storeId === '') call.needsStore('So it has no restore point.');
      return call.ask(Coordinator.verifyBackup, request);
    }),
    handler(Api.restoreBackup, (call, request) =>
      call.change(call.needs('restoreBackup'), `store ${request.storeId}`, Coordinator.restoreBackup, request),
    ),
    handler(Api.describeRestore, async (call, request) => {
      call.needs('describeBackups');
      return call.hasStorageCoordinator()
        ? await call.ask(Coordinator.describeRestore, request)
        : { ...request, restore: undefined };
    }),
    handler(Api.retireStore, (call, request) =>
      call.change(call.needs('retireStore'), `store ${request.storeId}`, Coordinator.retireStore, request),
    ),
    handler(Api.forkTopic, forkTopic),
    handler(Api.undeleteTopic, undeleteTopic),
    handler(Api.listDeletedTopics, listDeletedTopics),
    handler(Api.purgeDeletedTopic, purgeDeletedTopic),
  ];
}
