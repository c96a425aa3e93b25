import type { ChildProcess } from 'node:child_process';

/**
 * Kills the child when this process exits for any reason, a bug included. Only kill -9 of this process leaves it
 * running.
 */
export function killOnExit(child: ChildProcess): void {
  const kill = (): void => {
    child.kill('SIGKILL');
  };
  process.once('exit', kill);
  child.once('exit', () => process.off('exit', kill));
}
