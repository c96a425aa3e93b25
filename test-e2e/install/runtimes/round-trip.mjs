import { deepEqual } from 'node:assert/strict';
import { createClient, string } from '@moldau/client';

const COMPRESSIONS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];

/** Writes a record with each compression to a new topic, and reads them in a group. Prints what it has used. */
export async function roundTrip(address) {
  const topic = `trip-${crypto.randomUUID()}`;
  const events = [];
  const log = (event) => events.push(event);
  const logger = { debug: log, info: log, warn: log, error: log, child: () => logger };
  const client = createClient({ bootstrap: [address], logger });
  try {
    await client.admin().createTopics([{ name: topic, partitions: 1 }]);
    // Larger than the first window of HTTP/2.
    const values = COMPRESSIONS.map((compression) => `${compression} ž `.repeat(20_000));
    for (const [index, compression] of COMPRESSIONS.entries()) {
      await client.producer({ value: string(), compression }).send(topic, { value: values[index] });
    }
    const read = [];
    for await (const { value } of client.consumer({ group: topic, topics: [topic], value: string() })) {
      if (read.push(value) === values.length) break;
    }
    deepEqual(read, values);
  } finally {
    await client.close();
  }
  const checksum = events.includes('client.checksum_in_javascript') ? 'JavaScript' : 'native';
  process.stdout.write(`${address.startsWith('kafka:') ? 'Kafka' : 'gRPC'} with the ${checksum} checksum\n`);
}
