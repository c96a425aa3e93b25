/** Finds, reads and pins a restore point in any cluster folder under the prefix. */
import { getOrCreate, ObjectStoreError, present, quoted, RequestError } from '@moldau/base';
import { type ClusterImage, decodeSnapshot, MetadataError } from '@moldau/metadata';
import type { PointEntry, PointOmission } from '@moldau/proto';
import { type CoordinatorContext, folderAccess } from '../../coordinator/coordinator-context.ts';
import { entryChange } from '../../coordinator/coordinator-records.ts';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { MissingSecret } from '../../formats/bucket.ts';
import { type FolderView, isFolderId, viewFolder } from '../../formats/cluster-folders.ts';
import { SimultaneousSave } from '../../formats/cluster-manifests.ts';
import { LENDER_ENTRIES, POINT_ENTRIES } from '../../formats/manifest-entries.ts';
import type { PartitionManifest } from '../../formats/partition-manifest.ts';
import { readPoint } from '../../formats/point-objects.ts';
import { isStorageError } from '../../formats/storage-error.ts';
import { generationMin } from '../../garbage-collection/collect-garbage.ts';
import { putPin } from '../../garbage-collection/pins.ts';

/**
 * The most other cluster folders that a cluster reads from or has retired. Their entries must fit into the first part
 * of a cluster manifest.
 */
const LENDERS_MAX = 1000;

export interface FoundPoint extends Pick<FolderView, 'reach' | 'points'> {
  readonly folder: string;
  readonly entry: PointEntry;
  readonly warnings: readonly string[];
}

export interface OpenPoint {
  readonly image: ClusterImage;
  /** The partition manifests, by tier id and then by partition. */
  readonly manifests: ReadonlyMap<string, readonly PartitionManifest[]>;
  readonly leftOut: readonly PointOmission[];
}

/**
 * Finds a restore point. An empty `folder` means the cluster's own, and an empty `point` the newest.
 *
 * @throws RequestError, errors of object storage
 */
export async function findPoint(
  context: CoordinatorContext,
  wanted: { readonly folder: string; readonly point: string },
): Promise<FoundPoint> {
  const folder = wanted.folder || context.metadata.image().storeId;
  if (folder === '')
    throw new RequestError(
      'RESOURCE_NOT_FOUND',
      "This cluster has no restore points. To use another cluster's, pass --store ID from moldau backup list --all.",
    );
  const { points, reach, isRetired, problem } = await viewNamedFolder(context, folder);
  const entry = points.findLast(({ id }) => wanted.point === '' || id === wanted.point);
  const advice = `More may be lost: run moldau backup verify ${entry?.id} --store ${folder}`;
  const warnings = problem === '' ? [] : [`In the restore point's cluster folder, ${problem}. ${advice}.`];
  if (entry !== undefined) return { folder, entry, reach, points, warnings };
  const lacks = isRetired ? 'is retired' : `has no restore point${wanted.point && ` ${quoted(wanted.point)}`}`;
  throw new RequestError('RESOURCE_NOT_FOUND', `The cluster folder ${folder} ${lacks}. See moldau backup list --all.`);
}

/** @throws RequestError, errors of the storage */
export async function viewNamedFolder(context: CoordinatorContext, folder: string): Promise<FolderView> {
  if (isFolderId(folder)) return await viewFolder(folderAccess(context, folder));
  throw new RequestError(
    'INVALID_REQUEST',
    `${quoted(folder)} is not the id of a cluster folder. See moldau backup list --all.`,
  );
}

/** @throws RequestError, errors of the storage */
export async function openPoint(context: CoordinatorContext, entry: PointEntry): Promise<OpenPoint> {
  const content = await readPoint(folderAccess(context, '').bucket, entry);
  const manifests = new Map<string, PartitionManifest[]>();
  for (const { tierId, partition, manifest } of content.manifests)
    getOrCreate(manifests, tierId, () => [])[partition] = present(manifest, 'a manifest of a restore point');
  try {
    return { image: decodeSnapshot(content.metadata), manifests, leftOut: content.leftOut };
  } catch (error) {
    if (!(error instanceof MetadataError)) throw error;
    throw new RequestError(
      'UNSUPPORTED_VERSION',
      `A newer version of Moldau has made the restore point ${entry.id}. ${error.message}`,
    );
  }
}

/**
 * Keeps a restore point's objects from being deleted, by pins if it is in another cluster's folder. Returns a function
 * that throws if the objects are no longer protected. The caller must call it right before it stores the point's
 * partition manifests, with no `await` in between.
 *
 * @throws RequestError, errors of object storage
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
        throw new RequestError('RESOURCE_NOT_FOUND', `The restore point ${entry.id} has just been deleted.`);
    };
  }
  const { recoveryId } = coordinator.state.summary;
  await recordLenders(coordinator, reach);
  const { generation } = coordinator.state.summary;
  for (const [lender, generationEnd] of reach)
    if (generationEnd > 0) await putPin(context, folderAccess(context, lender), { owner, generation, generationEnd });
  // Check that the restore point still exists now that the pins are written. If so, every garbage collection of its
  // folder sees either the restore point or the pins.
  await findPoint(context, { folder, point: entry.id });
  return () => {
    const { summary } = coordinator.state;
    if (summary.recoveryId !== recoveryId || generation < generationMin(summary))
      throw new RequestError(
        'COORDINATOR_NOT_AVAILABLE',
        "garbage collection may have removed the pin that protects the restore point's objects; try again",
      );
  };
}

/**
 * Records that this cluster uses these other folders, so that all later garbage collections renew its pins there, or
 * delete the unused objects of a folder that is retired.
 *
 * @throws RequestError, errors of object storage
 */
export async function recordLenders(
  coordinator: ActiveCoordinator,
  generationEnds: ReadonlyMap<string, number>,
): Promise<void> {
  const known = coordinator.state.entriesOf(LENDER_ENTRIES);
  if (new Set([...known.keys(), ...generationEnds.keys()]).size > LENDERS_MAX)
    throw new RequestError(
      'POLICY_VIOLATION',
      `A cluster can restore from, fork from or retire at most ${LENDERS_MAX} folders of other clusters in total.`,
    );
  const raised = [...generationEnds].filter(([folder, end]) => end > (known.get(folder)?.generationEnd ?? -1));
  await coordinator.store(
    raised.map(([folder, generationEnd]) => entryChange(LENDER_ENTRIES, folder, { generationEnd })),
  );
  await coordinator.save();
}

/**
 * Runs the work, and turns errors of object storage into errors for the client. Only a temporary failure gets a
 * retriable code.
 */
export async function answering<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    if (!isStorageError(cause)) throw cause;
    if (cause instanceof ObjectStoreError && cause.mayPass)
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', `the bucket is unavailable: ${cause.message}`, { cause });
    if (cause instanceof SimultaneousSave)
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', `${cause.message}; try again`, { cause });
    const remedy = cause instanceof MissingSecret ? ' Give all brokers the secrets of the cluster that wrote it.' : '';
    throw new RequestError('INVALID_REQUEST', `The cluster folder cannot be used: ${cause.message}.${remedy}`, {
      cause,
    });
  }
}
