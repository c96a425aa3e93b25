import { quoted, RequestError } from '@moldau/base';
import type { DeleteBackupsRequest, DeleteBackupsResponse } from '@moldau/proto';
import { entryChange } from '../../coordinator/coordinator-records.ts';
import type { ActiveCoordinator } from '../../coordinator/coordinator-task.ts';
import { POINT_ENTRIES } from '../../formats/manifest-entries.ts';
import { pointsOf } from '../../formats/point-objects.ts';
import { describePoint } from './point-content.ts';

/**
 * Deletes restore points of the cluster's own folder. Resolves once the cluster manifest is saved, so that they stay
 * gone even if the storage coordinator reloads its state. Garbage collection deletes the objects that only they kept.
 *
 * @throws RequestError, errors of object storage
 */
export async function deletePoints(
  coordinator: ActiveCoordinator,
  { pointIds, beforeMs }: DeleteBackupsRequest,
): Promise<DeleteBackupsResponse> {
  // A point that is being made has its time already. It holds this turn until its entry is stored.
  const deleted = await coordinator.betweenGarbageCollections(async () => {
    const { state, savedEntries = [] } = coordinator;
    // The saved points count too, so that a request whose save has failed can be repeated.
    const points = pointsOf([...savedEntries, ...state.entries.values()]);
    const [named, known] = [new Set(pointIds), new Set(points.map(({ id }) => id))];
    const unknown = pointIds.find((id) => !known.has(id));
    if (unknown !== undefined)
      throw new RequestError(
        'RESOURCE_NOT_FOUND',
        `This cluster has no restore point ${quoted(unknown)}, so nothing was deleted. See moldau backup list.`,
      );
    const chosen = points.filter(({ id, timeMs }) => named.has(id) || timeMs < beforeMs);
    await coordinator.store(chosen.map(({ id }) => entryChange(POINT_ENTRIES, id, undefined)));
    return chosen;
  });
  await coordinator.save();
  return { points: deleted.map(describePoint) };
}
