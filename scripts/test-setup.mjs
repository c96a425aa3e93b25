/** Vitest runs this before tests of real processes. They start the command without the bootstrap, which builds. */
import process from 'node:process';
import { ensureBuilt } from './bootstrap.mjs';
import { BUILDS } from './builds.mjs';

export async function setup() {
  await ensureBuilt(BUILDS.pages, () => process.execPath);
  if (process.env.TEST_BUILT === 'true') await ensureBuilt(BUILDS.lib, () => process.execPath);
}
