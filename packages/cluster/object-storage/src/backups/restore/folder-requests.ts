/** Lists and retires the stores under the cluster's prefix. */
import { durationText, JobQueue, ObjectStoreError, RequestError } from '@moldau/base';
import { BackupStore, type ListBackupsRequest, type ListBackupsResponse, type RetireStoreRequest } from '@moldau/proto';
import { type KeeperContext, storeAccess } from '../../coordinator/coordinator-context.ts';
import type { ActiveKeeper } from '../../coordinator/coordinator-task.ts';
import { isStoreId, listStores, STORES_MAX, type StoreView, viewStore } from '../../formats/cluster-folders.ts';
import { putLastCatalog } from '../../formats/cluster-manifests.ts';
import { RESTORE_NOTES } from '../../formats/manifest-entries.ts';
import { pointsOf } from '../../formats/point-objects.ts';
import { isStorageError } from '../../formats/storage-error.ts';
import { listPins } from '../../garbage-collection/pins.ts';
import { noteLenders, viewNamedStore } from '../points/point-access.ts';
import { describePoint } from '../points/point-content.ts';

/** Stores that a listing reads at a time. */
const STORE_READS_MAX = 8;

/** The cluster's own store comes first. @throws RequestError, errors of the storage */
export async function listBackups(
  keeper: ActiveKeeper,
  { allStores, storeId: named }: ListBackupsRequest,
): Promise<ListBackupsResponse> {
  const { context, savedNotes, state } = keeper;
  const storeId = state.summary.store;
  // A new keeper must answer during an outage too. Its newest point may not be saved yet.
  const own = BackupStore.create({
    storeId,
    isOwn: true,
    points: pointsOf(savedNotes ?? state.notes.values()).map(describePoint),
  });
  if (!allStores) return { stores: [own] };
  if (named !== '') return { stores: isStoreId(named) ? [await describeStore(context, named)] : [] };
  const ids = await listStores(storeAccess(context, storeId).bucket);
  if (ids === undefined)
    throw new RequestError(
      'INVALID_REQUEST',
      `The prefix has more than ${STORES_MAX} folders, too many to list. A store can still be used by its id.`,
    );
  const reads = new JobQueue(STORE_READS_MAX);
  const all = [...new Set([storeId, ...ids])];
  return { stores: await Promise.all(all.map((id) => reads.run(() => describeStore(context, id)))) };
}

/** The next sweep deletes the objects. @throws RequestError, errors of the storage */
export async function retireStore(keeper: ActiveKeeper, { storeId, force }: RetireStoreRequest): Promise<void> {
  const { context } = keeper;
  if (storeId === keeper.state.summary.store)
    throw new RequestError('INVALID_REQUEST', 'A cluster cannot retire its own store.');
  // This also proves that the cluster has the store's secret.
  const view = await viewNamedStore(context, storeId);
  const doubt = force || view.isRetired ? undefined : doubtAbout(keeper, storeId, view);
  if (doubt !== undefined)
    throw new RequestError('INVALID_REQUEST', `The store ${storeId} ${doubt}. If you are sure, add --force.`);
  // Its lenders may be retired too, and nobody else would sweep them.
  const stores = [storeId, ...view.reach.keys()].filter((store) => store !== keeper.state.summary.store);
  await noteLenders(keeper, new Map(stores.map((store) => [store, 0])));
  await putLastCatalog(storeAccess(context, storeId));
  await keeper.sweepSoon();
}

function doubtAbout(
  { context, state, savedNotes = [], sweepMs }: ActiveKeeper,
  store: string,
  { savedMs }: StoreView,
): string | undefined {
  if (savedMs === undefined) return 'has no catalog that tells when it was last used: check its id';
  const ageMs = Math.max(context.clock.wallMs() - savedMs, 0);
  // An idle cluster saves only for its sweeps.
  if (ageMs < 2 * sweepMs)
    return `was in use ${durationText(ageMs)} ago. If its cluster still runs, that would lose all records that are only in the bucket`;
  const image = context.metadata.image();
  const isOrigin = state.notesOf(RESTORE_NOTES).get(image.restoreId)?.store === store;
  const hasPoint = pointsOf(savedNotes).some(({ topicCount }) => topicCount > 0);
  return isOrigin && !hasPoint ? 'has the only restore points of this cluster' : undefined;
}

async function describeStore(context: KeeperContext, storeId: string): Promise<BackupStore> {
  const access = storeAccess(context, storeId);
  const name = { storeId, isOwn: storeId === context.metadata.image().storeId };
  try {
    const usedBy = [...new Set((await listPins(access)).map(({ owner }) => owner))].filter((id) => id !== storeId);
    const view = await viewStore(access);
    return BackupStore.create({ ...name, usedBy, ...view, points: view.points.map(describePoint) });
  } catch (error) {
    if (!isStorageError(error) || (error instanceof ObjectStoreError && error.mayPass)) throw error;
    return BackupStore.create({ ...name, problem: error.message });
  }
}
