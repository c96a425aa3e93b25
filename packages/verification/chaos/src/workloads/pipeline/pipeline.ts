import { processorCommand } from '../../processor-command.ts';
import type { PipelineSpec } from '../../scenarios/scenario.ts';
import { until } from '../../waiting.ts';
import { produce } from '../produce.ts';
import { readBack } from '../read-back.ts';
import type { Workload, WorkloadContext } from '../workload.ts';
import { OutputWatch } from './output-watch.ts';
import { ProcessorProcess } from './processor-process.ts';
import { RandomKills } from './random-kills.ts';
import { TransactionCounter } from './transaction-counter.ts';

export function outputTopic(topic: string): string {
  return `${topic}-output`;
}

/** Produces inputs, and runs processors that write one output for each, and are killed at random. */
export async function pipeline(spec: PipelineSpec, context: WorkloadContext): Promise<Workload> {
  const { client, history, load, topic: input, signal } = context;
  const output = outputTopic(input);
  const onError = (code: string, message: string): void =>
    history.write({ kind: 'error', atMs: history.atMs, load, code, message });
  const command = await processorCommand(spec.client, { input, output }, context);
  const processors = Array.from({ length: spec.processors }, (_, index) => {
    const name = `processor-${index + 1}`;
    return new ProcessorProcess(name, { ...command, argv: [...command.argv, `${input}-${name}`] }, onError);
  });
  const watch = new OutputWatch(
    client,
    { topic: output, partitions: spec.partitions, signal },
    {
      onVisible: (counts) => history.write({ kind: 'visible', atMs: history.atMs, load, counts }),
      onError: ({ code, message }) => onError(code, `reader of the outputs: ${message}`),
    },
  );
  const stopAll = async (): Promise<void> => {
    await Promise.all(processors.map((processor) => processor.stop()));
  };
  for (const processor of processors) processor.start();
  const kills = new RandomKills(processors, {
    everyMs: spec.killEveryMs,
    hasOutputsSince: (sinceMs) => watch.gaps.silentSince(sinceMs).length === 0,
    onKill: (processor) => history.write({ kind: 'killed', atMs: history.atMs, load, processor }),
  });
  const killAll = async (): Promise<void> => {
    await kills.stop();
    await Promise.all(processors.map((processor) => processor.kill()));
  };
  signal.addEventListener('abort', () => void killAll(), { once: true });
  const produced = await produce(spec, context);
  let gapMs = 0;
  return {
    gaps: watch.gaps,
    finish: async () => {
      await produced.finish();
      await kills.stop();
      try {
        const inputs = await countRecords(spec, context);
        await until(
          () => watch.count >= inputs,
          () => `${inputs - watch.count} of ${inputs} outputs of ${input}`,
          signal,
        );
      } finally {
        gapMs = Math.max(...watch.gaps.longestMs(performance.now()));
        await Promise.all([stopAll(), watch.close()]);
      }
    },
    readBack: async () => {
      await produced.readBack();
      const counter = new TransactionCounter();
      await readBack(
        client,
        output,
        ({ partition, offset, key, sequence }, message) => {
          history.write({ kind: 'output', load, partition, offset: Number(offset), key, sequence });
          counter.committed(message);
        },
        { signal },
      );
      await readBack(client, output, (_, message) => counter.written(message), {
        signal,
        isolation: 'read-uncommitted',
      });
      history.write({ kind: 'transactions', load, ...counter.counts, gapMs: Math.round(gapMs) });
    },
  };
}

/** Inputs are produced without transactions, so each offset is a record. */
async function countRecords({ partitions }: PipelineSpec, { client, topic }: WorkloadContext): Promise<number> {
  const ends = await client
    .admin()
    .listOffsets(Array.from({ length: partitions }, (_, partition) => ({ topic, partition, at: 'latest' })));
  return ends.reduce((sum, { offset }) => sum + Number(offset), 0);
}
