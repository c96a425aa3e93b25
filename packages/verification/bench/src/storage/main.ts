/** npm run bench -- storage: compares tiered topics with others, on SeaweedFS and with Kafka's client. */

import { parseArgs } from 'node:util';
import { createClient } from '@moldau/client';
import { runScript, wholeNumber } from '@moldau/harness';
import { DevUsageError, LocalCluster } from '@moldau/local-cluster';
import { printTable } from '../table.ts';
import { benchBucket } from './bench-bucket.ts';
import { StorageBench, type StorageOptions } from './storage-bench.ts';

const USAGE = `Usage: npm run bench -- storage [options]

Starts three brokers and SeaweedFS. With Kafka's client it compares a tiered topic with another one: the speed of
reading history, the producers' latency meanwhile, and the speed of producing. It also replaces a broker by an empty one.
In the rows with "separate cores", Moldau has half of the cores to itself.
Needs Java, Maven, micromamba and taskset, and space for four times the history and for 1 GB for each second of a measurement.

  --megabytes N    history of the tiered topic, default 1000; the other one has at most 1000
  --seconds N      of each measurement, default 10
  --runs N         of each measurement, default 3; the median is printed
  --warm-up N      seconds of reading, and of producing, before they are measured, default 90
  --data DIR       directory for the cluster and the bucket, default the current directory
`;

await runScript({ usage: USAGE, read: (argv) => storageOptions(argv.slice(1)), run: main });

async function main(options: StorageOptions): Promise<number> {
  const { signal } = new AbortController();
  await using stack = new AsyncDisposableStack();
  const { data, storePid, settings: given } = await benchBucket(stack, options.data);
  const settings = new Map(Object.entries(given));
  const cluster = await LocalCluster.start({ data, brokers: 3, controllers: 1, port: 0, restart: false, settings });
  stack.defer(() => cluster.killAll());
  await cluster.untilReady();
  await using client = createClient({ bootstrap: cluster.bootstrap, clientId: 'bench' });
  await printTable(await new StorageBench(cluster, client.admin(), { ...options, data, storePid }, signal).run());
  return 0;
}

function storageOptions(args: string[]): StorageOptions {
  const { values } = parseArgs({
    args,
    options: {
      megabytes: { type: 'string', default: '1000' },
      seconds: { type: 'string', default: '10' },
      runs: { type: 'string', default: '3' },
      'warm-up': { type: 'string', default: '90' },
      data: { type: 'string', default: '.' },
    },
  });
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  return {
    megabytes: wholeNumber('--megabytes', values.megabytes, 1),
    seconds: wholeNumber('--seconds', values.seconds, 1),
    runs: wholeNumber('--runs', values.runs, 1),
    warmUpSeconds: wholeNumber('--warm-up', values['warm-up'], 0),
    data: values.data,
  };
}
