/** Runs programs as in a user's shell, with a chosen Node and package manager. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

export interface Options {
  readonly cwd?: string;
  /** Folder of the Node binary that is first on PATH. */
  readonly node?: string;
  /** Folder with the commands of a package manager, which is next on PATH. */
  readonly installer?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** A program in its own process group, with its output. */
export class Running {
  /** Of stdout and stderr. */
  output = '';
  stdout = '';
  readonly ended: Promise<number | null>;
  readonly #child: ChildProcess;
  #onOutput: () => void = () => undefined;

  constructor(program: string, args: readonly string[], { cwd = ROOT, node, installer, env }: Options = {}) {
    // Commands and variables of the checkout must not affect the program. Those for the machine's registry stay.
    const own = Object.entries(process.env).filter(
      ([name]) => !/^(npm_(?!config_registry)|NODE_(?!EXTRA_CA_CERTS)|INIT_CWD|MOLDAU_(?!CONFIG_DIR))/i.test(name),
    );
    const folders = (process.env['PATH'] ?? '').split(path.delimiter).filter((each) => !each.startsWith(ROOT));
    const PATH = [node, installer, ...folders].filter((each) => each !== undefined).join(path.delimiter);
    this.#child = spawn(program, args, {
      cwd,
      env: { ...Object.fromEntries(own), PATH, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.on('data', (chunk: Buffer) => {
        this.output += chunk.toString();
        if (stream === this.#child.stdout) this.stdout += chunk.toString();
        this.#onOutput();
      });
    }
    this.ended = once(this.#child, 'close').then(([code]) => code);
  }

  /** Resolves when the pattern is printed. @throws if the process ends first */
  async says(pattern: RegExp): Promise<RegExpExecArray> {
    const found = new Promise<RegExpExecArray>((resolve) => {
      this.#onOutput = () => {
        const match = pattern.exec(this.output);
        if (match !== null) resolve(match);
      };
      this.#onOutput();
    });
    const ended = this.ended.then((code) => {
      throw new Error(`ended with ${code} before it printed ${pattern}:\n${this.output}`);
    });
    return await Promise.race([found, ended]);
  }

  async stop(): Promise<void> {
    const { pid, exitCode, signalCode } = this.#child;
    if (pid !== undefined && exitCode === null && signalCode === null) process.kill(-pid, 'SIGTERM');
    await this.ended;
  }
}

/** Runs a program to its end and returns its output. @throws if it fails */
export async function run(program: string, args: readonly string[], options: Options = {}): Promise<string> {
  const running = new Running(program, args, options);
  const code = await running.ended;
  if (code !== 0) throw new Error(`${program} ${args.join(' ')} ended with ${code}:\n${running.output}`);
  return running.output;
}
