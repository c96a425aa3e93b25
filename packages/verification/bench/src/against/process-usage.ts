import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { processorSeconds, residentBytes } from '@moldau/harness';
import { DevError, type LocalCluster } from '@moldau/local-cluster';

/** Memory and processor time of processes, as the kernel reports them. */
export interface Usage {
  /** Processor time of all processes together since their start, in user and kernel mode. */
  readonly processorSeconds: number;
  /** Resident memory of each process. */
  readonly residentBytes: readonly number[];
}

/** Option without which Java ends idle compiler threads, whose processor time could then not be read. */
export const KEEP_COMPILER_THREADS = '-XX:-UseDynamicNumberOfCompilerThreads';

/** @throws DevError if one of the processes has ended */
export function usageOf(pids: readonly number[]): Usage {
  return {
    processorSeconds: secondsOf(pids),
    residentBytes: pids.map((pid) => residentBytes(readProc(`${pid}/status`))),
  };
}

/** Returns the processor time of processes, or of threads (`PID/task/TID`). @throws DevError if one has ended */
export function secondsOf(tasks: readonly (number | string)[]): number {
  return tasks.reduce<number>((sum, task) => sum + processorSeconds(readProc(`${task}/stat`)), 0);
}

/** Returns the threads of Java's two compilers as `PID/task/TID`; none for another program. */
export function compilerThreadsOf(pid: number): string[] {
  return threadsOf(pid, /^C[12] Compiler/);
}

/** Returns the thread of Node's event loop as `PID/task/TID`; none for another program. */
export function eventLoopOf(pid: number): string[] {
  return unlessEnded(() => readlinkSync(`/proc/${pid}/exe`)) === process.execPath ? [`${pid}/task/${pid}`] : [];
}

/** Returns the threads whose name matches, as `PID/task/TID`. */
export function threadsOf(pid: number, name: RegExp): string[] {
  const threads = unlessEnded(() => readdirSync(`/proc/${pid}/task`)) ?? [];
  return threads
    .map((thread) => `${pid}/task/${thread}`)
    .filter((task) => name.test(unlessEnded(() => readFileSync(`/proc/${task}/comm`, 'utf8')) ?? ''));
}

/** Returns how often threads have slept and were woken: their voluntary context switches. @throws DevError */
export function wakeUpsOf(threads: readonly string[]): number {
  const ofThread = (thread: string): number =>
    Number(/^voluntary_ctxt_switches:\s+(\d+)$/m.exec(readProc(`${thread}/status`))?.[1]);
  return threads.reduce((sum, thread) => sum + ofThread(thread), 0);
}

/** Returns the processes of a local cluster, or of its brokers. @throws DevError if one has ended */
export function pidsOf(cluster: LocalCluster, role?: 'broker'): number[] {
  const nodes = cluster.nodes.filter(({ plan }) => role === undefined || plan.role === role);
  return nodes.map(({ pid, plan, lastWords }) => {
    if (pid === undefined) throw new DevError(`${plan.name} is not running: ${lastWords.trim()}`);
    return pid;
  });
}

function readProc(file: string): string {
  const text = unlessEnded(() => readFileSync(`/proc/${file}`, 'utf8'));
  if (text === undefined) throw new DevError(`process ${Number.parseInt(file, 10)} ended while it was measured`);
  return text;
}

function unlessEnded<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ESRCH'))
      return undefined;
    throw error;
  }
}
