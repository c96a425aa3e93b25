#!/usr/bin/env node
import { fstatSync } from 'node:fs';
import { PLATFORM, SAME_SIGNAL_MS } from '@moldau/host/platform';
import { EXIT } from './cli-error.ts';
import { run } from './run.ts';

const interrupt = new AbortController();
let interruptedCode: number = EXIT.interrupted;
let interruptedAtMs: number | undefined;

/** The first Ctrl-C asks the command to stop, the second one ends the process. */
function onInterrupt(signal: NodeJS.Signals): void {
  if (interruptedAtMs === undefined) {
    interruptedAtMs = performance.now();
    if (signal === 'SIGTERM') interruptedCode = EXIT.terminated;
    interrupt.abort();
  } else if (performance.now() - interruptedAtMs >= SAME_SIGNAL_MS) process.exit(interruptedCode);
}

let listening = false;

function interrupted(): AbortSignal {
  if (!listening) for (const signal of PLATFORM.stopSignals) process.on(signal, onInterrupt);
  listening = true;
  return interrupt.signal;
}

let endsWithReader = false;

function onOutputError(stream: string, error: NodeJS.ErrnoException): void {
  if (error.code === 'EPIPE') {
    if (stream === 'stdout' && endsWithReader) process.exit(EXIT.done);
    return;
  }
  if (stream === 'stdout') process.stderr.write(`error: standard output cannot be written: ${error.message}\n`);
  process.exit(EXIT.someFailed);
}
process.stdout.on('error', (error) => onOutputError('stdout', error));
process.stderr.on('error', (error) => onOutputError('stderr', error));

function inputBytes(): number | undefined {
  const found = fstatSync(0);
  return found.isFile() ? found.size : undefined;
}

const code = await run(process.argv.slice(2), {
  // Node sets the stream up at its first use, and few commands read it.
  get stdin() {
    return process.stdin;
  },
  stdout: process.stdout,
  stderr: process.stderr,
  env: process.env,
  directory: process.cwd(),
  inputBytes,
  nowMs: () => performance.now(),
  interrupted,
  endWithReader: () => {
    endsWithReader = true;
  },
  createClient: async (options) => (await import('@moldau/client')).createClient(options),
});
// Writes to a pipe are asynchronous. The process exits only after all output is written.
process.stdout.write('', (error) => {
  // The stream's first error may not have been reported yet. This later one only says that the stream is closed.
  if (error) onOutputError('stdout', process.stdout.errored ?? error);
  process.exit(code === EXIT.interrupted ? interruptedCode : code);
});
