import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { withLock } from '../src/lock.ts';

function lockFile(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-lock-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return path.join(folder, 'lock');
}

test('lock: the second work starts when the first has ended, also with an error', async () => {
  const file = lockFile();
  const events: string[] = [];
  const first = withLock(file, async () => {
    await Promise.resolve();
    events.push('first');
    throw new Error('failed');
  });
  const second = withLock(file, async () => events.push('second'));
  await expect(first).rejects.toThrow('failed');
  await second;
  expect(events).toEqual(['first', 'second']);
});

test('lock: the file of a process that has ended does not block', async () => {
  const file = lockFile();
  writeFileSync(file, String(spawnSync(process.execPath, ['--version']).pid));
  expect(await withLock(file, async () => 'done')).toBe('done');
});
