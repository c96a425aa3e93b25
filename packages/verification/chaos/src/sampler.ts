import { lstat, readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { processorSeconds, residentBytes } from '@moldau/harness';
import { httpRequest } from '@moldau/host/http';
import { HOST, type LocalCluster } from '@moldau/local-cluster';
import { isGone } from './gone.ts';
import type { SampleEntry } from './history-file/entry.ts';
import type { HistoryWriter } from './history-file/history-writer.ts';
import type { OwnCluster } from './own-cluster/own-cluster.ts';
import type { Measured } from './workloads/workload.ts';

const BLOCK_BYTES = 512;
const METRICS_LIMITS = { timeoutMs: 2000, responseBytesMax: 16 * 1024 * 1024 };

/** Returns the nodes of the run's clusters, their bucket, and this process, in which most clients are. */
export function ownParts({ cluster, standby, data }: OwnCluster, hasBucket: boolean): Measured[] {
  const nodesOf = (nodes: LocalCluster['nodes'], prefix: string): Measured[] =>
    nodes.map(({ plan: { name, directory, adminPort }, pid }) => ({ name: prefix + name, pid, directory, adminPort }));
  return [
    ...nodesOf(cluster.nodes, ''),
    ...nodesOf(standby?.nodes ?? [], 'standby '),
    ...(hasBucket ? [{ name: 'bucket', pid: undefined, directory: path.join(data, 'bucket') }] : []),
    { name: 'runner', pid: process.pid },
  ];
}

/** Records what each part uses now. Needs Linux. */
export async function sample(parts: readonly Measured[], history: HistoryWriter): Promise<void> {
  for (const { name, pid, directory, adminPort } of parts) {
    const usage = pid === undefined ? undefined : await unlessGone(usageOf(pid));
    const heap = usage && (await heapOf({ pid, adminPort }));
    const diskBytes = directory === undefined ? undefined : await unlessGone(bytesIn(directory));
    history.write({ kind: 'sample', atMs: history.atMs, name, process: usage, ...heap, diskBytes });
  }
  history.flush();
}

async function heapOf({
  pid,
  adminPort,
}: Omit<Measured, 'name'>): Promise<Pick<SampleEntry, 'heapBytes' | 'externalBytes' | 'metricsError'>> {
  if (pid === process.pid) {
    const { heapUsed, external } = process.memoryUsage();
    return { heapBytes: heapUsed, externalBytes: external };
  }
  if (adminPort === undefined) return {};
  try {
    const { status, body } = await httpRequest(new URL(`http://${HOST}:${adminPort}/metrics`), METRICS_LIMITS);
    if (status !== 200) return { metricsError: `status ${status}` };
    const text = body.toString();
    return {
      heapBytes: gaugeIn(text, /^nodejs_heap_size_used_bytes\S* (\d+)$/m),
      externalBytes: gaugeIn(text, /^nodejs_external_memory_bytes\S* (\d+)$/m),
    };
  } catch (error) {
    // A node that is frozen, starting or ending does not answer.
    return { metricsError: String(error) };
  }
}

function gaugeIn(text: string, line: RegExp): number | undefined {
  const [, value] = line.exec(text) ?? [];
  return value === undefined ? undefined : Number(value);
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

/** Processes end, and files are deleted, while they are measured. */
async function unlessGone<T>(reading: Promise<T>): Promise<T | undefined> {
  try {
    return await reading;
  } catch (error) {
    if (isGone(error)) return undefined;
    throw error;
  }
}
