import path from 'node:path';
import { present } from '@moldau/base';
import { stopForBug } from '@moldau/host/stop-for-bug';
import { processorCommand } from '../../processor-command.ts';
import type { PipelineSpec } from '../../scenarios/scenario.ts';
import { until } from '../../waiting.ts';
import { produce } from '../produce.ts';
import { startProgram } from '../programs.ts';
import { readBack } from '../read-back.ts';
import { checkContent, offsetSum, TopicReader } from '../topic-reader.ts';
import type { Workload, WorkloadContext } from '../workload.ts';
import { OutputWatch } from './output-watch.ts';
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
  const command = await processorCommand(spec, { input, output }, context);
  const processors = Array.from({ length: spec.processors }, (_, index) => {
    const name = `processor-${index + 1}`;
    const id = `${input}-${name}`;
    const directory =
      spec.kind === 'stream'
        ? path.join(present(context.own, 'a stream needs the run’s own cluster').data, id)
        : undefined;
    return startProgram(name, { ...command, directory, argv: [...command.argv, directory ?? id] }, context);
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
  const kills = new RandomKills(processors, {
    everyMs: spec.killEveryMs,
    hasOutputsSince: (sinceMs) => watch.gaps.silentSince(sinceMs).length === 0,
    onKill: (processor) => history.write({ kind: 'killed', atMs: history.atMs, load, processor }),
  });
  const killAll = async (): Promise<void> => {
    await kills.stop();
    await Promise.all(processors.map((processor) => processor.kill()));
  };
  signal.addEventListener('abort', () => void killAll().catch(stopForBug), { once: true });
  const produced = await produce(spec, context);
  // Aborted transactions are counted at the end, which needs the whole log.
  const counter = spec.kind === 'pipeline' && spec.retentionMs === 0 ? new TransactionCounter() : undefined;
  const outputs = new TopicReader({ ...context, topic: output }, spec.retentionMs, (record, message) => {
    const [, count, value = message.value] = (spec.kind === 'stream' && /^(\d+) (.*)$/.exec(message.value ?? '')) || [];
    history.write({ kind: 'output', ...record, ...(count !== undefined && { count: Number(count) }) });
    checkContent({ ...record, value }, spec, history);
    counter?.committed(message);
  });
  let gapMs = 0;
  return {
    sender: produced.sender,
    programs: processors,
    gaps: watch.gaps,
    finish: async () => {
      await produced.finish();
      await kills.stop();
      try {
        // Inputs are produced without transactions, so each offset is a record.
        const inputs = await offsetSum(context, 'latest');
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
      await Promise.all([produced.readBack(), outputs.finish()]);
      if (counter === undefined) return;
      await readBack(client, output, (_, message) => counter.written(message), {
        signal,
        isolation: 'read-uncommitted',
      });
      history.write({ kind: 'transactions', load, ...counter.counts, gapMs: Math.round(gapMs) });
    },
  };
}
