import { topicByName } from '@moldau/metadata';
import { BROKER_IDS, brokerHost, GroupWorld, type Reader } from '@moldau/sim';
import { nightlyUnless, sampled, sized } from '@moldau/sim-host/test-tier';
import { describe, expect, test } from 'vitest';
import { type GroupProtocolName, MoldauError } from '../../../../src/index.ts';

const PARTITIONS = 6;
/** Most of the time of these tests goes into their load. */
const RECORD_EVERY_MS = sized({ usual: 60, nightly: 20 });
const SEEDS = sampled([1, 2, 3], 1);

async function worldWith(seed: number, protocol: GroupProtocolName = 'classic'): Promise<GroupWorld> {
  const world = new GroupWorld(seed, protocol);
  await world.open(PARTITIONS);
  world.produce(RECORD_EVERY_MS);
  return world;
}

/** The leader of the partition that coordinates group `g`, which Java's string hash determines. */
function coordinatorOf(world: GroupWorld): number {
  const [image] = [...world.world.brokers.values()].flatMap(({ node }) => (node ? [node.inspect().image] : []));
  const topic = image && topicByName(image, '__consumer_offsets');
  const partition = 'g'.charCodeAt(0) % (topic?.partitions.length ?? 1);
  return topic?.partitions[partition]?.leader ?? -1;
}

/** Returns how often each value was processed, over all members. */
function times(readers: readonly Reader[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { value } of readers.flatMap(({ seen }) => seen)) counts.set(value, (counts.get(value) ?? 0) + 1);
  return counts;
}

function repeated(readers: readonly Reader[]): readonly string[] {
  return [...times(readers)].filter(([, count]) => count > 1).map(([value]) => value);
}

describe.each<GroupProtocolName>(['classic', 'consumer'])('protocol %s', (protocol) => {
  describe.each(protocol === 'classic' ? SEEDS : SEEDS.slice(0, 1))('group consumers, seed %i', (seed) => {
    test('after one of two members is killed, the other reads every acknowledged record', async () => {
      const world = await worldWith(seed, protocol);
      const one = world.join('one');
      const other = world.join('other');
      await world.shared([one, other], PARTITIONS);
      expect([one.owned.size, other.owned.size]).toEqual([3, 3]);
      await world.run(3_000);
      world.kill(one);
      await world.shared([other], PARTITIONS);
      await world.stopProducing();
      await world.allIsSeen();
      expect(one.seen.length).toBeGreaterThan(0);
    });

    test('after the coordinator dies, members keep their partitions and commit to the next one', async () => {
      const world = await worldWith(seed, protocol);
      const readers = [world.join('one'), world.join('other')];
      await world.shared(readers, PARTITIONS);
      await world.run(2_000);
      const events = readers.map((reader) => [...reader.events]);
      const before = coordinatorOf(world);
      world.world.brokers.get(before)?.kill();
      await world.until(() => ![before, -1].includes(coordinatorOf(world)), 'another coordinator');
      await world.run(10_000);
      expect(readers.map((reader) => reader.events)).toEqual(events);
      world.world.brokers.get(before)?.start();
      await world.stopProducing();
      await world.allIsSeen();
      for (const reader of readers) await world.close(reader);
      const last = world.join('last');
      await world.shared([last], PARTITIONS);
      await world.run(5_000);
      expect(last.seen).toEqual([]);
    });

    test(
      'a rolling restart of the brokers revokes nothing and repeats no record',
      nightlyUnless(protocol === 'consumer'),
      async () => {
        const world = await worldWith(seed, protocol);
        const readers = [world.join('one'), world.join('other')];
        await world.shared(readers, PARTITIONS);
        for (const id of BROKER_IDS) {
          let isDown = false;
          const machine = world.world.brokers.get(id);
          machine?.stop(() => {
            isDown = true;
          });
          await world.until(() => isDown, `${brokerHost(id)} to stop`);
          await world.run(1_000);
          machine?.start();
          await world.run(10_000);
        }
        await world.stopProducing();
        await world.allIsSeen();
        expect(repeated(readers)).toEqual([]);
        expect(readers.map(({ events }) => events.filter((each) => each.startsWith('!')))).toEqual([[], []]);
      },
    );

    test('a new member: partitions that stay are read without a pause, and no record is repeated', async () => {
      const world = await worldWith(seed, protocol);
      const readers = [world.join('one'), world.join('other')];
      await world.shared(readers, PARTITIONS);
      await world.run(2_000);
      const had = readers.map(({ owned }) => new Set(owned));
      const seenBefore = readers.map(({ seen }) => seen.length);
      const eventsBefore = readers.map(({ events }) => events.length);
      const third = world.join('third');
      await world.until(() => third.owned.size === 2, 'the third member to get its share');
      await world.shared([...readers, third], PARTITIONS);
      await world.run(2_000);
      for (const [index, { owned, events, seen }] of readers.entries()) {
        // Each member gives up one of its three partitions, and gets no other.
        expect(owned.size).toBe(2);
        expect([...owned].every((each) => had[index]?.has(each))).toBe(true);
        const news = events.slice(eventsBefore[index]);
        expect(news.filter((each) => each.startsWith('-')).length).toBe(1);
        const kept = seen.slice(seenBefore[index]).filter(({ partition }) => owned.has(`t/${partition}`));
        const gaps = kept.slice(1).map(({ atMs }, at) => atMs - (kept[at]?.atMs ?? 0));
        expect(Math.max(...gaps)).toBeLessThan(1_000);
      }
      await world.stopProducing();
      await world.allIsSeen();
      expect(repeated([...readers, third])).toEqual([]);
    });

    if (protocol === 'classic')
      test('with the range assignor all partitions are revoked, and no record is repeated', async () => {
        const world = await worldWith(seed, protocol);
        const options = { assignors: ['range', 'cooperative-sticky'] as const };
        const readers = [world.join('one', options)];
        await world.shared(readers, PARTITIONS);
        await world.run(2_000);
        readers.push(world.join('other', options));
        await world.shared(readers, PARTITIONS);
        await world.run(2_000);
        const [one, other] = readers;
        expect(one?.events.filter((each) => each.startsWith('-')).length).toBe(PARTITIONS);
        expect([...(one?.owned ?? [])].sort()).toEqual(
          [...(one?.owned ?? []), ...(other?.owned ?? [])].sort().slice(...(one?.owned.has('t/0') ? [0, 3] : [3])),
        );
        await world.stopProducing();
        await world.allIsSeen();
        expect(repeated(readers)).toEqual([]);
      });

    test('closing a consumer commits all processed records', async () => {
      const world = await worldWith(seed, protocol);
      const one = world.join('one');
      await world.shared([one], PARTITIONS);
      await world.run(3_000);
      await world.close(one);
      const other = world.join('other');
      await world.shared([other], PARTITIONS);
      await world.stopProducing();
      await world.allIsSeen();
      // The record in progress at the close did not count as processed.
      expect(repeated([one, other]).length).toBeLessThanOrEqual(1);
    });
  });

  describe('group member', () => {
    test('a rebalance waits for a slow member to finish and commit its record', async () => {
      const world = await worldWith(4, protocol);
      const one = world.join('one');
      await world.shared([one], PARTITIONS);
      one.workMs = 2_000;
      await world.run(3_000);
      const other = world.join('other');
      await world.shared([one, other], PARTITIONS);
      one.workMs = 0;
      await world.stopProducing();
      await world.allIsSeen();
      expect(repeated([one, other])).toEqual([]);
    });

    test('a member that exceeds maxPollIntervalMs loses its partitions until it polls again', async () => {
      const world = await worldWith(5, protocol);
      const options = { maxPollIntervalMs: 8_000 };
      const one = world.join('one', options);
      const other = world.join('other', options);
      await world.shared([one, other], PARTITIONS);
      one.workMs = 30_000;
      await world.until(() => other.owned.size === PARTITIONS, 'the other member to get all partitions');
      expect(one.events.filter((each) => each.startsWith('!')).length).toBe(3);
      one.workMs = 0;
      await world.shared([one, other], PARTITIONS);
      await world.stopProducing();
      await world.allIsSeen();
      expect(one.errors).toEqual([]);
    });

    test('a member that waits for records does not exceed maxPollIntervalMs', async () => {
      const world = new GroupWorld(12, protocol);
      await world.open(PARTITIONS);
      const one = world.join('one', { maxPollIntervalMs: 7_000 });
      await world.shared([one], PARTITIONS);
      await world.run(30_000);
      await world.write('t', 'at last');
      await world.until(() => one.seen.length === 1, 'the record to be read');
      expect(one.events.length).toBe(PARTITIONS);
    });

    test('a static member that restarts within its session keeps its partitions without a rebalance', async () => {
      const world = await worldWith(6, protocol);
      const options = protocol === 'classic' ? { sessionTimeoutMs: 20_000 } : {};
      const one = world.join('one', { ...options, instanceId: 'first' });
      const other = world.join('other', { ...options, instanceId: 'second' });
      await world.shared([one, other], PARTITIONS);
      const had = [...one.owned].sort();
      const events = other.events.length;
      // With the protocol `consumer` the name is free after a close or at the end of the session.
      if (protocol === 'consumer') await world.close(one);
      world.kill(one);
      await world.run(3_000);
      one.machine.start();
      await world.shared([one, other], PARTITIONS);
      expect([...one.owned].sort()).toEqual(had);
      expect(other.events.length).toBe(events);
      await world.stopProducing();
      await world.allIsSeen();
    });

    if (protocol === 'classic')
      test('a static member is fenced when another one joins with its instance id', async () => {
        const world = await worldWith(7, protocol);
        const one = world.join('one', { instanceId: 'same' });
        await world.shared([one], PARTITIONS);
        await world.run(2_000);
        world.readers.splice(0, 1);
        const other = world.join('other', { instanceId: 'same' });
        await world.until(() => one.errors.length > 0, 'the first member to be fenced');
        // Removes the expected error, which would otherwise end later waits.
        expect(one.errors.splice(0)).toMatchObject([{ code: 'FENCED_INSTANCE_ID', retriable: false }]);
        await world.shared([other], PARTITIONS);
        await world.stopProducing();
        // The first member has read some of the records, and is no longer among the readers.
        const before = new Set(one.seen.map(({ value }) => value));
        await world.until(() => world.missing().every((value) => before.has(value)), 'all records to be read');
      });

    test('a member that is disconnected beyond its session timeout loses its partitions and rejoins later', async () => {
      const world = await worldWith(8, protocol);
      const one = world.join('one');
      const other = world.join('other');
      await world.shared([one, other], PARTITIONS);
      await world.until(() => one.seen.length > 20, 'some records to be read');
      for (const id of BROKER_IDS) world.world.network.partition('one', brokerHost(id));
      await world.until(() => other.owned.size === PARTITIONS, 'the other member to get all partitions');
      // The member does not know of its loss yet. Its commit would move the new owner back.
      let rejection: unknown;
      one.consumer?.commit().catch((error: unknown) => {
        rejection = error;
      });
      world.world.network.healAll();
      await world.until(() => rejection !== undefined, 'its commit to be rejected');
      expect(rejection).toMatchObject({ retriable: false });
      expect(['UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION']).toContain(
        rejection instanceof MoldauError ? rejection.code : rejection,
      );
      await world.shared([one, other], PARTITIONS);
      expect(one.events.filter((each) => each.startsWith('!')).length).toBe(3);
      await world.stopProducing();
      await world.allIsSeen();
    });
  });

  describe('group subscription', () => {
    test('new partitions of a topic are read from their start, and no other partition moves', async () => {
      const world = await worldWith(9, protocol);
      const readers = [world.join('one'), world.join('other')];
      await world.shared(readers, PARTITIONS);
      const eventsBefore = readers.map(({ events }) => events.length);
      await world.asAdmin((client) => client.admin().createPartitions([{ name: 't', partitions: 8 }]));
      await world.shared(readers, 8);
      const news = readers.flatMap(({ events }, index) => events.slice(eventsBefore[index]));
      expect(news.filter((each) => !each.startsWith('+'))).toEqual([]);
      for (const partition of [6, 7]) await world.write('t', `new ${partition}`, partition);
      await world.until(
        () => ['new 6', 'new 7'].every((value) => times(readers).get(value) === 1),
        'the new records to be read',
      );
      await world.stopProducing();
      await world.allIsSeen();
    });

    test('a pattern follows the creation and deletion of matching topics', async () => {
      const world = await worldWith(10, protocol);
      const one = world.join('one', { topics: /^(t|more-.*)$/ });
      await world.shared([one], PARTITIONS);
      await world.asAdmin((client) =>
        client.admin().createTopics([{ name: 'more-a', partitions: 1, replicationFactor: 3 }]),
      );
      await world.write('more-a', 'hello');
      await world.until(() => one.owned.has('more-a/0'), 'the new topic to be assigned');
      await world.until(() => one.seen.some(({ value }) => value === 'hello'), 'its record to be read');
      await world.deleteTopic('more-a');
      await world.until(() => !one.owned.has('more-a/0'), 'the topic to be revoked');
      await world.shared([one], PARTITIONS);
      await world.stopProducing();
      await world.allIsSeen();
    });

    test('a topic that is deleted and created again is read from its start', async () => {
      const world = await worldWith(11, protocol);
      const one = world.join('one', { topics: ['u'] });
      const make = async (value: string): Promise<void> => {
        await world.asAdmin((client) =>
          client.admin().createTopics([{ name: 'u', partitions: 1, replicationFactor: 3 }]),
        );
        for (let each = 0; each < 5; each++) await world.write('u', `${value}${each}`);
      };
      await make('old');
      await world.until(() => one.seen.length === 5, 'the old topic to be read');
      await world.deleteTopic('u');
      await make('new');
      await world.until(() => one.seen.length === 10, 'the new topic to be read');
      expect(one.seen.slice(5).map(({ value }) => value)).toEqual(['new0', 'new1', 'new2', 'new3', 'new4']);
      await world.stopProducing();
    });
  });
});
