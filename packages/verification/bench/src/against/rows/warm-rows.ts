/** Rows that run on a warm cluster. */
import { DevError } from '@moldau/local-cluster';
import {
  BATCH_BYTES,
  type FillLoad,
  type LatencyLoad,
  LEAD_IN_MS,
  PARTITIONS,
  type Percentiles,
  type ProduceLoad,
  producedBytesMax,
  RECORD_BYTES,
} from '../clients/load-client.ts';
import type { Cluster } from '../contestants/contestant.ts';
import { compilerPercent, megabytesPerSecond, perGigabyte, type Sample } from '../meter.ts';
import { usageOf } from '../process-usage.ts';
import type { FigureKind, Row, Values } from './row.ts';

/** Targets as multiples of Kafka's figures. */
export interface Goals {
  readonly throughput?: number;
  readonly processor?: number;
  /** As a multiple of the floor. */
  readonly processorToFloor?: number;
  readonly memory?: number;
  readonly p50?: number;
  readonly p99?: number;
}

export const FULL_RATE: ProduceLoad = { recordBytes: RECORD_BYTES, partitions: PARTITIONS, batchBytes: BATCH_BYTES };

export function throughputRow(name: string, what: string, change: Partial<ProduceLoad>, goals: Goals = {}): Row {
  const load = { ...FULL_RATE, ...change };
  const memory = `memory of a broker after producing, ${what}`;
  return {
    name,
    cluster: 'warm',
    figures: [
      { title: `producing, ${what}`, unit: 'MB/s', better: 'more', goal: goals.throughput },
      { title: memory, unit: 'MB', better: 'less', goal: goals.memory, isDetail: goals.memory === undefined },
      ...processorFigures(`producing, ${what}`, goals),
    ],
    prepare: async ({ cluster, contestant }) => {
      if (load.compression === undefined) return;
      const validates = await cluster.client.validatesBatches(load.compression);
      if (validates === contestant.validatesBatches) return;
      throw new DevError(`the system ${validates ? 'validates' : 'does not validate'} batches, against its settings`);
    },
    producedBytes: ({ durationMs }) => producedBytesMax(durationMs),
    measure: async ({ cluster, meter }) => {
      await cluster.client.produce(load, meter);
      // The meter knows only the process of Java's client.
      const total = { ...meter.total(), ...(load.isLibrdkafka && { clientSeconds: 0 }) };
      return [megabytesPerSecond(total), brokerMegabytes(cluster), ...processorValues(total)];
    },
  };
}

/** With consumers, the latency counts until they have the record. Without, it counts until the acknowledgement. */
export function latencyRow(name: string, what: string, load: LatencyLoad, goals: Goals = {}): Row {
  return {
    name,
    cluster: 'warm',
    // Work that comes only after some time or amount of data must not be deleted with the topic.
    keepsTopics: true,
    figures: [...percentileFigures(what, goals), ...processorFigures(what, goals)],
    producedBytes: ({ durationMs }) => (load.recordsPerSecond * RECORD_BYTES * (LEAD_IN_MS + durationMs)) / 1000,
    measure: async ({ cluster, meter }) => {
      const { acknowledged, received } = await cluster.client.measureLatency(load, meter);
      return [...percentileValues(load.consumers > 0 ? received : acknowledged), ...processorValues(meter.total())];
    },
  };
}

export function historyRow(readers: number, goals: Goals = {}, isGroups = false): Row {
  const name = `history-${isGroups ? 'groups' : readers}`;
  const what = `reading history, ${isGroups ? 'groups at nearly the same offsets' : 'consumers'}: ${readers}`;
  return {
    name,
    cluster: 'warm',
    keepsTopics: true,
    figures: [{ title: what, unit: 'MB/s', better: 'more', goal: goals.throughput }, ...processorFigures(what, goals)],
    prepare: ({ cluster, times }) => cluster.client.fill(fillOf(name, times.historyBytes)),
    producedBytes: ({ historyBytes }) => historyBytes,
    measure: async ({ cluster, times, meter }) => {
      await cluster.client.read({ ...fillOf(name, times.historyBytes), isGroups }, readers, meter);
      return [megabytesPerSecond(meter.total()), ...processorValues(meter.total())];
    },
  };
}

export function fillOf(topic: string, bytes: number): FillLoad {
  return { topic, records: Math.floor(bytes / RECORD_BYTES) };
}

export function percentileFigures(what: string, goals: Goals = {}): FigureKind[] {
  return [
    { title: `${what}, p50`, unit: 'ms', better: 'less', goal: goals.p50 },
    { title: `${what}, p99`, unit: 'ms', better: 'less', goal: goals.p99 },
    { title: `${what}, p99.9`, unit: 'ms', better: 'less', isDetail: true },
  ];
}

export function percentileValues(percentiles: Percentiles | undefined): Values {
  return [percentiles?.p50Ms, percentiles?.p99Ms, percentiles?.p999Ms];
}

/** Returns the mean resident memory of the brokers. */
export function brokerMegabytes(cluster: Cluster): number {
  const { residentBytes } = usageOf(cluster.brokerPids());
  return residentBytes.reduce((sum, bytes) => sum + bytes, 0) / residentBytes.length / 1e6;
}

function processorFigures(what: string, { processor: goal, processorToFloor: floorGoal }: Goals): FigureKind[] {
  return [
    { title: `processor time of the cluster, ${what}`, unit: 's/GB', better: 'less', goal, floorGoal },
    { title: `processor time of Node's event loops, ${what}`, unit: 's/GB', better: 'less', isDetail: true },
    { title: `processor time of the client, ${what}`, unit: 's/GB', better: 'less', isDetail: true },
    { title: `share of Java's compilers in both, ${what}`, unit: '%', better: 'less', isDetail: true },
    { title: `share of a core for the waiting clusters, ${what}`, unit: '%', better: 'less', isDetail: true },
  ];
}

function processorValues(total: Sample): Values {
  return [
    perGigabyte(total.serverSeconds, total),
    total.eventLoopSeconds > 0 ? perGigabyte(total.eventLoopSeconds, total) : undefined,
    // A client that starts a process for each load is not measured.
    total.clientSeconds > 0 ? perGigabyte(total.clientSeconds, total) : undefined,
    compilerPercent(total),
    (100 * total.waitingSeconds) / total.seconds,
  ];
}
