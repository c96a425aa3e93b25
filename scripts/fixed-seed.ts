/** Vitest runs this before each test file. Property tests get a fixed seed, and a fresh one only at night. */
import process from 'node:process';
import fc from 'fast-check';

if (process.env['TEST_TIER'] !== 'nightly') fc.configureGlobal({ seed: 1 });
