import { DevError } from '@moldau/local-cluster';

/** Unit of processor time in /proc. Linux uses the same on every machine. */
const TICKS_PER_SECOND = 100;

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
