import type { ChildProcess } from 'node:child_process';

/** One listener serves all children, because Node warns of more than ten. */
const children = new Set<ChildProcess>();

/**
 * Kills the child when this process exits for any reason, a bug included. Only kill -9 of this process leaves it
 * running.
 */
export function killOnExit(child: ChildProcess): void {
  if (children.size === 0) process.once('exit', killChildren);
  children.add(child);
  child.once('exit', () => {
    children.delete(child);
    if (children.size === 0) process.off('exit', killChildren);
  });
}

function killChildren(): void {
  for (const child of children) child.kill('SIGKILL');
}
