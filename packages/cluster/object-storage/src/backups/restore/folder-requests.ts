/** Lists and retires the cluster folders under the prefix. */
import { durationText, ObjectStoreError, RequestError, Semaphore } from '@moldau/base';
import { BackupStore, type ListBackupsRequest, type ListBackupsResponse, type RetireStoreRequest } from '@moldau/proto';
import { type CoordinatorContext, folderAccess } from '../../coordinator/coordinator-context.ts';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { FOLDERS_MAX, type FolderView, isFolderId, listFolders, viewFolder } from '../../formats/cluster-folders.ts';
import { putRetiredManifest } from '../../formats/cluster-manifests.ts';
import { RESTORE_ENTRIES } from '../../formats/manifest-entries.ts';
import { pointsOf } from '../../formats/point-objects.ts';
import { isStorageError } from '../../formats/storage-error.ts';
import { listPins } from '../../garbage-collection/pins.ts';
import { recordLenders, viewNamedFolder } from '../points/point-access.ts';
import { describePoint } from '../points/point-content.ts';

/** The most cluster folders that a listing reads at once. */
const FOLDER_READS_MAX = 8;

/**
 * Lists restore points by cluster folder. The cluster's own folder comes first.
 *
 * @throws RequestError, errors of object storage
 */
export async function listBackups(
  coordinator: ActiveCoordinator,
  { allStores, storeId: named }: ListBackupsRequest,
): Promise<ListBackupsResponse> {
  const { context, savedEntries, state } = coordinator;
  const storeId = state.summary.folder;
  // List the restore points of the last saved cluster manifest. A new storage coordinator has saved none yet, but must
  // answer even during an outage of the bucket. It lists the points in `__tier_state` instead, of which the newest may
  // not be saved yet.
  const own = BackupStore.create({
    storeId,
    isOwn: true,
    points: pointsOf(savedEntries ?? state.entries.values()).map(describePoint),
  });
  if (!allStores) return { stores: [own] };
  if (named !== '') return { stores: isFolderId(named) ? [await describeFolder(context, named)] : [] };
  const ids = await listFolders(folderAccess(context, storeId).bucket);
  if (ids === undefined)
    throw new RequestError(
      'INVALID_REQUEST',
      `The prefix has more than ${FOLDERS_MAX} folders, too many to list. You can still name a cluster folder by its id, with --store.`,
    );
  const reads = new Semaphore(FOLDER_READS_MAX);
  const all = [...new Set([storeId, ...ids])];
  return { stores: await Promise.all(all.map((id) => reads.run(() => describeFolder(context, id)))) };
}

/**
 * Retires another cluster's folder. The next garbage collection deletes its objects.
 *
 * @throws RequestError, errors of object storage
 */
export async function retireStore(
  coordinator: ActiveCoordinator,
  { storeId, force }: RetireStoreRequest,
): Promise<void> {
  const { context } = coordinator;
  if (storeId === coordinator.state.summary.folder)
    throw new RequestError('INVALID_REQUEST', 'A cluster cannot retire its own folder.');
  // Reading the folder also proves that this cluster has its secret.
  const view = await viewNamedFolder(context, storeId);
  const doubt = force || view.isRetired ? undefined : doubtAbout(coordinator, storeId, view);
  if (doubt !== undefined)
    throw new RequestError('INVALID_REQUEST', `The cluster folder ${storeId} ${doubt}. If you are sure, add --force.`);
  // Also record the folders whose objects the retired cluster used. They may be retired too, and nobody else would
  // delete their objects.
  const stores = [storeId, ...view.reach.keys()].filter((folder) => folder !== coordinator.state.summary.folder);
  await recordLenders(coordinator, new Map(stores.map((folder) => [folder, 0])));
  await putRetiredManifest(folderAccess(context, storeId));
  await coordinator.collectGarbageSoon();
}

function doubtAbout(
  { context, state, savedEntries = [], garbageCollectionMs }: ActiveCoordinator,
  folder: string,
  { savedMs }: FolderView,
): string | undefined {
  if (savedMs === undefined) return 'has no cluster manifest that tells when it was last used: check its id';
  const ageMs = Math.max(context.clock.wallMs() - savedMs, 0);
  // Treat the folder as in use for two intervals of garbage collection after its last save, because an idle cluster
  // saves its cluster manifest only once in each interval.
  if (ageMs < 2 * garbageCollectionMs)
    return `was in use ${durationText(ageMs)} ago. If its cluster still runs, retiring it would lose all records that are only in the bucket`;
  const image = context.metadata.image();
  const isOrigin = state.entriesOf(RESTORE_ENTRIES).get(image.restoreId)?.folder === folder;
  const hasPoint = pointsOf(savedEntries).some(({ topicCount }) => topicCount > 0);
  return isOrigin && !hasPoint
    ? 'has the only restore points of this cluster, which was restored from it and has made none of its own yet'
    : undefined;
}

async function describeFolder(context: CoordinatorContext, storeId: string): Promise<BackupStore> {
  const access = folderAccess(context, storeId);
  const name = { storeId, isOwn: storeId === context.metadata.image().storeId };
  try {
    const usedBy = [...new Set((await listPins(access)).map(({ owner }) => owner))].filter((id) => id !== storeId);
    const view = await viewFolder(access);
    return BackupStore.create({ ...name, usedBy, ...view, points: view.points.map(describePoint) });
  } catch (error) {
    if (!isStorageError(error) || (error instanceof ObjectStoreError && error.mayPass)) throw error;
    return BackupStore.create({ ...name, problem: error.message });
  }
}
