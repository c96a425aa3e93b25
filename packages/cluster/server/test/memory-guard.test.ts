import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Logger } from '@moldau/base';
import { NodeTimers, systemClock } from '@moldau/host';
import { expect, onTestFinished, test, vi } from 'vitest';
import { guardMemory } from '../src/unit/memory-guard.ts';

type Files = Readonly<Record<string, string>>;

const MEMORY = 'sys/fs/cgroup/memory';
/** What a container of Kubernetes sees when 96% of its memory cannot be freed. */
const FULL: Files = {
  'proc/self/cgroup': '0::/',
  'proc/meminfo': 'SwapFree:  8000 kB',
  'proc/1/status': 'VmRSS:\t 900 kB\nRssAnon:\t 200 kB',
  'proc/2/status': 'VmRSS:\t 800 kB\nRssAnon:\t 700 kB',
  [`${MEMORY}.oom.group`]: '1',
  [`${MEMORY}.max`]: '1000000',
  [`${MEMORY}.swap.max`]: '0',
  [`${MEMORY}.stat`]: 'anon 960000\nfile 40000',
};
const CACHED: Files = { [`${MEMORY}.stat`]: 'anon 940000\nfile 60000' };

/** Guards three shards. The process of the third has just ended. */
function guarded(changed: Files) {
  const root = mkdtempSync(path.join(tmpdir(), 'moldau-cgroup-'));
  const write = (files: Files): void => {
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
      writeFileSync(path.join(root, file), `${text}\n`);
    }
  };
  write({ ...FULL, ...changed });
  const killed: number[] = [];
  const end = Promise.withResolvers<void>();
  const shards = [1, 2, 3].map((pid) => ({
    label: `shard ${pid}`,
    process: { pid, ended: end.promise, kill: () => void killed.push(pid) },
  }));
  const error = vi.fn();
  const logger: Logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error, child: () => logger };
  const timers = new NodeTimers(systemClock);
  const waits = vi.spyOn(timers, 'after');
  const stop = new AbortController();
  const running = guardMemory({ logger, timers }, shards, { root, stopped: stop.signal });
  onTestFinished(async () => {
    stop.abort();
    end.resolve();
    await running;
    rmSync(root, { recursive: true });
  });
  return { killed, error, write, end, checks: () => waits.mock.calls.length };
}

test('memory guard: near the limit it kills the largest shard, says so, and checks again only after its end', async () => {
  const { killed, error, write, end, checks } = guarded(CACHED);
  write(FULL);
  await expect.poll(() => killed).toEqual([2]);
  expect(checks()).toBe(1);
  write(CACHED);
  end.resolve();
  await expect.poll(checks).toBeGreaterThan(2);
  const fields = { killed: 'shard 2', shardBytes: 716_800, usedBytes: 960_000, limitBytes: 1_000_000 };
  expect(error.mock.calls).toEqual([[expect.stringContaining('out of memory'), fields]]);
});

test.for<[string, Files, number[]]>([
  ['swap that the machine lacks', { [`${MEMORY}.swap.max`]: 'max', 'proc/meminfo': 'SwapFree: 0 kB' }, [2]],
  ['swap that is used up', { [`${MEMORY}.swap.max`]: '500000', [`${MEMORY}.swap.current`]: '500000' }, [2]],
  ['free swap', { [`${MEMORY}.swap.max`]: '500000' }, []],
  ['page cache up to the limit', CACHED, []],
  ['no limit', { [`${MEMORY}.max`]: 'max' }, []],
  ['a kernel that kills single processes', { [`${MEMORY}.oom.group`]: '0' }, []],
  ['another cgroup', { 'proc/self/cgroup': '0::/other' }, []],
  ['cgroups of version 1', { 'proc/self/cgroup': '4:memory:/' }, []],
])('memory guard: whom it kills with %s', ([, files, killed]) => {
  expect(guarded(files).killed).toEqual(killed);
});
