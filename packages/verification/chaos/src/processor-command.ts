import path from 'node:path';
import process from 'node:process';
import type { PipelineSpec } from './scenarios/scenario.ts';
import { javaArguments, KAFKA_PROCESSOR } from './workloads/kafka/java-command.ts';
import type { ProcessorCommand } from './workloads/pipeline/processor-process.ts';
import type { WorkloadContext } from './workloads/workload.ts';

/** TypeScript in a checkout, JavaScript in a built package. */
const PROCESSOR = path.join(import.meta.dirname, 'processor', `main${path.extname(import.meta.filename)}`);

export interface ProcessorTopics {
  readonly input: string;
  readonly output: string;
}

/**
 * Returns the command of a processor; its last argument, the transactional id, must be added.
 *
 * @throws DevError if Kafka's clients cannot be installed, or the cluster has no Kafka listeners
 */
export async function processorCommand(
  kind: PipelineSpec['client'],
  { input, output }: ProcessorTopics,
  context: WorkloadContext,
): Promise<ProcessorCommand> {
  if (kind === 'kafka') {
    return { program: 'java', argv: await javaArguments(KAFKA_PROCESSOR, [input, output], context) };
  }
  const { bootstrap, security } = context;
  return { program: process.execPath, argv: [PROCESSOR, bootstrap.join(','), input, output], security };
}
