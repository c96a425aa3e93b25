import { DiskError, type Ports, SERIES_MEASURES, type SeriesScope } from '@moldau/base';
import { topicByName } from '@moldau/metadata';
import type { SampledRow, SeriesSample } from '@moldau/proto';
import type { BrokerView, TopicCounters } from '../broker-view.ts';
import type { MeasuredLag } from '../lag/group-lag.ts';
import { COUNTED_NAME_LENGTH_MAX, type CountsByName } from './counts-by-name.ts';
import { GroupRows, queueRows } from './reader-rows.ts';
import { ROWS_MAX } from './series-store.ts';
import type { OwnMeasurements } from './series-view.ts';
import { waitAtMost } from './wait-at-most.ts';

/** Maximum time for which a sample waits for the free space of a disk. */
const SPACE_MS_MAX = 1_000;

export interface SampledParts
  extends Pick<BrokerView, 'nodeId' | 'image' | 'replicas' | 'directories' | 'queues' | 'queueShards'> {
  /** Produced records, by client id. */
  readonly produced: CountsByName;
  /** Records that workers have finished, by queue. */
  readonly done: CountsByName;
  readonly lag: () => Promise<MeasuredLag>;
}

export interface OwnSample extends SeriesSample {
  readonly measured: OwnMeasurements;
}

/**
 * Measures what this broker leads and coordinates. Samples hold rates instead of counts, so other brokers need not
 * handle a counter that restarts.
 */
export class Sampler {
  readonly #ports: Ports;
  readonly #parts: SampledParts;
  readonly #stepMs: number;
  readonly #counted = new WeakMap<TopicCounters, readonly number[]>();
  readonly #groups = new GroupRows();
  /** Paths whose disk has not answered yet. A disk that hangs is not asked again. */
  readonly #asked = new Set<string>();
  #takenMs: number | undefined;

  constructor(ports: Ports, parts: SampledParts, stepMs: number) {
    this.#ports = ports;
    this.#parts = parts;
    this.#stepMs = stepMs;
  }

  /** Takes a sample, within seconds. Calls must not overlap. */
  async take(sequence: number): Promise<OwnSample> {
    const parts = this.#parts;
    const nowMs = this.#ports.clock.nowMs();
    const seconds = Math.max(1, this.#takenMs === undefined ? this.#stepMs : nowMs - this.#takenMs) / 1000;
    this.#takenMs = nowMs;
    const image = parts.image();
    const idOf = (topic: string): string => topicByName(image, topic)?.topicId ?? '';
    const dropped = new Set<SeriesScope>();
    const rates = (scope: SeriesScope, measure: string, counts: CountsByName): SampledRow[] => {
      if (counts.hasDropped) dropped.add(scope);
      return counts.drain().map(({ name, topicId, count }) =>
        rowOf(
          scope,
          name,
          topicId,
          SERIES_MEASURES[scope].map((each) => (each === measure ? count / seconds : 0)),
        ),
      );
    };
    const bounded = (scope: SeriesScope, rows: readonly SampledRow[]): SampledRow[] => {
      const kept = rows
        .filter(({ name }) => name.length <= COUNTED_NAME_LENGTH_MAX)
        .sort((left, right) => Number(left.isIdle) - Number(right.isIdle))
        .slice(0, ROWS_MAX[scope]);
      if (kept.length < rows.length) dropped.add(scope);
      return kept;
    };
    const topics = this.#topicRows(seconds, idOf);
    const traffic = SERIES_MEASURES.topic.map((_, at) => topics.reduce((sum, { cells }) => sum + (cells[at] ?? 0), 0));
    const counted = [...rates('producer', 'recordsIn', parts.produced), ...rates('queue', 'done', parts.done)];
    const queueShards = parts.queueShards();
    const [lag, queues, disks] = await Promise.all([parts.lag(), parts.queues(), this.#diskRows()]);
    if (lag.skipped > 0) dropped.add('group');
    const rows = [
      rowOf('cluster', '', '', traffic),
      rowOf('broker', String(parts.nodeId), '', traffic),
      ...disks,
      ...counted,
      ...bounded('topic', topics),
      ...bounded('group', this.#groups.next(lag, seconds, idOf)),
      ...bounded('queue', queueRows(queues, idOf)),
    ];
    return { sequence, rows, queueShards, dropped: [...dropped], measured: { lag, queues } };
  }

  #topicRows(seconds: number, idOf: (topic: string) => string): SampledRow[] {
    const rows: SampledRow[] = [];
    for (const [topic, counters] of this.#parts.replicas.topicCounters()) {
      const counts = [counters.messagesIn, counters.bytesIn, counters.bytesOut];
      const before = this.#counted.get(counters);
      const cells = counts.map((count, at) => (count - (before?.[at] ?? 0)) / seconds);
      if (cells.every((cell) => cell === 0)) continue;
      this.#counted.set(counters, counts);
      rows.push(rowOf('topic', '', idOf(topic), cells));
    }
    return rows;
  }

  async #diskRows(): Promise<SampledRow[]> {
    const { disk, timers } = this.#ports;
    const paths = this.#parts.directories.online.map(({ path }) => path);
    const found = new Map<string, number[]>();
    const ask = async (path: string): Promise<void> => {
      this.#asked.add(path);
      try {
        const { freeBytes, totalBytes } = await disk.space(path);
        found.set(path, [freeBytes, totalBytes]);
      } catch (error) {
        // A disk error needs no further handling here: the sample shows the disk's space as unknown.
        if (!(error instanceof DiskError)) throw error;
      }
      this.#asked.delete(path);
    };
    const asking = paths.filter((path) => !this.#asked.has(path)).map(ask);
    await waitAtMost(timers, SPACE_MS_MAX, Promise.all(asking));
    return paths.map((path) => rowOf('disk', String(this.#parts.nodeId), path, found.get(path) ?? []));
  }
}

function rowOf(scope: SeriesScope, name: string, part: string, cells: readonly number[]): SampledRow {
  return { scope, name, part, cells, partitions: 0, isIdle: false };
}
