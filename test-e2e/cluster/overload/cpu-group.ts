import { existsSync, mkdtempSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const HIERARCHY = '/sys/fs/cgroup/cpu';
/** The period of Kubernetes and Docker. It grows only where the quota would be below the kernel's minimum. */
const PERIOD_US = 100_000;
const PERIOD_US_MAX = 1_000_000;
const QUOTA_US_MIN = 1_000;
/** Eight times the default, so that the limit decides how much the group gets, and not other work on the machine. */
const SHARES = 8192;
/** The unit of /proc/PID/stat. */
const TICK_MS = 10;

/** Why this machine cannot limit processes; undefined if it can. */
export const CPU_GROUPS_MISSING: string | undefined =
  process.getuid?.() === 0 && existsSync(path.join(HIERARCHY, 'cpu.cfs_quota_us'))
    ? undefined
    : 'CPU limits need root and the cpu controller of cgroups version 1';

/** A new cgroup below that of this process. Its processes must end before it is removed. */
export class CpuGroup {
  readonly #directory: string;

  constructor(pids: readonly number[]) {
    const own = /^\d+:(?:\w+,)*cpu(?:,\w+)*:(.*)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1] ?? '';
    this.#directory = mkdtempSync(path.join(HIERARCHY, own, 'moldau-overload-'));
    this.#set('cpu.shares', SHARES);
    for (const pid of pids) this.add(pid);
  }

  add(pid: number): void {
    this.#set('cgroup.procs', pid);
  }

  limit(cores: number): void {
    const periodUs = Math.min(PERIOD_US_MAX, Math.max(PERIOD_US, QUOTA_US_MIN / cores));
    this.#set('cpu.cfs_period_us', periodUs);
    this.#set('cpu.cfs_quota_us', Math.max(QUOTA_US_MIN, cores * periodUs));
  }

  lift(): void {
    this.#set('cpu.cfs_quota_us', -1);
  }

  remove(): void {
    rmdirSync(this.#directory);
  }

  #set(file: string, value: number): void {
    writeFileSync(path.join(this.#directory, file), String(Math.round(value)));
  }
}

/** Returns the processor time that a process has used. */
export function usedMs(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
}
