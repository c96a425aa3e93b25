/** npm run bench -- backup: loses a whole cluster, and restores it from SeaweedFS. */
import { parseArgs } from 'node:util';
import { runScript, wholeNumber } from '@moldau/harness';
import { DevUsageError } from '@moldau/local-cluster';
import { benchBucket } from '../storage/bench-bucket.ts';
import { type BackupOptions, measureRestore } from './measure-restore.ts';

const USAGE = `Usage: npm run bench -- backup [options]

Starts three brokers and SeaweedFS, and writes a history. Tellers then transfer money while each broker is killed once.
When the next restore point is due, all nodes are killed and their disks deleted. New clusters are restored from the bucket.
One serves when a transaction has been committed to each partition of the history, and the oldest record of each is read.
Needs micromamba, and space for the history and 5 GB.

  --megabytes N    of history, default 1000
  --interval N     seconds between restore points, default 5
  --runs N         restores, default 5; the median is printed
  --data DIR       directory for the clusters and the bucket, default the current directory
`;

await runScript({ usage: USAGE, read: (argv) => backupOptions(argv.slice(1)), run: main });

async function main(options: BackupOptions): Promise<number> {
  await using stack = new AsyncDisposableStack();
  const { data, settings } = await benchBucket(stack, options.data);
  return (await measureRestore({ parent: data, settings, brokers: 3 }, options)) ? 0 : 1;
}

function backupOptions(args: string[]): BackupOptions {
  const { values } = parseArgs({
    args,
    options: {
      megabytes: { type: 'string', default: '1000' },
      interval: { type: 'string', default: '5' },
      runs: { type: 'string', default: '5' },
      data: { type: 'string', default: '.' },
    },
  });
  if (values.data === '') throw new DevUsageError('--data must not be empty');
  return {
    megabytes: wholeNumber('--megabytes', values.megabytes, 1),
    intervalMs: 1000 * wholeNumber('--interval', values.interval, 1),
    runs: wholeNumber('--runs', values.runs, 1),
    data: values.data,
  };
}
