import { expect, test } from 'vitest';
import { latencies, ProducerWindow, readersRate } from '../../src/against/clients/kafka-tools-output.ts';
import { natsMessagesPerSecond, natsPercentiles } from '../../src/against/clients/nats-tool-output.ts';
import { payloadLines } from '../../src/against/clients/payloads.ts';

test('payloads: each line has the requested number of bytes', () => {
  const lines = payloadLines(3, 100).split('\n');
  expect(lines.map((line) => Buffer.byteLength(line))).toEqual([100, 100, 100]);
  expect(new Set(lines).size).toBe(3);
});

const interval = (records: number, perSecond: number): string =>
  `${records} records sent, ${perSecond.toFixed(1)} records/sec (9.99 MB/sec), 3.1 ms avg latency, 12.0 ms max latency.`;

function producerWindow(): { readonly window: ProducerWindow; readonly events: string[] } {
  const events: string[] = [];
  const times = { warmUpMs: 1_000, durationMs: 2_000 };
  return { events, window: new ProducerWindow({ ...times, recordBytes: 100, onWindow: () => events.push('window') }) };
}

test('producer output: throughput includes the intervals after the warm-up, with their real duration', () => {
  const { window, events } = producerWindow();
  expect(window.add(interval(10, 10))).toBe(false);
  expect(events).toHaveLength(1);
  expect(window.add('some other line')).toBe(false);
  expect(window.add(interval(1_000, 1_000))).toBe(false);
  // A stall makes an interval longer.
  expect(window.add(interval(500, 250))).toBe(true);
  expect(events).toHaveLength(2);
  expect(window.rate).toEqual({ bytes: 150_000, elapsedMs: 3_000 });
});

test('producer output: a run that ends too early has no throughput, and its last line is no interval', () => {
  const { window } = producerWindow();
  window.add(interval(1_000, 1_000));
  const whole = `${interval(9_000, 1_000).slice(0, -1)}, 3 ms 50th, 4 ms 95th, 8 ms 99th, 12 ms 99.9th.`;
  expect(window.add(whole)).toBe(false);
  expect(() => window.rate).toThrow('before the time was over');
});

const READER =
  '2026-01-02 03:04:05:678, 2026-01-02 03:04:07:678, 95.3674, 47.6, 97656, 48828.0, 1000, 1000, 95.4, 97656.0';

test('consumer output: the total rate counts until the slowest reader ends', () => {
  const slower = READER.replace('1000, 1000', '500, 2000');
  const { bytes, elapsedMs } = readersRate(`a warning, with commas\n${READER}\n${slower}\n`, 2);
  expect(bytes / 1e6).toBeCloseTo(200, 2);
  expect(elapsedMs).toBe(2_000);
  expect(() => readersRate(READER, 2)).toThrow('1 of 2 consumers printed a result');
});

test('latency output: is in microseconds, with or without consumers', () => {
  const acknowledged = { p50Ms: 0.9, p99Ms: 1.5, p999Ms: 12 };
  expect(latencies('acknowledged 900 1500 12000\n')).toEqual({ acknowledged });
  const both = latencies('acknowledged 900 1500 12000\nreceived 1000 2000 3000\n');
  expect(both).toEqual({ acknowledged, received: { p50Ms: 1, p99Ms: 2, p999Ms: 3 } });
  expect(() => latencies('')).toThrow('no latencies');
});

test('NATS output: the values of all clients together count', () => {
  const output = `
  [1] 124 msgs/sec ~ 125 KiB/sec ~ min: 1,512.25us ~ P50: 4,264.56us ~ P90: 7,596.55us ~ P99: 30,802.43us ~ P99.9: 47,740.35us (625 msgs)

 NATS JetStream synchronous publisher aggregated stats: 1,999 msgs/sec ~ 1000 KiB/sec
 latencies per operation min 1,512.25us | P50 4,322.89us | P90 8,102.07us | P99 30,250.00us | P99.9: 47,431.72us
`;
  expect(natsMessagesPerSecond(output)).toBe(1_999);
  expect(natsPercentiles(output)).toEqual({ p50Ms: 4.32289, p99Ms: 30.25, p999Ms: 47.43172 });
  expect(() => natsMessagesPerSecond('nats: error')).toThrow('printed no rate');
  expect(() => natsPercentiles('nats: error')).toThrow('printed no P50');
});
