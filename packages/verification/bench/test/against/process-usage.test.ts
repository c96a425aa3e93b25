import { processorSeconds, residentBytes } from '@moldau/harness';
import { needsSystem } from '@moldau/sim-host/test-platform';
import { expect, test } from 'vitest';
import { usageOf } from '../../src/against/process-usage.ts';

test('process usage: processor time includes user and kernel mode, for any name of the program', () => {
  expect(processorSeconds('42 (a (b) c) S 1 42 42 0 -1 4194560 100 0 0 0 1234 66 0 0 20 0 11 0')).toBe(13);
  expect(() => processorSeconds('42 (a)')).toThrow('no processor time');
});

test('process usage: resident memory is read in KiB', () => {
  expect(residentBytes('Name:\tjava\nVmHWM:\t    9 kB\nVmRSS:\t    2048 kB\n')).toBe(2_097_152);
  expect(() => residentBytes('Name:\tjava\n')).toThrow('no resident memory');
});

test('process usage: both are read for this process', (context) => {
  needsSystem(context, 'Linux', 'benchmarks read /proc');
  const {
    processorSeconds: seconds,
    residentBytes: [bytes = 0],
  } = usageOf([process.pid]);
  expect(seconds).toBeGreaterThan(0);
  // Node alone uses tens of megabytes.
  expect(bytes).toBeGreaterThan(10e6);
});
