import type { MetricSample } from '@moldau/base';
import type { Checkpointer } from './checkpointer.ts';
import type { Cleaner } from './cleaner.ts';
import type { DirectoryCore } from './directory-core.ts';
import type { Scrubber } from './scrubber.ts';

/** The metrics of one data directory, computed at each scrape. */
export function directorySamples(
  core: DirectoryCore,
  checkpoints: Checkpointer,
  scrubber: Scrubber,
  cleaner: Cleaner,
  logCount: number,
): MetricSample[] {
  const labels = { directory: core.path };
  const gauge = (name: string, help: string, value: number): MetricSample => {
    return { name: `moldau_log_${name}`, help, type: 'gauge', labels, value };
  };
  const counter = (name: string, help: string, value: number): MetricSample => {
    return { name: `moldau_log_${name}_total`, help, type: 'counter', labels, value };
  };
  /** Returns a gauge with the name that Kafka's exporters give it. */
  const kafka = (name: string, help: string, value: number): MetricSample => {
    return { name: `kafka_log_${name}`, help, type: 'gauge', labels, value };
  };
  const { durationMs, keptShare, mapUtilization } = cleaner.last;
  const space = core.isOffline ? undefined : core.space.measured;
  const { sizeBytes, producerCount } = core.census.totals;
  return [
    gauge('directory_offline', '1 when the disk of the data directory has failed', core.isOffline ? 1 : 0),
    gauge('direct_io', '1 when the data directory uses direct I/O', core.directIo === undefined ? 0 : 1),
    gauge(
      'recycling',
      '1 while busy logs may recycle their expired segments',
      core.directIo && core.mayRecycle ? 1 : 0,
    ),
    gauge('partitions', 'Logs in the data directory', logCount),
    gauge('size_bytes', 'Batches of all logs', sizeBytes),
    gauge('producers', 'Idempotent producers that are known, each counted in every partition', producerCount),
    gauge('tail_bytes', 'Memory of the recent batches that the logs keep for reads and writes', core.tails.bytes),
    gauge('unwritten_bytes', 'Memory of appended batches that wait for a checkpoint', core.unwrittenBytes),
    gauge('shared_partitions', 'Logs that have batches in the shared file', checkpoints.shared.logCount),
    gauge('shared_bytes', 'Size of the shared file', checkpoints.shared.sizeBytes),
    gauge('free_bytes', 'Room for appends before they are rejected', Math.max(0, core.space.leftBytes)),
    ...(space === undefined
      ? []
      : [
          gauge('disk_size_bytes', 'Size of the file system', space.totalBytes),
          gauge('disk_free_bytes', 'Free space of the file system', space.freeBytes),
        ]),
    gauge('open_segments', 'Segment files held open', core.openSegments.count),
    counter('flushes', 'Flushes of the journal', core.flushCount),
    counter('checkpoints', 'Checkpoints', checkpoints.count),
    counter('scrubbed_bytes', 'Batches read again by the scrub to find damage', scrubber.readBytes),
    counter('scrubs', 'Completed scrubs of the data directory', scrubber.passCount),
    counter('compactions', 'Completed compactions of a log', cleaner.compactionCount),
    counter('compaction_removed_bytes', 'Bytes that compactions have removed', cleaner.removedBytes),
    kafka(
      'logcleanermanager_max_dirty_percent',
      'Highest share of new bytes in a compacted log',
      cleaner.dirtyRatioMax * 100,
    ),
    kafka('logcleaner_max_clean_time_secs', 'Duration of the last compaction', durationMs / 1000),
    kafka('logcleaner_cleaner_recopy_percent', 'Share of the bytes that the last compaction kept', keptShare * 100),
    kafka(
      'logcleaner_max_buffer_utilization_percent',
      'Share of its memory for keys that the last compaction used',
      mapUtilization * 100,
    ),
  ];
}
