import { type ChildProcessWithoutNullStreams, fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { outputOf } from '../../deploy/containers/sandbox.ts';
import { StepError } from '../../support/installed.ts';
import type { Cgroup } from './cgroups.ts';
import type { Kept } from './keeper.ts';
import { installPrograms } from './programs.ts';

/**
 * The sandbox of a cluster. It has the control plane, the machines, and the bridge between them. A program that runs
 * here reaches the API, the pods and the services by their names, and nothing outside.
 */
export class Hub {
  readonly directory: string;
  /** Ends all processes, and removes the folder and the cgroups. */
  readonly close: () => Promise<void>;

  /** Joins an open hub. */
  constructor(directory: string, close = (): Promise<void> => Promise.resolve()) {
    this.directory = directory;
    this.close = close;
  }

  /** Opens an empty hub, which ends with this process at the latest. @throws StepError */
  static async open(): Promise<Hub> {
    const env = await installPrograms();
    // Detached, so that the keeper survives a signal to the whole process group.
    const keeper = fork(path.join(import.meta.dirname, 'keeper.ts'), {
      env,
      execArgv: [],
      detached: true,
      silent: true,
    });
    const ended = Promise.all([once(keeper, 'exit'), keeper.stderr && text(keeper.stderr)]).then(([[code], words]) => {
      if (code !== 0) throw new StepError(`the keeper of the cluster ended with ${code}: ${words}`);
    });
    const { directory, entry, cgroups } = await new Promise<Kept>((resolve, reject) => {
      keeper.once('message', resolve);
      ended.catch(reject);
    });
    const hub = new Hub(directory, () => {
      keeper.kill();
      return ended;
    });
    mkdirSync(hub.path('logs'));
    hub.write('cgroups.json', cgroups);
    // No variable of the user gets in: it could name another cluster, or a proxy.
    const variables = Object.entries({ ...env, HOME: directory, KUBECONFIG: hub.path('pki/admin.conf') });
    const words = [...entry, 'env', '-i', ...variables.map((pair) => pair.join('='))];
    const command = words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ');
    writeFileSync(hub.path('enter'), `#!/bin/sh\nexec ${command} env --chdir="$PWD" "$@"\n`, { mode: 0o755 });
    // For unpacked images. A busy disk takes minutes to write and to delete their small files.
    await hub.run(['mount', '--mkdir', '--types=tmpfs', 'tmpfs', hub.path('memory')]);
    return hub;
  }

  get cgroups(): readonly Cgroup[] {
    return JSON.parse(readFileSync(this.path('cgroups.json'), 'utf8'));
  }

  /** Returns the path of a file of the cluster, which is the same inside and outside. */
  path(...parts: readonly string[]): string {
    return path.join(this.directory, ...parts);
  }

  /** Writes a text, or an object as JSON. Returns the path. */
  write(name: string, content: string | object): string {
    const file = this.path(name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o600 });
    return file;
  }

  /** Starts a program. Words such as `NAME=value` before it set variables. */
  spawn(argv: readonly string[]): ChildProcessWithoutNullStreams {
    return spawn(this.path('enter'), argv);
  }

  /** Runs a program to its end, and resolves with its output. @throws StepError if it fails */
  run(argv: readonly string[], input?: string): Promise<string> {
    return outputOf(this.spawn(argv), input);
  }

  /** Runs a program to its end, and resolves with whether it succeeded. */
  async succeeds(argv: readonly string[]): Promise<boolean> {
    const [code] = await once(spawn(this.path('enter'), argv, { stdio: 'ignore' }), 'exit');
    return code === 0;
  }

  /** Starts a server that writes to logs/NAME.log. */
  async serve(name: string, argv: readonly string[]): Promise<void> {
    const script = 'setsid "$@" >>"$0" 2>&1 & printf %s $!';
    this.write(`pids/${name}`, await this.run(['sh', '-c', script, this.path('logs', `${name}.log`), ...argv]));
  }

  /** Sends a signal to a server. */
  async signal(name: string, signal: NodeJS.Signals): Promise<void> {
    await this.run(['kill', `-${signal}`, readFileSync(this.path('pids', name), 'utf8')]);
  }
}

/** Returns `--name=value` for each entry. */
export function flags(values: Readonly<Record<string, string | number | boolean>>): string[] {
  return Object.entries(values).map(([name, value]) => `--${name}=${value}`);
}
