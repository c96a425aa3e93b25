import dns from 'node:dns';
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import zlib from 'node:zlib';
import { afterEach, expect, test, vi } from 'vitest';
import { probeAddress } from '../src/grpc/probe.ts';
import { limitedThread } from '../src/limited-thread.ts';
import { lookUp } from '../src/name-lookup.ts';
import { nodeCompression } from '../src/node-compression.ts';

/** Lookups that the stand-in for the system has not answered. */
const open: { readonly host: string; readonly done: (error: Error) => void }[] = [];

function silenceNameServer(): void {
  const silent = (host: string, _options: unknown, done: (error: Error) => void) => void open.push({ host, done });
  vi.spyOn(dns, 'lookup').mockImplementation(silent as unknown as typeof dns.lookup);
}

async function failAll(before?: () => void): Promise<void> {
  while (open.length > 0) {
    before?.();
    open.shift()?.done(new Error('no answer'));
    await setImmediate();
  }
}

afterEach(async () => {
  await failAll();
  vi.restoreAllMocks();
});

test('thread bounds: slow names take few threads, and leave some to other names', async () => {
  silenceNameServer();
  let nowMs = performance.now();
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const names = Array.from({ length: 40 }, (_, index) => `slow-${index}.invalid`);
  const first = Promise.allSettled(names.map((name) => lookUp(name)));
  expect(open).toHaveLength(6);
  await failAll(() => {
    nowMs += 5_000;
  });
  await first;
  const second = Promise.allSettled([...names, 'quick.invalid'].map((name) => lookUp(name)));
  expect(open.map(({ host }) => host)).toEqual([...names.slice(0, 4), 'quick.invalid']);
  await failAll();
  await second;
});

test('names: one below localhost that the system does not know is loopback', async () => {
  silenceNameServer();
  const found = Promise.allSettled(['broker-1.localhost', 'a.localhost.invalid'].map((name) => lookUp(name)));
  await failAll();
  expect(await found).toMatchObject([{ value: [{ address: '127.0.0.1' }] }, { status: 'rejected' }]);
});

test('thread bounds: repeated probes of a name share one lookup', async () => {
  silenceNameServer();
  for (let count = 0; count < 3; count++)
    expect(await probeAddress('slow.invalid:1', { timeoutMs: 1, hasTls: false })).toBe('silent');
  expect(open).toHaveLength(1);
});

test('thread bounds: a flood of compression waits outside the pool', async () => {
  const gzip = vi.spyOn(zlib, 'gzip');
  const all = Promise.all(Array.from({ length: 100 }, () => nodeCompression.compress('gzip', new Uint8Array(10), 1)));
  expect(gzip).toHaveBeenCalledTimes(8);
  await all;
  expect(gzip).toHaveBeenCalledTimes(100);
});

test("thread bounds: the option for the process's heap does not lift the limit of a thread", async () => {
  const ownBytes = getHeapStatistics().heap_size_limit;
  setFlagsFromString('--max-old-space-size=3000');
  const program = "require('node:worker_threads').parentPort.postMessage(require('node:v8').getHeapStatistics())";
  const resourceLimits = { maxOldGenerationSizeMb: 64, maxYoungGenerationSizeMb: 8 };
  const [statistics] = await once(limitedThread(program, { eval: true, resourceLimits }), 'message');
  expect(statistics.heap_size_limit).toBeLessThan(100 * 2 ** 20);
  expect(getHeapStatistics().heap_size_limit).toBe(ownBytes);
});
