/** npm run bench -- full-load: shows whether a cluster at the limit of its machine takes a busy broker for a sick one. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { createClient } from '@moldau/client';
import { demotionsSince, demotionsText, runScript, wholeNumber } from '@moldau/harness';
import { DevError, LocalCluster } from '@moldau/local-cluster';
import { measureThroughput } from '../cluster-bench.ts';

const USAGE = `Usage: npm run bench -- full-load [options]

Produces as fast as a local cluster of three brokers takes records, for half of the time with each durability.
The exit code is 1 if a broker is demoted. Retention keeps the data at about 5 GB.

  --seconds N      duration of the load, default 1200
  --data DIR       directory for data, default the current directory
`;

const SEGMENT_BYTES = String(64 * 1024 * 1024);
/** Without these, the load would fill the disk within minutes. */
const RETENTION = new Map([
  ['log.segment.bytes', SEGMENT_BYTES],
  ['log.retention.bytes', SEGMENT_BYTES],
  ['log.retention.check.interval.ms', '1000'],
  ['log.segment.delete.delay.ms', '1000'],
]);

interface Options {
  readonly seconds: number;
  readonly data: string;
}

await runScript({ usage: USAGE, read, run: main });

function read(argv: string[]): Options {
  const { values } = parseArgs({
    args: argv.slice(1),
    options: { seconds: { type: 'string', default: '1200' }, data: { type: 'string', default: '.' } },
  });
  return { seconds: wholeNumber('--seconds', values.seconds, 1), data: path.resolve(values.data) };
}

async function main(options: Options): Promise<number> {
  const stopped = new Promise<DevError>((resolve) => {
    for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => resolve(new DevError(`stopped by ${name}`)));
  });
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  let cluster: LocalCluster | undefined;
  try {
    cluster = await LocalCluster.start({
      data,
      brokers: 3,
      controllers: 3,
      port: 0,
      restart: false,
      settings: RETENTION,
    });
    const outcome = await Promise.race([measure(cluster, options.seconds * 1000), stopped]);
    if (outcome instanceof DevError) throw outcome;
    return outcome;
  } finally {
    await cluster?.close();
    rmSync(data, { recursive: true });
  }
}

/** Returns the exit code. */
async function measure(cluster: LocalCluster, durationMs: number): Promise<number> {
  await cluster.untilReady();
  await using client = createClient({ bootstrap: cluster.bootstrap, clientId: 'bench' });
  const startedMs = Date.now();
  for (const durability of ['flushed', 'replicated'] as const) {
    const { name, value, unit } = await measureThroughput(client, durability, durationMs / 2);
    process.stdout.write(`${name}: ${value.toFixed(1)} ${unit}\n`);
  }
  const demotions = await demotionsSince(client, startedMs);
  process.stdout.write(`demotions: ${demotionsText(demotions)}\n`);
  return demotions.count === 0 && demotions.doubt === '' ? 0 : 1;
}
