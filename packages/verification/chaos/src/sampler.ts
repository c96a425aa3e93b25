import { lstat, readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { processorSeconds, residentBytes } from '@moldau/harness';
import type { LocalCluster } from '@moldau/local-cluster';
import type { SampleEntry } from './history-file/entry.ts';
import type { HistoryWriter } from './history-file/history-writer.ts';
import type { OwnCluster } from './own-cluster/own-cluster.ts';
import type { Measured } from './workloads/workload.ts';

const BLOCK_BYTES = 512;

/** Returns the nodes of the run's clusters, their bucket, and this process, in which most clients are. */
export function ownParts({ cluster, standby, data }: OwnCluster, hasBucket: boolean): Measured[] {
  const nodesOf = (nodes: LocalCluster['nodes'], prefix: string): Measured[] =>
    nodes.map(({ plan: { name, directory }, pid }) => ({ name: prefix + name, pid, directory }));
  return [
    ...nodesOf(cluster.nodes, ''),
    ...nodesOf(standby?.nodes ?? [], 'standby '),
    ...(hasBucket ? [{ name: 'bucket', pid: undefined, directory: path.join(data, 'bucket') }] : []),
    { name: 'runner', pid: process.pid },
  ];
}

/** Records what each part uses now. Needs Linux. */
export async function sample(parts: readonly Measured[], history: HistoryWriter): Promise<void> {
  for (const { name, pid, directory } of parts) {
    const usage = pid === undefined ? undefined : await unlessGone(usageOf(pid));
    const diskBytes = directory === undefined ? undefined : await unlessGone(bytesIn(directory));
    history.write({ kind: 'sample', atMs: history.atMs, name, process: usage, diskBytes });
  }
}

async function usageOf(pid: number): Promise<SampleEntry['process']> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8');
  const { length: descriptors } = await readdir(`/proc/${pid}/fd`);
  const status = await readFile(`/proc/${pid}/status`, 'utf8');
  // A process that is ending has no memory.
  if (!status.includes('VmRSS')) return undefined;
  return { pid, memoryBytes: residentBytes(status), descriptors, processorSeconds: processorSeconds(stat) };
}

/** Leaves out `node.log`, which is the supervisor's file and has its own limit. */
async function bytesIn(file: string): Promise<number> {
  const found = await lstat(file);
  if (!found.isDirectory()) return found.blocks * BLOCK_BYTES;
  const names = (await readdir(file)).filter((name) => !name.startsWith('node.log'));
  const sizes = await Promise.all(names.map((name) => unlessGone(bytesIn(path.join(file, name)))));
  return sizes.reduce<number>((sum, bytes) => sum + (bytes ?? 0), 0);
}

/** Processes end, and files are deleted, while they are measured. The files of an ending process belong to root. */
async function unlessGone<T>(reading: Promise<T>): Promise<T | undefined> {
  try {
    return await reading;
  } catch (error) {
    if (error instanceof Error && 'code' in error && ['ENOENT', 'ESRCH', 'EACCES'].includes(String(error.code)))
      return undefined;
    throw error;
  }
}
