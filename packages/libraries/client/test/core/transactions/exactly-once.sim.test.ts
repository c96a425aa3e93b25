import type { Ports } from '@moldau/base';
import { clientMachine, GroupWorld, sleep } from '@moldau/sim';
import { beforeAll, expect, test } from 'vitest';
import {
  type Client,
  type ExactlyOnceOptions,
  type Message,
  MoldauError,
  string,
  type Transaction,
} from '../../../src/index.ts';

const world = new GroupWorld(51);
const PARTITIONS = 3;

beforeAll(() => world.open(1));

/** Creates the topics `NAME-in`, with the values 0 to `count - 1`, and `NAME-out`. */
async function topicsWith(name: string, count: number): Promise<void> {
  await world.asAdmin(async (client) => {
    const topics = [`${name}-in`, `${name}-out`].map((each) => ({
      name: each,
      partitions: PARTITIONS,
      replicationFactor: 3,
    }));
    await client.admin().createTopics(topics);
    const producer = client.producer({ value: string() });
    const values = Array.from({ length: count }, (_, index) => String(index));
    await Promise.all(
      values.map((value, index) => producer.send(`${name}-in`, { value, partition: index % PARTITIONS })),
    );
  });
}

type Handler = (
  message: Message<Uint8Array, string>,
  tx: Transaction<Uint8Array, string>,
  ports: Ports,
) => Promise<void>;

interface Copier {
  readonly stop: AbortController;
  outcome: string | undefined;
  kill(): void;
}

/** Starts a member that copies records from one topic to the other. */
function copier(
  name: string,
  member: string,
  handle: Handler,
  options: Partial<ExactlyOnceOptions<Uint8Array, string>> = {},
): Copier {
  const stop = new AbortController();
  const made: Copier = { stop, outcome: undefined, kill: () => machine.kill() };
  const machine = clientMachine(world.world, `${name}-${member}`, (client: Client, ports) => {
    const producer = client.producer({
      transactionalId: `${name}-${member}`,
      value: string(),
      transactionTimeoutMs: 5_000,
    });
    const consumer = client.consumer({
      group: name,
      topics: [`${name}-in`],
      value: string(),
      autoCommit: false,
      sessionTimeoutMs: 6_000,
      heartbeatIntervalMs: 1_000,
    });
    const handler = (message: Message<Uint8Array, string>, tx: Transaction<Uint8Array, string>) =>
      handle(message, tx, ports);
    consumer.run(handler, { ...options, delivery: 'exactly-once', producer, signal: stop.signal }).then(
      () => {
        made.outcome = 'ended';
      },
      (error: unknown) => {
        made.outcome = error instanceof MoldauError ? `${error.code}: ${error.message}` : String(error);
      },
    );
  });
  machine.start();
  return made;
}

/** Returns the committed values in the output, in numeric order. */
async function copied(name: string): Promise<readonly number[]> {
  return await world.asAdmin(async (client, ports) => {
    const assignments = [{ topic: `${name}-out`, from: 'earliest' } as const];
    const consumer = client.consumer({ assignments, value: string() });
    const values: number[] = [];
    const run = consumer.run(({ value }) => values.push(Number(value)));
    await sleep(ports, 1_000);
    await consumer.close();
    await run;
    return values.sort((one, other) => one - other);
  });
}

async function allCopied(name: string, count: number): Promise<readonly number[]> {
  for (let rounds = 0; rounds < 60; rounds++) {
    const values = await copied(name);
    if (new Set(values).size === count) return values;
    await world.run(500);
  }
  return await copied(name);
}

const copy = (name: string): Handler => {
  return async ({ value }, tx, ports) => {
    await sleep(ports, 5);
    void tx.send(`${name}-out`, { value, partition: Number(value) % PARTITIONS });
  };
};

test('exactly once: each record is copied once, though members join, crash and leave', async () => {
  const name = 'moves';
  const count = 600;
  await topicsWith(name, count);
  const first = copier(name, 'a', copy(name), { concurrency: 4 });
  await world.run(5_000);
  const second = copier(name, 'b', copy(name), { concurrency: 4 });
  await world.run(4_500);
  first.kill();
  const third = copier(name, 'c', copy(name));
  const values = await allCopied(name, count);
  expect(values).toEqual(Array.from({ length: count }, (_, index) => index));
  for (const { stop } of [second, third]) stop.abort();
  await world.until(() => second.outcome !== undefined && third.outcome !== undefined, 'the runs to end');
  expect([second.outcome, third.outcome]).toEqual(['ended', 'ended']);
  expect(await copied(name)).toEqual(values);
  for (const { kill } of [second, third]) kill();
});

test('exactly once: a restarted member aborts its open transaction before the group admits it', async () => {
  const name = 'reborn';
  await topicsWith(name, 3);
  let isWritten = false;
  const killed = copier(name, 'a', async ({ value }, tx, ports) => {
    await tx.send(`${name}-out`, { value, partition: 0 });
    isWritten = true;
    await sleep(ports, 60_000);
  });
  await world.until(() => isWritten, 'an open transaction');
  const open = (): Promise<readonly string[]> =>
    world.asAdmin(async (client) => {
      const all = await client.admin().listTransactions();
      return all.filter(({ state }) => state === 'Ongoing').map(({ transactionalId }) => transactionalId);
    });
  expect(await open()).toEqual([`${name}-a`]);
  killed.kill();
  const restarted = copier(name, 'a', copy(name));
  // Less than the session of the killed member, and than the timeout of its transaction.
  await world.run(2_000);
  expect(await open()).toEqual([]);
  restarted.kill();
});

test('exactly once: the results of a failed handler are aborted, and its transaction is repeated', async () => {
  const name = 'fails';
  const count = 60;
  await topicsWith(name, count);
  let failures = 0;
  const handle: Handler = async (message, tx, ports) => {
    await copy(name)(message, tx, ports);
    if (message.value === '40' && failures++ < 2) throw new Error('no tea left');
  };
  const member = copier(name, 'a', handle, { retries: 2 });
  expect(await allCopied(name, count)).toEqual(Array.from({ length: count }, (_, index) => index));
  expect(failures).toBe(3);
  member.stop.abort();
  await world.until(() => member.outcome !== undefined, 'the run to end');
  expect(member.outcome).toBe('ended');
  member.kill();
});

test('exactly once: without retries the run ends with the error of the handler', async () => {
  const name = 'ends';
  await topicsWith(name, 3);
  const member = copier(name, 'a', () => Promise.reject(new Error('no tea left')));
  await world.until(() => member.outcome !== undefined, 'the run to end');
  expect(member.outcome).toBe('Error: no tea left');
  expect(await copied(name)).toEqual([]);
  member.kill();
});
