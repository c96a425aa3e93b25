import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { newName } from '../../topics.ts';
import { type ClientDriver, FETCH_BYTES_MAX, PARTITION_FETCH_BYTES_MAX } from './driver.ts';

interface MessagesStream extends AsyncIterable<{ readonly value: Buffer }> {
  on(event: 'data', listener: (message: { readonly value: Buffer }) => void): void;
}

/** The part of @platformatic/kafka that the benchmark uses. */
interface Platformatic {
  readonly Producer: new (
    options: object,
  ) => {
    send(batch: object): Promise<unknown>;
    beginTransaction(): Promise<{ send(batch: object): Promise<unknown>; commit(): Promise<void> }>;
    close(): Promise<void>;
  };
  readonly Consumer: new (
    options: object,
  ) => {
    consume(options: object): Promise<MessagesStream>;
    close(force: boolean): Promise<void>;
  };
}

export async function platformaticDriver(options: {
  readonly address: string;
  readonly folder: string;
}): Promise<ClientDriver> {
  const entry = createRequire(path.join(options.folder, 'package.json')).resolve('@platformatic/kafka');
  const { Producer, Consumer } = (await import(pathToFileURL(entry).href)) as Platformatic;
  const base = { clientId: 'bench', bootstrapBrokers: [options.address] };
  return {
    producer: ({ compression = 'none', transactionalId } = {}) => {
      // A transaction is refused until the one before it has ended. By default the producer then waits for a second.
      const producer = new Producer({
        ...base,
        ...(transactionalId && { transactionalId, idempotent: true, retryDelay: 2, retries: 1_000 }),
      });
      return Promise.resolve({
        send: async (topic, values) => {
          const transaction = transactionalId === undefined ? undefined : await producer.beginTransaction();
          await (transaction ?? producer).send({
            // The constructor accepts `acks` too, but ignores it.
            acks: -1,
            compression,
            messages: values.map((value) => ({
              topic,
              value: Buffer.from(value.buffer, value.byteOffset, value.length),
            })),
          });
          await transaction?.commit();
        },
        close: () => producer.close(),
      });
    },
    consume: async ({ topic, way }, onValue) => {
      const consumer = new Consumer({ ...base, groupId: newName() });
      const stream = await consumer.consume({
        topics: [topic],
        mode: 'earliest',
        autocommit: false,
        maxBytes: FETCH_BYTES_MAX,
        maxBytesPerPartition: PARTITION_FETCH_BYTES_MAX,
      });
      let reading = Promise.resolve();
      if (way === 'messages') reading = readEach(stream, onValue);
      else stream.on('data', ({ value }) => onValue(value));
      return {
        close: async () => {
          await consumer.close(true);
          await reading;
        },
      };
    },
  };
}

async function readEach(stream: MessagesStream, onValue: (value: Uint8Array) => void): Promise<void> {
  for await (const { value } of stream) onValue(value);
}
