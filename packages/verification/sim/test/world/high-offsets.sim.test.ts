import { Client, string } from '@moldau/client';
import { expect, test } from 'vitest';
import { GroupWorld } from '../../src/group-world.ts';
import { ageTopic, ROUND_OFFSET } from '../../src/workloads/aged-topic.ts';
import { sleep } from '../../src/workloads/client-machine.ts';
import { bootstrapBrokers, bootstrapKafka } from '../../src/world/nodes.ts';
import { AGED_TOPIC } from '../../src/world/topics.ts';

const BOOTSTRAPS = { gRPC: bootstrapBrokers(), Kafka: bootstrapKafka().map((address) => `kafka://${address}`) };
const FIRST = BigInt(ROUND_OFFSET) - 3n;

test.each(['gRPC', 'Kafka'] as const)(
  'high offsets, over %s: transactions, groups and workers go on near 2^53',
  async (protocol) => {
    const group = new GroupWorld(54, 'classic', { ends: ['end of offsets'], quickGroups: true });
    await group.open(1);
    await group.asAdmin(async (client, ports) => {
      const configs = { 'mirror.state': 'mirroring', 'retention.ms': '-1' };
      await client.admin().createTopics([{ name: AGED_TOPIC, partitions: 1, replicationFactor: 3, configs }]);
      await ageTopic(group.world, client, ports);
      const earliest = { type: 'group', name: 'jobs', setting: 'share.auto.offset.reset', value: 'earliest' } as const;
      await client.admin().alterConfigs([earliest]);
    });

    await group.asAdmin(async (_, ports) => {
      const client = new Client(ports, { bootstrap: BOOTSTRAPS[protocol] });
      const producer = client.producer({ transactionalId: 'writer', value: string() });
      await producer.transaction((tx) => tx.send(AGED_TOPIC, { value: 'a' }));
      const aborted = producer.transaction(async (tx) => {
        await tx.send(AGED_TOPIC, { value: 'aborted' });
        throw new Error('given up');
      });
      await expect(aborted).rejects.toThrow('given up');
      await producer.transaction((tx) => tx.send(AGED_TOPIC, { value: 'b' }));

      /** Returns the next record of the group, and commits it. */
      const readOne = async (): Promise<unknown> => {
        const consumer = client.consumer({ group: 'g', topics: [AGED_TOPIC], value: string() });
        const { value: message } = await consumer[Symbol.asyncIterator]().next();
        await consumer.commit([{ topic: AGED_TOPIC, partition: 0, offset: message.offset + 1n }]);
        await consumer.close();
        return [message.value, message.offset - FIRST];
      };
      expect(await readOne()).toEqual(['a', 0n]);
      expect(await readOne()).toEqual(['b', 4n]);

      const jobs: bigint[] = [];
      const worker = client.worker(AGED_TOPIC, { group: 'jobs', value: string() }, ({ offset }) => {
        jobs.push(offset - FIRST);
      });
      while (jobs.length < 2) await sleep(ports, 100);
      await worker.close();
      expect(jobs).toEqual([0n, 4n]);
    });
  },
);
