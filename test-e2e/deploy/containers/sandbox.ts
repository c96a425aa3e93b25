import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { text } from 'node:stream/consumers';
import { StepError } from '../../support/installed.ts';

const IS_ROOT = process.getuid?.() === 0;
/** Process 1 of the sandbox. It reaps orphans while it waits for the end of its input. */
const INIT = 'set -e; ip link set lo up; mount -t tmpfs tmpfs /run; echo ready; cat; exit';

/**
 * "The host" of the suite: namespaces for network, mounts and processes. Bridges, routes, firewall rules and ports stay
 * inside, and no packet leaves. All processes inside end with the process of the tests, however that ends.
 */
export class Sandbox {
  /** For files; the same path inside and outside. */
  readonly directory: string = mkdtempSync(path.join(tmpdir(), 'moldau-containers-'));
  readonly #holder: ChildProcessWithoutNullStreams;

  private constructor(holder: ChildProcessWithoutNullStreams) {
    this.#holder = holder;
  }

  /** @throws StepError if this system or user cannot have such namespaces */
  static async open(): Promise<Sandbox> {
    const namespaces = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
    const holder = spawn('unshare', [...(IS_ROOT ? [] : ['--map-root-user']), ...namespaces, 'sh', '-c', INIT], {
      env: { ...process.env, PATH: withSystemPrograms() },
    });
    const complaint = text(holder.stderr);
    await new Promise<void>((resolve, reject) => {
      holder.stdout.once('data', () => resolve());
      holder.once('error', (error) => reject(new StepError(`unshare: ${error.message}`)));
      holder.once('exit', () => void complaint.then((words) => reject(new StepError(words.trim())), reject));
    });
    return new Sandbox(holder);
  }

  /** The start of a command that runs inside. */
  get entry(): readonly [string, ...string[]] {
    const { pid } = this.#holder;
    const user = IS_ROOT ? [] : ['--user', '--preserve-credentials'];
    const namespaces = [`--target=${pid}`, ...user, '--net', '--mount', `--pid=/proc/${pid}/ns/pid_for_children`];
    return ['nsenter', ...namespaces, '--'];
  }

  /** Starts a program inside. Its working directory is the root. */
  spawn(argv: readonly string[]): ChildProcessWithoutNullStreams {
    const [program, ...options] = this.entry;
    return spawn(program, [...options, ...argv], { env: { ...process.env, PATH: withSystemPrograms() } });
  }

  /** Runs a program inside to its end, and resolves with its output. @throws StepError if it fails */
  run(argv: readonly string[], input = ''): Promise<string> {
    return outputOf(this.spawn(argv), input);
  }

  async close(): Promise<void> {
    this.#holder.stdin.end();
    await once(this.#holder, 'close');
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** Gives a program its input, and resolves with its output. @throws StepError if it fails */
export async function outputOf(child: ChildProcessWithoutNullStreams, input = ''): Promise<string> {
  // An empty write would fail with EPIPE if the program has already ended.
  if (input === '') child.stdin.destroy();
  else child.stdin.end(input);
  const [out, err, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  if (code !== 0) throw new StepError(`${child.spawnargs.join(' ')} ended with ${code}:\n${out}${err}`);
  return out;
}

/** `ip`, `iptables` and `dockerd` are not on the PATH of every user. */
function withSystemPrograms(): string {
  return `${process.env['PATH']}:/usr/sbin:/sbin`;
}
