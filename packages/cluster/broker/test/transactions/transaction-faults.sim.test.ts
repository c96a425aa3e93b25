import {
  errorCodeFromNumber,
  isRetriable,
  pureChecksum,
  RpcError,
  type TopicPartition,
  type UnaryMethod,
  utf8Encode,
} from '@moldau/base';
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
import { BROKERS, TIMEOUT_MS, TransactionWorld } from './transaction-world.ts';

const TRANSACTIONS = 12;
const LIMITS = { timeoutMs: 3000 };
const ATTEMPTS_MAX = 500;

/** A transactional producer and an operator of brokers, which are killed and started at any moment. */
class Run {
  readonly world: TransactionWorld;
  readonly random: SimRandom;

  constructor(seed: string) {
    this.random = new SimRandom(`transaction faults ${seed}`);
    this.world = new TransactionWorld(seed, { topicPartitions: 1 });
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
      if (!(error instanceof RpcError)) throw error;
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

test('transactions: a coordinator says that no transaction is open only when its followers confirm its state', async () => {
  const run = new Run('stale');
  const { world } = run;
  await world.openAll();
  const coordinator = await world.coordinatorId('x');
  const producer = await run.ask(ApiService.initProducerId, INITIALIZE);
  const channel = world.client.rpc.connect(`broker-${coordinator}:19100`, { purpose: 'client', clientId: 'test' });
  const commit = async (): Promise<string> => {
    const request = { ...producer, transactionalId: 'x', committed: true };
    const { errorCode } = await world.settle(channel.call(ApiService.endTransaction, request, { timeoutMs: 60_000 }));
    return errorCodeFromNumber(errorCode);
  };
  expect(await commit()).toBe('INVALID_TXN_STATE');
  // The followers may now have another leader, at which the transaction is open.
  for (const id of BROKERS) if (id !== coordinator) world.network.partition(`broker-${id}`, `broker-${coordinator}`);
  expect(await commit()).toBe('COORDINATOR_NOT_AVAILABLE');
});
