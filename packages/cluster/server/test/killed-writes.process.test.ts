import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { sized } from '@moldau/sim-host/test-tier';
import { expect, onTestFinished, test } from 'vitest';

const KILLS = sized({ usual: 4, nightly: 200 });

test('busy logs on a real disk: a kill loses no flushed record, and damages nothing', {
  timeout: KILLS * 30_000,
}, async () => {
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-kills-'));
  onTestFinished(() => rmSync(data, { recursive: true }));
  let flushed = [0, 0, 0, 0];
  for (let run = 0; run <= KILLS; run++) {
    const child = spawn(process.execPath, [path.join(import.meta.dirname, 'busy-logs-run.ts'), data], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const exit = once(child, 'exit');
    const reports: { verdict: string; ends: number[] }[] = [];
    for await (const line of createInterface(child.stdout))
      if (reports.push(JSON.parse(line)) === 150 + ((run * 37) % 100)) child.kill('SIGKILL');
    expect(await exit).toEqual([null, 'SIGKILL']);
    expect(reports[0]?.verdict).toBe(run === 0 ? 'new' : 'crashed-intact');
    for (const [partition, end] of flushed.entries()) expect(reports[0]?.ends[partition]).toBeGreaterThanOrEqual(end);
    flushed = reports.at(-1)?.ends ?? [];
  }
  expect(Math.min(...flushed)).toBeGreaterThan(50 * KILLS);
});
