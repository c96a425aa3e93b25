import { RequestError } from '@moldau/base';
import { afterEach, expect, test, vi } from 'vitest';
import { type AdminServer, type AdminSubject, startAdminServer } from '../src/admin/admin-server.ts';
import type { HealthFact } from '../src/admin/health.ts';
import { LoopLag, processMetrics } from '../src/admin/process-metrics.ts';
import { QUIET_NODE } from './quiet-node.ts';

const ANY_PORT = { host: '127.0.0.1', port: 0 };
const closing: (() => Promise<void> | void)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

async function start(
  facts: HealthFact[] = [],
  lagMsMax = 60_000,
  node: Partial<AdminSubject> = {},
): Promise<AdminServer> {
  const lag = new LoopLag();
  const server = await startAdminServer(ANY_PORT, {
    lag,
    lagMsMax,
    facts: () => facts,
    metrics: () => [processMetrics(lag, 5_000)],
    ...QUIET_NODE,
    ...node,
  });
  closing.push(
    () => lag.close(),
    () => server.close(),
  );
  return server;
}

async function get(server: AdminServer, path: string, method = 'GET'): Promise<{ status: number; body: string }> {
  const response = await fetch(`http://${server.address}${path}`, { method });
  return { status: response.status, body: await response.text() };
}

test('admin server: /readyz depends on the health facts', async () => {
  const facts: HealthFact[] = [];
  const server = await start(facts);
  expect(await get(server, '/readyz')).toEqual({ status: 200, body: 'ready\n' });
  facts.push({ name: 'registration', ok: false, detail: 'waiting' });
  expect(await get(server, '/readyz?verbose')).toEqual({ status: 503, body: '[-] registration: waiting\nnot ready\n' });
});

test('admin server: only /readyz?in-sync depends on the latch', async () => {
  const server = await start([], 60_000, { inSync: () => ({ name: 'in-sync', ok: false, detail: 'behind' }) });
  expect((await get(server, '/readyz')).status).toBe(200);
  expect(await get(server, '/readyz?in-sync')).toEqual({ status: 503, body: '[-] in-sync: behind\nnot ready\n' });
});

const NO = { allowed: false, reasons: ['broker 2 is behind'], warnings: ['t/0 is alone'], reservedMs: 0 };

test('admin server: /may-stop tells the reasons, and waits through a no and an election', async () => {
  const mayStop = vi.fn(QUIET_NODE.mayStop).mockResolvedValueOnce(NO).mockResolvedValueOnce(NO);
  mayStop.mockRejectedValueOnce(new RequestError('NOT_CONTROLLER', 'an election runs'));
  const log = vi.fn();
  const server = await start([], 60_000, { mayStop, logger: { info: log, warn: log } });
  const body = '[-] broker 2 is behind\n[!] t/0 is alone\nmust not stop\n';
  expect(await get(server, '/may-stop')).toEqual({ status: 503, body });
  expect(await get(server, '/may-stop?wait=30')).toEqual({ status: 200, body: 'may stop within 60 s\n' });
  expect((await get(server, '/may-stop', 'HEAD')).status).toBe(200);
  expect(mayStop).toHaveBeenLastCalledWith({ validateOnly: true });
  expect(log.mock.calls).toEqual([
    ['node must not stop', { reasons: ['broker 2 is behind'] }],
    ['node waits until it may stop', { reasons: ['broker 2 is behind'] }],
    ['node waits until it may stop', { reasons: ['an election runs'] }],
    ['node may stop', { warnings: [], reservedMs: 60_000 }],
  ]);
  for (const wait of ['-1', '1.5', '3601', '']) expect((await get(server, `/may-stop?wait=${wait}`)).status).toBe(400);
});

test.each([
  ['UNSUPPORTED_VERSION', 503],
  ['BROKER_ID_NOT_REGISTERED', 200],
] as const)('admin server: /may-stop does not wait after %s', async (code, status) => {
  const server = await start([], 60_000, { mayStop: () => Promise.reject(new RequestError(code, 'final')) });
  expect((await get(server, '/may-stop?wait=3600')).status).toBe(status);
});

test('admin server: waiting requests are limited, and end when their callers leave', async () => {
  const mayStop = vi.fn(() => Promise.resolve(NO));
  const server = await start([], 60_000, { mayStop });
  const leave = new AbortController();
  const waiting = Array.from({ length: 9 }, () =>
    fetch(`http://${server.address}/may-stop?wait=3600`, { signal: leave.signal }),
  );
  expect((await Promise.race(waiting)).status).toBe(429);
  leave.abort();
  await Promise.allSettled(waiting);
  await expect.poll(async () => (await get(server, '/may-stop')).status, { timeout: 10_000 }).toBe(503);
});

test('admin server: /livez fails if the event loop was blocked for longer than the limit', async () => {
  const server = await start([], 30_000);
  expect(await get(server, '/livez')).toEqual({ status: 200, body: 'live\n' });
  const strict = await start([], -1);
  expect((await get(strict, '/livez')).status).toBe(503);
});

test('admin server: /metrics has the process metrics', async () => {
  const { body } = await get(await start(), '/metrics');
  expect(body).toContain('process_start_time_seconds 5\n');
  expect(body).toMatch(/process_resident_memory_bytes \d{6,}\n/);
  expect(body).toContain('# TYPE process_cpu_seconds_total counter\n');
});

test('admin server: other paths and methods are rejected', async () => {
  const server = await start();
  expect((await get(server, '/')).status).toBe(404);
  expect((await get(server, '/readyz', 'POST')).status).toBe(405);
});

test('admin server: the error of an address in use contains the address', async () => {
  const server = await start();
  const port = Number(server.address.split(':')[1]);
  const lag = new LoopLag();
  closing.push(() => lag.close());
  const second = startAdminServer(
    { host: '127.0.0.1', port },
    { lag, lagMsMax: 1, facts: () => [], metrics: () => [], ...QUIET_NODE },
  );
  await expect(second).rejects.toThrow(
    `admin.listener ${server.address}: is in use by another process. Choose another port`,
  );
});
