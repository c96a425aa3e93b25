import { longestIdle } from '../runtime/budget.ts';
import type { TransactionContext } from './transaction-context.ts';
import type { TransactionShard } from './transaction-shard.ts';

/** Deletes the longest idle transactional ids while the broker has too many, see `runtime/budget.ts`. */
export function evictIds(
  shards: readonly Pick<TransactionShard, 'size' | 'fault' | 'idle' | 'deleteIdle'>[],
  { settings, budget, logger }: Pick<TransactionContext, 'settings' | 'budget' | 'logger'>,
): void {
  const ids = shards.reduce((sum, { size }) => sum + size, 0);
  const idsMax = budget.keptCount({ count: ids, countMax: settings.idsMax });
  const count = ids - idsMax;
  if (count <= 0) return;
  const serving = shards.filter(({ fault }) => fault === undefined);
  const idle = serving.flatMap((shard) => shard.idle().map((each) => ({ ...each, shard, bytes: 0 })));
  const going = longestIdle(idle, { count, bytes: 0 });
  if (going.length > 0) logger.info('idle transactional ids are deleted to make room', { ids: going.length, idsMax });
  for (const shard of serving) shard.deleteIdle(going.filter((each) => each.shard === shard));
}
