import { execFileSync } from 'node:child_process';
import { DevError } from '@moldau/local-cluster';

/** Gives each group of processes half of this process's cores, until the result is disposed. @throws DevError */
export function separateCores(first: readonly number[], second: readonly number[]): Disposable {
  const cores = allowedCores();
  if (cores.length < 2) throw new DevError('this measurement needs two cores');
  pin(first, cores.slice(0, cores.length / 2));
  pin(second, cores.slice(cores.length / 2));
  return { [Symbol.dispose]: () => pin([...first, ...second], cores) };
}

/** Returns the numbers of the cores on which this process may run. */
export function allowedCores(): number[] {
  const all = BigInt(`0x${taskset('-p', String(process.pid)).split(' ').at(-1)}`);
  return Array.from(all.toString(2), (_, core) => core).filter((core) => (all >> BigInt(core)) & 1n);
}

/** Lets all threads of these processes run only on these cores. */
export function pin(pids: readonly number[], cores: readonly number[]): void {
  for (const pid of pids) taskset('--all-tasks', '--cpu-list', '-p', cores.join(), String(pid));
}

function taskset(...args: string[]): string {
  return execFileSync('taskset', args, { encoding: 'utf8' }).trim();
}
