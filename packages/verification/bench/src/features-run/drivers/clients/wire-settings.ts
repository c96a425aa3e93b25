/** Reads a client's settings from its requests. That slows its process down, which must therefore measure nothing. */
import { Socket } from 'node:net';
import { getOrCreate } from '@moldau/base';
import {
  ApiTable,
  decodeRequest,
  FrameSplitter,
  fetch,
  offsetCommit,
  openRequest,
  produce,
} from '@moldau/kafka-protocol';
import { compressionCodec, parseBatchHeader } from '@moldau/records';
import { checkSettings } from '../../../stated-settings.ts';
import { textValues } from '../../values.ts';
import { type ClientDriver, type DrivenClient, FETCH_BYTES_MAX, PARTITION_FETCH_BYTES_MAX } from './driver.ts';

const DECODED = new ApiTable([produce, fetch]);
const REQUEST_BYTES_MAX = 1024 * 1024;

interface Subject {
  readonly client: string;
  /** `host:port` of the only broker. */
  readonly address: string;
  readonly topic: string;
}

/** Sends a record, and reads it in both ways. @throws DevError if a request differs from the stated settings */
export async function checkWireSettings(driver: ClientDriver, { client, address, topic }: Subject): Promise<void> {
  const frames = await requestsTo(address, async () => {
    const producer = await driver.producer();
    await producer.send(topic, textValues(1));
    await producer.close();
    for (const way of ['batches', 'messages'] as const) {
      const consumer = await new Promise<DrivenClient>((resolve, reject) => {
        const consuming = driver.consume({ topic, way }, () => resolve(consuming));
        consuming.catch(reject);
      });
      await consumer.close();
    }
  });
  const requests = frames.map((frame) => openRequest(frame, DECODED));
  const decoded = <A extends typeof produce | typeof fetch>(api: A) =>
    requests.flatMap((each) =>
      each.kind === 'request' && each.api === api ? [decodeRequest(api, each.header.apiVersion, each.body)] : [],
    );
  const [produces, fetches] = [decoded(produce), decoded(fetch)];
  const batches = produces
    .flatMap(({ topicData }) => topicData.flatMap(({ partitionData }) => partitionData))
    .flatMap(({ records }) => (records ? [parseBatchHeader(records)] : []));
  const isOurs = client === 'moldau';
  const partitionLimits = fetches
    .flatMap(({ topics }) => topics.flatMap(({ partitions }) => partitions))
    // `@moldau/client` begins below its limit, and asks for more when the responses are full.
    .map(({ partitionMaxBytes }) => Math.max(partitionMaxBytes, isOurs ? PARTITION_FETCH_BYTES_MAX : 0));
  checkSettings(client, {
    stated: {
      acks: -1,
      'enable.idempotence': isOurs,
      'the compression codec': 0,
      'fetch.max.bytes': FETCH_BYTES_MAX,
      'max.partition.fetch.bytes': PARTITION_FETCH_BYTES_MAX,
      'enable.auto.commit': false,
    },
    actual: {
      acks: distinct(produces.map(({ acks }) => acks)),
      'enable.idempotence': distinct(batches.map(({ producerId }) => producerId >= 0)),
      'the compression codec': distinct(batches.map(compressionCodec)),
      'fetch.max.bytes': distinct(fetches.map(({ maxBytes }) => maxBytes)),
      'max.partition.fetch.bytes': distinct(partitionLimits),
      'enable.auto.commit': requests.some(({ header }) => header.apiKey === offsetCommit.key),
    },
  });
}

/** Returns the frames that this process sends during the work. Clients would bypass a proxy for the advertised address. */
async function requestsTo(address: string, work: () => Promise<void>): Promise<Uint8Array[]> {
  const frames: Uint8Array[] = [];
  const splitters = new Map<Socket, FrameSplitter>();
  const write = Reflect.get(Socket.prototype, 'write');
  Socket.prototype.write = function (this: Socket, bytes: Uint8Array | string, ...rest: unknown[]): boolean {
    if (address.endsWith(`:${this.remotePort}`)) {
      const splitter = getOrCreate(splitters, this, () => new FrameSplitter(REQUEST_BYTES_MAX));
      splitter.append(Buffer.from(bytes));
      for (let frame = splitter.next(); frame !== undefined; frame = splitter.next()) frames.push(frame);
    }
    return Reflect.apply(write, this, [bytes, ...rest]);
  };
  try {
    await work();
    return frames;
  } finally {
    Socket.prototype.write = write;
  }
}

function distinct(values: readonly (string | number | boolean)[]): string | undefined {
  return values.length === 0 ? undefined : [...new Set(values)].join(' and ');
}
