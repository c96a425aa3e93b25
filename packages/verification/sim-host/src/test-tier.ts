/** The tier of the running tests. Long matrices run whole at night, and a sample of them otherwise. */
// biome-ignore lint/style/noRestrictedImports: scripts/test.ts passes the tier in the environment
import { env } from 'node:process';

export const IS_NIGHTLY: boolean = env['TEST_TIER'] === 'nightly';

/** Returns all cases of a matrix at night, and otherwise the first `count`. A seed that once failed belongs first. */
export function sampled<Case>(cases: readonly Case[], count: number): readonly Case[] {
  return IS_NIGHTLY ? cases : cases.slice(0, count);
}
