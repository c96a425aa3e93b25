/** Work whose state in the broker grows with the input. Each floor does the same without that state. */

import assert from 'node:assert/strict';
import { string } from '@moldau/client';
import { costOf, SELF } from '../cost.ts';
import type { Load, Row } from '../row.ts';
import { Arrivals, fail, inLanes, perSize, times, until } from '../steps.ts';
import { connect, newName, Topic } from '../topics.ts';

const RECORD = { value: Buffer.alloc(100, 'x') };
const KIB_TEXT = 'x'.repeat(1_024);
const BROKER = { counts: 'broker', figures: ['processor'] } as const;

export const ROWS: readonly Row[] = [
  {
    name: 'exactly-once',
    size: 3_000,
    input: 'records of 100 B that a run copies',
    unit: 'record',
    counts: 'client and broker',
    figures: ['processor', 'elapsed'],
    ways: { '': copying(true) },
    peers: { 'at least once': copying(false) },
  },
  {
    name: 'wide-transaction',
    ...BROKER,
    size: 100,
    input: 'partitions',
    unit: 'partition',
    ways: { 'one by one': spreading(true, 1), 'all at once': spreading(true, Infinity) },
    peers: { 'one by one without a transaction': spreading(false, 1) },
  },
  {
    name: 'open-transactions',
    ...BROKER,
    size: 30,
    input: 'producers',
    unit: 'transaction',
    ways: { '': overlapping(true) },
    peers: { 'each commits at once': overlapping(false) },
  },
  {
    name: 'subscribe',
    ...BROKER,
    size: 20,
    input: 'members and partitions, with group.protocol=consumer',
    unit: 'member',
    ways: { '': subscribing(true) },
    peers: { 'a group of one partition for each': subscribing(false) },
  },
  {
    name: 'jobs-of-one-batch',
    ...BROKER,
    size: 80,
    input: 'jobs of 1 KiB, run singly',
    unit: 'job',
    ways: { '': takingSingly(Infinity) },
    peers: { 'a batch for each job': takingSingly(1) },
  },
  {
    name: 'compact',
    ...BROKER,
    size: 10_000,
    input: 'records of 1 KiB with a tenth as many keys',
    unit: 'record',
    ways: { '': compacting(true) },
    peers: { 'a consumer that fills a Map': compacting(false) },
  },
];

function copying(isExactlyOnce: boolean): Load {
  return async () => {
    const { client, pids } = await connect();
    const [input, output] = [await Topic.create(client), await Topic.create(client)];
    const copies = output.follow();
    const consumer = client.consumer({ group: newName(), topics: [input.name], autoCommit: !isExactlyOnce });
    const producer = client.producer(isExactlyOnce ? { transactionalId: newName() } : {});
    // The commit of a transaction waits for its sends. Without one, the handlers must wait for them side by side.
    const running = isExactlyOnce
      ? consumer.run(({ value }, transaction) => void transaction.send(output.name, { value }).catch(fail), {
          delivery: 'exactly-once',
          producer,
        })
      : consumer.run(({ value }) => producer.send(output.name, { value }), { concurrency: 1_000, orderBy: 'key' });
    running.catch(fail);
    const fill = (count: number) => input.fill({ count, keyAt: String });
    return (count) => costOf(count, [...SELF, ...pids], () => copies.of(count, () => fill(count)));
  };
}

/** Sends a record to each partition, so many at a time. A transaction also writes a marker to each. */
function spreading(isTransaction: boolean, atOnce: number): Load {
  return async () => {
    const { client, pids } = await connect();
    const producer = client.producer(isTransaction ? { transactionalId: newName() } : {});
    return async (count) => {
      const topic = await Topic.create(client, { name: `wide-${count}`, partitions: count });
      const sendAll = (sender: Pick<typeof producer, 'send'>): Promise<void> =>
        inLanes({ count, lanes: Math.min(count, atOnce) }, (partition) =>
          sender.send(topic.name, { ...RECORD, partition }),
        );
      const work = (): Promise<void> => (isTransaction ? producer.transaction(sendAll) : sendAll(producer));
      return await costOf(count, pids, () => topic.growsBy(isTransaction ? 2 * count : count, work));
    };
  };
}

function overlapping(waitsForAll: boolean): Load {
  return async () => {
    const { client, pids } = await connect();
    const topic = await Topic.create(client);
    const producersOf = perSize(async (count) => times(count, () => client.producer({ transactionalId: newName() })));
    return async (count) => {
      const [producers, open] = [await producersOf(count), new Arrivals()];
      const allOpen = open.of(count, async () => undefined);
      const commit = (producer: (typeof producers)[number]): Promise<void> =>
        producer.transaction(async (transaction) => {
          await transaction.send(topic.name, RECORD);
          open.add();
          if (waitsForAll) await allOpen;
        });
      return await costOf(count, pids, () => topic.growsBy(2 * count, () => Promise.all(producers.map(commit))));
    };
  };
}

/** The members join one after the other. */
function subscribing(isOneGroup: boolean): Load {
  return async () => {
    const { client, pids } = await connect();
    return async (count) => {
      const partitions = isOneGroup ? count : 1;
      const { name } = await Topic.create(client, { name: `subscribed-${partitions}`, partitions });
      const shared = newName();
      const groups = times(count, () => (isOneGroup ? shared : newName()));
      const members = groups.map((group) => client.consumer({ group, topics: [name], groupProtocol: 'consumer' }));
      const cost = await costOf(count, pids, async () => {
        for (const member of members) await member.start();
      });
      const { members: joined } = await client.admin().describeGroup(groups.at(-1) ?? '');
      assert.equal(joined.length, partitions);
      await Promise.all(members.map((member) => member.close()));
      return cost;
    };
  };
}

function takingSingly(jobsPerBatch: number): Load {
  return async () => {
    const { client, pids } = await connect();
    const producer = client.producer({ batchBytesMax: 1_000_000 });
    return async (count) => {
      const [{ name }, done, lanes] = [await Topic.create(client), new Arrivals(), Math.min(count, jobsPerBatch)];
      await client
        .admin()
        .alterConfigs([{ type: 'group', name, setting: 'share.auto.offset.reset', value: 'earliest' }]);
      await inLanes({ count, lanes }, () => producer.send(name, { value: Buffer.from(KIB_TEXT) }));
      const first = Promise.withResolvers<void>();
      const all = done.of(count, () => first.promise);
      await using _ = client.worker(name, { group: name, concurrency: 1 }, () => {
        first.resolve();
        done.add();
      });
      await first.promise;
      return await costOf(count - 1, pids, () => all);
    };
  };
}

function compacting(isByBroker: boolean): Load {
  return async () => {
    const { client, pids } = await connect();
    const admin = client.admin();
    return async (count) => {
      const keyAt = (index: number): string => String(index % (count / 10));
      const { name } = await Topic.filled(
        client,
        { configs: { 'segment.bytes': `${2 ** 20}` } },
        { count, keyAt, valueAt: () => KIB_TEXT },
      );
      const compact = async (): Promise<void> => {
        await admin.alterConfigs([{ type: 'topic', name, setting: 'cleanup.policy', value: 'compact' }]);
        // The active segment stays, and the last value of each key before it.
        const oldest = [{ topic: name, partition: 0, at: { timestamp: 0 } }];
        await until(async () => Number((await admin.listOffsets(oldest))[0]?.offset) >= count / 2, 100);
      };
      const collect = async (): Promise<void> => {
        const last = new Map<string | null, unknown>();
        await using consumer = client.consumer({
          assignments: [{ topic: name, from: 'earliest' }],
          until: 'end',
          key: string(),
        });
        for await (const { key, value } of consumer) last.set(key, value);
        assert.equal(last.size, count / 10);
      };
      const cost = await (isByBroker ? costOf(count, pids, compact) : costOf(count, [...SELF, ...pids], collect));
      await admin.deleteTopics([name]);
      return cost;
    };
  };
}
