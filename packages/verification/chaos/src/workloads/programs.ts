import path from 'node:path';
import { stopForBug } from '@moldau/host/stop-for-bug';
import type { ExitVerdict } from '../exits.ts';
import { type ProcessorCommand, ProcessorProcess } from './pipeline/processor-process.ts';
import type { WorkloadContext } from './workload.ts';

/** Starts a process of a workload, and records its errors and exits. It is killed if the run is aborted. */
export function startProgram(name: string, command: ProcessorCommand, context: WorkloadContext): ProcessorProcess {
  const { history, load, topic, own, signal } = context;
  const logFile = own && path.join(own.data, `${topic}-${name}.log`);
  const program = new ProcessorProcess(
    name,
    { ...command, logFile },
    {
      onError: (code, message) => history.write({ kind: 'error', atMs: history.atMs, load, code, message }),
      onExit: (verdict) => recordExit(verdict, context),
    },
  );
  program.start();
  signal.addEventListener('abort', () => void program.kill().catch(stopForBug), { once: true });
  return program;
}

/** Records the end of a process of this workload. */
export function recordExit({ result, detail }: ExitVerdict, { history, load }: WorkloadContext): void {
  history.exited({ result, detail: `workload ${load + 1}: ${detail}` });
}
