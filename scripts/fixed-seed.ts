/** Vitest runs this before each test file. Property tests get a fixed seed, and a fresh one only at night. */
import fc from 'fast-check';
import { IS_NIGHTLY } from '../test-e2e/support/tier.ts';

if (!IS_NIGHTLY) fc.configureGlobal({ seed: 1 });
