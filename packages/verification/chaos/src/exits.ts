/** Judges how a child process has ended. That is done at once, because its next start leaves no trace of it. */
import { unreachable } from '@moldau/base';
import type { NodeExit, NodeProcess } from '@moldau/local-cluster';

/** An exit code, or the signal that ended a process. */
export type ExitStatus = number | NodeJS.Signals;

export interface Exit extends NodeExit {
  readonly name: string;
  /** What the run had asked of the process. */
  readonly asked: 'nothing' | 'stop' | 'kill';
}

export interface ExitVerdict {
  readonly result: 'kept' | 'violated';
  readonly detail: string;
}

/** `clean` lists how this program ends after a clean stop. */
export function judgeExit(exit: Exit, clean: readonly ExitStatus[] = [0]): ExitVerdict {
  const { name, asked, code, signal, isOverdue } = exit;
  const status = signal ?? `exit code ${code}`;
  const byItself: ExitVerdict = { result: 'violated', detail: `${name} ended by itself with ${status}` };
  switch (asked) {
    case 'nothing':
      return byItself;
    case 'kill':
      return signal === 'SIGKILL' ? { result: 'kept', detail: `${name} was killed` } : byItself;
    case 'stop':
      if (isOverdue) return { result: 'violated', detail: `${name} did not stop in time, and was killed` };
      return clean.some((each) => each === (signal ?? code))
        ? { result: 'kept', detail: `${name} stopped with ${status}` }
        : { result: 'violated', detail: `${name} did not stop cleanly: ${status}` };
    default:
      return unreachable(asked);
  }
}

/** Judges a node that has just ended. */
export function judgeNodeExit({ state, plan }: NodeProcess, exit: NodeExit, name: string = plan.name): ExitVerdict {
  return judgeExit({ ...exit, name, asked: state === 'died' ? 'nothing' : state === 'killed' ? 'kill' : 'stop' });
}
