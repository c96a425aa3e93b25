import type { Client, Consumer } from '@moldau/client';
import { newName } from '../../topics.ts';
import { type ClientDriver, FETCH_BYTES_MAX } from './driver.ts';

export function moldauDriver(client: Client): ClientDriver {
  return {
    producer: ({ compression = 'none', transactionalId } = {}) => {
      const producer = client.producer({ compression, ...(transactionalId && { transactionalId }) });
      return Promise.resolve({
        send: (topic, values) =>
          transactionalId === undefined
            ? Promise.all(values.map((value) => producer.send(topic, { value })))
            : producer.transaction((each) => Promise.all(values.map((value) => each.send(topic, { value })))),
        close: () => producer.close(),
      });
    },
    consume: ({ topic, way }, onValue) => {
      const options = { group: newName(), topics: [topic], autoCommit: false, prefetchBytes: FETCH_BYTES_MAX };
      // Like the other clients it must commit nothing, not even its start. So it chooses that itself.
      const consumer: Consumer = client.consumer({
        ...options,
        autoOffsetReset: 'none',
        listener: {
          onAssigned(partitions) {
            for (const { partition } of partitions) consumer.seek(topic, partition, 'earliest');
          },
        },
      });
      const reading = way === 'messages' ? readEach(consumer, onValue) : readBatches(consumer, onValue);
      return Promise.resolve({
        close: async () => {
          await consumer.close();
          await reading;
        },
      });
    },
  };
}

async function readBatches(consumer: Consumer, onValue: (value: Uint8Array) => void): Promise<void> {
  for await (const { messages } of consumer.batches()) {
    for (const { value } of messages) if (value !== null) onValue(value);
  }
}

async function readEach(consumer: Consumer, onValue: (value: Uint8Array) => void): Promise<void> {
  for await (const { value } of consumer) if (value !== null) onValue(value);
}
