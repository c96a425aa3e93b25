import { type Client, string } from '@moldau/client';

/** The names of the well-behaved client begin with this. No generated name does. */
export const WITNESS_PREFIX = 'witness-';

/**
 * Does what an ordinary application does, with names of its own: it produces, consumes in a group, commits a
 * transaction with offsets, and works on a queue. Then it lists groups and transactions, which asks every coordinator.
 *
 * @throws whatever the client throws, or an Error for a wrong result
 */
export async function serveWitness(client: Client, name: string, brokers: number): Promise<void> {
  const topic = `${WITNESS_PREFIX}${name}`;
  const admin = client.admin();
  // A worker over the Kafka protocol needs a topic without retention.
  const configs = { 'retention.ms': '-1', 'retention.bytes': '-1' };
  await admin.createTopics([{ name: topic, partitions: 1, replicationFactor: brokers, configs }]);
  await client.producer({ value: string() }).send(topic, { value: 'first' });

  const producer = client.producer({ transactionalId: topic, value: string() });
  const consumer = client.consumer({
    group: topic,
    topics: [topic],
    value: string(),
    autoCommit: false,
  });
  const read: unknown[] = [];
  for await (const { value } of consumer) {
    if (read.push(value) === 2) break;
    await producer.transaction(async (transaction) => {
      await transaction.send(topic, { value: 'second' });
      await transaction.commitOffsets(consumer);
    });
  }
  await consumer.close();
  if (read.join() !== 'first,second') throw new Error(`the consumer read ${read.join()}`);

  const group = `${topic}-queue`;
  await new Promise((resolve, reject) => {
    client.worker(topic, { group }, resolve).closed.catch(reject);
  });

  const groups = await admin.listGroups();
  if (!groups.some(({ groupId }) => groupId === topic)) throw new Error('the group is not listed');
  const transactions = await admin.listTransactions();
  if (!transactions.some(({ transactionalId }) => transactionalId === topic))
    throw new Error('the transaction is not listed');
}
