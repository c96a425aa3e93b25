import { BUDGET_SHARE, longestIdle } from '../runtime/budget.ts';
import type { TransactionContext } from './transaction-context.ts';
import type { TransactionShard } from './transaction-shard.ts';

/** Deletes the longest idle transactional ids while the broker has too many, see `runtime/budget.ts`. */
export function evictIds(
  shards: readonly Pick<TransactionShard, 'size' | 'fault' | 'idle' | 'deleteIdle'>[],
  { settings, logger }: Pick<TransactionContext, 'settings' | 'logger'>,
): void {
  const idsMax = Math.floor(settings.idsMax * BUDGET_SHARE);
  const count = shards.reduce((sum, { size }) => sum + size, -idsMax);
  if (count <= 0) return;
  const serving = shards.filter(({ fault }) => fault === undefined);
  const idle = serving.flatMap((shard) => shard.idle().map((each) => ({ ...each, shard, bytes: 0 })));
  const going = longestIdle(idle, { count, bytes: 0 });
  if (going.length > 0) logger.info('idle transactional ids are deleted to make room', { ids: going.length, idsMax });
  for (const shard of serving) shard.deleteIdle(going.filter((each) => each.shard === shard));
}
