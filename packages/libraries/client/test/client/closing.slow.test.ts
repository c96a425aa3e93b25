import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { type Logger, present } from '@moldau/base';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { type Client, type CloseOptions, createClient, defineQueue, string } from '../../src/index.ts';
import { partsOf } from '../../src/parts.ts';
import { take } from '../support/outcomes.ts';

const cluster = await startCluster();
afterAll(() => cluster.close());
const observer = cluster.client();
const TEXT = { value: string() };
const WAIT = { timeout: 20_000, interval: 10 };
const ADDRESSES = { gRPC: cluster.bootstrap, Kafka: cluster.kafka.map((address) => `kafka://${address}`) };
let count = 0;

/** Returns a client with its warnings, a topic with these values, and an empty one. The group has the name of the first. */
async function prepare(protocol: keyof typeof ADDRESSES, values: readonly string[]) {
  const warnings: string[] = [];
  const note = (event: string): void => void warnings.push(event);
  const logger: Logger = {
    debug: () => undefined,
    info: () => undefined,
    warn: note,
    error: note,
    child: () => logger,
  };
  const client = createClient({ bootstrap: ADDRESSES[protocol], logger });
  onTestFinished(() => client.close({ drain: false }));
  const [topic, out] = [`in-${++count}`, `out-${count}`];
  for (const name of [topic, out])
    await cluster.createTopic(name, { partitions: 1, configs: { 'retention.ms': '-1' } });
  await using producer = observer.producer(TEXT);
  await Promise.all(values.map((value) => producer.send(topic, { value })));
  const member = { ...TEXT, group: topic, topics: [topic], autoOffsetReset: 'earliest' } as const;
  const sharer = { ...TEXT, group: topic, from: 'earliest', retries: 0 } as const;
  return { client, warnings, topic, out, member, sharer };
}

async function valuesOf(topic: string, client: Client = observer): Promise<(string | null)[]> {
  const consumer = client.consumer({ ...TEXT, assignments: [{ topic, from: 'earliest' }], until: 'end' });
  return (await take(consumer, Infinity)).map(({ value }) => value);
}

async function committed(topic: string): Promise<bigint | undefined> {
  return (await observer.consumer({ group: topic, topics: [topic] }).committed([{ topic, partition: 0 }]))[0]?.offset;
}

/** Returns the jobs that the next worker of the group gets, as `VALUE ATTEMPT`. */
async function jobsLeft(topic: string): Promise<string[]> {
  const jobs: string[] = [];
  await observer.producer(TEXT).send(topic, { value: 'end' });
  await using _ = observer.worker(topic, { ...TEXT, group: topic }, (job) => jobs.push(`${job.value} ${job.attempt}`));
  await vi.waitFor(() => expect(jobs).toContain('end 1'), WAIT);
  return jobs.filter((job) => job !== 'end 1');
}

async function loopOver<T>(items: AsyncIterable<T>, body: (item: T) => Promise<void>): Promise<void> {
  for await (const item of items) await body(item);
}

/** Leads the client to the leader of a topic through a relay. Returns a function after which that reads no more. */
async function relayToLeader(client: Client, topic: string): Promise<() => void> {
  await valuesOf(topic, client);
  const { metadata } = partsOf(client);
  const leader = present(metadata.leader(topic, 0), 'a leader');
  const { hostname, port } = new URL(`tcp://${leader.address}`);
  const sockets: Socket[] = [];
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    const broker = connect(Number(port), hostname);
    for (const each of [socket, broker]) sockets.push(each.on('error', () => each.destroy()));
    socket.pipe(broker).pipe(socket);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  vi.spyOn(metadata, 'leader').mockReturnValue({ ...leader, address });
  return () => {
    for (const socket of sockets) socket.unpipe().pause();
  };
}

/** Holds a handler until a close has begun. */
class Gate {
  readonly #reached = Promise.withResolvers<void>();
  readonly #opened = Promise.withResolvers<void>();

  async pass(): Promise<void> {
    this.#reached.resolve();
    await this.#opened.promise;
  }

  async openDuring(close: () => Promise<unknown>): Promise<void> {
    await this.#reached.promise;
    const closing = close();
    this.#opened.resolve();
    await closing;
  }
}

describe.each(['gRPC', 'Kafka'] as const)('closing over %s', { timeout: 30_000 }, (protocol) => {
  test.each(['client', 'consumer'] as const)('%s.close lets a handler read and send, and commits', async (closed) => {
    const { client, warnings, topic, out, member } = await prepare(protocol, ['a', 'b']);
    const [consumer, early, gate] = [client.consumer(member), client.producer(TEXT), new Gate()];
    const run = consumer.run(async ({ value }) => {
      await gate.pass();
      await early.send(out, { value });
      await client.producer(TEXT).send(out, { value: (await valuesOf(topic, client)).join() });
      await client.producer({ ...TEXT, transactionalId: out }).transaction((each) => each.send(out, { value: 'c' }));
    });
    await gate.openDuring(() => ({ client, consumer })[closed].close());
    expect(await committed(topic)).toBe(1n);
    await run;
    await vi.waitFor(async () => expect(await valuesOf(out)).toEqual(['a', 'a,b', 'c']), WAIT);
    expect(warnings).toEqual([]);
  });

  test.each(['one producer', 'many producers'])(
    'records with acks 0 from %s leave before the connections end',
    async (from) => {
      const { client, out } = await prepare(protocol, []);
      const create = () => client.producer({ ...TEXT, acks: 0 });
      const [one, value] = [create(), 'x'.repeat(10_000)];
      if (from === 'one producer') for (let sent = 0; sent < 100; sent++) await one.send(out, { value });
      else await Promise.all(Array.from({ length: 100 }, () => create().send(out, { value })));
      await one.close();
      await client.close();
      await vi.waitFor(async () => expect((await valuesOf(out)).length).toBe(100), WAIT);
    },
  );

  test('records with acks 0 that the broker does not read are reported', async () => {
    const { client, warnings, out } = await prepare(protocol, []);
    const stopReading = await relayToLeader(client, out);
    const producer = client.producer({ ...TEXT, acks: 0 });
    await producer.send(out, { value: 'a' });
    await vi.waitFor(async () => expect(await valuesOf(out)).toEqual(['a']), WAIT);
    stopReading();
    await producer.send(out, { value: 'b' });
    await client.close();
    expect([await valuesOf(out), warnings]).toEqual([['a'], ['client.close_timed_out']]);
  });

  test('the open transaction of an exactly-once run commits', async () => {
    const { client, topic, out, member } = await prepare(protocol, ['a', 'b']);
    const [producer, gate] = [client.producer({ ...TEXT, transactionalId: out }), new Gate()];
    const run = client.consumer({ ...member, autoCommit: false }).run(
      async ({ value }, transaction) => {
        await gate.pass();
        await transaction.send(out, { value });
      },
      { delivery: 'exactly-once', producer },
    );
    await gate.openDuring(() => client.close());
    await run;
    expect(await committed(topic)).toBe(1n);
    await vi.waitFor(async () => expect(await valuesOf(out)).toEqual(['a']), WAIT);
  });

  test('at the limit, the record of a handler is neither committed nor a dead letter', async () => {
    const { client, warnings, topic, out, member } = await prepare(protocol, ['a', 'b']);
    const [gate, late] = [new Gate(), Promise.withResolvers<void>()];
    const handler = async ({ value }: { readonly value: string | null }): Promise<void> => {
      if (value === 'a') return;
      await gate.pass();
      await late.promise;
      await client.producer(TEXT).send(out, { value });
    };
    const run = client.consumer(member).run(handler, { deadLetterTopic: out });
    await gate.openDuring(() => client.close({ timeoutMs: 20 }));
    expect(warnings).toEqual(['consumer.close_timed_out']);
    late.resolve();
    await run;
    expect([await committed(topic), await valuesOf(out)]).toEqual([1n, []]);
  });

  test.each(['client', 'consumer'] as const)('%s.close inside a handler waits only for the others', async (closed) => {
    const { client, warnings, topic, out, member } = await prepare(protocol, ['a', 'b']);
    const [consumer, gate] = [client.consumer(member), new Gate()];
    await consumer.run(
      async ({ value }) => {
        if (value === 'b') return await gate.openDuring(() => ({ client, consumer })[closed].close());
        await gate.pass();
        await client.producer(TEXT).send(out, { value });
      },
      { concurrency: 2, orderBy: 'key' },
    );
    expect([await committed(topic), await valuesOf(out), warnings]).toEqual([1n, ['a'], []]);
  });

  describe.each(['client', 'consumer'] as const)('%s.close and a loop', (closed) => {
    async function prepareLoop() {
      const prepared = await prepare(protocol, ['a', 'b', 'c']);
      const { client, member } = prepared;
      const consumer = client.consumer(member);
      const close = (options?: CloseOptions) => ({ client, consumer })[closed].close(options);
      return { ...prepared, consumer, close, gate: new Gate() };
    }

    test.each([
      ['a', 1n],
      ['b', 2n],
    ])('the body of record %s reads and sends, and is committed', async (held, offset) => {
      const { client, warnings, topic, out, consumer, close, gate } = await prepareLoop();
      const loop = loopOver(consumer, async ({ value }) => {
        if (value !== held) return;
        await gate.pass();
        await client.producer(TEXT).send(out, { value: (await valuesOf(topic, client)).join() });
      });
      await gate.openDuring(close);
      expect([await committed(topic), await valuesOf(out), warnings]).toEqual([offset, ['a,b,c'], []]);
      await loop;
    });

    test.each([
      ['a', 0n],
      ['b', 1n],
    ])('the body of record %s awaits the close, and is not committed', async (held, offset) => {
      const { client, warnings, topic, consumer, close } = await prepareLoop();
      for await (const { value } of consumer) {
        await valuesOf(topic, client);
        if (value === held) await close();
      }
      expect([(await committed(topic)) ?? 0n, warnings]).toEqual([offset, []]);
    });

    test.each(['throws', 'is late'])('a body that %s is not committed', async (how) => {
      const { warnings, topic, consumer, close, gate } = await prepareLoop();
      const [late, isLate] = [Promise.withResolvers<void>(), how === 'is late'];
      const loop = loopOver(consumer, async ({ value }) => {
        if (value === 'a') return;
        await gate.pass();
        await (isLate ? late.promise : Promise.reject(new Error('failed')));
      });
      const ended = Promise.allSettled([loop]);
      await gate.openDuring(() => close(isLate ? { timeoutMs: 20 } : {}));
      late.resolve();
      expect(await ended).toMatchObject([{ status: isLate ? 'fulfilled' : 'rejected' }]);
      expect([await committed(topic), warnings]).toEqual([1n, isLate ? ['consumer.close_timed_out'] : []]);
    });

    test.each(['unread', 'read here', 'read elsewhere'])(
      'a result of next() that is %s is not awaited',
      async (how) => {
        const { warnings, topic, consumer, close } = await prepareLoop();
        const result = consumer[Symbol.asyncIterator]().next();
        if (how === 'read here') expect({ ...(await result) }).toMatchObject({ done: false, value: { value: 'a' } });
        else await (how === 'unread' ? result : result.then(({ value }) => value));
        await close();
        expect([(await committed(topic)) ?? 0n, warnings]).toEqual([0n, []]);
      },
    );
  });

  test.each(['batches', 'progress'] as const)('the body of a loop over %s without a group sends', async (kind) => {
    const { client, warnings, topic, out } = await prepare(protocol, ['a']);
    const [consumer, gate] = [client.consumer({ assignments: [{ topic, from: 'earliest' }] }), new Gate()];
    const loop = loopOver(consumer[kind](), async () => {
      await gate.pass();
      await client.producer(TEXT).send(out, { value: (await valuesOf(topic, client)).join() });
    });
    await gate.openDuring(() => client.close());
    expect([await valuesOf(out), warnings]).toEqual([['a'], []]);
    await loop;
  });

  test('a loop inside a handler reads to its end', async () => {
    const { client, warnings, topic, out, member } = await prepare(protocol, ['a', 'b']);
    const gate = new Gate();
    const run = client.consumer(member).run(() =>
      loopOver(
        client.consumer({ ...TEXT, assignments: [{ topic, from: 'earliest' }], until: 'end' }),
        async ({ value }) => {
          await gate.pass();
          await client.producer(TEXT).send(out, { value });
        },
      ),
    );
    await gate.openDuring(() => client.close());
    await run;
    expect([await committed(topic), await valuesOf(out), warnings]).toEqual([1n, ['a', 'b'], []]);
  });

  test('a job without retries sends while its client closes', async () => {
    const { client, warnings, topic, out, sharer } = await prepare(protocol, ['a', 'b']);
    const gate = new Gate();
    client.worker(topic, sharer, async ({ value }) => {
      await gate.pass();
      await client.producer(TEXT).send(out, { value });
    });
    await gate.openDuring(() => client.close());
    expect([await valuesOf(out), await jobsLeft(topic), warnings]).toEqual([['a'], ['b 1'], []]);
    expect(() => client.producer()).toThrow('the client is closed');
  });

  test('a job that waits for the close of its own client is done', async () => {
    const { client, warnings, topic, sharer } = await prepare(protocol, ['a']);
    await client.worker(topic, sharer, () => client.close()).closed;
    expect([await jobsLeft(topic), warnings]).toEqual([[], []]);
  });

  // The Kafka protocol has no release that is not counted.
  const [again, usedUp] = protocol === 'gRPC' ? ['a 1', []] : ['a 2', ['worker.attempt_used_up']];

  test('at the limit, a job without retries is aborted and runs again', async () => {
    const { client, warnings, topic, sharer } = await prepare(protocol, ['a']);
    const gate = new Gate();
    const worker = client.worker(topic, sharer, async ({ signal }) => {
      await gate.pass();
      await new Promise((_, reject) => signal.addEventListener('abort', () => reject(new Error('aborted'))));
    });
    await gate.openDuring(() => worker.close({ timeoutMs: 20 }));
    expect([await jobsLeft(topic), warnings]).toEqual([[again], ['worker.close_timed_out', ...usedUp]]);
  });

  test('a job whose producer was closed too early runs again', async () => {
    const { client, warnings, topic, out, sharer } = await prepare(protocol, ['a']);
    const [producer, gate] = [client.producer(TEXT), new Gate()];
    const worker = client.worker(topic, sharer, ({ value }) => gate.pass().then(() => producer.send(out, { value })));
    await gate.openDuring(() => Promise.all([worker.close(), producer.close()]));
    expect([await jobsLeft(topic), warnings]).toEqual([[again], ['worker.job_interrupted', ...usedUp]]);
  });

  test('jobs that are on their way to a closing worker lose no attempt', async () => {
    const values = Array.from({ length: 200 }, (_, index) => `${index}`);
    const { client, topic, sharer } = await prepare(protocol, values);
    const jobs: string[] = [];
    for (let turns = 0; turns < 4; turns++) {
      const first = Promise.withResolvers<void>();
      await using _ = client.worker(topic, { ...sharer, concurrency: 3 }, ({ value, attempt }) => {
        jobs.push(`${value} ${attempt}`);
        first.resolve();
      });
      await first.promise;
      for (let turn = 0; turn <= turns; turn++)
        await new Promise<void>((resolve) => client.ports.timers.endOfTurn(resolve));
    }
    expect([...jobs, ...(await jobsLeft(topic))].sort()).toEqual(values.map((value) => `${value} 1`).sort());
  });
});

test('closing: a job of an ordered queue outlasts more shutdowns than its group allows deliveries', async () => {
  const { client, topic } = await prepare('gRPC', []);
  const declared = defineQueue(`${topic}-jobs`, { ...TEXT, retries: 0, orderBy: 'key' });
  for (const id of ['a', 'b']) await client.queue(declared).send(id, { key: 'k', id });
  const jobs: string[] = [];
  for (let round = 0; round < 6; round++) {
    const gate = new Gate();
    const worker = client.worker(declared, { concurrency: 2 }, async ({ value, attempt }) => {
      jobs.push(`${value} ${attempt}`);
      await gate.pass();
      await Promise.withResolvers().promise;
    });
    await gate.openDuring(() => worker.close({ timeoutMs: 0 }));
  }
  expect([jobs, await valuesOf(declared.rules.deadLetterTopic)]).toEqual([Array(6).fill('a 1'), []]);
  // The leader unloads the state of a queue without workers.
  await cluster.clock.advance(1_000);
  expect(await client.queue(declared).cancel('a')).toMatchObject({ mayHaveStarted: true });
}, 30_000);

test('closing: a library that does not stop is reported, and a bad limit is refused', async () => {
  const { client, warnings } = await prepare('gRPC', []);
  client.beforeClose(() => Promise.withResolvers<void>().promise);
  expect(() => client.close({ timeoutMs: -1 })).toThrow('timeoutMs of client.close must be from 0');
  await client.close({ timeoutMs: 10 });
  expect(warnings).toEqual(['client.close_timed_out']);
});
