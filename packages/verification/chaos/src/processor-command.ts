import path from 'node:path';
import process from 'node:process';
import type { PipelineSpec } from './scenarios/scenario.ts';
import { javaArguments, KAFKA_PROCESSOR } from './workloads/kafka/java-command.ts';
import type { ProcessorCommand } from './workloads/pipeline/processor-process.ts';
import type { WorkloadContext } from './workloads/workload.ts';

/** A run may stop a program that it has just started again, and that has no handler for the signal yet. */
const WHILE_STARTING = 'SIGTERM';
/** Java ends with this code after SIGTERM, when its shutdown hooks have run. */
const EXIT_CODE_JAVA_STOPPED = 143;

export interface ProcessorTopics {
  readonly input: string;
  readonly output: string;
}

/**
 * Returns the command of a processor; its last argument, the transactional id or the state directory, must be added.
 *
 * @throws DevError if Kafka's clients cannot be installed, or the cluster has no Kafka listeners
 */
export async function processorCommand(
  { kind, client, properties }: PipelineSpec,
  { input, output }: ProcessorTopics,
  context: WorkloadContext,
): Promise<ProcessorCommand> {
  if (kind === 'stream') return nodeProgram('stream-instance', [input, output], context);
  if (client === 'moldau') return nodeProgram('processor', [input, output], context);
  return {
    program: 'java',
    argv: await javaArguments(KAFKA_PROCESSOR, [input, output], { ...context, properties }),
    cleanExits: [EXIT_CODE_JAVA_STOPPED, WHILE_STARTING],
  };
}

/** Returns the command of the program in this folder. Its first argument is the list of brokers. */
export function nodeProgram(
  folder: 'processor' | 'stream-instance' | 'queue-worker',
  argv: readonly string[],
  { bootstrap, security }: WorkloadContext,
): ProcessorCommand {
  // TypeScript in a checkout, JavaScript in a built package.
  const file = path.join(import.meta.dirname, folder, `main${path.extname(import.meta.filename)}`);
  return {
    program: process.execPath,
    argv: [file, bootstrap.join(','), ...argv],
    security,
    cleanExits: [0, WHILE_STARTING],
  };
}
