/** A worker that notes the start and the end of each attempt in FOLDER/attempts: node payout-worker.ts BOOTSTRAP FOLDER */
import { appendFileSync, existsSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';
import { createClient } from '@moldau/client';
import { COMPUTING_MS, payouts } from './payouts.ts';

const [bootstrap = '', folder = ''] = process.argv.slice(2);
const note = (line: string): void => appendFileSync(path.join(folder, 'attempts'), `${line}\n`);
await using client = createClient({ bootstrap: bootstrap.split(',') });
const worker = client.worker(payouts, { concurrency: 30 }, async ({ id, value, attempt, signal }) => {
  note(`${id} starts ${attempt}`);
  if (value === 'computing') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, COMPUTING_MS);
  do await delay(100, undefined, { signal });
  while (value === 'long' && !existsSync(path.join(folder, id)));
  note(`${id} ends`);
  if (value === 'hopeless' || (value === 'flaky' && attempt < 3)) throw new Error('the bank does not answer');
});
await worker.ready;
process.send?.('ready');
await new Promise((resolve) => process.once('SIGTERM', resolve));
await worker.close({ timeoutMs: 600_000 });
