import { present } from '@moldau/base';
import { ApiService, type ClusterProblem, DescribeProblemsRequest } from '@moldau/proto';
import { Bucket } from '../../src/formats/bucket.ts';
import { TIER_LIMITS_DEFAULT } from '../../src/formats/limits.ts';
import { objectKey, type Pointer } from '../../src/formats/object-key.ts';
import type { PartitionManifest } from '../../src/formats/partition-manifest.ts';
import type { TreeEntry } from '../../src/formats/tree-entry.ts';
import { BlobCache } from '../../src/reads/blob-cache.ts';
import { RemoteLog } from '../../src/reads/remote-log.ts';
import type { TieredWorld } from '../support/tiered-world.ts';

export function coordinatorOf(world: TieredWorld) {
  return present(world.broker(world.coordinatorId).storageCoordinator.shards.get(0), 'the storage coordinator');
}

/** The storage coordinator's manifest of partition 0; by default, of the world's topic. */
export function manifestOf(world: TieredWorld, tierId = world.led.tierId): PartitionManifest {
  return present(coordinatorOf(world).state.manifests.get(`head/${tierId}/0`)?.manifest, 'a manifest');
}

/** Reads the tree with an empty cache. */
export function remoteOf(world: TieredWorld, manifest = manifestOf(world)): RemoteLog {
  const bucket = new Bucket(world.client, present(world.storageOf(world.client, 99), 'the storage'));
  return new RemoteLog(new BlobCache(world.client, bucket, TIER_LIMITS_DEFAULT), manifest);
}

export function extentsOf(world: TieredWorld, manifest = manifestOf(world)): Promise<TreeEntry[]> {
  const all = async (): Promise<TreeEntry[]> => {
    const entries: TreeEntry[] = [];
    for await (const entry of remoteOf(world, manifest).extents(0)) entries.push(entry);
    return entries;
  };
  return world.settle(all());
}

/** Flips a bit of the blob. A second call undoes that. */
export function flip(world: TieredWorld, blob: Pointer | undefined): void {
  const at = present(blob, 'a blob');
  const object = present(world.bucket.objects.get(objectKey(at)), 'its object');
  object[at.position + 30] = (object[at.position + 30] ?? 0) ^ 1;
}

/** Overwrites the blob and its second copy. */
export function eraseBoth(world: TieredWorld, blob: Pointer | undefined): void {
  for (const at of [present(blob, 'a blob'), present(blob?.copy, 'its copy')])
    present(world.bucket.objects.get(objectKey(at)), 'its object').fill(0, at.position, at.position + at.bytes);
}

/** The problems of the bucket, of garbage collection and of backups. */
export async function bucketProblems(world: TieredWorld): Promise<ClusterProblem[]> {
  const request = DescribeProblemsRequest.create({});
  const { problems } = await world.call(ApiService.describeProblems, request, `broker-${world.coordinatorId}:19100`);
  return problems.filter(({ kind }) => /^(storage|backup|sweep|scrub|catalog)-/.test(kind));
}
