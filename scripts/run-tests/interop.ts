/**
 * `npm run interop` runs the whole suite with third-party Kafka clients. With `--table` it writes the results to the
 * reference. Other arguments go to Vitest (`npm run interop -- -t kcat`).
 */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { root } from '../check/check.ts';

const PAGE = path.join(root, 'docs/reference/tested-clients.md');
const TESTS = ['test-e2e/interop', 'test-e2e/streams/kafka-streams'];
const args = process.argv.slice(2).filter((arg) => arg !== '--table');
const wantsTable = args.length < process.argv.length - 2;
const { status } = spawnSync(
  process.execPath,
  [path.join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--no-file-parallelism', ...TESTS, ...args],
  {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, TEST_TIER: 'nightly', ...(wantsTable && { MOLDAU_INTEROP_TABLE: PAGE }) },
  },
);
process.exitCode = status ?? 1;
