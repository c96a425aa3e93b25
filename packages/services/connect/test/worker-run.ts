/** A worker in a process of its own, for the test that kills it. It prints its URL. */
import process from 'node:process';
import { startWorker } from '../src/index.ts';

const { url } = await startWorker({
  client: { bootstrap: process.argv.slice(2) },
  plugins: [new URL('./worker/plugins.ts', import.meta.url)],
  listen: '127.0.0.1:0',
  sessionTimeoutMs: 2_000,
  logLevel: 'error',
});
process.stdout.write(url);
// The test has ended.
process.stdin.on('end', () => process.exit()).resume();
