/** Vitest runs this before each test file. Property tests get the seed 1, unless the run tries another one. */
import * as fc from 'fast-check';
import { propertySeed } from '../../packages/verification/sim-host/src/test-tier.ts';

fc.configureGlobal({ seed: propertySeed(1) });
