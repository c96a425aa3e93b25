/** Porcupine judges constructed races, and those of simulated clusters with and without a planted bug. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { sampled, sized } from '@moldau/sim-host/test-tier';
import { expect, onTestFinished, test } from 'vitest';
import { EXAMPLE_RACES } from '../../packages/verification/history/test/example-races.ts';
import { porcupine } from './porcupine.ts';

const SIMULATOR = path.join(import.meta.dirname, '../../packages/verification/sim/src/main.ts');
const SEED_COUNT = sized({ usual: 2, nightly: 100 });
/** One of the first few seeds shows each of these bugs. */
const BUGS = ['read-without-round', 'version-ignores-epoch', 'index-keeps-truncated-entries'];
const SEEDS_PER_BUG_MAX = 12;

test('Porcupine: it accepts the good examples, and rejects the bad ones', async () => {
  const folder = newFolder();
  const files = EXAMPLE_RACES.map(({ operations }, index) => {
    const file = path.join(folder, `${index}.json`);
    writeFileSync(file, JSON.stringify(operations));
    return file;
  });
  const verdicts = await porcupine(files);
  expect(EXAMPLE_RACES.map(({ name }, index) => `${name}: ${verdicts[index]}`)).toEqual(
    EXAMPLE_RACES.map(({ name, isLinearizable }) => `${name}: ${isLinearizable ? 'Ok' : 'Illegal'}`),
  );
});

test('Porcupine: the races of mixed seeds are linearizable', { timeout: 900_000 }, async () => {
  const { exitCode, verdicts } = await simulate('--keys', '--seeds', `2..${SEED_COUNT + 1}`);
  expect([...verdicts].filter(([, verdict]) => verdict !== 'Ok')).toEqual([]);
  expect([exitCode, verdicts.size], 'npm run sim -- --keys shows the failure').toEqual([0, SEED_COUNT]);
});

test.each(sampled(BUGS, 1))('Porcupine: it rejects a race with the bug %s', async (bug) => {
  for (let seed = 1; seed <= SEEDS_PER_BUG_MAX; seed++) {
    const { verdicts } = await simulate('--mixed', '--with', 'keys', '--planted', bug, '--seed', String(seed));
    if (verdicts.get(`${seed}.json`) === 'Illegal') return;
  }
  expect.fail('no seed shows the bug');
});

async function simulate(...args: string[]): Promise<{ exitCode: number; verdicts: Map<string, string | undefined> }> {
  const folder = newFolder();
  const child = spawn(process.execPath, [SIMULATOR, ...args, '--workers', '1', '--histories', folder], {
    stdio: 'ignore',
  });
  onTestFinished(() => void child.kill());
  const [exitCode] = await once(child, 'exit');
  const names = readdirSync(folder);
  const verdicts = await porcupine(names.map((name) => path.join(folder, name)));
  return { exitCode, verdicts: new Map(names.map((name, index) => [name, verdicts[index]])) };
}

function newFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-races-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}
