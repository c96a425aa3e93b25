/** What the directories of a broker that is not running say about the shards that it has had. */
import { DiskError, isMissing, type NodeId } from '@moldau/base';
import { NodeDisk, openLevelStore } from '@moldau/host';
import { allPartitions, type ClusterImage, EMPTY_IMAGE, hasReplica, MetadataStore } from '@moldau/metadata';
import type { NodeConfig } from '../node-config.ts';
import { brokerMetadataDirectory } from '../roles.ts';
import { shardDirectory, shardIdOfDirectory } from './shard-plan.ts';

/** Returns the ids of the shards after the first that have a directory, in ascending order. */
export async function storedShardIds({ nodeDir, logDirs }: Pick<NodeConfig, 'nodeDir' | 'logDirs'>): Promise<NodeId[]> {
  const disk = new NodeDisk();
  const ids = new Set<NodeId>();
  for (const directory of [nodeDir, ...logDirs]) {
    const entries = await disk.list(directory).catch((error: unknown) => {
      // The broker reports a directory that it cannot use, and may run without it.
      if (error instanceof DiskError) return [];
      throw error;
    });
    for (const { name } of entries) {
      const id = shardIdOfDirectory(name);
      if (id !== undefined) ids.add(id);
    }
  }
  return [...ids].sort((a, b) => a - b);
}

/**
 * Returns those of these shards that have replicas, by the newest metadata that they or the first shard have stored.
 * Without any metadata, each of them may have replicas.
 *
 * @throws DiskError, with the code ELOCKED while the unit runs
 */
export async function shardsWithReplicas({ nodeDir }: NodeConfig, ids: readonly NodeId[]): Promise<NodeId[]> {
  if (ids.length === 0) return [];
  let newest = EMPTY_IMAGE;
  for (const directory of [nodeDir, ...ids.map((id) => shardDirectory(nodeDir, id))]) {
    const image = await storedImage(brokerMetadataDirectory({ nodeDir: directory }));
    if (image.offset > newest.offset) newest = image;
  }
  const partitions = [...allPartitions(newest)];
  return ids.filter((id) => newest === EMPTY_IMAGE || partitions.some((partition) => hasReplica(partition, id)));
}

/** Returns the metadata in the store of a stopped broker. @throws DiskError */
export async function storedImage(directory: string): Promise<ClusterImage> {
  try {
    // Opening the store would create it.
    await new NodeDisk().list(directory);
  } catch (error) {
    if (isMissing(error)) return EMPTY_IMAGE;
    throw error;
  }
  const store = await openLevelStore(directory);
  try {
    return await new MetadataStore(store).read();
  } finally {
    await store.close();
  }
}
