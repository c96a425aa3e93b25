/** Finds, reads and holds a restore point of any store under the prefix. */
import { getOrCreate, ObjectStoreError, present, quoted, RequestError } from '@moldau/base';
import { type ClusterImage, decodeSnapshot, MetadataError } from '@moldau/metadata';
import type { PointEntry, PointOmission } from '@moldau/proto';
import { type CoordinatorContext, folderAccess } from '../../coordinator/coordinator-context.ts';
import { entryChange } from '../../coordinator/coordinator-records.ts';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { MissingSecret } from '../../formats/bucket.ts';
import { type FolderView, isFolderId, viewFolder } from '../../formats/cluster-folders.ts';
import { LENDER_ENTRIES, POINT_ENTRIES } from '../../formats/manifest-entries.ts';
import type { PartitionManifest } from '../../formats/partition-manifest.ts';
import { readPoint } from '../../formats/point-objects.ts';
import { isStorageError } from '../../formats/storage-error.ts';
import { generationMin } from '../../garbage-collection/collect-garbage.ts';
import { putPin } from '../../garbage-collection/pins.ts';

/** Stores that a cluster has borrowed from or retired. Their notes fit into the first part of a catalog. */
const LENDERS_MAX = 1000;

export interface FoundPoint extends Pick<FolderView, 'reach' | 'points'> {
  readonly folder: string;
  readonly entry: PointEntry;
  readonly warnings: readonly string[];
}

export interface OpenPoint {
  readonly image: ClusterImage;
  /** By tier id and partition. */
  readonly manifests: ReadonlyMap<string, readonly PartitionManifest[]>;
  readonly leftOut: readonly PointOmission[];
}

/** An empty store is the cluster's own, and an empty point the newest. @throws RequestError, errors of the storage */
export async function findPoint(
  context: CoordinatorContext,
  wanted: { readonly folder: string; readonly point: string },
): Promise<FoundPoint> {
  const folder = wanted.folder || context.metadata.image().storeId;
  if (folder === '') throw new RequestError('RESOURCE_NOT_FOUND', 'This cluster has no restore points. Name a store.');
  const { points, reach, isRetired, problem } = await viewNamedFolder(context, folder);
  const entry = points.findLast(({ id }) => wanted.point === '' || id === wanted.point);
  const advice = `More may be lost: run moldau backup verify ${entry?.id} --store ${folder}`;
  const warnings = problem === '' ? [] : [`In the point's store, ${problem}. ${advice}.`];
  if (entry !== undefined) return { folder, entry, reach, points, warnings };
  const lacks = isRetired ? 'is retired' : `has no restore point${wanted.point && ` ${quoted(wanted.point)}`}`;
  throw new RequestError('RESOURCE_NOT_FOUND', `The store ${folder} ${lacks}. See moldau backup list.`);
}

/** @throws RequestError, errors of the storage */
export async function viewNamedFolder(context: CoordinatorContext, folder: string): Promise<FolderView> {
  if (isFolderId(folder)) return await viewFolder(folderAccess(context, folder));
  throw new RequestError('INVALID_REQUEST', `${quoted(folder)} is not the id of a store. See moldau backup list.`);
}

/** @throws RequestError, errors of the storage */
export async function openPoint(context: CoordinatorContext, entry: PointEntry): Promise<OpenPoint> {
  const content = await readPoint(folderAccess(context, '').bucket, entry);
  const manifests = new Map<string, PartitionManifest[]>();
  for (const { tierId, partition, manifest } of content.manifests)
    getOrCreate(manifests, tierId, () => [])[partition] = present(manifest, 'the head of a point');
  try {
    return { image: decodeSnapshot(content.metadata), manifests, leftOut: content.leftOut };
  } catch (error) {
    if (!(error instanceof MetadataError)) throw error;
    throw new RequestError('UNSUPPORTED_VERSION', `A newer version has made the point ${entry.id}. ${error.message}`);
  }
}

/**
 * Pins the point if it is of another store. Returns a check for the tick in which its heads enter the keeper's state.
 *
 * @throws RequestError, errors of the storage
 */
export async function holdPoint(
  coordinator: ActiveCoordinator,
  { folder, entry, reach }: FoundPoint,
): Promise<() => void> {
  const { context } = coordinator;
  const owner = context.metadata.image().storeId;
  if (folder === owner) {
    return () => {
      coordinator.checkReady();
      if (!coordinator.state.entriesOf(POINT_ENTRIES).has(entry.id))
        throw new RequestError('RESOURCE_NOT_FOUND', `The restore point ${entry.id} has just expired.`);
    };
  }
  const { recoveryId } = coordinator.state.summary;
  await recordLenders(coordinator, reach);
  const { generation } = coordinator.state.summary;
  for (const [lender, generationEnd] of reach)
    if (generationEnd > 0) await putPin(context, folderAccess(context, lender), { owner, generation, generationEnd });
  // If the point is still there, every sweep sees it or the pins.
  await findPoint(context, { folder, point: entry.id });
  return () => {
    const { summary } = coordinator.state;
    if (summary.recoveryId !== recoveryId || generation < generationMin(summary))
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', 'a sweep may have removed the pin of the point; try again');
  };
}

/** Makes all later sweeps attend to these stores. @throws RequestError, errors of the storage */
export async function recordLenders(
  coordinator: ActiveCoordinator,
  generationEnds: ReadonlyMap<string, number>,
): Promise<void> {
  const known = coordinator.state.entriesOf(LENDER_ENTRIES);
  if (new Set([...known.keys(), ...generationEnds.keys()]).size > LENDERS_MAX)
    throw new RequestError('POLICY_VIOLATION', `A cluster uses or retires at most ${LENDERS_MAX} other stores.`);
  const raised = [...generationEnds].filter(([folder, end]) => end > (known.get(folder)?.generationEnd ?? -1));
  await coordinator.store(
    raised.map(([folder, generationEnd]) => entryChange(LENDER_ENTRIES, folder, { generationEnd })),
  );
  await coordinator.save();
}

/** Turns the errors of the storage into responses. Clients repeat the request only if the failure may pass. */
export async function answering<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    if (!isStorageError(cause)) throw cause;
    if (cause instanceof ObjectStoreError && cause.mayPass)
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', `the bucket is unavailable: ${cause.message}`, { cause });
    const remedy = cause instanceof MissingSecret ? ' Give all brokers the secrets of the cluster that wrote it.' : '';
    throw new RequestError('INVALID_REQUEST', `The store cannot be used: ${cause.message}.${remedy}`, { cause });
  }
}
