/**
 * One worker of a queue, as a separate process. SIGTERM ends it.
 *
 * Arguments: addresses of brokers, the queue, its partitions. Each line of standard output is an `AttemptReport`.
 */

import process from 'node:process';
import { createClient } from '@moldau/client';
import { stopForBug } from '@moldau/host/stop-for-bug';
import { jobKindOf } from '../scenarios/content.ts';
import { securityOfParent } from '../shared-security.ts';
import { type AttemptReport, declaredQueue } from '../workloads/declared-queue.ts';
import { sequenceOf } from '../workloads/steady-load.ts';

const CONCURRENCY = 20;

const [bootstrap = '', name = '', partitions = ''] = process.argv.slice(2);
await using client = createClient({ bootstrap: bootstrap.split(','), ...(await securityOfParent()), clientId: name });
const worker = client.worker(declaredQueue(name, Number(partitions)), { concurrency: CONCURRENCY }, async (job) => {
  const record = { key: job.key ?? '', sequence: sequenceOf(job), value: job.value, partition: job.partition };
  const kind = jobKindOf(record);
  const report: AttemptReport = {
    ...record,
    startedMs: Number(process.hrtime.bigint() / 1000n) / 1000,
    waitedMs: Date.now() - job.timestamp,
    isDone: kind !== 'doomed' && (kind !== 'flaky' || job.attempt > 1),
  };
  // The report must have left the process before the job counts as done, or a kill would seem to lose the job.
  await new Promise((resolve) => process.stdout.write(`${JSON.stringify(report)}\n`, resolve));
  if (!report.isDone) throw new Error(`the job is ${kind}`);
});
process.once('SIGTERM', () => void worker.close().catch(stopForBug));
await worker.closed;
