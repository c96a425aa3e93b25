/** Finds, reads and holds a restore point of any store under the prefix. */
import { getOrCreate, ObjectStoreError, present, quoted, RequestError } from '@moldau/base';
import { type ClusterImage, decodeSnapshot, MetadataError } from '@moldau/metadata';
import type { PointNote, PointOmission } from '@moldau/proto';
import { type KeeperContext, storeAccess } from '../../coordinator/coordinator-context.ts';
import { noteChange } from '../../coordinator/coordinator-records.ts';
import type { ActiveKeeper } from '../../coordinator/coordinator-task.ts';
import { MissingSecret } from '../../formats/bucket.ts';
import { isStoreId, type StoreView, viewStore } from '../../formats/cluster-folders.ts';
import { LENDER_NOTES, POINT_NOTES } from '../../formats/manifest-entries.ts';
import type { Head } from '../../formats/partition-manifest.ts';
import { readPoint } from '../../formats/point-objects.ts';
import { isStorageError } from '../../formats/storage-error.ts';
import { generationMin } from '../../garbage-collection/collect-garbage.ts';
import { putPin } from '../../garbage-collection/pins.ts';

/** Stores that a cluster has borrowed from or retired. Their notes fit into the first part of a catalog. */
const LENDERS_MAX = 1000;

export interface FoundPoint extends Pick<StoreView, 'reach' | 'points'> {
  readonly store: string;
  readonly note: PointNote;
  readonly warnings: readonly string[];
}

export interface OpenPoint {
  readonly image: ClusterImage;
  /** By tier id and partition. */
  readonly heads: ReadonlyMap<string, readonly Head[]>;
  readonly leftOut: readonly PointOmission[];
}

/** An empty store is the cluster's own, and an empty point the newest. @throws RequestError, errors of the storage */
export async function findPoint(
  context: KeeperContext,
  wanted: { readonly store: string; readonly point: string },
): Promise<FoundPoint> {
  const store = wanted.store || context.metadata.image().storeId;
  if (store === '') throw new RequestError('RESOURCE_NOT_FOUND', 'This cluster has no restore points. Name a store.');
  const { points, reach, isRetired, problem } = await viewNamedStore(context, store);
  const note = points.findLast(({ id }) => wanted.point === '' || id === wanted.point);
  const advice = `More may be lost: run moldau backup verify ${note?.id} --store ${store}`;
  const warnings = problem === '' ? [] : [`In the point's store, ${problem}. ${advice}.`];
  if (note !== undefined) return { store, note, reach, points, warnings };
  const lacks = isRetired ? 'is retired' : `has no restore point${wanted.point && ` ${quoted(wanted.point)}`}`;
  throw new RequestError('RESOURCE_NOT_FOUND', `The store ${store} ${lacks}. See moldau backup list.`);
}

/** @throws RequestError, errors of the storage */
export async function viewNamedStore(context: KeeperContext, store: string): Promise<StoreView> {
  if (isStoreId(store)) return await viewStore(storeAccess(context, store));
  throw new RequestError('INVALID_REQUEST', `${quoted(store)} is not the id of a store. See moldau backup list.`);
}

/** @throws RequestError, errors of the storage */
export async function openPoint(context: KeeperContext, note: PointNote): Promise<OpenPoint> {
  const content = await readPoint(storeAccess(context, '').bucket, note);
  const heads = new Map<string, Head[]>();
  for (const { tierId, partition, head } of content.heads)
    getOrCreate(heads, tierId, () => [])[partition] = present(head, 'the head of a point');
  try {
    return { image: decodeSnapshot(content.metadata), heads, leftOut: content.leftOut };
  } catch (error) {
    if (!(error instanceof MetadataError)) throw error;
    throw new RequestError('UNSUPPORTED_VERSION', `A newer version has made the point ${note.id}. ${error.message}`);
  }
}

/**
 * Pins the point if it is of another store. Returns a check for the tick in which its heads enter the keeper's state.
 *
 * @throws RequestError, errors of the storage
 */
export async function holdPoint(keeper: ActiveKeeper, { store, note, reach }: FoundPoint): Promise<() => void> {
  const { context } = keeper;
  const owner = context.metadata.image().storeId;
  if (store === owner) {
    return () => {
      keeper.checkReady();
      if (!keeper.state.notesOf(POINT_NOTES).has(note.id))
        throw new RequestError('RESOURCE_NOT_FOUND', `The restore point ${note.id} has just expired.`);
    };
  }
  const { recoveryId } = keeper.state.summary;
  await noteLenders(keeper, reach);
  const { generation } = keeper.state.summary;
  for (const [lender, generationEnd] of reach)
    if (generationEnd > 0) await putPin(context, storeAccess(context, lender), { owner, generation, generationEnd });
  // If the point is still there, every sweep sees it or the pins.
  await findPoint(context, { store, point: note.id });
  return () => {
    const { summary } = keeper.state;
    if (summary.recoveryId !== recoveryId || generation < generationMin(summary))
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', 'a sweep may have removed the pin of the point; try again');
  };
}

/** Makes all later sweeps attend to these stores. @throws RequestError, errors of the storage */
export async function noteLenders(keeper: ActiveKeeper, generationEnds: ReadonlyMap<string, number>): Promise<void> {
  const known = keeper.state.notesOf(LENDER_NOTES);
  if (new Set([...known.keys(), ...generationEnds.keys()]).size > LENDERS_MAX)
    throw new RequestError('POLICY_VIOLATION', `A cluster uses or retires at most ${LENDERS_MAX} other stores.`);
  const raised = [...generationEnds].filter(([store, end]) => end > (known.get(store)?.generationEnd ?? -1));
  await keeper.store(raised.map(([store, generationEnd]) => noteChange(LENDER_NOTES, store, { generationEnd })));
  await keeper.save();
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
