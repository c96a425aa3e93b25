import {
  errorCodeFromNumber,
  isRetriable,
  pureChecksum,
  RequestError,
  RpcError,
  type TopicPartition,
  type UnaryMethod,
  utf8Encode,
} from '@moldau/base';
import type { TransactionCoordinator } from '@moldau/coordinators';
import {
  ApiService,
  EndTransactionRequest,
  FindCoordinatorRequest,
  InitProducerIdRequest,
  type ProducerIdentity,
} from '@moldau/proto';
import { BatchBuilder } from '@moldau/records';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { BROKERS, TIMEOUT_MS, TransactionCoordinatorWorld } from './transaction-coordinator-world.ts';

const TRANSACTIONS = 12;
const LIMITS = { timeoutMs: 3000 };
const ATTEMPTS_MAX = 500;

/** A transactional producer and an operator of brokers, which are killed and started at any moment. */
class Run {
  readonly world: TransactionCoordinatorWorld;
  readonly random: SimRandom;

  constructor(seed: string) {
    this.random = new SimRandom(`transaction faults ${seed}`);
    this.world = new TransactionCoordinatorWorld(seed, { topicPartitions: 1 });
  }

  /** Kills a broker a moment later, or starts one that is down. */
  async fault(): Promise<void> {
    const { world, random } = this;
    const down = BROKERS.find((id) => !world.isUp(id));
    if (down !== undefined) {
      if (random.between(0, 2) < 1) await world.startBroker(down);
      return;
    }
    const id = Math.floor(random.between(1, 4));
    world.client.timers.after(random.between(0, 60), () => {
      // With two of three brokers down nothing is replicated.
      if (BROKERS.every((each) => world.isUp(each))) world.kill(id);
    });
  }

  /** Asks the coordinator until it answers. */
  async ask<Request, Response extends { readonly errorCode: number }>(
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const address = await this.#coordinator();
      const response = address && (await this.#call(address, method, request));
      if (response && !(response.errorCode !== 0 && isRetriable(errorCodeFromNumber(response.errorCode))))
        return response;
      await this.world.run(20);
    }
    throw new Error(`no coordinator answers ${method.path}`);
  }

  /** Sends a record to the partition until it is replicated. */
  async produce(text: string, { producerId, producerEpoch }: ProducerIdentity, at: TopicPartition): Promise<void> {
    const { world } = this;
    const { topicId, partition } = at;
    const builder = new BatchBuilder({ producer: { producerId, producerEpoch, baseSequence: 0 }, transactional: true });
    builder.append({ key: null, value: utf8Encode(text), headers: [] }, 1000);
    const records = builder.finish(pureChecksum);
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const leader = world.leaderOf(at);
      if (leader > 0) {
        const producer = world.producer(leader);
        const sent = producer.send(topicId, records, { transactionalId: 'x', partition, timeoutMs: 2000 });
        await world.until(() => producer.results.has(sent) || producer.closed !== undefined);
        const code = producer.results.get(sent)?.errorCode;
        producer.close();
        if (code === 0) return;
        const name = code === undefined ? 'REQUEST_TIMED_OUT' : errorCodeFromNumber(code);
        expect(isRetriable(name), `${name} for ${text} in partition ${partition}`).toBe(true);
      }
      await world.run(50);
    }
    throw new Error(`partition ${partition} does not accept the batch`);
  }

  async end(producer: ProducerIdentity, committed: boolean): Promise<ProducerIdentity> {
    const { producerId, producerEpoch } = producer;
    const end = EndTransactionRequest.create({ transactionalId: 'x', producerId, producerEpoch, committed });
    const ended = await this.ask(ApiService.endTransaction, end);
    expect(ended).toMatchObject({ errorCode: 0, message: '' });
    return { producerId: ended.producerId, producerEpoch: ended.producerEpoch };
  }

  async #coordinator(): Promise<string | undefined> {
    const up = BROKERS.filter((id) => this.world.isUp(id));
    const id = up[Math.floor(this.random.between(0, up.length))];
    const request = FindCoordinatorRequest.create({ transactionalId: 'x' });
    const found = id && (await this.#call(`broker-${id}:19100`, ApiService.findCoordinator, request));
    return found ? found.grpcAddress : undefined;
  }

  async #call<Request, Response>(
    address: string,
    method: UnaryMethod<Request, Response>,
    request: Request,
  ): Promise<Response | undefined> {
    const channel = this.world.client.rpc.connect(address, { purpose: 'client', clientId: 'test' });
    const answer = channel.call(method, request, LIMITS).catch((error: unknown) => {
      const isStarting = error instanceof RequestError && error.code === 'NOT_LEADER_OR_FOLLOWER';
      if (!(error instanceof RpcError || isStarting)) throw error;
      return undefined;
    });
    const response = await this.world.settle(answer);
    channel.close();
    return response;
  }
}

const INITIALIZE = InitProducerIdRequest.create({ transactionalId: 'x', transactionTimeoutMs: 10 * TIMEOUT_MS });

test.each(['a', 'b', 'c', 'd', 'e', 'f'])(
  'transactions: all partitions have the acknowledged outcome while brokers are killed (seed %s)',
  async (seed) => {
    const run = new Run(seed);
    const { world, random } = run;
    await world.openAll();
    const places = [0, 1, 2].map((partition) => ({ topicId: world.topicId, partition }));
    const expected = new Map<string, string[]>();
    let producer: ProducerIdentity = await run.ask(ApiService.initProducerId, INITIALIZE);
    for (let count = 0; count < TRANSACTIONS; count++) {
      await run.fault();
      for (const at of places) await run.produce(`transaction ${count}`, producer, at);
      await run.fault();
      const committed = random.between(0, 3) < 2;
      producer = await run.end(producer, committed);
      const outcome = committed ? 'commit' : 'abort';
      expected.set(`transaction ${count}`, [outcome, outcome, outcome]);
    }
    for (const id of BROKERS) if (!world.isUp(id)) await world.startBroker(id);
    await world.run(10_000);
    expect(await world.outcomes(places)).toEqual(expected);
  },
);

test('transactions: the next coordinator completes a commit whose markers are partly written', async () => {
  const run = new Run('half');
  const { world } = run;
  await world.openAll();
  const coordinator = await world.coordinatorId('x');
  const [lone = 0, next = 0] = BROKERS.filter((id) => id !== coordinator);
  const places = [
    { topicId: world.topicId, partition: 0 },
    { topicId: world.controller.createTopic('lone', [[lone]]), partition: 0 },
  ];
  await world.run(500);
  const producer = await run.ask(ApiService.initProducerId, INITIALIZE);
  for (const at of places) await run.produce('half', producer, at);
  world.kill(lone);
  await run.end(producer, true);
  await world.run(1000);
  world.controller.moveLeader(world.stateTopicId, 0, next);
  await world.run(1000);
  await world.startBroker(lone);
  await world.run(5000);
  expect(await world.outcomes(places)).toEqual(new Map([['half', ['commit', 'commit']]]));
});

type Ask = (coordinator: TransactionCoordinator, producer: ProducerIdentity) => Promise<string | undefined>;

const commit =
  (change: (producer: ProducerIdentity) => Partial<ProducerIdentity & { canRaiseEpoch: boolean }>, id = 'x'): Ask =>
  async (coordinator, producer) =>
    (await coordinator.end(id, { ...producer, committed: true, canRaiseEpoch: true, ...change(producer) })).error;
const later = ({ producerId, producerEpoch }: ProducerIdentity): ProducerIdentity => ({
  producerId,
  producerEpoch: producerEpoch + 1,
});
const PARTITION = { topic: 't', partition: 0 };

// A successor that has served the producer in the meantime would answer each of these requests differently.
test.each<[request: string, response: string | undefined, ask: Ask]>([
  ['a commit without a transaction', 'INVALID_TXN_STATE', commit(() => ({}))],
  ['a commit with a later epoch', 'PRODUCER_FENCED', commit(later)],
  [
    'a commit of another producer id',
    'INVALID_PRODUCER_ID_MAPPING',
    commit(({ producerId }) => ({ producerId: producerId + 1 })),
  ],
  ['a commit of an unknown transactional id', 'INVALID_PRODUCER_ID_MAPPING', commit(() => ({}), 'y')],
  ['a repeated commit of a client that keeps its epoch', undefined, commit(() => ({ canRaiseEpoch: false }))],
  ['an addition with a later epoch', 'PRODUCER_FENCED', (at, producer) => at.add('x', later(producer), [PARTITION])],
  [
    'the check of a partition that was not added',
    'TRANSACTION_ABORTABLE',
    (at, producer) => at.verify('x', producer, PARTITION),
  ],
  [
    'a recovery with a later epoch',
    'PRODUCER_FENCED',
    async (at, producer) => (await at.initialize('x', { timeoutMs: TIMEOUT_MS, current: later(producer) })).error,
  ],
  ['an abort of an unknown transactional id', 'TRANSACTIONAL_ID_NOT_FOUND', (at) => at.abort('y')],
])('transactions: %s gets its final response only when the followers confirm the state', async (_, response, ask) => {
  const world = new TransactionCoordinatorWorld('stale', { topicPartitions: 1 });
  await world.openAll();
  world.controller.turnOffDemotions();
  const first = await world.initialize('x');
  await world.add('x', first, 0);
  const producer = await world.end('x', first, true);
  await world.run(1000);
  const id = await world.coordinatorId('x');
  const { transactions } = world.broker(id);
  expect(await world.settle(ask(transactions, producer))).toBe(response);
  // The followers may now have another leader.
  for (const other of BROKERS) if (other !== id) world.network.partition(`broker-${other}`, `broker-${id}`);
  expect(await world.settle(ask(transactions, producer))).toBe('COORDINATOR_NOT_AVAILABLE');
});

test('transactions: a confirmation delays no other request, and leaves no state at the next coordinator', async () => {
  const world = new TransactionCoordinatorWorld('confirmed', { topicPartitions: 1 });
  await world.openAll();
  const producer = await world.initialize('x');
  await world.add('x', producer, 0);
  const id = await world.coordinatorId('x');
  const checks = [1, 2, 0].map((partition) =>
    world.broker(id).transactions.verify('x', producer, { topic: 't', partition }),
  );
  expect(await world.settle(Promise.all(checks))).toEqual([
    'TRANSACTION_ABORTABLE',
    'TRANSACTION_ABORTABLE',
    undefined,
  ]);
  const before = await world.state('x');
  world.controller.moveLeader(world.stateTopicId, 0, (id % BROKERS.length) + 1);
  await world.run(1000);
  expect(await world.coordinatorId('x')).not.toBe(id);
  expect((await world.coordinator('x')).inspect()[0]?.transactions).toEqual(new Map([['x', before]]));
});
