import { expect, test } from 'vitest';
import { againstOptions } from '../../src/against/against-options.ts';

test('against options: the defaults are all rows in three rounds of ten seconds', () => {
  const options = againstOptions(['--against', 'nats,kafka']);
  expect(options.rivals).toEqual(['kafka', 'nats']);
  expect(options.rows.length).toBeGreaterThan(10);
  expect(options).toMatchObject({ rounds: 3, times: { durationMs: 10_000, historyBytes: 1.2e9 }, data: '.' });
});

test('against options: other options override the values of --quick', () => {
  const options = againstOptions(['--against=none', '--rows', 'history,start', '--quick', '--rounds', '2']);
  expect(options.rivals).toEqual([]);
  // Rows have the order in which they are measured, not that of the option.
  expect(options.rows.map(({ name }) => name)).toEqual(['start', 'history-1', 'history-10', 'history-groups']);
  expect(options).toMatchObject({ rounds: 2, times: { historyBytes: 1.2e8 } });
});

test('against options: a name can stand for several rows', () => {
  const namesOf = (rows: string) => againstOptions(['--against=kafka', '--rows', rows]).rows.map(({ name }) => name);
  expect(namesOf('warm,throughput')).toEqual(['throughput', 'latency-1000']);
  expect(namesOf('main')).toHaveLength(10);
});

test('against options: the limit of the first warm-up follows --warm-up, unless it is given', () => {
  const timesOf = (...argv: string[]) => againstOptions(['--against=kafka', '--warm-up=5', ...argv]).times;
  expect(timesOf()).toMatchObject({ warmUpMs: 5_000, firstWarmUpMs: 40_000 });
  expect(timesOf('--first-warm-up=7')).toMatchObject({ warmUpMs: 5_000, firstWarmUpMs: 7_000 });
});

test.each([
  [['--against', 'pulsar'], '--against must be kafka, nats or none, not "pulsar"'],
  [['--against', ''], '--against must be kafka, nats or none, not ""'],
  [['--against', 'kafka', '--rows', 'start,speed'], 'there is no row "speed"'],
  [['--against', 'kafka', '--rounds', '0'], '--rounds is a whole number of at least 1, not "0"'],
  [['--against', 'none', '--kafka-flushed'], '--kafka-flushed needs --against kafka'],
  [['--against', 'kafka,nats', '--tls'], '--tls is not available for NATS'],
  [['--against', 'kafka', '--tls', '--security'], 'leave out --tls'],
  [['--against', 'kafka', '--data', ''], '--data must not be empty'],
])('against options: %j is rejected', (argv, message) => {
  expect(() => againstOptions(argv)).toThrow(message);
});
