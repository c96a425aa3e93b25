import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { downloadFolder, fillOnce } from '../src/download-cache.ts';

test('download cache: the folder depends on what is asked for', () => {
  expect(downloadFolder('tool', ['a=1'])).toBe(downloadFolder('tool', ['a=1']));
  expect(downloadFolder('tool', ['a=1'])).not.toBe(downloadFolder('tool', ['a=2']));
});

test('download cache: after a failure, one of two callers fills the folder from the start', async () => {
  const parent = mkdtempSync(path.join(tmpdir(), 'moldau-downloads-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const folder = path.join(parent, 'tool');
  const write = async (name: string): Promise<void> => writeFileSync(path.join(folder, name), '');
  const failing = fillOnce(folder, () => write('half').then(() => Promise.reject(new Error('no network'))));
  await expect(failing).rejects.toThrow('no network');
  await Promise.all([fillOnce(folder, () => write('first')), fillOnce(folder, () => write('second'))]);
  expect(readdirSync(folder).sort()).toEqual(['.complete', 'first']);
});
