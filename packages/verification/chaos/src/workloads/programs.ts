import path from 'node:path';
import { type ProcessorCommand, ProcessorProcess } from './pipeline/processor-process.ts';
import type { WorkloadContext } from './workload.ts';

/** Starts a process of a workload, and records its errors. It is killed if the run is aborted. */
export function startProgram(name: string, command: ProcessorCommand, context: WorkloadContext): ProcessorProcess {
  const { history, load, topic, own, signal } = context;
  const logFile = own && path.join(own.data, `${topic}-${name}.log`);
  const program = new ProcessorProcess(name, { ...command, logFile }, (code, message) => {
    history.write({ kind: 'error', atMs: history.atMs, load, code, message });
    if (code === 'PROCESS_FAILED') history.observe(`processes of workload ${load + 1}`, 'violated', message);
  });
  program.start();
  signal.addEventListener('abort', () => void program.kill(), { once: true });
  return program;
}
