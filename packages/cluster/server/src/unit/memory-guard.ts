/**
 * With cgroups of version 2, Kubernetes sets `memory.oom.group`: at the limit the kernel kills all processes of a
 * container, and not only the largest. So the supervisor kills the largest shard just before. Growth that crosses the
 * margin between two checks still ends the whole unit.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { type Ports, sleep } from '@moldau/base';
import type { ShardProcess } from './shard-process.ts';

/** The rest of the limit has to hold the program's code, the kernel's memory and all page cache. */
const USED_SHARE_MAX = 0.95;
const CHECK_INTERVAL_MS = 100;

interface GuardedShard {
  readonly label: string;
  readonly process: (Pick<ShardProcess, 'pid' | 'kill'> & { readonly ended: Promise<unknown> }) | undefined;
}

/** Runs until `stopped`, if the kernel would kill all shards together. `root` has the folders `proc` and `sys`. */
export async function guardMemory(
  { logger, timers }: Pick<Ports, 'logger' | 'timers'>,
  shards: readonly GuardedShard[],
  { root, stopped }: { readonly root: string; readonly stopped: AbortSignal },
): Promise<void> {
  const group = /^0::(.*)$/m.exec(kernelText(root, 'proc/self/cgroup'))?.[1];
  if (group === undefined) return;
  const memory = (name: string): string => kernelText(root, 'sys/fs/cgroup', group, `memory.${name}`);
  if (memory('oom.group') !== '1') return;
  logger.info('the kernel would kill all shards at the memory limit, so the largest one is killed just before');
  for (; !stopped.aborted; await sleep(timers, CHECK_INTERVAL_MS, stopped)) {
    // A pod can be resized while it runs.
    const limitBytes = bytesOf(memory('max'));
    const swapBytes = numberAfter('SwapFree:', kernelText(root, 'proc/meminfo')) * 1024;
    const ownSwapBytes = Math.min(swapBytes, bytesOf(memory('swap.max')) - Number(memory('swap.current')));
    // Not memory.current: the page cache fills that up to the limit, and the kernel frees it.
    const usedBytes = numberAfter('anon', memory('stat'));
    if (usedBytes < limitBytes * USED_SHARE_MAX + Math.max(ownSwapBytes, 0)) continue;
    const sizes = shards.flatMap(({ label, process }) => {
      if (process?.pid === undefined) return [];
      return { label, process, bytes: numberAfter('RssAnon:', kernelText(root, `proc/${process.pid}/status`)) * 1024 };
    });
    const [largest] = sizes.sort((one, other) => other.bytes - one.bytes);
    if (largest === undefined) continue;
    largest.process.kill();
    const fields = { killed: largest.label, shardBytes: largest.bytes, usedBytes, limitBytes };
    logger.error(
      'the unit is out of memory, and kills its largest shard: raise the limit, or run fewer shards',
      fields,
    );
    // Its memory counts until then, and would cost a second shard.
    await largest.process.ended;
  }
}

function bytesOf(limit: string): number {
  return /^\d+$/.test(limit) ? Number(limit) : Number.POSITIVE_INFINITY;
}

function numberAfter(name: string, text: string): number {
  return Number(new RegExp(`^${name}\\s+(\\d+)`, 'm').exec(text)?.[1] ?? 0);
}

/** Returns an empty text if this system does not show the file, or if its process has ended. */
function kernelText(...parts: readonly string[]): string {
  try {
    return readFileSync(path.join(...parts), 'utf8').trim();
  } catch (error) {
    if (['ENOENT', 'ESRCH', 'EACCES', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) return '';
    throw error;
  }
}
