import { expect, test } from 'vitest';
import { htmlPage } from '../../src/against/report/html.ts';
import { mainTable, markdownText } from '../../src/against/report/markdown.ts';
import { numberText } from '../../src/against/report/numbers.ts';
import { tableText } from '../../src/against/report/table.ts';
import type { Entry, FigureResult, Results } from '../../src/against/results.ts';
import { summarize } from '../../src/against/statistics.ts';

const moldau: Entry = { contestant: 'Moldau, flushed', system: 'moldau', values: [30, 10, 20] };
const kafka: Entry = { contestant: 'Kafka, replicated', system: 'kafka', values: [10, 12, 8] };
const floor: Entry = { contestant: 'floor', system: 'floor', values: [40] };
const reason =
  'not installed: go cannot be run: spawn go ENOENT <&> "quoted", and so on until the line is much too long for it';
const nats: Entry = { contestant: 'NATS, flushed', system: 'nats', values: [], missing: reason };

function results(...entries: Entry[]): Results {
  const figure: FigureResult = {
    title: 'producing',
    unit: 'MB/s',
    better: 'more',
    goal: 2.5,
    floorGoal: 0.8,
    row: 'throughput',
    entries,
  };
  return {
    machine: { cpu: 'a <fast> one', cores: 2, memoryBytes: 2 ** 33, node: 'v24' },
    versions: { kafka: '4' },
    startedAt: '2026-01-02T03:04:05Z',
    rounds: 3,
    seconds: 10,
    firstWarmUpSeconds: 240,
    warmUpSeconds: 30,
    isComplete: true,
    warmUps: [],
    figures: [figure],
  };
}

test('summary: has the median, also of an even number of values, and the range', () => {
  expect(summarize([3, 1, 2])).toEqual({ median: 2, lowest: 1, highest: 3 });
  expect(summarize([4, 1, 2, 3])).toEqual({ median: 2.5, lowest: 1, highest: 4 });
  expect(summarize([])).toBeUndefined();
});

test('number text: has three significant digits', () => {
  expect([1234.5, 123.4, 12.34, 1.234, 0.1234, 0.0126, 0].map(numberText)).toEqual([
    '1235',
    '123',
    '12.3',
    '1.23',
    '0.123',
    '0.013',
    '0.000',
  ]);
});

test('table: has medians, ratios to Kafka, the goal, and the reason for missing values', () => {
  const lines = tableText(results(moldau, kafka, nats)).split('\n');
  expect(lines.map((line) => line.replaceAll(/ +/g, ' '))).toEqual([
    'producing, MB/s (more is better) [throughput]',
    ' median lowest highest to kafka goal',
    ' Moldau, flushed 20.0 10.0 30.0 2.00x >= 2.5x',
    ' Kafka, replicated 10.0 8.00 12.0',
    expect.stringMatching(/^ NATS, flushed not installed: go cannot be run: .*…$/),
    '',
  ]);
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(120);
});

test('table: has no goal without Kafka, and no ratio without rivals', () => {
  const other: Entry = { ...nats, values: [5], missing: 'failed once' };
  const beside = tableText(results(moldau, other));
  expect(beside).toContain('to nats');
  expect(beside).toContain('4.00x');
  expect(beside).toContain('failed once');
  expect(beside).not.toContain('2.5x');
  expect(tableText(results(moldau))).not.toContain('to ');
});

test('page: escapes values and loads nothing from elsewhere', () => {
  const page = htmlPage(results(moldau, kafka, nats));
  expect(page).toContain('a &lt;fast&gt; one');
  expect(page).toContain('ENOENT &lt;&amp;&gt; &quot;quoted&quot;');
  expect(page).toContain('2.00x, goal ≥ 2.5x');
  expect(page).not.toMatch(/<script|<link|<img|https?:|url\(|@import/);
  expect(page.match(/<svg /g)).toHaveLength(2);
  // The median is 20, and the highest value 30.
  expect(page).toContain('<rect width="65.33%"');
});

const UNSTEADY: Results = {
  ...results(moldau, kafka, floor),
  isComplete: false,
  warmUps: [
    {
      row: 'throughput',
      contestant: kafka.contestant,
      system: 'kafka',
      points: Array.from({ length: 24 }, (_, i) => ({
        atSeconds: i + 1,
        megabytesPerSecond: 100 + 2 * i,
        secondsPerGigabyte: 20,
        compilerPercent: 0,
      })),
      stillChanging: 'throughput rises by 9 %',
    },
  ],
};

test('table: has the curve of a warm-up in twelve columns, and the ratio to the floor', () => {
  const text = tableText(UNSTEADY).replaceAll(/ +/g, ' ');
  expect(text).toContain(' until second 2 4 6 8 10 12 14 16 18 20 22 24\n MB/s 101 105 109 ');
  expect(text).toContain('goal to floor\n Moldau, flushed 20.0 10.0 30.0 2.00x >= 2.5x 0.500x\n');
});

test('page: draws the curve of a warm-up', () => {
  expect(htmlPage(UNSTEADY)).toMatch(/<polyline class="kafka" points="4.2,32.9 [^"]* 100.0,2.0"/);
});

test.each([tableText, htmlPage, markdownText])('reports: %o says that a warm-up reached its limit', (report) => {
  expect(report(UNSTEADY)).toContain('NOT steady at the limit of 24 s: throughput rises by 9 %');
});

test('main table: a missing figure is a failure, and a warm-up at its limit a note', () => {
  expect(mainTable({ ...results(moldau, kafka, nats), warmUps: UNSTEADY.warmUps })).toMatchObject({
    failures: [`throughput, NATS, flushed: ${reason}.`],
    notes: ['Kafka, replicated: the warm-up ended before the load was steady, for `throughput`.'],
  });
});

test('Markdown: has medians with ranges, missing rounds, and the ratios to Kafka and the floor', () => {
  expect(markdownText(UNSTEADY).replaceAll(/ +/g, ' ').split('\n').slice(2, 7).toSpliced(1, 1)).toEqual([
    '| | Moldau, flushed | Kafka, replicated | ratio to Kafka, replicated | floor | ratio to floor | goal |',
    '| producing, MB/s | 20 (10 to 30) | 10 (8 to 12) | 2 | 40 (1 of 3 rounds) | 0.5 | ≥ 2.5x; ≥ 0.8x the floor |',
    '',
    '- The run is not complete.',
  ]);
  expect(markdownText(results(moldau, nats))).toContain('- throughput, NATS, flushed: not installed');
});
