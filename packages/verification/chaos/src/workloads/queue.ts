import { MoldauError } from '@moldau/client';
import { nodeProgram } from '../processor-command.ts';
import { AckGaps } from '../report/ack-gaps.ts';
import { JOB_DELAY_MS, jobKindOf } from '../scenarios/content.ts';
import type { QueueSpec } from '../scenarios/scenario.ts';
import { until } from '../waiting.ts';
import { type AttemptReport, declaredQueue } from './declared-queue.ts';
import type { LoadProducer } from './load-producer.ts';
import { produce } from './produce.ts';
import { startProgram } from './programs.ts';
import { checkContent, recordAs, TopicReader } from './topic-reader.ts';
import type { Workload, WorkloadContext } from './workload.ts';

const COUNT_MS = 500;

/** Sends ordered jobs, of which some are delayed and some fail, and runs workers as separate processes. */
export async function queue(spec: QueueSpec, context: WorkloadContext): Promise<Workload> {
  const { client, history, load, topic, signal } = context;
  const declared = declaredQueue(topic, spec.partitions);
  await client.ensureQueue(declared);
  const jobs = client.queue(declared);
  const gaps = new AckGaps(spec.partitions, performance.now());
  const onReport = (line: string): void => {
    const { value, partition, ...attempt }: AttemptReport = JSON.parse(line);
    gaps.acknowledged(partition, performance.now());
    history.write({ kind: 'attempt', atMs: history.atMs, load, partition, ...attempt });
    checkContent({ ...attempt, load, value }, spec, history);
  };
  const command = { ...nodeProgram('queue-worker', [topic, String(spec.partitions)], context), onReport };
  const workers = Array.from({ length: spec.workers }, (_, index) =>
    startProgram(`worker-${index + 1}`, command, context),
  );
  const letters = new TopicReader(
    { ...context, topic: `dlq.${topic}` },
    spec.retentionMs,
    recordAs('output', spec, context),
  );
  const sending = new Set<Promise<unknown>>();
  const producer: LoadProducer = {
    send: (_, { key, value, headers }) => {
      const isDelayed = jobKindOf({ key, sequence: Number(headers.sequence) }) === 'delayed';
      const options = { key, id: `${key}-${headers.sequence}`, headers, ...(isDelayed && { delay: JOB_DELAY_MS }) };
      const sent = jobs.send(value ?? '', options).finally(() => sending.delete(sent));
      sending.add(sent);
      return sent;
    },
    flush: async () => void (await Promise.allSettled(sending)),
    // A queue is closed with its client.
    close: () => Promise.resolve(),
  };
  const produced = await produce({ ...spec, client: 'moldau', properties: {} }, context, { producer });
  return {
    gaps,
    programs: workers,
    finish: async () => {
      await produced.finish();
      const isEmpty = async (): Promise<boolean> => {
        try {
          const { waiting, delayed, running } = await jobs.counts();
          return waiting + delayed + running === 0;
        } catch (error) {
          if (!(error instanceof MoldauError && error.code === 'LEADER_NOT_AVAILABLE')) throw error;
          history.write({ kind: 'error', atMs: history.atMs, load, code: error.code, message: error.message });
          return false;
        }
      };
      try {
        await until(isEmpty, () => `the last jobs of ${topic}`, signal, { pollMs: COUNT_MS });
      } finally {
        await Promise.all(workers.map((worker) => worker.stop()));
      }
    },
    readBack: async () => void (await Promise.all([produced.readBack(), letters.finish()])),
  };
}
