import { counter, gauge, type MetricSample } from '@moldau/base';
import { drainedZones, isActive } from '@moldau/metadata';
import { countPartitions } from './managers/replication.ts';
import type { QuorumController } from './quorum-controller.ts';
import type { QuorumNode } from './quorum-node.ts';

/** Yields the metrics under the names that Kafka's exporters use, where the meaning is the same. */
export function* controllerMetrics(controller: QuorumController, quorum: QuorumNode): Iterable<MetricSample> {
  const { committed, writer, counts } = controller;
  const brokers = [...committed.brokers.values()];
  const partitions = countPartitions(committed);
  const prefix = 'kafka_controller_kafkacontroller';
  yield gauge(`${prefix}_activecontrollercount`, 'Whether this node is the active controller.', writer.leading ? 1 : 0);
  yield gauge(
    `${prefix}_activebrokercount`,
    'Brokers that are unfenced and not shutting down.',
    brokers.filter(isActive).length,
  );
  yield gauge(
    `${prefix}_fencedbrokercount`,
    'Registered brokers that are fenced.',
    brokers.filter(({ fenced }) => fenced).length,
  );
  yield gauge(`${prefix}_globaltopiccount`, 'Topics of the cluster.', committed.topics.size);
  yield gauge(`${prefix}_globalpartitioncount`, 'Partitions of the cluster.', partitions.partitions);
  yield gauge(`${prefix}_offlinepartitionscount`, 'Partitions without a leader.', partitions.offline);
  yield gauge(
    `${prefix}_preferredreplicaimbalancecount`,
    'Partitions not led by their preferred leader.',
    partitions.notPreferred,
  );
  yield gauge(
    'moldau_controller_leaders_outside_preferred_zone',
    'Partitions whose leader is in a drained zone, or not in the best zone that their topic prefers.',
    partitions.outranked,
  );
  yield gauge('moldau_controller_drained_zones', 'Zones that are to have no leaders.', drainedZones(committed).length);
  yield gauge(
    'moldau_controller_underreplicatedpartitions',
    'Partitions whose ISR lacks a replica.',
    partitions.underReplicated,
  );
  yield gauge(
    'moldau_controller_reassigningpartitions',
    'Partitions with a reassignment in progress.',
    partitions.reassigning,
  );
  yield gauge(
    'moldau_controller_rebalance_paused',
    'Whether the automatic balancing of replicas waits for a broker, for replicas to be in sync, for room, or for the end of a pause.',
    controller.balancing === 'paused' ? 1 : 0,
  );
  yield* repairMetrics(controller);
  yield gauge(`${prefix}_lastappliedrecordoffset`, 'Offset of the newest metadata applied here.', committed.offset);
  yield gauge('moldau_controller_inflight_batches', 'Batches proposed and not committed.', writer.inFlightCount);
  yield gauge('moldau_controller_followers', 'Open streams of committed metadata.', counts.feeds);
  yield counter(
    'moldau_controller_batches_written_total',
    'Metadata batches proposed by this node.',
    writer.written.batches,
  );
  yield counter(
    'moldau_controller_records_written_total',
    'Metadata records proposed by this node.',
    writer.written.records,
  );
  yield counter(
    'moldau_controller_leader_changes_total',
    'Changes of partition leaders seen in the metadata.',
    counts.elections,
  );
  yield counter(
    'kafka_controller_controllerstats_uncleanleaderelections_total',
    'Elections by this controller of a leader that may lack acknowledged records.',
    counts.uncleanElections,
  );
  yield counter('moldau_controller_brokers_fenced_total', 'Fencings of brokers seen in the metadata.', counts.fencings);
  yield counter('moldau_controller_batches_applied_total', 'Metadata batches applied.', counts.batchesApplied);
  yield counter(
    'moldau_controller_image_copies_total',
    'Copies of the metadata image made while applying batches.',
    counts.imageCopies,
  );
  yield controller.timeline.load.sample;
  yield* quorum.metrics.samples();
}

/** All are 0 unless this node is the active controller. */
function* repairMetrics({ repairProblems, repairCopies }: QuorumController): Iterable<MetricSample> {
  const prefix = 'moldau_controller_repair';
  const count = (kind: string): number => repairProblems.filter((each) => each.kind === kind).length;
  yield gauge(`${prefix}_held`, 'Repairs that are due and cannot be done.', count('repair-held'));
  yield gauge(`${prefix}_paused`, 'Whether the repair is paused for maintenance.', count('repair-paused'));
  yield gauge(`${prefix}_copying_replicas`, 'Replicas that the repair is copying.', repairCopies?.count ?? 0);
  yield gauge(`${prefix}_missing_bytes`, 'Bytes that those replicas lack.', repairCopies?.missingBytes ?? 0);
}
