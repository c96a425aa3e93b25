import { closeSync, openSync, rmSync, statfsSync, writeSync } from 'node:fs';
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
    fill(file, freeMiB * MIB);
    await Promise.all([context.pause(forMs), context.untilHeard()]);
    context.repairs(`free space on the disk of ${node} again`);
  } finally {
    rmSync(file, { force: true });
  }
  await cluster.untilReady([node]);
}

function ballastOf({ plan }: NodeProcess): string {
  return path.join(logDirectory(plan), 'ballast');
}

/** Writes until only `freeBytes` are left. The pieces get smaller when they no longer fit. */
function fill(file: string, freeBytes: number): void {
  const descriptor = openSync(file, 'w');
  try {
    for (let size = CHUNK.length; size >= 1; ) {
      if (freeBytes > 0 && bytesFree(file) <= freeBytes) return;
      try {
        writeSync(descriptor, CHUNK, 0, size);
      } catch (error) {
        if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) throw error;
        size = Math.floor(size / 2);
      }
    }
  } finally {
    closeSync(descriptor);
  }
}

function bytesFree(file: string): number {
  const { bavail, bsize } = statfsSync(file);
  return bavail * bsize;
}
