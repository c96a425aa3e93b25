import { type NodeId, type ObjectStorage, ObjectStoreError, type Ports } from '@moldau/base';
import type { BrokerChannels, StorageMetadata } from '@moldau/coordinators';
import { sharedSecretId } from '@moldau/metadata';
import type { DiskPlace } from '@moldau/proto';
import type { Bucket } from '../formats/bucket.ts';
import type { FolderAccess } from '../formats/cluster-manifests.ts';

/** Time for which a write of the keeper waits for its replication. */
export const WRITE_TIMEOUT_MS = 5000;
/** Time for which the keeper waits for metadata that another node has, and a request for a keeper that starts. */
export const METADATA_WAIT_MS = 1000;

export interface CoordinatorContext extends Ports {
  readonly nodeId: NodeId;
  readonly metadata: StorageMetadata;
  readonly channels: BrokerChannels;
  /** Returns where the data directories of this broker are. */
  readonly ownPlaces: () => Promise<DiskPlace[]>;
  /** A broker without it may still come to lead `__tier_state`. It then serves heads, but cannot save them. */
  readonly storage: ObjectStorage | undefined;
  readonly bucket: Bucket | undefined;
  readonly counts: Record<'saves' | 'recoveries' | 'garbageCollections' | 'deletedObjects' | 'failures', number>;
}

/** @throws ObjectStoreError */
export function folderAccess({ bucket }: CoordinatorContext, folder: string): FolderAccess {
  if (bucket === undefined) throw new ObjectStoreError('misconfigured', 'the broker has no object store');
  return { folder, bucket };
}

/** Returns the newest secret that all brokers have. Without one it is 0, which no broker has, so nothing is written. */
export function chosenSecretId({ metadata, storage }: CoordinatorContext): number {
  return sharedSecretId(metadata.image(), storage?.secrets.map(({ id }) => id) ?? []) ?? 0;
}
