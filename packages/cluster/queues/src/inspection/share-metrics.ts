import { counter, gauge, type MetricSample } from '@moldau/base';
import type { LedSharePartition } from '../delivery/led-share-partition.ts';
import type { ShareContext } from '../delivery/share-context.ts';
import { QueueTally } from '../state/queue-tally.ts';

/** Metrics of the share groups that this broker delivers records to. Computed at each scrape. */
export function* shareSamples(
  led: Iterable<LedSharePartition>,
  sessions: number,
  { counters, delayMemory, broker }: ShareContext,
): Iterable<MetricSample> {
  let [partitions, locks, runs, waiting, full] = [0, 0, 0, 0, 0];
  const tally = new QueueTally(broker.clock.wallMs());
  for (const { state, limitReached } of led) {
    if (limitReached !== undefined) full++;
    state?.count(tally);
    partitions++;
    locks += state?.locks ?? 0;
    runs += state?.runs ?? 0;
    waiting += state?.deadCount ?? 0;
  }
  const metrics = 'moldau_broker_share';
  yield gauge(
    `${metrics}_partitions`,
    'Partitions that share groups read at this broker, once for each group',
    partitions,
  );
  yield gauge(`${metrics}_sessions`, 'Members of share groups that fetch with the Kafka API', sessions);
  yield gauge(`${metrics}_acquired_records`, 'Records that members have acquired', locks);
  yield gauge(`${metrics}_delayed_records`, 'Records that were read and wait for their time or a retry', tally.delayed);
  yield gauge(`${metrics}_delayed_bytes`, 'Estimated memory of delayed records', delayMemory.bytes);
  yield gauge(`${metrics}_delayed_max_bytes`, 'Limit of the memory of delayed records', delayMemory.bytesMax);
  yield gauge(`${metrics}_full_partitions`, 'Partitions whose group gets no newer records because too many wait', full);
  yield gauge(
    `${metrics}_runs`,
    'Runs of records with the same state; the memory of share groups grows with their number',
    runs,
  );
  yield counter(`${metrics}_deliveries_total`, 'Records delivered to members of share groups', counters.deliveries);
  yield counter(
    `${metrics}_claims_total`,
    'Running records that workers kept over a change of leader or connection',
    counters.claims,
  );
  yield counter(
    `${metrics}_claims_refused_total`,
    'Running records that workers claimed too late, so that they run twice',
    counters.claimsRefused,
  );
  yield counter(
    `${metrics}_acknowledgements_total`,
    'Records whose acknowledgement was stored, of any type',
    counters.acknowledgements,
  );
  yield counter(
    `${metrics}_unreadable_delays_total`,
    'Headers deliver-at and deliver-after that cannot be read, and delay nothing',
    counters.unreadableDelays,
  );
  yield counter(
    `${metrics}_delays_beyond_retention_total`,
    'Records that are delayed for longer than retention.ms of their topic',
    counters.delaysBeyondRetention,
  );
  yield counter(
    `${metrics}_deleted_records_total`,
    'Records that were deleted from the log before their share group had finished them',
    counters.deletedRecords,
  );
  yield counter(`${metrics}_dead_letters_total`, 'Records copied to dead-letter topics', counters.deadLetters);
  yield gauge(`${metrics}_dead_letters_waiting`, 'Records that are given up and wait for their dead letter', waiting);
  yield counter(
    `${metrics}_dead_letters_without_content_total`,
    'Dead letters that lack the key, value and headers that the group wants',
    counters.deadLettersWithoutContent,
  );
  yield counter(
    `${metrics}_dead_letters_failed_total`,
    'Records that waited for their dead letter when the dead-letter topic of their group was unset',
    counters.deadLettersFailed,
  );
}
