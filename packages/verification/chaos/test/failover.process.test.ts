import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';

/** The run takes half a minute on an idle machine. On a busy one, each node starts more slowly. */
const TIMEOUT_MS = 300_000;

const MODES: readonly (readonly [string, readonly string[]])[] = [
  ['follower, leader and controller killed', []],
  ['all brokers killed at once', ['--all-at-once']],
  ['follower, leader and controller killed, and restarted by the supervisor', ['--supervised']],
];

// Each mode starts six nodes, so only the night runs all of them.
test.each(sampled(MODES, 1))(
  'failover: no acknowledged record is lost with %s',
  async (_, options) => {
    const file = fileURLToPath(new URL('../src/failover/main.ts', import.meta.url));
    const child = spawn(process.execPath, [file, '--rounds', '1', '--rate', '1000', ...options], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let output = '';
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk;
    });
    const [code] = await once(child, 'close');
    expect(output).toMatch(/[1-9]\d* acknowledged/);
    expect(output).toContain('0 lost, 0 duplicate, 0 moved, 0 disorder, 0 phantom');
    expect(output).toContain('ESRCH');
    expect(code).toBe(0);
  },
  TIMEOUT_MS,
);
