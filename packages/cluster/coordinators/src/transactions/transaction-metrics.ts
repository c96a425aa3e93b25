import { counter, gauge, type MetricSample } from '@moldau/base';
import type { Hold } from '../runtime/hold.ts';
import type { MarkerSender } from './marker-sender.ts';
import type { TransactionCounters } from './transaction-counters.ts';
import type { TransactionShard } from './transaction-shard.ts';

/** Metrics of the transactions on this broker. Computed at each scrape. */
export function* transactionSamples(
  shards: Iterable<TransactionShard>,
  { commits, aborts, timeouts, expirations }: TransactionCounters,
  markers: MarkerSender,
  { waited }: Hold,
): Iterable<MetricSample> {
  let [ids, open, loading] = [0, 0, 0];
  for (const shard of shards) {
    ids += shard.size;
    open += shard.openCount;
    if (shard.fault === 'COORDINATOR_LOAD_IN_PROGRESS') loading++;
  }
  const prefix = 'moldau_broker_transaction';
  yield gauge(`${prefix}al_ids`, 'Transactional ids that this broker coordinates', ids);
  yield gauge(`${prefix}s_open`, 'Open transactions of these ids', open);
  yield gauge(`${prefix}s_loading`, 'Partitions of __transaction_state that are being loaded', loading);
  yield gauge(`${prefix}_markers_waiting`, 'Transaction markers that are not written yet', markers.waiting);
  yield counter(`${prefix}_commits_total`, 'Committed transactions', commits);
  yield counter(`${prefix}_aborts_total`, 'Aborted transactions, including those after their timeout', aborts);
  yield counter(`${prefix}_timeouts_total`, 'Transactions that were aborted after their timeout', timeouts);
  yield counter(`${prefix}al_id_expirations_total`, 'Transactional ids that were deleted unused', expirations);
  yield counter(`${prefix}_holds_total`, 'Commits that have waited for a restore point or a mirror', waited.count);
  yield counter(
    `${prefix}_hold_seconds_total`,
    'Time for which commits have waited for restore points and mirrors',
    waited.ms / 1000,
  );
}
