import { present, type RpcHandler, unaryHandler } from '@moldau/base';
import { TierScrubService } from '@moldau/proto';
import type { ActiveCoordinator } from '../coordinator/coordinator-task.ts';
import type { StorageCoordinator } from '../coordinator/storage-coordinator.ts';
import { Scrub } from './scrub.ts';

/**
 * Adds the scrub, the regular check of the bucket for damage, to the storage coordinator. Returns the handler through
 * which leaders exchange damaged ranges with the scrub, and the function `of`, with which tasks that are added later
 * get the scrub.
 */
export function addScrub(coordinator: StorageCoordinator): {
  readonly handler: RpcHandler;
  readonly of: (active: ActiveCoordinator) => Scrub;
} {
  const scrubs = new WeakMap<ActiveCoordinator, Scrub>();
  const current = coordinator.addTask((active) => {
    const scrub = new Scrub(active);
    scrubs.set(active, scrub);
    return scrub;
  });
  return {
    handler: unaryHandler(TierScrubService.exchangeSuspects, async ({ metadataOffset, found }) =>
      (await current(metadataOffset)).exchange(found),
    ),
    of: (active) => present(scrubs.get(active), 'the scrub of a storage coordinator'),
  };
}
