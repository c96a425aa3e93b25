import { type NodeId, type ObjectStorage, ObjectStoreError, type Ports } from '@moldau/base';
import type { BrokerChannels, StorageMetadata } from '@moldau/coordinators';
import { sharedSecretId } from '@moldau/metadata';
import type { DiskPlace } from '@moldau/proto';
import type { Bucket } from '../formats/bucket.ts';
import type { FolderAccess } from '../formats/cluster-manifests.ts';

/** How long the storage coordinator waits for a write to `__tier_state` to be replicated. */
export const WRITE_TIMEOUT_MS = 5000;
/**
 * How long the storage coordinator waits for its metadata to catch up with another node's. A request waits equally long
 * for a coordinator that is starting.
 */
export const METADATA_WAIT_MS = 1000;

export interface CoordinatorContext extends Ports {
  readonly nodeId: NodeId;
  readonly metadata: StorageMetadata;
  readonly channels: BrokerChannels;
  /** Returns where the data directories of this broker are. */
  readonly ownPlaces: () => Promise<DiskPlace[]>;
  /**
   * The settings of object storage. A broker without them can still become the leader of `__tier_state`. It then serves
   * partition manifests, but cannot save them to the bucket.
   */
  readonly storage: ObjectStorage | undefined;
  readonly bucket: Bucket | undefined;
  readonly counts: Record<'saves' | 'recoveries' | 'garbageCollections' | 'deletedObjects' | 'failures', number>;
}

/** @throws ObjectStoreError */
export function folderAccess({ bucket }: CoordinatorContext, folder: string): FolderAccess {
  if (bucket === undefined) throw new ObjectStoreError('misconfigured', 'the broker has no object store');
  return { folder, bucket };
}

/**
 * Returns the id of the newest encryption secret that all brokers have. If they share none, it returns 0. No secret has
 * the id 0, so nothing can be written to the bucket then.
 */
export function chosenSecretId({ metadata, storage }: CoordinatorContext): number {
  return sharedSecretId(metadata.image(), storage?.secrets.map(({ id }) => id) ?? []) ?? 0;
}
