import path from 'node:path';
import { env } from 'node:process';
import { SERVER_ENTRY_FILE } from '@moldau/server';

const ROOT = path.join(import.meta.dirname, '../..');

/**
 * Whether tests start the programs in `lib/`, which start faster than the sources. A whole tier builds them once. A run
 * of selected tests starts the sources, so that an edit needs no build.
 */
const IS_BUILT = env['TEST_BUILT'] === 'true';

/** Entry file of the `moldau` command. */
export const COMMAND_FILE: string = path.join(ROOT, IS_BUILT ? 'lib/moldau.js' : 'packages/tools/cli/src/main.ts');

/** Entry file of a node of a local cluster. */
export const NODE_FILE: string = IS_BUILT ? path.join(ROOT, 'lib/main.js') : SERVER_ENTRY_FILE;
