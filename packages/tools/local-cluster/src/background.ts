/**
 * `dev up -d`. The command starts itself again without a terminal, and shows what that supervisor reports until the
 * cluster is ready. If the command ends before, the supervisor stops the cluster.
 */
import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import type { NodeStatus } from './control.ts';
import { checkDataDirectory, dataOption, ignoreInGit, isOwnDirectory } from './data-directory.ts';
import { DevError, DevUsageError } from './dev-error.ts';
import type { DevOutput } from './dev-up.ts';
import { supervisorLog } from './log-files.ts';
import { NodeLog } from './node-log.ts';
import { lockStart } from './start-lock.ts';

/** Is in the environment of the supervisor, whose arguments are those of the command. */
const MARK = 'MOLDAU_DEV_BACKGROUND';

type Outputs = Readonly<Record<'stdout' | 'stderr', DevOutput>>;

type Report =
  | { readonly kind: keyof Outputs; readonly text: string }
  | { readonly kind: 'ready'; readonly nodes: readonly NodeStatus[] }
  | { readonly kind: 'failed'; readonly message: string; readonly hint: string; readonly isUsage: boolean };

/** Where a supervisor writes, and whom it tells of its start. */
export interface Starter extends Outputs {
  /** Stops the cluster. */
  readonly signal?: AbortSignal;
  /** Called when the nodes and all servers are ready. */
  readonly onServing?: (nodes: readonly NodeStatus[]) => void;
}

/** Runs this process's command again in the background. Resolves when its cluster is ready. @throws DevError */
export async function startInBackground(data: string, outputs: Outputs): Promise<readonly NodeStatus[]> {
  checkDataDirectory(data);
  if (isOwnDirectory(data)) ignoreInGit(data);
  using _lock = lockStart(data);
  // For what Node itself prints, as at a crash.
  const log = openSync(supervisorLog(data), 'a');
  const child = spawn(process.execPath, [...process.execArgv, ...process.argv.slice(1)], {
    detached: true,
    windowsHide: true,
    stdio: ['ignore', 'ignore', log, 'ipc'],
    env: { ...process.env, [MARK]: 'true' },
  });
  closeSync(log);
  return await new Promise((resolve, reject) => {
    child.on('message', (report: Report) => {
      if (report.kind === 'ready') {
        child.disconnect();
        child.unref();
        resolve(report.nodes);
      } else if (report.kind === 'failed') {
        reject(new (report.isUsage ? DevUsageError : DevError)(report.message, { hint: report.hint }));
      } else outputs[report.kind].write(report.text);
    });
    child.once('error', reject).once('close', (code, signal) => {
      const hint = `read its log with npx moldau dev logs${dataOption(data)}`;
      reject(new DevError(`the cluster ended before it was ready (${signal ?? `exit code ${code}`})`, { hint }));
    });
  });
}

/** Whether {@link startInBackground} has started this process. */
export function isInBackground(): boolean {
  return process.env[MARK] !== undefined;
}

/** Runs the supervisor in such a process. Its output goes to its log, and to the command while that waits. */
export async function superviseInBackground(data: string, run: (starter: Starter) => Promise<void>): Promise<void> {
  // A report fails only if the command has ended. The log has the same text.
  const report = (message: Report, onSent: () => void = () => undefined): void => {
    if (process.connected) process.send?.(message, onSent);
    else onSent();
  };
  const log = new NodeLog(supervisorLog(data), (loss) => report({ kind: 'stderr', text: `${loss}\n` }));
  const output = (kind: keyof Outputs): DevOutput => ({
    write: (text) => {
      log.write(Buffer.from(text));
      report({ kind, text });
    },
  });
  const abandoned = new AbortController();
  const abandon = (): void => abandoned.abort();
  if (process.connected) process.once('disconnect', abandon);
  else abandon();
  const onServing = (nodes: readonly NodeStatus[]): void => {
    process.off('disconnect', abandon);
    report({ kind: 'ready', nodes });
  };
  try {
    await run({ stdout: output('stdout'), stderr: output('stderr'), signal: abandoned.signal, onServing });
  } catch (error) {
    if (error instanceof DevError)
      await new Promise<void>((sent) =>
        report({ kind: 'failed', message: error.message, hint: error.hint, isUsage: error.isUsage }, sent),
      );
    throw error;
  } finally {
    log.close();
  }
}
