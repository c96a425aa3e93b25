/** npm run bench -- keys: measures a key's history and the recovery of the index, among few and many keys. */

import { runScript } from '@moldau/harness';
import { stopSignal } from '../stop-signal.ts';
import { withRun } from '../turns.ts';
import { measureHistory } from './history.ts';
import { KEYS_USAGE, type KeysOptions, keysOptions } from './keys-options.ts';

await runScript({ usage: KEYS_USAGE, read: (argv) => keysOptions(argv.slice(1)), run: main });

async function main(options: KeysOptions): Promise<number> {
  await withRun(options.data, stopSignal(), (run) => measureHistory(options, run));
  return 0;
}
