import { spawn } from 'node:child_process';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { DevError } from '@moldau/local-cluster';
import { killOnExit } from './kill-on-exit.ts';

/** A program that ends by itself, such as a client under load or an installer. */
export interface Tool {
  readonly program: string;
  readonly argv: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly directory?: string;
  /** The program is killed when it runs longer than this. */
  readonly deadlineMs: number;
  /** Kills the program when the whole run stops. */
  readonly signal: AbortSignal;
  /** Called with each line of standard output. If it returns true, the program has done enough and is killed. */
  readonly onLine?: (line: string) => boolean;
}

const ERRORS_CHARS_MAX = 16 * 1024;
const REASON_CHARS_MAX = 300;

/**
 * Runs the program, and resolves with its standard output. @throws DevError if it fails or exceeds its deadline; the
 * signal's reason if the run stops
 */
export async function runTool(tool: Tool): Promise<string> {
  const name = path.basename(tool.program);
  // Has its own process group, because Ctrl-C goes to this process, which then stops everything in order.
  const child = spawn(tool.program, tool.argv, {
    cwd: tool.directory,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, ...tool.env },
  });
  killOnExit(child);
  let enough = false;
  let late = false;
  let errors = '';
  const lines: string[] = [];
  const kill = (): void => {
    child.kill('SIGKILL');
  };
  const timer = setTimeout(() => {
    late = true;
    kill();
  }, tool.deadlineMs);
  tool.signal.addEventListener('abort', kill);
  if (tool.signal.aborted) kill();
  child.stderr.on('data', (chunk: Buffer) => {
    errors = (errors + chunk.toString()).slice(-ERRORS_CHARS_MAX);
  });
  createInterface({ input: child.stdout }).on('line', (line) => {
    lines.push(line);
    if (enough || !tool.onLine?.(line)) return;
    enough = true;
    kill();
  });
  try {
    const code = await new Promise<number | null>((resolve, reject) => {
      child.once('error', (error) => reject(new DevError(`cannot run ${name}: ${error.message}`)));
      child.once('close', resolve);
    });
    tool.signal.throwIfAborted();
    if (late) throw new DevError(`${name} did not end within ${tool.deadlineMs / 1000} s`);
    if (code !== 0 && !enough) {
      throw new DevError(`${name} failed: ${reasonIn(errors) ?? reasonIn(lines.join('\n')) ?? `exit code ${code}`}`);
    }
    return lines.join('\n');
  } finally {
    clearTimeout(timer);
    tool.signal.removeEventListener('abort', kill);
  }
}

/**
 * Returns the first line that mentions an error, otherwise the last one. Installers report the cause first, and stack
 * traces follow it.
 */
function reasonIn(text: string): string | undefined {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const reason = lines.find((line) => /error|exception/i.test(line)) ?? lines.at(-1);
  return reason?.trim().slice(0, REASON_CHARS_MAX);
}
