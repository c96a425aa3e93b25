import { string } from '@moldau/client';
import { tenths } from '../history-file/history-writer.ts';
import { AckGaps } from '../report/ack-gaps.ts';
import type { LoadSpec } from '../scenarios/scenario.ts';
import { KafkaProducer } from './kafka/kafka-producer.ts';
import type { LoadProducer } from './load-producer.ts';
import { recordExit } from './programs.ts';
import { readBack } from './read-back.ts';
import { type LoadOptions, type Settled, SteadyLoad } from './steady-load.ts';
import { recordAs, TopicReader } from './topic-reader.ts';
import type { Workload, WorkloadContext } from './workload.ts';

interface ProduceOptions extends Pick<LoadOptions, 'tombstoneEvery'> {
  /** Default: a producer of the workload's client. */
  readonly producer?: LoadProducer;
}

/** Sends numbered records, and reads them back. With tombstones, the topic is a compacted one. */
export async function produce(
  spec: LoadSpec,
  context: WorkloadContext,
  options: ProduceOptions = {},
): Promise<Workload> {
  const { partitions, retentionMs, properties } = spec;
  const { client, history, load, topic, signal } = context;
  const sender =
    spec.client === 'kafka'
      ? await KafkaProducer.open({ ...context, properties }, (verdict) => recordExit(verdict, context))
      : undefined;
  const producer = options.producer ?? sender ?? client.producer({ key: string(), value: string() });
  const content = { ...spec, ...options };
  const gaps = new AckGaps(partitions, performance.now());
  const onSettled = ({ key, sequence, outcome, isTombstone, tookMs, error }: Settled): void => {
    const { atMs } = history;
    const { partition, offset } = outcome.kind === 'acknowledged' ? outcome : { partition: -1, offset: -1 };
    history.write({
      kind: 'sent',
      atMs,
      load,
      key,
      sequence,
      outcome: outcome.kind,
      partition,
      offset: Number(offset),
      tookMs: tenths(tookMs),
      ...(isTombstone && { isTombstone }),
    });
    if (error) history.write({ kind: 'error', atMs, load, code: error.code, message: error.message });
  };
  const steady = new SteadyLoad(producer, { ...content, topic, gaps, onSettled, signal });
  const running = { gaps, sender, finish: () => steady.finish() };
  const onFound = recordAs('found', content, context);
  if (options.tombstoneEvery === undefined) {
    const reader = new TopicReader(context, retentionMs, onFound);
    return { ...running, readBack: () => reader.finish() };
  }
  const uncompacted =
    retentionMs === 0 ? undefined : new TopicReader(context, retentionMs, recordAs('output', content, context));
  return {
    ...running,
    readBack: async () => {
      await uncompacted?.finish();
      await readBack(
        client,
        topic,
        (record, message) => onFound({ load, ...record, offset: Number(record.offset) }, message),
        { signal },
      );
    },
  };
}
