import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readConfig } from '../src/read-config.ts';

test('settings file: one above the limit is rejected', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-config-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const configFile = join(directory, 'node.properties');
  writeFileSync(configFile, 'x'.repeat(10_000_000));
  await expect(readConfig({ configFile, sets: [], env: {} })).rejects.toThrow('has more than 1048576 bytes');
});
