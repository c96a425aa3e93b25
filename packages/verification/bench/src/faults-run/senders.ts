import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { MoldauError } from '@moldau/client';
import { runTool } from '@moldau/harness';
import { nativeChecksum } from '@moldau/host';
import { decodeResponse, produce } from '@moldau/kafka-protocol';
import { DevError } from '@moldau/local-cluster';
import { BatchBuilder } from '@moldau/records';
import { ZONES } from '../faults/faults.ts';
import type { Sender } from '../faults/steps.ts';
import { KafkaPeer } from '../kafka-peer.ts';
import { type Acknowledgement, PARTITIONS, PROMPT_MS } from './acknowledgements.ts';
import { connectOver, kafkaAddress } from './zone-cluster.ts';

/** Larger than a packet. */
const VALUE_BYTES = 2_000;
const PROBE_PAUSE_MS = 100;
const PROBE_TIMEOUT_MS = 2 * PROMPT_MS;
const CLIENT_INTERVAL_MS = 200;
const PRODUCE_VERSION = 9;
const LIBRDKAFKA_PROGRAM = path.join(import.meta.dirname, 'librdkafka-sender.py');
/** Longer than any trial. */
const LIBRDKAFKA_DEADLINE_MS = 3_600_000;

export interface Load {
  readonly topic: string;
  readonly python: string;
  readonly signal: AbortSignal;
  readonly onAcknowledged: (record: Omit<Acknowledgement, 'sender'>) => void;
  /** A client has given up a record. */
  readonly onFailed: (code: string) => void;
}

/** Sends records to each partition until the signal is aborted. @throws DevError */
export async function send(sender: Sender, load: Load): Promise<void> {
  if (sender === 'probe')
    await Promise.all(ZONES.flatMap((broker) => PARTITIONS.map((partition) => probe({ broker, partition }, load))));
  else if (sender === 'librdkafka') await sendWithLibrdkafka(load);
  else await sendWithClient(sender, load);
}

/** Reads the system's monotonic clock, which Python reads too. */
export function nowMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

/** Offers records to a broker whether it leads or not, so that no search for the leader counts. */
async function probe({ broker, partition }: { broker: number; partition: number }, load: Load): Promise<void> {
  let peer: KafkaPeer | undefined;
  let connection = new AbortController();
  for (let number = 0; !load.signal.aborted; number++) {
    const name = `probe-${broker}-${number}`;
    const builder = new BatchBuilder();
    builder.append({ key: null, value: padded(name), headers: [] }, Date.now());
    const topicData = [
      { name: load.topic, partitionData: [{ index: partition, records: builder.finish(nativeChecksum) }] },
    ];
    const sentMs = nowMs();
    const timer = setTimeout(() => connection.abort(), PROBE_TIMEOUT_MS);
    try {
      peer ??= await KafkaPeer.open(kafkaAddress(broker), undefined, connection.signal);
      const frame = await peer.ask(produce, PRODUCE_VERSION, { acks: -1, timeoutMs: PROBE_TIMEOUT_MS, topicData });
      const outcome = decodeResponse(produce, PRODUCE_VERSION, frame).responses[0]?.partitionResponses[0];
      if (outcome?.errorCode === 0)
        load.onAcknowledged({ partition, offset: outcome.baseOffset, name, sentMs, atMs: nowMs() });
    } catch (error) {
      const isOfConnection =
        connection.signal.aborted || error instanceof DevError || (error instanceof Error && 'syscall' in error);
      if (!isOfConnection) throw error;
      peer?.close();
      peer = undefined;
      connection = new AbortController();
    } finally {
      clearTimeout(timer);
    }
    await delay(PROBE_PAUSE_MS);
  }
  peer?.close();
}

async function sendWithClient(
  protocol: 'grpc' | 'kafka://',
  { topic, signal, onAcknowledged, onFailed }: Load,
): Promise<void> {
  const client = connectOver(protocol);
  const producer = client.producer();
  for (let number = 0; !signal.aborted; number++) {
    const name = `${protocol}-${number}`;
    const sentMs = nowMs();
    for (const partition of PARTITIONS) {
      producer.send(topic, { partition, value: padded(name) }).then(
        ({ offset }) => onAcknowledged({ partition, offset: Number(offset), name, sentMs, atMs: nowMs() }),
        (error: unknown) => {
          if (!(error instanceof MoldauError)) throw error;
          if (!signal.aborted) onFailed(error.code);
        },
      );
    }
    await delay(CLIENT_INTERVAL_MS);
  }
  await client.close({ drain: false });
}

async function sendWithLibrdkafka({ topic, python, signal, onAcknowledged, onFailed }: Load): Promise<void> {
  const argv = [
    LIBRDKAFKA_PROGRAM,
    ZONES.map(kafkaAddress).join(),
    topic,
    PARTITIONS.length,
    CLIENT_INTERVAL_MS,
    VALUE_BYTES,
  ].map(String);
  const onLine = (line: string): boolean => {
    const outcome: Omit<Acknowledgement, 'sender'> | { error: string } = JSON.parse(line);
    if ('error' in outcome) onFailed(outcome.error);
    else onAcknowledged(outcome);
    return false;
  };
  try {
    await runTool({ program: python, argv, deadlineMs: LIBRDKAFKA_DEADLINE_MS, signal, onLine });
  } catch (error) {
    if (error !== signal.reason) throw error;
  }
}

function padded(name: string): Uint8Array {
  return Buffer.from(name.padEnd(VALUE_BYTES));
}
