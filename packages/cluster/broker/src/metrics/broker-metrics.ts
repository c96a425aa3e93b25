import { counter, gauge, type MetricSample } from '@moldau/base';
import type { GroupCoordinator, TransactionCoordinator } from '@moldau/coordinators';
import type { Keys } from '@moldau/keys';
import { isReassigning, isUnderReplicated } from '@moldau/metadata';
import { type BrokerSeries, lagSamples, type MeasuredLag, partitionLagSamples } from '@moldau/monitoring';
import type { StorageCoordinator, Tiering } from '@moldau/object-storage';
import type { Queues } from '@moldau/queues';
import type { AuditLog } from '../access/audit/audit-log.ts';
import type { LoginGate } from '../access/authentication/login-gate.ts';
import type { ClientQuotaManager } from '../access/quotas/client-quota-manager.ts';
import type { KafkaCounters } from '../kafka/kafka-counters.ts';
import type { BrokerCounters, TopicCounters } from '../partitions/counters.ts';
import type { DataDirectories } from '../partitions/directories/data-directories.ts';
import type { DiskMoves } from '../partitions/disk-moves/disk-moves.ts';
import type { Partition } from '../partitions/partition.ts';
import type { ReplicaManager } from '../partitions/replica-manager.ts';
import type { ReplicationQuotas } from '../partitions/replication/replication-quotas.ts';
import type { Durations } from '../requests/durations.ts';
import type { SchemaValidation } from '../requests/produce/schema-validation.ts';
import { isAtMinimum, partitionSamples } from './partition-metrics.ts';

/** Metrics of a broker under the names of Kafka's, for existing dashboards. Computed at each scrape. */
export function* brokerSamples(of: {
  readonly replicas: ReplicaManager;
  readonly directories: DataDirectories;
  readonly moves: DiskMoves;
  readonly tiering: Pick<Tiering, 'samples'>;
  readonly counters: BrokerCounters;
  readonly kafka: KafkaCounters;
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
  readonly storageCoordinator: StorageCoordinator;
  readonly share: Queues;
  readonly keys: Keys;
  readonly series: BrokerSeries;
  readonly outages: number;
  readonly validation: SchemaValidation;
  readonly audit: AuditLog;
  readonly logins: LoginGate;
  readonly produceDurations: Durations;
  readonly inFlightBytes: number;
  readonly diskReads: number;
  readonly quotas: ReplicationQuotas;
  readonly clientQuotas: ClientQuotaManager;
  readonly waitingReplicas: number;
  readonly followerLagMax: number;
  readonly overloaded: MetricSample;
  readonly metadataLag: number;
  readonly nowMs: number;
}): Iterable<MetricSample> {
  const { replicas, counters } = of;
  const led = [...replicas.led()];
  const manager = 'kafka_server_replicamanager';
  const partitions = [...replicas.partitions()];
  yield of.overloaded;
  yield gauge(`${manager}_partitioncount`, 'Replicas on this broker', partitions.length);
  yield gauge(`${manager}_leadercount`, 'Partitions that this broker leads', led.length);
  yield gauge(
    `${manager}_underreplicatedpartitions`,
    'Led partitions with a replica outside the ISR',
    count(led, ({ leader, state, minimum }) => isUnderReplicated((leader ?? state).isr, state, minimum.domainOf)),
  );
  yield gauge(
    `${manager}_underminisrpartitioncount`,
    'Led partitions that cannot take acks=all',
    count(led, (each) => each.leader?.hasMinIsr === false),
  );
  yield gauge(
    `${manager}_atminisrpartitioncount`,
    'Led partitions that could not take acks=all with one replica fewer',
    count(led, isAtMinimum),
  );
  yield gauge(
    `${manager}_reassigningpartitions`,
    'Led partitions with a reassignment in progress',
    count(led, (each) => isReassigning(each.state)),
  );
  yield counter(`${manager}_isrshrinks_total`, 'ISR changes that removed a replica', counters.isrShrinks);
  yield counter(`${manager}_isrexpands_total`, 'ISR changes that added a replica', counters.isrExpands);
  yield counter(
    `${manager}_failedisrupdates_total`,
    'ISR changes that the controller rejected',
    counters.failedIsrUpdates,
  );
  yield gauge(
    'kafka_log_logmanager_offlinelogdirectorycount',
    'Data directories that cannot be used',
    of.directories.offline.length,
  );
  yield gauge(
    'kafka_server_replicafetchermanager_maxlag',
    'Most records by which a follower here is behind the last high watermark that its leader sent',
    of.followerLagMax,
    { clientId: 'Replica' },
  );
  yield* of.tiering.samples();
  const topicMetrics = 'kafka_server_brokertopicmetrics';
  yield counter(`${topicMetrics}_replicationbytesin_total`, 'Bytes fetched from leaders', counters.replicationBytesIn);
  yield counter(`${topicMetrics}_replicationbytesout_total`, 'Bytes pushed to followers', counters.replicationBytesOut);
  yield* of.quotas.samples();
  yield* of.logins.samples();
  yield* of.clientQuotas.samples();
  for (const [topic, each] of replicas.topicCounters()) yield* topicSamples(topicMetrics, topic, each);
  yield counter(
    'moldau_broker_slow_follower_removals_total',
    'ISR changes that removed a follower because it alone kept acknowledgements waiting',
    counters.slowFollowerRemovals,
  );
  yield counter(
    'moldau_broker_replicas_copied_anew_total',
    'Replicas that were replaced with a new copy of their leader’s log',
    counters.newCopies,
  );
  yield counter('moldau_broker_truncations_total', 'Logs truncated to match their leader', counters.truncations);
  yield counter(
    'moldau_broker_truncations_below_high_watermark_total',
    'Truncations that removed committed records; only an unclean election causes them',
    counters.truncatedBelowHighWatermark,
  );
  yield gauge(
    'moldau_broker_produce_in_flight_bytes',
    'Produced bytes that are not acknowledged yet',
    of.inFlightBytes,
  );
  yield gauge('moldau_broker_disk_reads', 'Running disk reads for consumers and catching-up replicas', of.diskReads);
  yield gauge('moldau_broker_waiting_replicas', 'Follower replicas without an active subscription', of.waitingReplicas);
  yield gauge('moldau_broker_metadata_lag', 'Committed metadata entries that are not applied yet', of.metadataLag);
  for (const partition of partitions) {
    const labels = { topic: partition.topic, partition: String(partition.partition) };
    yield gauge('kafka_log_log_size', 'Bytes of batches in the log', partition.log.sizeBytes, labels);
  }
  yield* of.moves.samples();
  for (const directory of of.directories.opened) yield* directory.samples();
  yield* of.kafka.samples(of.nowMs);
  yield* of.produceDurations.samples({ protocol: 'grpc', request: 'Produce' });
  yield* of.groups.samples();
  yield* of.transactions.samples();
  yield* of.storageCoordinator.samples();
  yield gauge(
    'moldau_broker_coordinators_out_of_service',
    'Partitions whose coordinator cannot apply its stored records',
    of.outages,
  );
  yield* of.share.samples();
  yield* of.keys.samples();
  yield* of.series.samples();
  yield* of.validation.samples();
  yield* of.audit.samples();
}

/** Metrics of single groups and partitions. Those that alerts need come first, since a response may omit the last. */
export function* brokerDetails(
  problems: readonly MetricSample[],
  queues: Iterable<MetricSample>,
  lag: MeasuredLag,
  led: readonly Partition[],
): Iterable<MetricSample> {
  yield* problems;
  yield* queues;
  yield* lagSamples(lag.groups, lag);
  yield* partitionSamples(led);
  yield* partitionLagSamples(lag.groups, lag.wallMs);
}

function* topicSamples(prefix: string, topic: string, counters: TopicCounters): Iterable<MetricSample> {
  const labels = { topic };
  yield counter(`${prefix}_bytesin_total`, 'Bytes of batches from producers', counters.bytesIn, labels);
  yield counter(`${prefix}_bytesout_total`, 'Bytes of batches to consumers', counters.bytesOut, labels);
  yield counter(`${prefix}_messagesin_total`, 'Records appended', counters.messagesIn, labels);
  yield counter(
    `${prefix}_producemessageconversions_total`,
    'Records in batches that the broker recompressed',
    counters.messageConversions,
    labels,
  );
  yield counter(
    `${prefix}_totalproducerequests_total`,
    'Batches received from producers',
    counters.produceRequests,
    labels,
  );
  yield counter(`${prefix}_totalfetchrequests_total`, 'Subscriptions of consumers', counters.fetchRequests, labels);
  yield counter(`${prefix}_failedproducerequests_total`, 'Batches rejected', counters.failedProduceRequests, labels);
  yield counter(`${prefix}_failedfetchrequests_total`, 'Subscriptions rejected', counters.failedFetchRequests, labels);
}

function count(partitions: readonly Partition[], is: (partition: Partition) => boolean): number {
  return partitions.reduce((sum, partition) => sum + (is(partition) ? 1 : 0), 0);
}
