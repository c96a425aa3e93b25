import { type NodeId, type ObjectStorage, type Ports, type RpcHandler, unaryHandler } from '@moldau/base';
import type { Coordinators, StorageMetadata } from '@moldau/coordinators';
import { identifyHandler } from '@moldau/coordinators';
import { BackupKeeperService, type DiskPlace } from '@moldau/proto';
import { coordinationHandlers } from './backups/forks/coordination-handlers.ts';
import { forkHandlers } from './backups/forks/fork-handlers.ts';
import { deletePoints } from './backups/points/delete-points.ts';
import { answering } from './backups/points/point-access.ts';
import { RestorePoints } from './backups/points/restore-points.ts';
import { restoreHandlers } from './backups/restore/restore-handlers.ts';
import { isOfCluster, placesOf } from './coordinator/disk-places.ts';
import { StorageCoordinator } from './coordinator/storage-coordinator.ts';
import { addScrub } from './scrub/scrub-handlers.ts';

/** What the broker provides to the storage coordinator. */
interface BrokerServices {
  readonly nodeId: NodeId;
  /** The settings of object storage. Without them no topic can be tiered. */
  readonly storage: ObjectStorage | undefined;
  readonly metadata: StorageMetadata;
  readonly hasAuthorizer: boolean;
  /** Returns the data directories that are online. */
  readonly directories: () => Parameters<typeof placesOf>[2];
}

/** Wires the storage coordinator of one broker with its tasks: the scrub, restore points, restores and forks. */
export class StorageCoordination {
  readonly coordinator: StorageCoordinator;
  readonly #handlers: readonly RpcHandler[];

  constructor(ports: Ports, coordinators: Coordinators, broker: BrokerServices) {
    const { nodeId, metadata, storage } = broker;
    const { channels, transactions, groups, groupSettings, shareStates } = coordinators;
    const ownPlaces = async (): Promise<DiskPlace[]> => {
      const address = metadata.image().brokers.get(nodeId)?.grpcAddress;
      return address === undefined ? [] : await placesOf(ports, address, broker.directories());
    };
    this.coordinator = new StorageCoordinator({ ...ports, nodeId, metadata, ownPlaces, storage }, channels);
    coordinators.add(this.coordinator.shards);
    const scrub = addScrub(this.coordinator);
    const points = this.coordinator.addTask((active) => new RestorePoints(active, channels, scrub.of(active)));
    this.#handlers = [
      scrub.handler,
      ...restoreHandlers(this.coordinator, broker.hasAuthorizer),
      ...forkHandlers(this.coordinator, channels, scrub.of),
      ...coordinationHandlers({ ...ports, metadata, transactions, groups, groupSettings, shareStates }),
      unaryHandler(BackupKeeperService.createBackup, async ({ metadataOffset }) => ({
        point: await (await points(metadataOffset)).create(),
      })),
      unaryHandler(BackupKeeperService.deleteBackups, (request) =>
        answering(async () => deletePoints(await this.coordinator.active(request.metadataOffset), request)),
      ),
      identifyHandler(nodeId, async (asker) => (isOfCluster(metadata.image(), asker) ? await ownPlaces() : [])),
    ];
  }

  /** Returns the gRPC handlers for the calls of other brokers. */
  handlers(): RpcHandler[] {
    return [...this.coordinator.handlers(), ...this.#handlers];
  }
}
