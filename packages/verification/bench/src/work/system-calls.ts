import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { DevError } from '@moldau/local-cluster';

/** The calls that are also counted by name. */
const NAMED = [
  'futex',
  'epoll_pwait',
  'read',
  'write',
  'writev',
  'pread64',
  'pwrite64',
  'pwritev',
  'fdatasync',
  'openat',
  'madvise',
  'mmap',
];
const EVENTS = new Map([
  ['raw_syscalls:sys_enter', 'system calls'],
  ...NAMED.map((name) => [`syscalls:sys_enter_${name}`, `  ${name}`] as const),
  ['page-faults', 'page faults'],
]);
const HINT = 'install perf (Debian: apt-get install linux-perf), and run as root';

/**
 * Starts to count the system calls and page faults of all threads of these processes, with `perf stat`.
 *
 * @returns a function that stops and returns the counts
 * @throws DevError if perf is missing or may not read the kernel's tracepoints
 */
export async function countSystemCalls(pids: readonly number[]): Promise<() => Promise<Map<string, number>>> {
  // perf counts while `cat` runs. Its echo shows that counting has begun, and it ends with its input.
  const perf = spawn('perf', ['stat', '-x,', '-e', [...EVENTS.keys()].join(), '-p', pids.join(), '--', 'cat']);
  await once(perf, 'spawn').catch((error: Error) => {
    throw new DevError(`cannot count system calls: ${error.message}`, { hint: HINT });
  });
  const output = text(perf.stderr);
  perf.stdin.write('\n');
  const early = await Promise.race([once(perf.stdout, 'data'), output, once(perf.stdin, 'error').then(() => output)]);
  if (typeof early === 'string') throw new DevError(`cannot count system calls: ${early.trim()}`, { hint: HINT });
  return async () => {
    perf.stdin.end();
    return perfCounts(await output);
  };
}

function perfCounts(output: string): Map<string, number> {
  const lines = output.split('\n').map((line) => line.split(','));
  return new Map(
    [...EVENTS].map(([event, name]) => {
      const count = Number(lines.find((fields) => fields[2] === event)?.[0]);
      if (Number.isNaN(count)) throw new DevError(`perf did not count ${event}: ${output.trim()}`, { hint: HINT });
      return [name, count];
    }),
  );
}
