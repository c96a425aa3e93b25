import { setTimeout as delay } from 'node:timers/promises';
import { beforeAll, describe, expect } from 'vitest';
import { until } from '../support/until.ts';
import type { ClientName } from './clients.ts';
import type { InteropClient, Member, MemberOptions } from './interop-client.ts';
import { clientOf, cluster, feature, MINUTE_MS, present, TIMES, topicOf } from './suite.ts';

/**
 * Wait after a rebalance before new records are sent. Some clients still return records of a fetch that they sent
 * before they lost the partition. No client's fetch waits longer than a fifth of this time.
 */
const FETCHES_END_MS = 1000;
const PARTITIONS = [0, 1, 2, 3, 4, 5];
/** Each test waits about ten times, some seconds each. */
const GROUP_TIMEOUT_MS = 4 * MINUTE_MS;

export function groupFeatures(): void {
  const patient = { timeoutMs: GROUP_TIMEOUT_MS };
  // These cases mostly wait for heartbeats and sessions.
  describe.concurrent('groups', () => {
    feature('group: a second member joins, one is killed with -9', membersChange, patient);
    // kafkajs has no group.instance.id, and gives all partitions up in each rebalance.
    const lacks = ['kafkajs'] as const;
    feature('group: a static member comes back without a rebalance', staticMemberReturns, { ...patient, lacks });
    feature('group: a cooperative rebalance takes only what another gets', cooperates, { ...patient, lacks });
    // kafkajs and librdkafka of Debian are older than KIP-848. kafka-python does not implement it.
    const older = ['kcat', 'kafka-python', 'kafkajs'] as const;
    feature('group: the coordinator assigns the partitions', coordinatorAssigns, { ...patient, lacks: older });
    feature('group: it gets server-side assignment while it runs', migrates, { ...patient, lacks: older });
    describe('of all clients', allShare);
  });
}

/** A second member joins, the first is killed, and a third one joins. */
function membersChange(client: InteropClient, name: ClientName): Promise<void> {
  return takeTurns(client, name, { group: topicOf('group', name), topic: topicOf('shared', name), ...TIMES });
}

/** KIP-848: the same with server-side assignment. */
function coordinatorAssigns(client: InteropClient, name: ClientName): Promise<void> {
  const [group, topic] = [topicOf('assigned-group', name), topicOf('assigned', name)];
  return takeTurns(client, name, { group, topic, ...TIMES, isAssignedByCoordinator: true });
}

/** A member with the classic protocol and one with server-side assignment share a group, until the first one leaves. */
async function migrates(client: InteropClient, name: ClientName): Promise<void> {
  const topic = topicOf('migrated', name);
  await cluster().createTopic(topic, PARTITIONS.length);
  const options = { group: topicOf('migrated-group', name), topic, ...TIMES };
  const old = client.join(options);
  await until(`${name}: the classic member has all partitions`, () => old.assigned?.length === PARTITIONS.length);
  const next = client.join({ ...options, isAssignedByCoordinator: true });
  await until(`${name}: both have three partitions`, () => old.assigned?.length === 3 && next.assigned?.length === 3);
  expect([...(old.assigned ?? []), ...(next.assigned ?? [])].toSorted((a, b) => a - b)).toEqual(PARTITIONS);
  await delay(FETCHES_END_MS);
  const values = PARTITIONS.map((partition) => `value-${partition}`);
  await sendEverywhere(topic, values);
  await until(`${name}: both read`, () => old.values.length + next.values.length >= values.length);
  expect([...old.values, ...next.values].toSorted()).toEqual(values);
  await old.leave();
  await until(`${name}: the new member has all partitions`, () => next.assigned?.length === PARTITIONS.length);
  await next.leave();
}

async function takeTurns(client: InteropClient, name: ClientName, options: MemberOptions): Promise<void> {
  const { topic } = options;
  await cluster().createTopic(topic, PARTITIONS.length);
  const produce = async (from: number, end: number): Promise<string[]> => {
    const values = Array.from({ length: end - from }, (_, index) => `value-${from + index}`);
    await sendEverywhere(topic, values);
    return values;
  };
  const first = client.join(options);
  await until(`${name}: the first member has all partitions`, () => first.assigned?.join() === PARTITIONS.join());
  const before = await produce(0, 60);
  await until(`${name}: the first member reads`, () => first.values.length === before.length);
  await cluster().untilCommitted(options.group);
  const second = client.join(options);
  await until(
    `${name}: both have three partitions`,
    () => first.assigned?.length === 3 && second.assigned?.length === 3,
  );
  expect([...(first.assigned ?? []), ...(second.assigned ?? [])].toSorted((a, b) => a - b)).toEqual(PARTITIONS);
  await delay(FETCHES_END_MS);
  const shared = await produce(60, 120);
  const both = (): string[] => [...first.values, ...second.values];
  await until(`${name}: both read`, () => both().length >= before.length + shared.length);
  expect(both().toSorted()).toEqual([...before, ...shared].toSorted());
  expect(second.values.length).toBeGreaterThan(0);

  await cluster().untilCommitted(options.group);
  await first.kill();
  await until(`${name}: the second member has all partitions`, () => second.assigned?.join() === PARTITIONS.join());
  const after = await produce(120, 180);
  await until(`${name}: the second member reads all`, () => after.every((value) => second.values.includes(value)));
  // The second member started at the committed offsets of the first, so each record was read once.
  expect(both().toSorted()).toEqual([...before, ...shared, ...after].toSorted());
  await cluster().untilCommitted(options.group);
  await second.leave();

  const third = client.join(options);
  await until(`${name}: the third member has all partitions`, () => third.assigned?.join() === PARTITIONS.join());
  const last = await produce(180, 200);
  await until(`${name}: the third member reads`, () => third.values.length >= last.length);
  expect(third.values.toSorted()).toEqual(last.toSorted());
  await third.leave();
}

/** KIP-345: a killed static member gets its partitions again, without a rebalance. */
async function staticMemberReturns(client: InteropClient, name: ClientName): Promise<void> {
  const topic = topicOf('static', name);
  await cluster().createTopic(topic, PARTITIONS.length);
  // Longer than this test, so that the killed member is not removed by its session timeout.
  const options = { group: topicOf('static-group', name), topic, ...TIMES, sessionMs: MINUTE_MS };
  const join = (instance: string): Member => client.join({ ...options, instance });
  const stays = join('stays');
  await until(`${name}: the first member has all partitions`, () => stays.assigned?.length === PARTITIONS.length);
  const killed = join('comes-back');
  await until(
    `${name}: both have three partitions`,
    () => stays.assigned?.length === 3 && killed.assigned?.length === 3,
  );
  const [told, held] = [stays.history.length, killed.assigned];
  await killed.kill();
  const back = join('comes-back');
  await until(`${name}: the member has its partitions again`, () => back.assigned?.join() === held?.join());
  const values = PARTITIONS.map((partition) => `value-${partition}`);
  await sendEverywhere(topic, values);
  const read = (): string[] => [...stays.values, ...back.values].toSorted();
  await until(`${name}: all records are read`, () => read().length >= values.length);
  expect(read()).toEqual(values);
  expect(back.values.toSorted()).toEqual(held?.map((partition) => `value-${partition}`));
  // Heartbeats continued during this time, so a rebalance would have been noticed.
  await delay(6 * TIMES.heartbeatMs);
  expect(stays.history.length).toBe(told);
  await Promise.all([stays.leave(), back.leave()]);
}

/** KIP-429: a member continues to read the partitions that it keeps. */
async function cooperates(client: InteropClient, name: ClientName): Promise<void> {
  const topic = topicOf('cooperative', name);
  const group = topicOf('cooperative-group', name);
  await cluster().createTopic(topic, PARTITIONS.length);
  const options = { group, topic, ...TIMES, assignor: 'cooperative-sticky' } as const;
  const first = client.join(options);
  await until(`${name}: the first member has all partitions`, () => first.assigned?.length === PARTITIONS.length);
  const before = first.history.length;
  const second = client.join(options);
  await until(
    `${name}: both have three partitions`,
    () => first.assigned?.length === 3 && second.assigned?.length === 3,
  );
  expect([...(first.assigned ?? []), ...(second.assigned ?? [])].toSorted((a, b) => a - b)).toEqual(PARTITIONS);
  for (const held of first.history.slice(before))
    expect(held).toEqual(expect.arrayContaining([...(first.assigned ?? [])]));
  // A client may cause one more rebalance, which moves no partition. A group has no assignor until it ends.
  await until(`${name}: the group uses cooperative-sticky`, async () => {
    return (await cluster().assignorOf(group)) === 'cooperative-sticky';
  });
  const values = PARTITIONS.map((partition) => `value-${partition}`);
  await sendEverywhere(topic, values);
  await until(`${name}: both read`, () => first.values.length + second.values.length >= values.length);
  expect([...first.values, ...second.values].toSorted()).toEqual(values);
  await first.leave();
  await until(`${name}: the second member has all partitions`, () => second.assigned?.length === PARTITIONS.length);
  await second.leave();
}

function allShare(): void {
  /** Clients that have read each value. */
  const readers = new Map<string, ClientName[]>();
  /** Values that each client was expected to read, of all rounds. */
  const expected = new Map<ClientName, string[]>(present.map((name) => [name, []]));

  /** All clients join, then leave one after the other. The group leader is among them. */
  beforeAll(async () => {
    const topic = 'mixed';
    const partitions = Array.from({ length: 10 }, (_, partition) => partition);
    await cluster().createTopic(topic, partitions.length);
    const options = { group: 'mixed-group', topic, ...TIMES, assignor: 'roundrobin' } as const;
    const members = new Map(present.map((name) => [name, clientOf(name).join(options)]));
    const here = new Map(members);
    const held = (): readonly number[] =>
      [...here.values()].flatMap(({ assigned = [] }) => assigned).toSorted((a, b) => a - b);
    /** A slow client may join after the others have already shared all partitions. */
    const isEachHere = (): boolean => [...here.values()].every(({ assigned = [] }) => assigned.length > 0);
    for (const [name, member] of members) {
      const all = partitions.join();
      const shares = (): string => [...here.values()].map(({ assigned = [] }) => assigned.join()).join('; ');
      for (let isSettled = false, round = 1; !isSettled; round++) {
        // Members notice a new generation at different times. Old and new assignments together may then look complete.
        let before: string | undefined;
        while (before !== shares()) {
          await until(`${[...here.keys()]} share all partitions`, () => held().join() === all && isEachHere());
          before = shares();
          await delay(FETCHES_END_MS);
        }
        const values = partitions.map((partition) => `${here.size} members, round ${round}, partition ${partition}`);
        await sendEverywhere(topic, values);
        const isRead = (value: string): boolean => [...here.values()].some((each) => each.values.includes(value));
        await until(`${[...here.keys()]} read all`, () => values.every(isRead));
        // If a new generation started in the meantime, the expected readers are unknown, and the round is repeated.
        isSettled = before === shares();
        if (!isSettled) continue;
        for (const [each, { assigned = [] }] of here) {
          expected.get(each)?.push(...assigned.map((partition) => values[partition] ?? ''));
        }
      }
      await cluster().untilCommitted(options.group);
      await member.leave();
      here.delete(name);
    }
    for (const [name, { values }] of members) {
      for (const value of values) readers.set(value, [...(readers.get(value) ?? []), name]);
    }
  }, 2 * GROUP_TIMEOUT_MS);

  feature(
    'group: members of all clients share the partitions, without gap or double',
    async (_, name) => {
      const values = expected.get(name) ?? [];
      expect(values.length).toBeGreaterThan(0);
      for (const value of values) expect([value, readers.get(value)]).toEqual([value, [name]]);
    },
    { isWhole: true },
  );
}

/** Sends the same number of records to each partition. */
async function sendEverywhere(topic: string, values: readonly string[]): Promise<void> {
  const [described] = await cluster().client.admin().describeTopics([topic]);
  const count = described?.partitions.length ?? 1;
  await using producer = cluster().client.producer();
  await Promise.all(
    values.map((value, index) => producer.send(topic, { value: Buffer.from(value), partition: index % count })),
  );
}
