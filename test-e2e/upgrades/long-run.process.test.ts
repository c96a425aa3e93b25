import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { builtInScenarios } from '@moldau/chaos';
import { expect, onTestFinished, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { installOld, LEVEL_18_COMMIT } from '../support/old-version.ts';
import { NIGHTLY } from '../support/tier.ts';

test('long run: all workloads outlast the upgrade and the first faults', {
  ...NIGHTLY,
  timeout: 900_000,
}, async (context) => {
  const old = await installOld(LEVEL_18_COMMIT);
  if (old.missing !== undefined) return context.skip(`commit ${LEVEL_18_COMMIT} cannot be installed: ${old.missing}`);
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-long-run-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const scenario = builtInScenarios().find(({ name }) => name === 'long-run');
  const file = path.join(directory, 'short.json');
  writeFileSync(file, JSON.stringify({ ...scenario, faults: scenario?.faults.slice(0, 3) }));

  const options = ['--upgrade-from', old.folder, '--duration', '1m', '--every', '5s', '--out', directory];
  const { code, out, err } = await moldau(['chaos', 'run', file, ...options]);
  expect(code, err + out).toBe(0);
  for (const check of ['stream 4, state', 'queue 5, jobs', 'mirror 6, copies', 'pipeline 7, outputs', 'backup verify'])
    expect(out).toMatch(RegExp(`${check} +kept`));
  expect(out).toMatch(/metadata-version raise +kept +BEFORE LEVEL: 18 19/);
  expect(out.match(/^pause, .* kept /gm)).toHaveLength(13);
  for (const quantity of ['memory', 'heap', 'external'])
    expect(out).toMatch(RegExp(`${quantity}, broker-2 +told +too short to tell.*; peak`));
});
