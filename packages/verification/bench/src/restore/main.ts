/** npm run bench -- restore: measures how long an instance of @moldau/streams needs to restore its state. */
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { bytesEqual } from '@moldau/base';
import { type Client, createClient } from '@moldau/client';
import { ensureTopic, runScript, wholeNumber } from '@moldau/harness';
import { LocalCluster } from '@moldau/local-cluster';
import { type Application, bytes, streams, string, topic, tumbling } from '@moldau/streams';

const USAGE = `Usage: npm run bench -- restore [options]

Fills a store with random keys and values that cannot be compressed, on one broker. Then starts the instance again: with
its state directory, and without. Checks a sample of the restored values. Needs four times the size on the disk.

  --megabytes N     size of the keys and values, default 1000
  --value-bytes N   size of a value, default 1000
  --windows         use a window store, which also keeps its keys in order
  --data DIR        directory for the cluster's data and the state, default the current directory
`;

const INPUT = topic('input', string(), bytes());
const PARTITIONS = 4;
const KEY_BYTES = 16;
const SAMPLE_COUNT = 1_000;
const POLL_MS = 20;

type Options = ReturnType<typeof optionsOf>;

await runScript({ usage: USAGE, read: optionsOf, run: main });

function optionsOf(argv: string[]) {
  const { values } = parseArgs({
    args: argv.slice(1),
    options: {
      megabytes: { type: 'string', default: '1000' },
      'value-bytes': { type: 'string', default: '1000' },
      windows: { type: 'boolean', default: false },
      data: { type: 'string', default: '.' },
    },
  });
  const megabytes = wholeNumber('--megabytes', values.megabytes, 1);
  const valueBytes = wholeNumber('--value-bytes', values['value-bytes'], 1);
  return { ...values, megabytes, valueBytes, count: Math.ceil((megabytes * 1e6) / (KEY_BYTES + valueBytes)) };
}

async function main(options: Options): Promise<number> {
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  const settings = new Map([['group.initial.rebalance.delay.ms', '0']]);
  const cluster = await LocalCluster.start({ data, brokers: 1, controllers: 1, port: 0, restart: false, settings });
  try {
    await cluster.untilReady();
    await using client = createClient({ bootstrap: cluster.bootstrap, clientId: 'bench' });
    return await measure(client, path.join(data, 'state'), options);
  } finally {
    await cluster.close();
    rmSync(data, { recursive: true });
  }
}

async function measure(client: Client, stateDirectory: string, options: Options): Promise<number> {
  const { count, megabytes, valueBytes } = options;
  const start = (): Promise<Application> => {
    const builder = streams();
    if (options.windows) {
      const windows = builder.stream(INPUT).groupByKey().windowedBy(tumbling('1d'));
      windows.reduce((_, value) => value, { store: 'state' });
    } else builder.table(INPUT, { store: 'state' });
    return builder.run({ applicationId: 'restore', client, stateDirectory });
  };
  await fill(client, options);
  await (await caughtUp(await start())).close();
  report('keys', count, '');

  const warmStartMs = performance.now();
  const warm = await caughtUp(await start());
  report('start with the state directory', (performance.now() - warmStartMs) / 1000, 's');
  await warm.close();

  rmSync(stateDirectory, { recursive: true });
  const [startMs, startUsage] = [performance.now(), process.cpuUsage()];
  let rssBytesMax = 0;
  await using app = await caughtUp(await start(), () => {
    rssBytesMax = Math.max(rssBytesMax, process.memoryUsage.rss());
  });
  const seconds = (performance.now() - startMs) / 1000;
  const { user, system } = process.cpuUsage(startUsage);
  const restoredCount = app.tasks().reduce((sum, task) => sum + task.restoredCount, 0);
  report(`restore of ${megabytes} MB`, seconds, 's');
  report('  rate', megabytes / seconds, 'MB/s');
  report('  records', restoredCount / seconds, 'records/s');
  report('  processor time of the instance', (user + system) / 1e6, 's');
  report('  most memory of this whole process', rssBytesMax / 1e6, 'MB');

  let wrongCount = 0;
  for (let index = 0; index < count; index += Math.ceil(count / SAMPLE_COUNT)) {
    const { key, value } = recordOf(index, valueBytes);
    const found = (await app.query('state', { key })).entries[0]?.value;
    if (!(found instanceof Uint8Array && bytesEqual(found, value))) wrongCount++;
  }
  report('wrong values in the sample', wrongCount, '');
  return wrongCount === 0 && restoredCount >= count ? 0 : 1;
}

async function fill(client: Client, { count, valueBytes }: Options): Promise<void> {
  await ensureTopic(client, { name: INPUT.name, partitions: PARTITIONS, replicationFactor: 1 });
  await using producer = client.producer({ key: INPUT.key, value: INPUT.value, lingerMs: 20 });
  const timestamp = Date.now();
  for (let index = 0; index < count; index++) {
    const record = { ...recordOf(index, valueBytes), timestamp };
    while (!producer.enqueue(INPUT.name, record)) await producer.ready();
  }
  await producer.flush();
}

function recordOf(index: number, valueBytes: number): { key: string; value: Uint8Array } {
  const outputLength = KEY_BYTES / 2 + valueBytes;
  const random = createHash('shake128', { outputLength }).update(`${index}`).digest();
  return { key: random.toString('hex', 0, KEY_BYTES / 2), value: random.subarray(KEY_BYTES / 2) };
}

/** Resolves when all tasks run, and have processed their input. */
async function caughtUp(app: Application, onPoll?: () => void): Promise<Application> {
  while (app.tasks().filter(({ state, lag }) => state === 'running' && lag === 0).length < PARTITIONS) {
    if (app.state === 'failed') await app.closed;
    onPoll?.();
    await delay(POLL_MS);
  }
  return app;
}

function report(name: string, value: number, unit: string): void {
  process.stdout.write(`${name.padEnd(40)} ${value.toFixed(unit === '' ? 0 : 1).padStart(12)} ${unit}\n`);
}
