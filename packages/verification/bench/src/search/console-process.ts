import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { present } from '@moldau/base';
import { killOnExit, runTool } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';

const COMMAND = fileURLToPath(new URL('../../../../tools/cli/src/main.ts', import.meta.url));
const LAUNCHER = fileURLToPath(new URL('../../../../../scripts/moldau.mjs', import.meta.url));
const BUILD_MS_MAX = 300_000;

/** `moldau console` in a process of its own, so that its memory can be measured. */
export interface ConsoleProcess extends AsyncDisposable {
  readonly url: string;
  readonly pid: number;
}

/** @throws DevError */
export async function startConsoleProcess(bootstrap: readonly string[]): Promise<ConsoleProcess> {
  // The launcher builds the console's pages if they are missing, or older than their sources.
  const { signal } = new AbortController();
  await runTool({ program: process.execPath, argv: [LAUNCHER, 'console', '--help'], deadlineMs: BUILD_MS_MAX, signal });
  const argv = [COMMAND, '-b', bootstrap.join(','), 'console', '--listen', '127.0.0.1:0'];
  const child = spawn(process.execPath, argv, { stdio: ['ignore', 'pipe', 'pipe'] });
  killOnExit(child);
  const ended = once(child, 'exit');
  let said = '';
  const url = await new Promise<string>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (text) => {
        said += text;
        const [, found] = /(http:\/\/127\.0\.0\.1:\d+)\D/.exec(said) ?? [];
        if (found !== undefined) resolve(found);
      });
    }
    ended.then(() => reject(new DevError(`the console has ended: ${said}`)), reject);
  });
  const stop = async (): Promise<void> => {
    child.kill('SIGTERM');
    await ended;
  };
  return { url, pid: present(child.pid, 'the id of a running process'), [Symbol.asyncDispose]: stop };
}
