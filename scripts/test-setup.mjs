/** Vitest runs this before tests of real processes. They start the command without the bootstrap, which builds. */
import process from 'node:process';
import { ensureBuilt } from './bootstrap.mjs';
import { BUILDS } from './builds.mjs';

export function setup() {
  return ensureBuilt(BUILDS.pages, () => process.execPath);
}
