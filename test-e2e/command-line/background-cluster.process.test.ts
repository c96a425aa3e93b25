import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { isAlive } from '@moldau/local-cluster';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { CommandProcess, envelopeOf, moldau } from '../support/command.ts';
import { until } from '../support/until.ts';

const data = mkdtempSync(path.join(tmpdir(), 'moldau-background-'));
const supervisorFile = path.join(data, 'supervisor.json');
const SMALL = ['--port', '0', '--brokers', '1', '--controllers', '1', '--no-example', '--no-console'];
const up = (...more: string[]) => new CommandProcess(['dev', 'up', '-d', '--data', data, ...SMALL, ...more]);
const dev = (...argv: string[]) => moldau(['dev', ...argv, '--data', data]);

afterAll(async () => {
  await dev('down');
  rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
});

test('dev up -d: of two starts at once, one leaves a ready cluster, and a later one is refused', async () => {
  const both = [up(), up()];
  const codes = await Promise.all(both.map(({ ended }) => ended));
  expect(codes.toSorted()).toEqual([0, 1]);
  expect(both[codes.indexOf(1)]?.err).toContain('already');
  const [, grpc = ''] = /^ready in .* grpc (\S+)/.exec(both[codes.indexOf(0)]?.out ?? '') ?? [];
  expect(await moldau(['-b', grpc, 'topic', 'create', 'kept'])).toMatchObject({ code: 0 });
  expect(readFileSync(path.join(data, '.gitignore'), 'utf8')).toBe('*\n');
  const third = up();
  expect(await third.ended).toBe(1);
  expect(third.err).toMatch(/a cluster already runs.*try: .*dev down/s);
});

test('dev logs: it shows and follows the output of the supervisor, or the log of a node', async () => {
  expect((await dev('logs', '1', '-n', '2')).out).toMatch(/^(\{"level".*\n){2}$/);
  expect(envelopeOf(await dev('logs', '11', '-n', '1', '-o', 'json')).items).toEqual([{ line: expect.any(String) }]);
  expect(await dev('logs', '7')).toMatchObject({ code: 2, err: expect.stringContaining('broker-1, controller-11') });
  const following = new CommandProcess(['dev', 'logs', '-f', '--data', data]);
  onTestFinished(() => following.kill());
  await following.untilSaid(/^ready in /m);
  await dev('kill', '1');
  await following.untilSaid(/^broker-1: ended by SIGKILL/m);
});

test('dev up -d: the files of a killed supervisor do not hinder the next start, and dev down ends that', async () => {
  const stale = JSON.parse(readFileSync(supervisorFile, 'utf8'));
  process.kill(stale.pid, 'SIGKILL');
  // Another process has got its pid.
  writeFileSync(supervisorFile, JSON.stringify({ ...stale, pid: process.pid }));
  await until('no cluster runs', async () => (await dev('status')).err.includes('no cluster runs'));
  const again = up('-o', 'json');
  expect(await again.ended, again.err).toBe(0);
  const pids = envelopeOf({ ...again, code: 0 }).items.map(({ pid }) => Number(pid));
  expect(pids.map(isAlive)).toEqual([true, true]);
  expect(await dev('down')).toMatchObject({ code: 0 });
  expect(pids.map(isAlive)).toEqual([false, false]);
});

test('dev logs: after a start in a terminal, it says that its lines are of an earlier run', async () => {
  const inTerminal = new CommandProcess(['dev', 'up', '--data', data, ...SMALL]);
  onTestFinished(async () => {
    await dev('down');
    await inTerminal.ended;
  });
  await inTerminal.untilSaid(/^ready in /m);
  await expect.poll(async () => (await dev('logs', '-n', '1')).out, { timeout: 10_000 }).toContain('an earlier run');
});

test('dev up -d: an interrupted start leaves no cluster, and a failed one says why', async () => {
  const interrupted = up();
  await until('the supervisor runs', () => existsSync(supervisorFile), { pollMs: 10 });
  await interrupted.kill();
  await until('the supervisor has stopped', () => !existsSync(supervisorFile));
  const failed = up('--set', 'num.partitions=many');
  expect(await failed.ended).toBe(1);
  expect(failed.err).toContain('num.partitions');
});
