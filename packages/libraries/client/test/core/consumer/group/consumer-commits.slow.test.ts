import { type Ports, type Rpc, RpcError } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import {
  BROKER_IDS,
  bootstrapBrokers,
  bootstrapKafka,
  brokerHost,
  clientMachine,
  GroupWorld,
  sleep,
} from '@moldau/sim';
import { sampled } from '@moldau/sim-host/test-tier';
import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import {
  Client,
  type Consumer,
  type GroupOptions,
  type GroupProtocolName,
  type Message,
  MoldauError,
  type Producer,
  string,
  type Transaction,
} from '../../../../src/index.ts';
import { openLoop, takeInLoop } from '../../../support/outcomes.ts';

type Input = Message<Uint8Array, string>;
type Reading = Consumer<Uint8Array, string>;
type Writing = Producer<Uint8Array, string>;
type Open = Transaction<Uint8Array, string>;
type Transport = 'grpc' | 'kafka';

const world = new GroupWorld(61);
let sceneCount = 0;

beforeAll(() => world.open(1));
afterEach(() => world.deleteOtherTopics());

/** A host whose programs copy the topic `NAME-in` to `NAME-out`, in the group `NAME`. */
class Scene {
  readonly name = `scene-${++sceneCount}`;
  readonly input = `${this.name}-in`;
  readonly output = `${this.name}-out`;
  readonly client: Client;
  readonly ports: Ports;
  /** Runs before each gRPC call of the client, to delay it or to let it fail. `send` delivers a copy of it. */
  beforeCall: ((method: unknown, request: unknown, send: () => Promise<unknown>) => unknown) | undefined;
  readonly #host: string;
  readonly #groupProtocol: GroupProtocolName;

  constructor(host: string, ports: Ports, transport: Transport, groupProtocol: GroupProtocolName) {
    const bootstrap = transport === 'grpc' ? bootstrapBrokers() : bootstrapKafka().map((each) => `kafka://${each}`);
    this.client = new Client({ ...ports, rpc: this.#intercepted(ports.rpc) }, { bootstrap, attemptTimeoutMs: 1_000 });
    this.ports = ports;
    this.#host = host;
    this.#groupProtocol = groupProtocol;
  }

  /** Creates the topics. Each list has the values of one partition. */
  async write(...partitions: readonly (readonly string[])[]): Promise<void> {
    await this.client.admin().createTopics([
      { name: this.input, partitions: partitions.length, replicationFactor: 3 },
      { name: this.output, partitions: 1, replicationFactor: 3 },
    ]);
    const producer = this.client.producer({ value: string() });
    await Promise.all(
      partitions.flatMap((values, partition) => values.map((value) => producer.send(this.input, { value, partition }))),
    );
  }

  consumer(options: Partial<GroupOptions<Uint8Array, string>> = {}): Reading {
    return this.client.consumer({
      group: this.name,
      topics: [this.input],
      value: string(),
      autoCommit: false,
      groupProtocol: this.#groupProtocol,
      ...(this.#groupProtocol === 'classic' && { sessionTimeoutMs: 20_000, heartbeatIntervalMs: 500 }),
      ...options,
    });
  }

  producer(id = 'a'): Writing {
    const limits = { deliveryTimeoutMs: 1_000, requestTimeoutMs: 500, lingerMs: 200 };
    return this.client.producer({ transactionalId: `${this.name}-${id}`, value: string(), ...limits });
  }

  /** One transaction with the results and offsets of these records. Returns the code of its error. */
  copy(producer: Writing, consumer: Reading, records: readonly Input[], last?: () => unknown): Promise<string> {
    return codeOf(
      producer.transaction(async (transaction) => {
        for (const { value } of records) await transaction.send(this.output, { value });
        await transaction.commitOffsets(consumer);
        await last?.();
      }),
    );
  }

  /** Copies record by record, until none arrives for a while. Then it closes the consumer. */
  async copyRest(producer: Writing, consumer: Reading, idleMs = 2_000): Promise<void> {
    const closeLater = () => this.ports.timers.after(idleMs, () => void consumer.close());
    let timer = closeLater();
    for await (const record of openLoop(consumer)) {
      timer.cancel();
      expect(await this.copy(producer, consumer, [record])).toBe('done');
      timer = closeLater();
    }
  }

  /** Returns the committed values of the output, sorted. */
  async results(): Promise<readonly string[]> {
    const consumer = this.client.consumer({ assignments: [{ topic: this.output, from: 'earliest' }], value: string() });
    const values: string[] = [];
    const run = consumer.run(({ value }) => values.push(`${value}`));
    await this.sleep(500);
    await consumer.close();
    await run;
    return values.sort();
  }

  /** Cuts the host off from the brokers, or only from their responses. */
  cut(what: 'requests' | 'answers' = 'requests'): void {
    for (const broker of BROKER_IDS.map(brokerHost)) {
      if (what === 'requests') world.world.network.partition(this.#host, broker);
      else world.world.network.partition(broker, this.#host, { oneWay: true });
    }
  }

  /** Ends the connections, so that the requests that wait in them never arrive. */
  reset(): void {
    for (const id of BROKER_IDS) world.world.network.reset(this.#host, brokerHost(id));
  }

  heal(): void {
    world.world.network.healAll();
  }

  sleep(ms: number): Promise<void> {
    return sleep(this.ports, ms);
  }

  async until(condition: () => boolean): Promise<void> {
    while (!condition()) await this.sleep(50);
  }

  #intercepted(rpc: Rpc): Rpc {
    return {
      listen: (options) => rpc.listen(options),
      probe: (address, options) => rpc.probe(address, options),
      connect: (address, options) => {
        const channel = rpc.connect(address, options);
        return {
          address,
          call: async (method, request, limits) => {
            await this.beforeCall?.(method, request, () => channel.call(method, request, { timeoutMs: 1_000 }));
            return await channel.call(method, request, limits);
          },
          open: (method, events) => channel.open(method, events),
          close: () => channel.close(),
        };
      },
    };
  }
}

async function play(
  script: (scene: Scene) => Promise<void>,
  transport: Transport = 'grpc',
  groupProtocol: GroupProtocolName = 'classic',
): Promise<void> {
  const host = `host-${sceneCount}`;
  let played: Promise<void> | undefined;
  let isOver = false;
  const machine = clientMachine(world.world, host, (_, ports) => {
    played = script(new Scene(host, ports, transport, groupProtocol));
    const end = (): void => {
      isOver = true;
    };
    played.then(end, end);
  });
  machine.start();
  await world.until(() => isOver, 'the scene to end').finally(() => machine.kill());
  await played;
}

function codeOf(promise: Promise<unknown>): Promise<string> {
  return promise.then(
    () => 'done',
    (error: unknown) => (error instanceof MoldauError ? error.code : String(error)),
  );
}

function fail(): never {
  throw new Error('no tea left');
}

const WAYS = [
  ['grpc', 'classic'],
  ['kafka', 'consumer'],
  ['grpc', 'consumer'],
  ['kafka', 'classic'],
] as const;

describe.each(sampled(WAYS, 2))('commits after a loss, %s with %s', (transport, groupProtocol) => {
  test('a member that was too slow can commit neither in a transaction nor without one', () =>
    play(
      async (scene) => {
        await scene.write(['a']);
        const [slow, producer] = [scene.consumer({ maxPollIntervalMs: 5_000 }), scene.producer()];
        const records = await takeInLoop(slow);
        await scene.until(() => slow.assignments().length === 0);
        await scene.copyRest(scene.producer('b'), scene.consumer(), 5_000);
        expect(await scene.copy(producer, slow, records)).toBe('ILLEGAL_GENERATION');
        expect(await scene.copy(producer, slow, records)).toBe('ILLEGAL_GENERATION');
        expect(await codeOf(slow.commit())).toBe('ILLEGAL_GENERATION');
        expect(await scene.results()).toEqual(['a']);
      },
      transport,
      groupProtocol,
    ));

  test('a transaction over several records fails if one partition was revoked, and the others are read again', () =>
    play(
      async (scene) => {
        await scene.write(['a'], ['b']);
        const [first, producer] = [scene.consumer(), scene.producer()];
        const records = await takeInLoop(first, 2);
        const third = takeInLoop(first);
        await scene.copyRest(scene.producer('b'), scene.consumer(), 5_000);
        // The revoked partition has come back.
        await scene.until(() => first.assignments().length === 2);
        await scene.client.producer({ value: string() }).send(scene.input, { value: 'c', partition: 0 });
        expect(await scene.copy(producer, first, [...records, ...(await third)])).toBe('ILLEGAL_GENERATION');
        await scene.copyRest(producer, first);
        expect(await scene.results()).toEqual(['a', 'b', 'c']);
      },
      transport,
      groupProtocol,
    ));
});

describe('commits of a loop', () => {
  test('a member that has its partition again cannot commit the records of its earlier membership', () =>
    play(async (scene) => {
      await scene.write(['a', 'b']);
      const [consumer, producer] = [scene.consumer({ sessionTimeoutMs: 6_000 }), scene.producer()];
      const records = await takeInLoop(consumer);
      scene.cut();
      await scene.sleep(8_000);
      scene.heal();
      await scene.until(() => consumer.assignments().length === 0);
      await scene.until(() => consumer.assignments().length === 1);
      const offsets = [{ topic: scene.input, partition: 0, offset: 1n }];
      expect(await scene.copy(producer, consumer, records)).toBe('ILLEGAL_GENERATION');
      const named = producer.transaction((transaction) => transaction.commitOffsets(consumer, offsets));
      expect(await codeOf(named)).toBe('ILLEGAL_GENERATION');
      expect(await codeOf(consumer.commit(offsets))).toBe('ILLEGAL_GENERATION');
      await scene.copyRest(producer, consumer);
      expect(await scene.results()).toEqual(['a', 'b']);
    }));

  test('a revoked partition rejects neither a plain commit nor a transaction that has its offset already', () =>
    play(async (scene) => {
      await scene.write(['a'], ['b']);
      const [first, second] = [scene.consumer(), scene.consumer()];
      const records = await takeInLoop(first, 2);
      await scene.producer().transaction(async (transaction) => {
        for (const { value } of records) await transaction.send(scene.output, { value });
        await transaction.commitOffsets(first);
        void takeInLoop(first);
        void takeInLoop(second);
        await scene.until(() => first.assignments().length === 1);
        await transaction.commitOffsets(first);
      });
      expect(await scene.results()).toEqual(['a', 'b']);
      await Promise.all([first.close(), second.close()]);

      const plain = scene.consumer({ group: `${scene.name}-plain` });
      await takeInLoop(plain, 2);
      void takeInLoop(plain);
      await scene.consumer({ group: `${scene.name}-plain` }).start();
      await scene.until(() => plain.assignments().length === 1);
      await plain.commit();
      expect(await plain.committed()).toMatchObject([{ offset: 1n }]);
    }));

  test('a slow member joins again if its loop goes on before `onLost` has ended', () =>
    play(async (scene) => {
      await scene.write(['a']);
      const lost = Promise.withResolvers<void>();
      const onLost = (): Promise<void> => {
        lost.resolve();
        return scene.sleep(1_000);
      };
      const consumer = scene.consumer({ maxPollIntervalMs: 5_000, listener: { onLost } });
      await takeInLoop(consumer);
      await lost.promise;
      expect(await takeInLoop(consumer)).toMatchObject([{ value: 'a' }]);
    }));

  test('a transaction fails if its consumer was closed', () =>
    play(async (scene) => {
      await scene.write(['a']);
      const consumer = scene.consumer();
      const records = await takeInLoop(consumer);
      await consumer.close();
      expect(await scene.copy(scene.producer(), consumer, records)).toBe('CLOSED');
      expect(await codeOf(consumer.commit())).toBe('CLOSED');
    }));

  test.each(['goes on', 'repeats it'])('each record has one result if the loop %s after an abort', (what) =>
    play(async (scene) => {
      await scene.write(['a', 'b', 'c']);
      const [consumer, producer] = [scene.consumer(), scene.producer()];
      const records = await takeInLoop(consumer, 2);
      expect(await scene.copy(producer, consumer, records, fail)).toBe('Error: no tea left');
      if (what === 'repeats it') expect(await scene.copy(producer, consumer, records)).toBe('done');
      await scene.copyRest(producer, consumer);
      expect(await scene.results()).toEqual(['a', 'b', 'c']);
    }),
  );

  test.each(['a commit', 'a seek'])('%s skips the record of an aborted transaction', (what) =>
    play(async (scene) => {
      await scene.write(['a', 'b']);
      const [consumer, producer] = [scene.consumer(), scene.producer()];
      await scene.copy(producer, consumer, await takeInLoop(consumer), fail);
      if (what === 'a commit') await consumer.commit();
      else consumer.seek(scene.input, 0, 1n);
      await scene.copyRest(producer, consumer);
      expect(await scene.results()).toEqual(['b']);
    }),
  );

  test('a transaction has the offset of the records before a seek whose offset is unknown', () =>
    play(async (scene) => {
      await scene.write(['a', 'b']);
      const consumer = scene.consumer();
      await takeInLoop(consumer);
      await scene.producer().transaction((transaction) => {
        consumer.seek(scene.input, 0, 'latest');
        return transaction.commitOffsets(consumer);
      });
      expect(await consumer.committed()).toMatchObject([{ offset: 1n }]);
    }));

  test.each([
    ['requests', 'the same'],
    ['requests', 'a new'],
    ['requests', 'a closed and a new'],
    ['answers', 'a new'],
  ] as const)('after an unknown outcome by lost %s, the loop goes on with %s producer', (lost, which) =>
    play(async (scene) => {
      await scene.write(['a', 'b']);
      const [consumer, producer] = [scene.consumer(), scene.producer()];
      expect(await scene.copy(producer, consumer, await takeInLoop(consumer), () => scene.cut(lost))).toBe(
        'OUTCOME_UNKNOWN',
      );
      if (lost === 'requests') scene.reset();
      if (which === 'a closed and a new') await producer.close();
      scene.heal();
      const next = which === 'the same' ? producer : scene.producer();
      if (which === 'a new') await next.transaction(() => undefined);
      await scene.copyRest(next, consumer);
      expect(await scene.results()).toEqual(['a', 'b']);
    }),
  );

  test('the loop goes on after the OUTCOME_UNKNOWN of an earlier commit, and skips no record', () =>
    play(async (scene) => {
      await scene.write(['a', 'b']);
      const host = `${scene.name}-producer`;
      const booted = Promise.withResolvers<Ports>();
      clientMachine(world.world, host, (_, ports) => booted.resolve(ports)).start();
      const apart = new Scene(host, await booted.promise, 'grpc', 'classic');
      const [consumer, producer] = [scene.consumer(), apart.producer()];
      const cut = (): void => apart.cut('answers');
      expect(await scene.copy(producer, consumer, await takeInLoop(consumer), cut)).toBe('OUTCOME_UNKNOWN');
      expect(await scene.copy(producer, consumer, await takeInLoop(consumer))).toBe('OUTCOME_UNKNOWN');
      scene.heal();
      // The producer connects again.
      await scene.sleep(5_000);
      await scene.copyRest(producer, consumer);
      expect(await scene.results()).toEqual(['a', 'b']);
    }));

  test('a transaction is not repeated if it was committed after all', () =>
    play(async (scene) => {
      await scene.write(['a', 'b']);
      const [consumer, producer] = [scene.consumer(), scene.producer()];
      const records = await takeInLoop(consumer);
      expect(await scene.copy(producer, consumer, records, () => scene.cut())).toBe('OUTCOME_UNKNOWN');
      scene.heal();
      expect(await scene.copy(producer, consumer, records)).toBe('ILLEGAL_GENERATION');
      await scene.copyRest(producer, consumer);
      expect(await scene.results()).toEqual(['a', 'b']);
    }));
});

describe('commits of a run', () => {
  const delivery = 'exactly-once';

  /** Returns a handler that copies, and a signal that aborts at the value `last`. */
  function copying(scene: Scene, last: string, after: (record: Input) => unknown = () => undefined) {
    const stop = new AbortController();
    const handler = async (record: Input, transaction: Open): Promise<void> => {
      void transaction.send(scene.output, { value: record.value });
      await after(record);
      if (record.value === last) stop.abort();
    };
    return { handler, signal: stop.signal };
  }

  test.each(['OUTCOME_UNKNOWN', 'ILLEGAL_GENERATION', 'CLOSED'] as const)(
    '%s from a handler is a failure like any other',
    (code) =>
      play(async (scene) => {
        await scene.write(['a', 'b', 'c']);
        const [consumer, producer] = [scene.consumer(), scene.producer()];
        let failures = 0;
        const { handler, signal } = copying(scene, 'c', ({ value }) => {
          if (value === 'b' && failures++ < 3) throw new MoldauError(code, 'of another producer or consumer');
        });
        const run = () => codeOf(consumer.run(handler, { delivery, producer, retries: 1, signal }));
        expect([await run(), await run()]).toEqual([code, 'done']);
        expect(await scene.results()).toEqual(['a', 'b', 'c']);
      }),
  );

  test.each([
    ['at-least-once', ['a', 'b', 'b', 'c']],
    ['at-most-once', ['a', 'b', 'c']],
  ] as const)('with %s, CLOSED from a handler is thrown, and the next run goes on', (delivery, expected) =>
    play(async (scene) => {
      await scene.write(['a', 'b', 'c']);
      const consumer = scene.consumer({ autoCommit: true });
      const stop = new AbortController();
      const seen: unknown[] = [];
      const handler = ({ value }: Input): void => {
        if (seen.push(value) === 2) throw new MoldauError('CLOSED', 'the producer is closed');
        if (value === 'c') stop.abort();
      };
      expect(await codeOf(consumer.run(handler, { delivery }))).toBe('CLOSED');
      expect(await consumer.committed()).toMatchObject([{ offset: delivery === 'at-most-once' ? 2n : 1n }]);
      await consumer.run(handler, { delivery, signal: stop.signal });
      expect(seen).toEqual(expected);
    }),
  );

  test.each([
    ['requests', 'the same'],
    ['requests', 'a new'],
    ['answers', 'a new'],
  ] as const)('after an unknown outcome by lost %s, the next run goes on with %s producer', (lost, which) =>
    play(async (scene) => {
      // More than a run takes beyond an unfinished record.
      const values = Array.from({ length: 1_100 }, (_, index) => String(index));
      await scene.write(values);
      const [consumer, producer] = [scene.consumer(), scene.producer()];
      const first = async ({ value }: Input, transaction: Open): Promise<void> => {
        // The record lingers until the offsets are in the transaction.
        void transaction.send(scene.output, { value }).then(() => scene.cut(lost));
        await scene.sleep(100);
      };
      expect(await codeOf(consumer.run(first, { delivery, producer }))).toBe('OUTCOME_UNKNOWN');
      if (lost === 'requests') scene.reset();
      scene.heal();
      const { handler, signal } = copying(scene, '1099');
      await consumer.run(handler, { delivery, producer: which === 'the same' ? producer : scene.producer(), signal });
      expect(await scene.results()).toEqual(values.sort());
    }),
  );

  test('a record without an acknowledgement counts as a failure, also if the handler does not await it', () =>
    play(async (scene) => {
      await scene.write(['a']);
      const [consumer, producer] = [scene.consumer(), scene.producer()];
      const handler = async ({ value }: Input, transaction: Open): Promise<void> => {
        await transaction.send(scene.output, { value });
        scene.cut('answers');
        void transaction.send(scene.output, { value }).catch(() => scene.heal());
      };
      expect(await codeOf(consumer.run(handler, { delivery, producer }))).toBe('TIMED_OUT');
    }));

  test('a run that failed before its start lets the next one join, however late that is', () =>
    play(async (scene) => {
      await scene.write(['a']);
      const [consumer, producer] = [scene.consumer({ maxPollIntervalMs: 5_000 }), scene.producer()];
      const { handler, signal } = copying(scene, 'a');
      scene.cut();
      await expect(consumer.run(handler, { delivery, producer })).rejects.toMatchObject({ retriable: true });
      scene.heal();
      await scene.sleep(6_000);
      await consumer.run(handler, { delivery, producer, signal });
      expect(await scene.results()).toEqual(['a']);
    }));

  test.each(['its producer', 'its group'])(
    'the signal ends a run that waits for %s, and the next one goes on',
    (what) =>
      play(async (scene) => {
        await scene.write(['a']);
        const [consumer, producer] = [scene.consumer({ maxPollIntervalMs: 5_000 }), scene.producer()];
        const { handler, signal } = copying(scene, 'a');
        if (what === 'its group') await producer.transaction(() => undefined);
        scene.cut();
        const stop = new AbortController();
        const waiting = codeOf(consumer.run(handler, { delivery, producer, signal: stop.signal }));
        await scene.sleep(100);
        stop.abort();
        expect(await Promise.race([waiting, scene.sleep(100)])).toBe('done');
        await scene.sleep(6_000);
        scene.heal();
        await consumer.run(handler, { delivery, producer, signal });
        expect(await scene.results()).toEqual(['a']);
      }),
  );

  test('a seek in a handler keeps the results of the records before it', () =>
    play(async (scene) => {
      await scene.write(['a', 'b', 'c', 'd']);
      const consumer = scene.consumer();
      const { handler, signal } = copying(
        scene,
        'd',
        ({ value }) => value === 'b' && consumer.seek(scene.input, 0, 3n),
      );
      await consumer.run(handler, { delivery, producer: scene.producer(), signal });
      expect(await scene.results()).toEqual(['a', 'b', 'd']);
    }));

  test.each(['exactly-once', 'at-least-once'] as const)(
    'with %s, a run outlives a handler that hangs past its poll interval',
    (delivery) =>
      play(async (scene) => {
        await scene.write(['a', 'b']);
        const consumer = scene.consumer({ maxPollIntervalMs: 5_000 });
        const seen: unknown[] = [];
        const hang = ({ value }: Input) => seen.push(value) === 1 && scene.sleep(6_000);
        const { handler, signal } = copying(scene, 'b', hang);
        const committing = async (record: Input): Promise<void> => {
          await hang(record);
          await consumer.commit();
          if (record.value === 'b') await consumer.close();
        };
        if (delivery === 'at-least-once') await consumer.run(committing);
        else await consumer.run(handler, { delivery, producer: scene.producer(), signal });
        expect(seen).toEqual(['a', 'a', 'b']);
        expect(await scene.results()).toEqual(delivery === 'exactly-once' ? ['a', 'b'] : []);
      }),
  );
});

describe('a commit that is under way', () => {
  /**
   * Delays the next call of this method until a member has stalled and joined again. Its leave request is lost, so it
   * keeps its epoch, and the coordinator accepts the call.
   */
  function delayPastRejoin(scene: Scene, delayed: unknown): void {
    let count = 0;
    scene.beforeCall = async (method, request) => {
      if (method === delayed && ++count === 1) await scene.sleep(9_000);
      if (method === ApiService.consumerGroupHeartbeat && (request as { memberEpoch: number }).memberEpoch < 0)
        throw new RpcError({ code: 'broken', message: 'the connection was lost' });
    };
  }

  test('with at-most-once, its record is handled once although the partition is lost and comes back', () =>
    play(
      async (scene) => {
        await scene.write(['a']);
        const consumer = scene.consumer({ maxPollIntervalMs: 2_000 });
        const producer = scene.client.producer({ value: string() });
        const stop = new AbortController();
        const seen: unknown[] = [];
        const handler = async ({ value }: Input): Promise<void> => {
          seen.push(value);
          if (value === 'c') stop.abort();
          if (value !== 'a') return;
          delayPastRejoin(scene, ApiService.commitOffsets);
          await producer.send(scene.input, { value: 'b' });
          await scene.until(() => consumer.assignments().length === 0);
          await producer.send(scene.input, { value: 'c' });
        };
        await consumer.run(handler, { delivery: 'at-most-once', concurrency: 2, orderBy: 'key', signal: stop.signal });
        expect(seen).toEqual(['a', 'b', 'c']);
      },
      'grpc',
      'consumer',
    ));

  test('in a transaction, its record is not read again although the partition is lost and comes back', () =>
    play(
      async (scene) => {
        await scene.write(['a', 'b']);
        const consumer = scene.consumer({ maxPollIntervalMs: 2_000 });
        const records = await takeInLoop(consumer);
        delayPastRejoin(scene, ApiService.commitTransactionOffsets);
        const copied = scene.copy(
          scene.client.producer({ transactionalId: scene.name, value: string() }),
          consumer,
          records,
        );
        await scene.until(() => consumer.assignments().length === 0);
        const next = await takeInLoop(consumer);
        expect(await copied).toBe('done');
        expect(next).toMatchObject([{ value: 'b' }]);
      },
      'grpc',
      'consumer',
    ));

  test('with at-most-once, a record is committed again if that commit sets the offset back', () =>
    play(async (scene) => {
      await scene.write(['a']);
      const consumer = scene.consumer();
      await takeInLoop(consumer);
      await consumer.commit();
      await openLoop(consumer).return?.();
      consumer.seek(scene.input, 0, 0n);
      scene.beforeCall = (method) => method === ApiService.commitOffsets && scene.sleep(1_000);
      const setBack = consumer.commit([{ topic: scene.input, partition: 0, offset: 0n }]);
      const stop = new AbortController();
      await consumer.run(() => stop.abort(), { delivery: 'at-most-once', signal: stop.signal });
      await setBack;
      expect(await consumer.committed()).toMatchObject([{ offset: 1n }]);
    }));
});

describe('a commit without a response', () => {
  const isLeave = (method: unknown, request: unknown) =>
    method === ApiService.leaveGroup || (request as { memberEpoch: number }).memberEpoch < 0;

  /** Handles three records with at-most-once. The commit of the first one fails, and its request is returned unsent. */
  async function runPastFailure(
    scene: Scene,
    code: 'broken' | 'refused',
    of: { isStatic?: boolean; losesLeave?: boolean } = {},
  ) {
    await scene.write(['a', 'b', 'c']);
    let sendLate: (() => Promise<unknown>) | undefined;
    let commits = 0;
    scene.beforeCall = (method, request, send) => {
      if (method === ApiService.commitOffsets && ++commits === 2) sendLate = send;
      else if (!(isLeave(method, request) && of.losesLeave)) return;
      throw new RpcError({ code, message: 'the connection has failed' });
    };
    let losses = 0;
    const consumer = scene.consumer({
      ...(of.isStatic && { instanceId: 'one' }),
      listener: { onLost: () => void losses++ },
    });
    const stop = new AbortController();
    const seen: unknown[] = [];
    await consumer.run(({ value }) => seen.push(value) === 3 && stop.abort(), {
      delivery: 'at-most-once',
      signal: stop.signal,
    });
    expect(seen).toEqual(['a', 'b', 'c']);
    return { consumer, sendLate, losses };
  }

  describe.each(['classic', 'consumer'] as const)('with the %s protocol', (protocol) => {
    test.each([{}, { isStatic: true }, { losesLeave: true }])('does not set back a run with at-most-once: %o', (of) =>
      play(
        async (scene) => {
          const { consumer, sendLate, losses } = await runPastFailure(scene, 'broken', of);
          await sendLate?.();
          expect(await consumer.committed()).toMatchObject([{ offset: 3n }]);
          expect(losses).toBe(1);
        },
        'grpc',
        protocol,
      ),
    );
  });

  describe.each(['classic', 'consumer'] as const)('replaces a member of the %s protocol', (protocol) => {
    const scenario = (name: string, script: (scene: Scene) => Promise<void>) =>
      test(name, () => play(script, 'grpc', protocol));
    const broken = () => new RpcError({ code: 'broken', message: 'the connection has failed' });
    const values = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`);

    /** Lets the first commit after that of the start fail. The second one repeats it, and the third one precedes the replacement. */
    function breakCommit(scene: Scene, beforeThird?: () => void): void {
      let count = -1;
      scene.beforeCall = (method) => {
        if (method !== ApiService.commitOffsets) return;
        if (++count === 1) throw broken();
        if (count === 3) beforeThird?.();
      };
    }

    /** Returns the values that a run handles within 15 s, which is less than a session. */
    async function handled(
      scene: Scene,
      consumer: Reading,
      handler?: (record: Input) => unknown,
      options: { concurrency?: number } = {},
    ) {
      const seen: unknown[] = [];
      const handle = (record: Input) => {
        seen.push(record.value);
        return handler?.(record);
      };
      await Promise.all([
        consumer.run(handle, { ...options, delivery: 'at-most-once' }),
        scene.sleep(15_000).then(() => consumer.close()),
      ]);
      return seen;
    }

    scenario('and skips nothing in a new group that starts at latest', async (scene) => {
      await scene.write(['old']);
      let healsAtMs: number | undefined;
      scene.beforeCall = (method) => {
        if (method !== ApiService.commitOffsets) return;
        healsAtMs ??= scene.ports.clock.nowMs() + 6_000;
        if (scene.ports.clock.nowMs() < healsAtMs) throw broken();
      };
      const seen = handled(scene, scene.consumer({ autoOffsetReset: 'latest', autoCommit: true }));
      await scene.until(() => healsAtMs !== undefined);
      const producer = scene.client.producer({ value: string() });
      for (const value of values('a', 3)) await producer.send(scene.input, { value });
      expect(await seen).toEqual(values('a', 3));
    });

    scenario('and keeps a seek', async (scene) => {
      await scene.write(values('a', 4));
      breakCommit(scene);
      const consumer = scene.consumer();
      const seen = await handled(scene, consumer, ({ value }) => value === 'a0' && consumer.seek(scene.input, 0, 3n));
      expect(seen).toEqual(['a0', 'a3']);
    });

    for (const [to, expected] of [
      [3n, ['a0', 'a3']],
      ['latest', ['a0']],
    ] as const) {
      scenario(`and keeps a seek to ${to} during its last commit`, async (scene) => {
        await scene.write(values('a', 4));
        const consumer = scene.consumer();
        breakCommit(scene, () => consumer.seek(scene.input, 0, to));
        expect(await handled(scene, consumer)).toEqual(expected);
      });
    }

    for (const resumed of ['nothing', 'all', 'the partition']) {
      scenario(`and keeps a pause until it is resumed: ${resumed} meanwhile`, async (scene) => {
        await scene.write(values('a', 3), values('b', 3));
        const paused: Input[] = [];
        const consumer = scene.consumer();
        breakCommit(scene, () => {
          scene.beforeCall = (method) => {
            if (method === ApiService.fetchOffsets && resumed !== 'nothing')
              consumer.resume(resumed === 'all' ? undefined : paused);
          };
        });
        const seen = await handled(scene, consumer, (record) => {
          if (paused.length > 0) return;
          paused.push(record);
          consumer.pause(paused);
        });
        expect(seen).toHaveLength(resumed === 'nothing' ? 4 : 6);
      });
    }

    scenario('and ends the pauses of a program that hears of the loss', async (scene) => {
      await scene.write(values('a', 3), values('b', 3));
      breakCommit(scene);
      let timer: { cancel(): void } | undefined;
      const forget = (): void => timer?.cancel();
      const consumer = scene.consumer({ listener: { onLost: forget, onRevoked: forget } });
      const seen = await handled(scene, consumer, (record) => {
        if (timer !== undefined) return;
        consumer.pause([record]);
        timer = scene.ports.timers.after(3_000, () => consumer.resume([record]));
      });
      expect(seen).toHaveLength(6);
    });

    scenario('after its current handlers, and logs that it waits', async (scene) => {
      const warn = vi.spyOn(scene.ports.logger, 'warn');
      await scene.write(values('a', 3), values('b', 3));
      breakCommit(scene);
      const events: string[] = [];
      const consumer = scene.consumer({ listener: { onLost: () => void events.push('lost') } });
      const handler = async () => {
        if (events.length > 0) return;
        events.push('begun');
        await scene.sleep(2_000);
        expect(warn).toHaveBeenCalledWith('consumer.waits_for_handlers', expect.anything());
        warn.mockRestore();
        events.push('ended');
      };
      expect(await handled(scene, consumer, handler, { concurrency: 2 })).toHaveLength(6);
      expect(events).toEqual(['begun', 'ended', 'lost']);
    });

    for (const options of [{}, { instanceId: 'one' }]) {
      scenario(`and repeats a lost leave, whose late copy is harmless: ${JSON.stringify(options)}`, async (scene) => {
        await scene.write(values('a', 3));
        let commits = 0;
        let losses = 0;
        let leaveLate: (() => Promise<unknown>) | undefined;
        scene.beforeCall = (method, request, send) => {
          if (method === ApiService.commitOffsets && ++commits === 2) throw broken();
          if (!isLeave(method, request) || leaveLate !== undefined) return;
          leaveLate = send;
          throw broken();
        };
        const consumer = scene.consumer({ ...options, listener: { onLost: () => void losses++ } });
        expect(await handled(scene, consumer, () => leaveLate?.())).toEqual(values('a', 3));
        expect(losses).toBe(1);
      });
    }
  });

  test('costs no partitions if it was never sent', () =>
    play(async (scene) => {
      expect(await runPastFailure(scene, 'refused')).toMatchObject({ losses: 0 });
    }));

  test("in a transaction, ends the producer's epoch although the coordinator would keep it", () =>
    play(async (scene) => {
      await scene.write(['a']);
      const consumer = scene.consumer();
      await takeInLoop(consumer);
      const producer = scene.client.producer({ transactionalId: scene.name });
      const epochs: number[] = [];
      const committer: Parameters<Open['commitOffsets']>[0] = {
        commitInTransaction(transaction, offsets, options) {
          if (epochs.push(transaction.identity.producerEpoch) === 2) {
            scene.cut();
            scene.ports.timers.after(100, () => {
              scene.reset();
              scene.heal();
            });
          }
          return consumer.commitInTransaction(transaction, offsets, options);
        },
      };
      while (epochs.length < 4) await producer.transaction((transaction) => transaction.commitOffsets(committer));
      expect(epochs).toEqual([0, 0, 1, 1]);
    }, 'kafka'));
});
