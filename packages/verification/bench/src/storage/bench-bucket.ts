import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { ensureConda } from '@moldau/harness';
import { SEAWEED, seaweedBucket, startSeaweed } from './seaweed.ts';

/** Starts SeaweedFS in a new folder. Both end with the stack. Returns the folder, and the settings of brokers. */
export async function benchBucket(
  stack: AsyncDisposableStack,
  parent: string,
): Promise<{ readonly data: string; readonly storePid: number; readonly settings: Readonly<Record<string, string>> }> {
  const installed = await ensureConda({ ...SEAWEED, signal: new AbortController().signal });
  mkdirSync(parent, { recursive: true });
  const data = mkdtempSync(path.resolve(parent, '.moldau-bench-'));
  stack.defer(() => rmSync(data, { recursive: true }));
  const seaweed = await startSeaweed(installed, { parent: data, volumeMegabytes: 1000 });
  stack.defer(seaweed.stop);
  const settings = {
    ...(await seaweedBucket(seaweed.port, 'history')),
    // Shorter than the defaults, so that uploads and eviction fall into each measurement.
    'remote.log.manager.task.interval.ms': '2000',
    'log.retention.check.interval.ms': '1000',
  };
  return { data, storePid: seaweed.pid, settings };
}
