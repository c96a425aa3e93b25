/** Runs and closes a cluster, then ends by itself. Prints what has changed in its process. */
import process from 'node:process';
import { startCluster } from '../src/index.ts';
import { pause } from '../src/pause.ts';

const listeners = (): string => JSON.stringify(process.eventNames().map((name) => [name, process.listenerCount(name)]));

const before = listeners();
const cluster = await startCluster({ brokers: 2, topics: ['t'] });
const client = cluster.client();
await client.producer().send('t', { value: null });
await cluster.kill(1);
await cluster.start(1);
await cluster.clock.advance(3_600_000);
await cluster.close();
if (listeners() !== before) process.stdout.write(`listeners of the process: ${before}, then ${listeners()}\n`);
// The last packets of closed connections may still be in transit. A leaked connection stays open.
const open = (): string[] => process.getActiveResourcesInfo().filter((name) => !/^(TTYWrap|PipeWrap)$/.test(name));
for (let look = 0; look < 1000 && open().length > 0; look++) await pause();
if (open().length > 0) process.stdout.write(`still open: ${open().join(', ')}\n`);
