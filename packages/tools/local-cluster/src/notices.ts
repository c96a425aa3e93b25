import type { NodePlan } from './cluster-plan.ts';
import type { NodeExit } from './node-process.ts';

/** Messages for the user. They go to the live view while there is one, otherwise to stderr. */
export class Notices {
  readonly #stderr: { write(text: string): unknown };
  #view: ((line: string) => void) | undefined;

  constructor(stderr: { write(text: string): unknown }) {
    this.#stderr = stderr;
  }

  tell(line: string): void {
    if (this.#view) this.#view(line);
    else this.#stderr.write(`${line}\n`);
  }

  /** Sends further messages to the view; with `undefined`, to stderr again. */
  showIn(view: ((line: string) => void) | undefined): void {
    this.#view = view;
  }
}

/** The end of a node that was not stopped on request. */
export interface NodeEnd {
  readonly plan: Pick<NodePlan, 'name' | 'directory'>;
  /** Whether the node ended by itself. */
  readonly died: boolean;
  readonly exit: Pick<NodeExit, 'code' | 'signal'>;
  /** Command that starts the node again; undefined if it restarts automatically. */
  readonly startCommand: string | undefined;
}

export function endedText({ plan, died, exit, startCommand }: NodeEnd): string {
  const how = exit.signal ? `ended by ${exit.signal}` : `exited with code ${exit.code}`;
  const where = died && exit.signal === null ? `; see ${plan.directory}/node.log` : '';
  return `${plan.name}: ${how}${where}${startCommand === undefined ? '' : `. Start it again with ${startCommand}`}`;
}
