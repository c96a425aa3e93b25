// Joins groups, says so, and blocks its event loop until it is killed.
import process from 'node:process';
import { createClient } from '@moldau/client';

const members: { bootstrap: string[]; group: string }[] = JSON.parse(process.argv[2] ?? '');
await Promise.all(
  members.map(
    ({ bootstrap, ...options }) =>
      new Promise((onAssigned, reject) => {
        createClient({ bootstrap })
          .consumer({ ...options, topics: ['t'], listener: { onAssigned } })
          .run(() => undefined)
          .catch(reject);
      }),
  ),
);
process.stdout.write('assigned', () => {
  // biome-ignore lint/style/noRestrictedGlobals: a blocked event loop is the subject
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120_000);
  process.exit(1);
});
