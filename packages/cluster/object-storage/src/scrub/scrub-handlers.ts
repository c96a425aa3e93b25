import { present, type RpcHandler, unaryHandler } from '@moldau/base';
import { TierScrubService } from '@moldau/proto';
import type { ActiveKeeper } from '../coordinator/coordinator-task.ts';
import type { Keeper } from '../coordinator/storage-coordinator.ts';
import { Scrub } from './scrub.ts';

/** Gives each keeper a scrub. Tasks that are added later find theirs with `of`. */
export function addScrub(keeper: Keeper): {
  readonly handler: RpcHandler;
  readonly of: (active: ActiveKeeper) => Scrub;
} {
  const scrubs = new WeakMap<ActiveKeeper, Scrub>();
  const current = keeper.addTask((active) => {
    const scrub = new Scrub(active);
    scrubs.set(active, scrub);
    return scrub;
  });
  return {
    handler: unaryHandler(TierScrubService.exchangeSuspects, async ({ metadataOffset, found }) =>
      (await current(metadataOffset)).exchange(found),
    ),
    of: (active) => present(scrubs.get(active), 'the scrub of a keeper'),
  };
}
