import { gauge, type MetricSample, type Offset } from '@moldau/base';
import { NO_RECORD, TIME_UNKNOWN } from './lag-protocol.ts';

/**
 * An offset that one or more groups have committed in a partition, with its lag and the timestamp of the next record.
 */
export interface Position {
  readonly partition: number;
  readonly offset: Offset;
  /** Records from the offset to the high watermark; undefined while it is unknown. */
  lag: number | undefined;
  /** Timestamp of the next record, {@link NO_RECORD} or {@link TIME_UNKNOWN}. */
  timestampMs: number;
  /** The log start offset, if it is known. */
  start?: Offset | undefined;
  /** Retention will soon delete the records below this offset. Undefined if the leader knows of none. */
  expiringEnd?: Offset | undefined;
  /** In the topic of a queue: retention has deleted all records below this offset, except unfinished jobs. */
  thinnedEnd?: Offset | undefined;
}

/** A group with its committed offsets by topic. */
export interface GroupPositions {
  readonly groupId: string;
  readonly members: number;
  readonly topics: ReadonlyMap<string, readonly Position[]>;
}

/** Yields the metrics of lag. An unknown value has no series. */
export function* lagSamples(
  groups: readonly GroupPositions[],
  { unknown, wallMs }: { readonly unknown: number; readonly wallMs: number },
): Iterable<MetricSample> {
  const help = 'Committed offsets whose lag in records or seconds was not found';
  yield gauge('moldau_consumergroup_lag_unknown_offsets', help, unknown);
  for (const { groupId: consumergroup, members, topics } of groups) {
    yield gauge('kafka_consumergroup_members', 'Members of the group', members, { consumergroup });
    for (const [topic, positions] of topics) yield* topicSamples(positions, { consumergroup, topic }, wallMs);
  }
}

/** Yields the metrics of lag for each single partition. */
export function* partitionLagSamples(groups: readonly GroupPositions[], wallMs: number): Iterable<MetricSample> {
  for (const { groupId: consumergroup, topics } of groups) {
    for (const [topic, positions] of topics) {
      for (const position of positions) {
        const labels = { consumergroup, topic, partition: String(position.partition) };
        const { offset, lag } = position;
        const seconds = ageSeconds(position, wallMs);
        yield gauge('kafka_consumergroup_current_offset', 'Committed offset', offset, labels);
        if (lag !== undefined)
          yield gauge('kafka_consumergroup_lag', 'Offsets from the committed one to the high watermark', lag, labels);
        if (seconds !== undefined)
          yield gauge('moldau_consumergroup_lag_seconds', 'Age of the oldest unconsumed record', seconds, labels);
      }
    }
  }
}

function* topicSamples(
  positions: readonly Position[],
  labels: MetricSample['labels'],
  wallMs: number,
): Iterable<MetricSample> {
  let offsets = 0;
  let lag: number | undefined = 0;
  let secondsMax: number | undefined;
  for (const position of positions) {
    offsets += position.offset;
    lag = lag === undefined || position.lag === undefined ? undefined : lag + position.lag;
    const seconds = ageSeconds(position, wallMs);
    if (seconds !== undefined) secondsMax = Math.max(secondsMax ?? 0, seconds);
  }
  yield gauge('kafka_consumergroup_current_offset_sum', 'Sum of the committed offsets', offsets, labels);
  if (lag !== undefined) yield gauge('kafka_consumergroup_lag_sum', 'Sum of the lag of all partitions', lag, labels);
  if (secondsMax === undefined) return;
  const help = 'Highest lag in seconds of the partitions for which it is known';
  yield gauge('moldau_consumergroup_lag_max_seconds', help, secondsMax, labels);
}

/** Age of the next record; undefined if it is unknown. */
export function ageSeconds({ timestampMs }: Position, wallMs: number): number | undefined {
  if (timestampMs === TIME_UNKNOWN) return undefined;
  // A timestamp in the future counts as age 0, because a producer's clock may be ahead.
  return timestampMs === NO_RECORD ? 0 : Math.max(0, Math.round(wallMs - timestampMs)) / 1000;
}
