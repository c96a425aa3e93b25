/** `node run-with-bug.ts BUG FILE NAME` runs the tests of that name with a planted bug, and prints the first failure. */
import path from 'node:path';
import process from 'node:process';
import { startVitest } from 'vitest/node';
import { plantOption } from '../../src/command/plant.ts';

const [bug = '', file = '', name = ''] = process.argv.slice(2);

const vitest = await startVitest([], {
  config: false,
  root: path.join(import.meta.dirname, '../../../../..'),
  include: [`packages/${file}`],
  testNamePattern: name,
  setupFiles: ['scripts/run-tests/fixed-seed.ts', 'scripts/run-tests/no-shrinking.ts'],
  // The test runs with its fixed seeds and cases in every tier.
  env: { TEST_TIER: '', TEST_PROPERTY_SEED: '', TEST_FURTHER_CASES: '' },
  execArgv: [plantOption(bug)],
  // Node loads the modules, not Vite, so that the load hook sees them.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  testTimeout: 300_000,
  bail: 1,
  watch: false,
  reporters: ['dot'],
});
await vitest.close();
