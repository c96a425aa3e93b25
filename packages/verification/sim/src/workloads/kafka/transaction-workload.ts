import { errorCodeFromNumber, isRetriable, NO_ERROR, type Ports, topicPartitionKey } from '@moldau/base';
import type { Client } from '@moldau/client';
import { createTopics } from '@moldau/kafka-protocol';
import { tierConfigs } from '../../tiering.ts';
import type { Machine } from '../../world/machine.ts';
import { LEDGER_TOPIC } from '../../world/observe/transaction-ghosts.ts';
import { areTransactionsPromised } from '../../world/transaction-state.ts';
import type { World } from '../../world/world.ts';
import { clientMachine, sleep } from '../client-machine.ts';
import { runClientTransactions } from '../client-transactions.ts';
import type { WorkloadContext } from '../context.ts';
import {
  drawPause,
  drawTimeout,
  drawTransaction,
  LEDGER_PARTITIONS,
  type TransactionPlan,
} from '../transaction-plan.ts';
import type { KafkaCluster } from './kafka-cluster.ts';
import { LinkLost } from './kafka-link.ts';
import { failUnlessPlanted, kafkaMachine } from './kafka-machine.ts';
import { runPipeline } from './pipeline.ts';
import { TransactionReader } from './transaction-reader.ts';
import { TransactionalClient, type TransactionalOutcome } from './transactional-client.ts';

const REPLICATION_FACTOR = 3;
const TIMEOUT_MS = 3_000;
const RETRY_MS = 200;
/** Share of producers that use the protocol of clients before Kafka 4. */
const OLD_SHARE = 0.3;
/** Time after which the reader starts again from the beginning. */
const READING_MS = 4_000;
/** Pause between two polls, as in a program that processes its records. */
const REST_MS = 200;

/** The transactional id of the pipeline. */
export const PIPELINE_ID = 'pipeline';

/** Returns a transactional id of the producers. */
export function transactionalIdOf(number: number): string {
  return `id-${number}`;
}

/** Producers that write to several partitions in each transaction, and a reader that judges what becomes visible. */
export class TransactionWorkload {
  readonly machines: readonly Machine<Client | undefined>[];
  readonly #context: WorkloadContext;
  readonly #world: World;
  /** Whether all transactions have ended, so that the next reading of all partitions is the last. */
  #isSettled = false;
  #isReadBack = false;

  constructor(context: WorkloadContext) {
    this.#context = context;
    this.#world = context.world;
    const { transactionalProducers } = context.world.options;
    const producers = Array.from({ length: transactionalProducers }, (_, number) => this.#producer(number));
    const reader = kafkaMachine(this.#world, 'auditor', (open, ports) => this.#audit(open(), ports));
    this.machines = transactionalProducers === 0 ? [] : [...producers, this.#pipeline(), reader];
  }

  /** Called when all transactions have ended. Returns whether everything has been read since. */
  readBack(): boolean {
    this.#isSettled = true;
    return this.#isReadBack || this.machines.length === 0 || !areTransactionsPromised(this.#world);
  }

  #producer(number: number): Machine<Client | undefined> {
    const host = `t${number}`;
    const { transactionalIds, kafkaTransactions } = this.#world.options;
    const transactionalId = transactionalIdOf(number % transactionalIds);
    if (number >= kafkaTransactions) {
      return clientMachine(this.#world, host, (client, ports, life) => {
        const isOver = (): boolean => !this.#context.loading;
        const run = { world: this.#world, ports, transactionalId, name: `${host}.${life}`, isOver };
        runClientTransactions(client, run).catch((error: unknown) => failUnlessPlanted(this.#world, error));
      });
    }
    return kafkaMachine(this.#world, host, async (open, ports, life) => {
      const random = this.#world.random.fork(`workload ${host}.${life}`);
      const cluster = open();
      const isOver = (): boolean => !this.#context.loading;
      const isOld = random.chance(OLD_SHARE);
      const client = new TransactionalClient(this.#world, cluster, { transactionalId, isOld, isOver });
      await this.#createLedger(cluster);
      let outcome: TransactionalOutcome | undefined;
      for (let count = 0; this.#context.loading; count++) {
        const continues = outcome === 'abort' && random.chance(0.5);
        outcome = outcome === 'done' ? outcome : await client.initialize(drawTimeout(random), continues);
        if (outcome === 'done')
          outcome = await this.#transact(client, ports, drawTransaction(random, `${host}.${life}.${count}`));
        if (outcome === 'abort' && !isOld) outcome = await this.#end(client, false);
        await sleep(ports, drawPause(random) / this.#world.options.pace);
      }
      cluster.close();
    });
  }

  #pipeline(): Machine<undefined> {
    return kafkaMachine(this.#world, 'pipeline', async (open, ports, life) => {
      const cluster = open();
      const isOver = (): boolean => !this.#context.loading;
      const isOld = this.#world.random.fork(`workload pipeline.${life}`).chance(OLD_SHARE);
      const options = { transactionalId: PIPELINE_ID, isOld, isOver };
      const client = new TransactionalClient(this.#world, cluster, options);
      await this.#createLedger(cluster);
      await runPipeline(
        { world: this.#world, ports, cluster, coordination: open(), client, isOver },
        LEDGER_PARTITIONS,
      );
    });
  }

  async #transact(
    client: TransactionalClient,
    ports: Ports,
    { partitions, idleMs, isCommitted }: TransactionPlan,
  ): Promise<TransactionalOutcome> {
    const begun = await client.begin(
      LEDGER_TOPIC,
      partitions.map(({ partition }) => partition),
    );
    if (begun !== 'done') return begun;
    const written = await Promise.all(
      partitions.map(async ({ partition, batches }) => {
        for (const values of batches) {
          const outcome = await client.write({ topic: LEDGER_TOPIC, partition, values });
          if (outcome !== 'done') return outcome;
        }
        return 'done';
      }),
    );
    const failed = written.find((outcome) => outcome === 'lost') ?? written.find((outcome) => outcome === 'abort');
    if (failed !== undefined) return failed;
    await sleep(ports, idleMs);
    if (this.#world.bucket) await this.#world.bucket.steps.aimCommit(ports.timers);
    return await this.#end(client, isCommitted);
  }

  async #end(client: TransactionalClient, committed: boolean): Promise<TransactionalOutcome> {
    const outcome = await client.end(committed);
    if (outcome === 'done' && committed) this.#world.coverage.transactionsCommitted++;
    else if (outcome === 'done') this.#world.coverage.transactionsAborted++;
    return outcome;
  }

  async #createLedger(cluster: KafkaCluster): Promise<void> {
    const { segmentBytes } = this.#world.options;
    const configs = Object.entries({
      durability: segmentBytes % 3 === 0 ? 'replicated' : 'flushed',
      'segment.bytes': String(segmentBytes),
      // Markers have the time of a broker, whose clock may be weeks behind.
      'retention.ms': '-1',
      ...tierConfigs(this.#world.options, LEDGER_TOPIC),
    }).map(([name, value]) => ({ name, value }));
    const topic = {
      name: LEDGER_TOPIC,
      numPartitions: LEDGER_PARTITIONS + 1,
      replicationFactor: REPLICATION_FACTOR,
      configs,
    };
    while (this.#context.loading) {
      try {
        const response = await cluster.any().ask(createTopics, () => ({ topics: [topic], timeoutMs: TIMEOUT_MS }), {
          timeoutMs: TIMEOUT_MS,
        });
        const errorCode = response.topics[0]?.errorCode ?? NO_ERROR;
        const code = errorCodeFromNumber(errorCode);
        if (errorCode === NO_ERROR || code === 'TOPIC_ALREADY_EXISTS') {
          if (await cluster.refresh([LEDGER_TOPIC])) return;
        } else if (!isRetriable(code) && code !== 'INVALID_REPLICATION_FACTOR') {
          // The replication factor is rejected while too few brokers are unfenced.
          throw new Error(`unexpected CreateTopics error ${code}`);
        }
      } catch (error) {
        if (!(error instanceof LinkLost)) throw error;
      }
      await sleep(cluster.ports, RETRY_MS);
    }
  }

  /** Reads all partitions with both isolation levels, again and again. */
  async #audit(cluster: KafkaCluster, ports: Ports): Promise<void> {
    const random = this.#world.random.fork(`workload auditor ${ports.clock.nowMs()}`);
    while (!this.#isReadBack) {
      const isLast = this.#isSettled;
      const untilMs = isLast ? Number.POSITIVE_INFINITY : ports.clock.nowMs() + READING_MS / this.#world.options.pace;
      await cluster.refresh([LEDGER_TOPIC]);
      const passes = Array.from({ length: cluster.partitionCount(LEDGER_TOPIC) }, (_, partition) =>
        [true, false].map((isCommittedOnly) => {
          const options = { isCommittedOnly, fromAny: random.chance(0.5) };
          const reader = new TransactionReader(this.#world, cluster, { topic: LEDGER_TOPIC, partition }, options);
          return this.#read(reader, partition, cluster, untilMs);
        }),
      );
      await Promise.all(passes.flat());
      this.#isReadBack = isLast;
      await sleep(ports, RETRY_MS);
    }
    cluster.close();
  }

  async #read(reader: TransactionReader, partition: number, cluster: KafkaCluster, untilMs: number): Promise<void> {
    const { ghost } = this.#world;
    const key = topicPartitionKey(ghost.topicIds.get(LEDGER_TOPIC) ?? '', partition);
    const isLast = untilMs === Number.POSITIVE_INFINITY;
    while (
      isLast
        ? reader.position < (ghost.transactions.replicatedEnds.get(key) ?? 0)
        : cluster.ports.clock.nowMs() < untilMs
    ) {
      const isServed = (await reader.poll()) !== undefined;
      await sleep(cluster.ports, isLast ? REST_MS : REST_MS * this.#world.options.pace);
      if (!isServed) await cluster.refresh([LEDGER_TOPIC]);
    }
  }
}
