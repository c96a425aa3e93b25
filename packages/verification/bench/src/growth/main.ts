/** npm run bench -- growth: measures whether processor time and memory grow faster than the work. */
import { parseArgs } from 'node:util';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { createClient } from '@moldau/client';
import { runScript } from '@moldau/harness';
import { pinoLogger } from '@moldau/host';
import { DevUsageError } from '@moldau/local-cluster';
import { startCluster } from '@moldau/testing';
import { LOADS, type Load } from './loads.ts';

const FACTOR = 10;
const USAGE = `Usage: npm run bench -- growth [LOAD...]

Runs each load at its usual size and at ${FACTOR} times that, each time on a new broker with its files in memory. Broker,
controller and client share this process. Prints its processor time, and by how much its heap has grown at the peak.

${LOADS.map(({ name, about }) => `  ${name.padEnd(20)}${about}`).join('\n')}
`;

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

await runScript({ usage: USAGE, read: (argv) => chosenLoads(argv.slice(1)), run: main });

/** @throws DevUsageError, and what parseArgs throws */
function chosenLoads(args: string[]): readonly Load[] {
  const { positionals } = parseArgs({ args, allowPositionals: true });
  const unknown = positionals.find((word) => LOADS.every(({ name }) => name !== word));
  if (unknown !== undefined) throw new DevUsageError(`there is no load ${JSON.stringify(unknown)}`);
  return LOADS.filter(({ name }) => positionals.length === 0 || positionals.includes(name));
}

async function main(loads: readonly Load[]): Promise<number> {
  for (const load of loads) {
    // Otherwise the small size would pay for compiling the code.
    await measure(load, 2 * load.size);
    for (const size of [load.size, FACTOR * load.size]) {
      const { processorMs, heapBytes } = await measure(load, size);
      const figures = [String(size), `${processorMs.toFixed(0)} ms`, `${(heapBytes / 1e6).toFixed(1)} MB`];
      process.stdout.write(`${load.name.padEnd(20)}${figures.map((figure) => figure.padStart(12)).join('')}\n`);
    }
  }
  return 0;
}

async function measure(load: Load, size: number): Promise<{ processorMs: number; heapBytes: number }> {
  await using cluster = await startCluster({ settings: { 'log.cleaner.backoff.ms': 50 } });
  await using client = createClient({ bootstrap: cluster.bootstrap, logger: pinoLogger({ level: 'error' }) });
  const work = await load.prepare({ cluster, client, size });
  const heapBefore = heapInUse();
  let heapBytes = 0;
  let startMs = usedProcessorMs();
  await work(() => {
    const pausedMs = usedProcessorMs();
    heapBytes = heapInUse() - heapBefore;
    startMs += usedProcessorMs() - pausedMs;
  });
  return { processorMs: usedProcessorMs() - startMs, heapBytes };
}

function heapInUse(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

function usedProcessorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
