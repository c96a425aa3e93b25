import { libraryIn } from '../../services.ts';
import { newName } from '../../topics.ts';
import { type ClientDriver, FETCH_BYTES_MAX, PARTITION_FETCH_BYTES_MAX } from './driver.ts';

/** The part of kafkajs that the benchmark uses. */
interface KafkaJs {
  readonly Kafka: new (
    options: object,
  ) => {
    producer(): {
      connect(): Promise<void>;
      send(batch: object): Promise<unknown>;
      disconnect(): Promise<void>;
    };
    consumer(options: object): {
      connect(): Promise<void>;
      subscribe(options: object): Promise<void>;
      run(
        options: { autoCommit: boolean } & (
          | { eachBatch(of: { batch: { messages: readonly { value: Buffer }[] } }): Promise<void> }
          | { eachMessage(of: { message: { value: Buffer } }): Promise<void> }
        ),
      ): Promise<void>;
      disconnect(): Promise<void>;
    };
  };
  readonly logLevel: { readonly NOTHING: number };
}

export function kafkaJsDriver(options: { readonly address: string; readonly folder: string }): ClientDriver {
  const { Kafka, logLevel } = libraryIn<KafkaJs>(options.folder, 'kafkajs');
  const kafka = new Kafka({ clientId: 'bench', brokers: [options.address], logLevel: logLevel.NOTHING });
  return {
    producer: async ({ compression, transactionalId } = {}) => {
      if (compression ?? transactionalId)
        throw new Error('the driver of kafkajs has no compression and no transactions');
      const producer = kafka.producer();
      await producer.connect();
      return {
        send: (topic, values) =>
          producer.send({ topic, acks: -1, messages: values.map((value) => ({ value: bufferOf(value) })) }),
        close: () => producer.disconnect(),
      };
    },
    consume: async ({ topic, way }, onValue) => {
      const consumer = kafka.consumer({
        groupId: newName(),
        maxBytes: FETCH_BYTES_MAX,
        maxBytesPerPartition: PARTITION_FETCH_BYTES_MAX,
      });
      await consumer.connect();
      await consumer.subscribe({ topic, fromBeginning: true });
      if (way === 'messages') {
        await consumer.run({
          autoCommit: false,
          eachMessage: ({ message }) => {
            onValue(message.value);
            return Promise.resolve();
          },
        });
      } else {
        await consumer.run({
          autoCommit: false,
          eachBatch: ({ batch }) => {
            for (const { value } of batch.messages) onValue(value);
            return Promise.resolve();
          },
        });
      }
      return { close: () => consumer.disconnect() };
    },
  };
}

function bufferOf(value: Uint8Array): Buffer {
  return Buffer.from(value.buffer, value.byteOffset, value.length);
}
