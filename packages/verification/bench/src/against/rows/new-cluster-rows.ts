/** Rows that need a new cluster in each round: they measure its start, or leave it unfit for other rows. */
import { setTimeout as delay } from 'node:timers/promises';
import { PARTITIONS, producedBytesMax } from '../clients/load-client.ts';
import type { Cluster } from '../contestants/contestant.ts';
import { megabytesPerSecond } from '../meter.ts';
import { summarize } from '../statistics.ts';
import type { Row } from './row.ts';
import { brokerMegabytes, FULL_RATE, fillOf, percentileFigures, percentileValues } from './warm-rows.ts';

/** Time for work that a node still does after it is ready. */
const SETTLE_MS = 3_000;
const FILLED_TOPIC = 'history';
const TOPICS_CREATED = 50;
const PACED = { recordsPerSecond: 1_000, partitions: PARTITIONS, consumers: 0 };

export const START: Row = {
  name: 'start',
  cluster: 'new',
  figures: [
    { title: 'from start to ready', unit: 's', better: 'less' },
    { title: 'memory of a broker, idle', unit: 'MB', better: 'less', goal: 0.15 },
  ],
  producedBytes: () => 0,
  measure: async ({ cluster, readyMs }) => {
    await delay(SETTLE_MS);
    return [readyMs / 1000, brokerMegabytes(cluster)];
  },
};

export const RESTART: Row = {
  name: 'restart',
  cluster: 'new',
  figures: [{ title: 'kill -9 and start of a broker, until all its replicas are in sync', unit: 's', better: 'less' }],
  producedBytes: ({ restartBytes }) => restartBytes,
  measure: async ({ cluster, times }) => {
    await cluster.client.fill(fillOf(FILLED_TOPIC, times.restartBytes));
    const killedAtMs = performance.now();
    await cluster.restartBroker();
    // Until the broker answers, the others may not have noticed its failure and still count it as in sync.
    await cluster.untilReady();
    await cluster.client.untilInSync(FILLED_TOPIC);
    return [(performance.now() - killedAtMs) / 1000];
  },
};

/** Measures with much stored data, for comparison with the rows on empty disks. Writing that data is its warm-up. */
export const STORED: Row = {
  name: 'stored',
  cluster: 'new',
  figures: [
    { title: 'producing, with much stored data', unit: 'MB/s', better: 'more' },
    ...percentileFigures(`latency at ${PACED.recordsPerSecond} records/s, with much stored data`),
  ],
  producedBytes: ({ storedBytes, durationMs }) => storedBytes + producedBytesMax(durationMs),
  measure: async ({ cluster: { client }, times, meter }) => {
    await client.fill(fillOf(FILLED_TOPIC, times.storedBytes));
    await client.produce(FULL_RATE, meter);
    const paced = (ms: number) =>
      client.measureLatency(PACED, { durationMs: ms, intervalMs: ms, onProgress: () => undefined });
    await paced(times.warmUpMs);
    const { acknowledged } = await paced(times.durationMs);
    return [megabytesPerSecond(meter.total()), ...percentileValues(acknowledged)];
  },
};

/**
 * Measures a change of metadata without and with many partitions. Its cost should depend only on the size of the
 * change.
 */
export const TOPICS: Row = {
  name: 'topics',
  cluster: 'new',
  figures: [
    { title: 'creating a topic, empty cluster, p50', unit: 'ms', better: 'less' },
    { title: 'creating a topic, many existing partitions, p50', unit: 'ms', better: 'less' },
  ],
  producedBytes: () => 0,
  measure: async ({ cluster, times }) => {
    const before = await medianTopicMs(cluster);
    await cluster.client.addPartitions(times.addedPartitions);
    await delay(SETTLE_MS);
    return [before, await medianTopicMs(cluster)];
  },
};

async function medianTopicMs({ client }: Cluster): Promise<number | undefined> {
  const times: number[] = [];
  for (let i = 0; i < TOPICS_CREATED; i++) times.push(await client.createTopicMs());
  return summarize(times)?.median;
}
