import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type NodeInfo, readNodeInfo } from '@moldau/server';
import { CommandProcess } from './command.ts';
import { commandIn } from './old-version.ts';
import { until } from './until.ts';

/** Runs single nodes in one temporary directory. `close` ends all processes and deletes the directory. */
export class LoneNodes {
  readonly root: string = mkdtempSync(path.join(tmpdir(), 'moldau-e2e-'));
  readonly #commands: CommandProcess[] = [];

  /**
   * Runs `moldau server --config FILE` with a file that has these properties.
   *
   * @param checkout the folder of another version of this project
   */
  start(
    name: string,
    properties: Readonly<Record<string, string>>,
    argv: readonly string[] = [],
    checkout = '',
  ): CommandProcess {
    const directory = path.join(this.root, name);
    mkdirSync(directory, { recursive: true });
    const file = path.join(directory, 'node.properties');
    const lines = Object.entries({ 'metadata.log.dir': directory, ...properties });
    writeFileSync(file, lines.map(([setting, value]) => `${setting}=${value}\n`).join(''));
    return this.run(['server', '--config', file, ...argv], checkout);
  }

  /** Runs any command in its own process, which `close` ends. */
  run(argv: readonly string[], checkout = ''): CommandProcess {
    const command = new CommandProcess(argv, checkout === '' ? {} : { file: commandIn(checkout) });
    this.#commands.push(command);
    return command;
  }

  /** Waits until the node reports that it is ready, and returns its addresses. */
  async untilReady(name: string, command: CommandProcess): Promise<NodeInfo> {
    let info: NodeInfo | undefined;
    await until(`${name} is ready`, async () => {
      if (command.child.exitCode !== null) throw new Error(`${name} ended: ${command.out}${command.err}`);
      info = await readNodeInfo(path.join(this.root, name));
      if (info?.pid !== command.child.pid) return false;
      return (await fetch(`http://${info?.admin}/readyz`)).ok;
    });
    if (info === undefined) throw new Error(`${name} has no node.json`);
    return info;
  }

  async close(): Promise<void> {
    for (const command of this.#commands.splice(0)) await command.kill();
    rmSync(this.root, { recursive: true, maxRetries: 20, retryDelay: 100 });
  }
}

/** Properties of a node that is broker and controller and forms a cluster by itself. */
export function combined(controllerPort: number, directory: string): Readonly<Record<string, string>> {
  return {
    'process.roles': 'broker,controller',
    'node.id': '1',
    'controller.quorum.voters': `1@127.0.0.1:${controllerPort}`,
    listeners: `GRPC://127.0.0.1:0,CONTROLLER://127.0.0.1:${controllerPort}`,
    'log.dirs': path.join(directory, 'log'),
    'default.replication.factor': '1',
  };
}
