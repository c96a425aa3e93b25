import { counter, gauge, getOrCreate, type MetricSample } from '@moldau/base';
import type { LedManifest } from './led-manifest.ts';
import type { TieringContext } from './tiering-context.ts';

const REMOTE = 'kafka_server_brokertopicmetrics_remote';

/**
 * Returns the metrics of tiering, under Kafka's names where it has them. Requests have no topic label, because topics
 * share objects.
 */
export function* tieringSamples(
  { bucket: { counts }, pace }: TieringContext,
  leds: readonly LedManifest[],
  nowMs: number,
): Iterable<MetricSample> {
  yield counter(`${REMOTE}copyrequests_total`, 'Uploads to object storage', counts.put.requests);
  yield counter(`${REMOTE}copyerrors_total`, 'Uploads that failed', counts.put.errors);
  yield counter(`${REMOTE}copybytes_total`, 'Bytes uploaded', counts.put.bytes);
  yield counter(`${REMOTE}fetchrequests_total`, 'Downloads from object storage', counts.get.requests);
  yield counter(`${REMOTE}fetcherrors_total`, 'Downloads that failed', counts.get.errors);
  yield counter(`${REMOTE}fetchbytes_total`, 'Bytes downloaded', counts.get.bytes);
  const pacedHelp = 'Time in which downloads for consumers have waited, so that they do not delay producers';
  yield counter('moldau_storage_download_wait_seconds_total', pacedHelp, Math.round(pace.waitedMs) / 1000);
  const topics = new Map<string, { lagBytes: number; bytes: number; damaged: number }>();
  let sinceMs = nowMs;
  for (const led of leds) {
    const sums = getOrCreate(topics, led.partition.topic, () => ({ lagBytes: 0, bytes: 0, damaged: 0 }));
    sums.lagBytes += led.waitingBytes;
    sums.bytes += led.manifest.bytes;
    sums.damaged += led.damagedOffsets;
    if (led.uploadEnd > led.manifest.end) sinceMs = Math.min(sinceMs, led.waiting.sinceMs);
  }
  const lagHelp = 'Longest time for which records are known to have waited for their upload';
  yield gauge('moldau_storage_upload_lag_seconds', lagHelp, Math.round(nowMs - sinceMs) / 1000);
  for (const [topic, { lagBytes, bytes, damaged }] of topics) {
    yield gauge(
      'moldau_storage_damaged_offsets',
      'Offsets whose copy in the bucket is known to be missing or damaged',
      damaged,
      { topic },
    );
    yield gauge(`${REMOTE}copylagbytes`, 'Estimated bytes that wait for their upload', lagBytes, { topic });
    yield gauge(`${REMOTE}logsizebytes`, 'Size of the led partitions in object storage', bytes, { topic });
  }
}
