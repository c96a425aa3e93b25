/** Prints what one broker spends to decode, sum and keep the samples of a cluster in which every topic is busy. */
import { SampledRow, SeriesSample } from '@moldau/proto';
import { SeriesStore } from '../../src/series/series-store.ts';
import { StepSum } from '../../src/series/step-sum.ts';
import { idOf, topicImage } from './topic-image.ts';

for (const [topics, groups, brokers] of [
  [700, 200, 3],
  [7_000, 2_000, 3],
  [7_000, 2_000, 50],
] as const) {
  const image = topicImage(topics);
  const rows = Array.from({ length: brokers }, (): SampledRow[] => []);
  const add = (broker: number, scope: string, name: string, topic: number, cells: number[]) =>
    rows[broker % brokers]?.push(SampledRow.create({ scope, name, part: idOf(topic), cells }));
  // A topic has three leaders and one producer. A group reads three topics.
  for (const each of [0, 1, 2]) {
    for (let at = 0; at < topics; at++) add(at + each, 'topic', '', at, [1, 2, 3]);
    for (let at = 0; at < topics; at++) add(at + each, 'producer', `producer-${at}`, at, [1]);
    for (let at = 0; at < groups; at++) add(at, 'group', `group-${at}`, at + each, [1, 2, 3]);
  }
  const samples = rows.map((each) => SeriesSample.encode({ sequence: 2, rows: each, dropped: [], queueShards: 0 }));
  const store = new SeriesStore(1, { wallMs: 0, monotonicMs: 0 });
  const times = Array.from({ length: 21 }, (_, step) => {
    const before = process.threadCpuUsage();
    const sum = new StepSum();
    for (const [id, bytes] of samples.entries()) sum.add(id, SeriesSample.decode(bytes));
    sum.appendTo(store, { wallMs: step + 1, monotonicMs: step + 1 }, image);
    const { user, system } = process.threadCpuUsage(before);
    return Math.round((user + system) / 1000);
  });
  const stepMs = times.sort((left, right) => left - right)[10];
  const keptBytes = [...store.rows.values()].reduce((sum, { ring }) => sum + ring.byteLength, 0);
  const sampleBytes = samples.reduce((sum, { length }) => sum + length, 0);
  process.stdout.write(`${JSON.stringify({ topics, groups, brokers, stepMs, keptBytes, sampleBytes })}\n`);
}
