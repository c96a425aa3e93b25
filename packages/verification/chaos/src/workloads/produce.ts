import { type Client, string } from '@moldau/client';
import { tenths } from '../history-file/history-writer.ts';
import { AckGaps } from '../report/ack-gaps.ts';
import type { LoadSpec } from '../scenarios/scenario.ts';
import { KafkaProducer } from './kafka/kafka-producer.ts';
import type { LoadProducer } from './load-producer.ts';
import { readBack } from './read-back.ts';
import { type LoadOptions, type Settled, SteadyLoad } from './steady-load.ts';
import type { Workload, WorkloadContext } from './workload.ts';

/** Sends numbered records, and reads them back at the end. */
export async function produce(
  { partitions, recordsPerSecond, keys, client: kind }: LoadSpec,
  { client, history, load, topic, signal }: WorkloadContext,
  options: Pick<LoadOptions, 'tombstoneEvery'> = {},
): Promise<Workload> {
  const producer = await openProducer(kind, { client, topic, signal });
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
  const steady = new SteadyLoad(producer, { topic, recordsPerSecond, keys, gaps, onSettled, signal, ...options });
  return {
    gaps,
    finish: () => steady.finish(),
    readBack: () =>
      readBack(
        client,
        topic,
        ({ partition, offset, key, sequence }) =>
          history.write({ kind: 'found', load, partition, offset: Number(offset), key, sequence }),
        { signal },
      ),
  };
}

async function openProducer(
  kind: LoadSpec['client'],
  { client, topic, signal }: { readonly client: Client; readonly topic: string; readonly signal: AbortSignal },
): Promise<LoadProducer> {
  if (kind === 'kafka') return await KafkaProducer.open(client, topic, signal);
  return client.producer({ key: string(), value: string() });
}
