import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { NIGHTLY } from '@moldau/sim-host/test-tier';
import { expect, onTestFinished, test } from 'vitest';
import { missingRequirement } from '../../src/faults/requirements.ts';

const BENCH = path.join(import.meta.dirname, '../../src/main.ts');

test('benchmark of faults: it measures a hanging disk, and leaves nothing behind', {
  ...NIGHTLY,
  timeout: 400_000,
}, async ({ skip }) => {
  const missing = missingRequirement();
  if (missing) skip(missing.message);
  const child = spawn(process.execPath, [
    BENCH,
    'faults',
    '--systems=moldau',
    '--only=disk-hangs',
    '--runs=1',
    '--seconds=10',
  ]);
  onTestFinished(() => void child.kill());
  let text = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk) => {
      text += chunk;
    });
  }
  const [code] = await once(child, 'close');
  expect(code, text).toBe(0);
  expect(text).toMatch(/; 0 of [1-9]\d+ acknowledged records lost\n.*\n +why: /);
  // Each of the four senders has felt the fault.
  expect(text).toMatch(/^\| disk-hangs( +\| [1-9]\d*\.\d){4} +\|$/m);
  const [, data = '/'] = /are in (.+) until/.exec(text) ?? [];
  expect(existsSync(data)).toBe(false);
  const images = (): string =>
    globSync('/sys/block/loop*/loop/backing_file')
      .map((file) => readFileSync(file, 'utf8'))
      .join();
  await expect.poll(images, { timeout: 30_000 }).not.toContain(data);
});
