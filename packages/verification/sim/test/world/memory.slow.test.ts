import { execFile } from 'node:child_process';
import path from 'node:path';
import { env, execPath } from 'node:process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import type { Memory } from './reachable-memory.ts';

const KIB = 1024;
/** The first sample is the base. In its first four days a controller collects the 10,000 entries that it keeps. */
const { hours, growthBytesMax } =
  env['TEST_TIER'] === 'nightly'
    ? { hours: [24, 48, 72, 96, 120, 144, 168], growthBytesMax: 4096 * KIB }
    : { hours: [2, 4], growthBytesMax: 256 * KIB };

test('memory: with tiering and backups, the heap and the buffers of each node stay level', async () => {
  const program = path.join(import.meta.dirname, 'memory-run.ts');
  const { stdout } = await promisify(execFile)(execPath, [program, ...hours.map(String)]);
  const [first = {}, ...later] = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line).nodes as Record<string, Memory>);
  expect(Object.keys(first).sort()).toEqual(['b1', 'b2', 'c11']);
  expect(later).toHaveLength(hours.length - 1);
  for (const nodes of later) {
    for (const [name, { heapBytes, bufferBytes }] of Object.entries(first)) {
      expect(nodes[name]?.heapBytes, `the heap of ${name}`).toBeLessThan(heapBytes + growthBytesMax);
      expect(nodes[name]?.bufferBytes, `the buffers of ${name}`).toBeLessThan(bufferBytes + growthBytesMax);
    }
  }
}, 1_800_000);
