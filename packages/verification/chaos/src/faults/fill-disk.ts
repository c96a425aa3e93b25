import { open, rm, statfs } from 'node:fs/promises';
import path from 'node:path';
import type { NodeProcess } from '@moldau/local-cluster';
import { logDirectory } from '../nodes/log-directories.ts';
import type { FaultSpec } from '../scenarios/scenario.ts';
import type { FaultContext } from './fault-context.ts';

type FullSpec = Extract<FaultSpec, { kind: 'disk-full' }>;

const MIB = 1024 * 1024;
const CHUNK = Buffer.alloc(MIB);

/** Fills the broker's disk with another file, and later deletes the file. */
export async function fillDisk({ node, freeMiB, forMs }: FullSpec, context: FaultContext): Promise<void> {
  const { cluster } = context;
  const file = ballastOf(cluster.node(node));
  context.begins(`the disk of ${node} filled, except ${freeMiB} MiB`);
  try {
    await fill(file, freeMiB * MIB);
    await Promise.all([context.pause(forMs), context.untilHeard()]);
    context.repairs(`free space on the disk of ${node} again`);
  } finally {
    await rm(file, { force: true });
  }
  await cluster.untilReady([node]);
}

function ballastOf({ plan }: NodeProcess): string {
  return path.join(logDirectory(plan), 'ballast');
}

/**
 * Writes until only `freeBytes` are left. The pieces get smaller when they no longer fit. It must not block: the workloads
 * run in this process, and their pause would count as a gap.
 */
async function fill(file: string, freeBytes: number): Promise<void> {
  const handle = await open(file, 'w');
  try {
    for (let size = CHUNK.length; size >= 1; ) {
      if (freeBytes > 0 && (await bytesFree(file)) <= freeBytes) return;
      try {
        await handle.write(CHUNK, 0, size);
      } catch (error) {
        if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) throw error;
        size = Math.floor(size / 2);
      }
    }
  } finally {
    await handle.close();
  }
}

async function bytesFree(file: string): Promise<number> {
  const { bavail, bsize } = await statfs(file);
  return bavail * bsize;
}
