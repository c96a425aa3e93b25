import { env } from 'node:process';

/** Long matrices run whole at night, and a sample of them otherwise. */
export const IS_NIGHTLY: boolean = env['TEST_TIER'] === 'nightly';
