import { closeSync, existsSync, openSync, rmSync, statfsSync, writeSync } from 'node:fs';
import path from 'node:path';
import { EXIT_CODE_STOPPED } from '@moldau/host';
import type { NodeExit, NodeProcess } from '@moldau/local-cluster';
import type { ExitVerdict } from '../exits.ts';
import { logDirectory } from '../nodes/log-directories.ts';
import type { FaultSpec } from '../scenarios/scenario.ts';
import type { FaultContext } from './fault-context.ts';

type FullSpec = Extract<FaultSpec, { kind: 'disk-full' }>;

const MIB = 1024 * 1024;
const CHUNK = Buffer.alloc(MIB);
/** A bug has the same exit code, but another last line in the log. */
const STOPS_WITHOUT_SPACE = /ENOSPC.*"event":"process stops"/;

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
  // A broker stops when its only disk fails, and has to be started again.
  if (cluster.node(node).pid === undefined) cluster.start(node);
  await cluster.untilReady([node]);
}

/** Accepts the end of a broker whose only disk is being filled. Returns undefined for any other end. */
export function endOfFullDisk(node: NodeProcess, { code }: NodeExit): ExitVerdict | undefined {
  return code === EXIT_CODE_STOPPED && existsSync(ballastOf(node)) && STOPS_WITHOUT_SPACE.test(node.lastWords)
    ? { result: 'kept', detail: `${node.plan.name} ended because its only disk is full` }
    : undefined;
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
