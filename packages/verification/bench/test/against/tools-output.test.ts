import { expect, test } from 'vitest';
import { latencies, progressIn } from '../../src/against/clients/kafka-load-output.ts';
import { natsMessagesPerSecond, natsPercentiles } from '../../src/against/clients/nats-tool-output.ts';
import { payloadLines } from '../../src/against/clients/payloads.ts';

test('payloads: each line has the requested number of bytes', () => {
  const lines = payloadLines(3, 100).split('\n');
  expect(lines.map((line) => Buffer.byteLength(line))).toEqual([100, 100, 100]);
  expect(new Set(lines).size).toBe(3);
});

test('load output: progress is in bytes and microseconds, and other lines have none', () => {
  expect(progressIn('progress 150000 3000500')).toEqual({ bytes: 150_000, elapsedMs: 3_000.5 });
  expect(progressIn('acknowledged 900 1500 12000')).toBeUndefined();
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
