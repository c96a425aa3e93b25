/** Vitest runs this before tests of real processes. They start the command without the bootstrap, which builds. */

import path from 'node:path';
import process from 'node:process';
import { ensureBuilt } from '../bootstrap.mjs';
import { BUILDS } from '../start/builds.mjs';

export async function setup() {
  await ensureBuilt(BUILDS.pages);
  if (process.env.TEST_BUILT !== 'true') return;
  await ensureBuilt(BUILDS.lib);
  // The entry file of a built node, for the tests within packages. They may not import test-e2e/support/programs.ts.
  process.env.TEST_NODE_FILE = path.join(import.meta.dirname, '../../lib/main.js');
}
