import { readFileSync } from 'node:fs';
import { DevError } from '@moldau/local-cluster';

/** Memory and processor time of processes, as the kernel reports them. */
export interface Usage {
  /** Processor time of all processes together since their start, in user and kernel mode. */
  readonly processorSeconds: number;
  /** Resident memory of each process. */
  readonly residentBytes: readonly number[];
}

/** Unit of processor time in /proc. Linux uses the same on every machine. */
const TICKS_PER_SECOND = 100;

/** @throws the system's error if one of the processes has ended */
export function usageOf(pids: readonly number[]): Usage {
  const seconds = pids.map((pid) => processorSeconds(readFileSync(`/proc/${pid}/stat`, 'utf8')));
  return {
    processorSeconds: seconds.reduce((sum, one) => sum + one, 0),
    residentBytes: pids.map((pid) => residentBytes(readFileSync(`/proc/${pid}/status`, 'utf8'))),
  };
}

/**
 * Returns utime plus stime from /proc/PID/stat. The program's name comes before them in parentheses and may contain
 * spaces.
 */
export function processorSeconds(stat: string): number {
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const ticks = Number(fields[11]) + Number(fields[12]);
  if (Number.isNaN(ticks)) throw new DevError(`/proc contains no processor time: ${JSON.stringify(stat)}`);
  return ticks / TICKS_PER_SECOND;
}

/** Returns the resident memory from /proc/PID/status, which has it in KiB. */
export function residentBytes(status: string): number {
  const [, kib] = /^VmRSS:\s+(\d+) kB$/m.exec(status) ?? [];
  if (kib === undefined) throw new DevError('/proc contains no resident memory');
  return Number(kib) * 1024;
}
