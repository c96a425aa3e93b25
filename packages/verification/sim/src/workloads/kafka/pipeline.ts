import type { Ports } from '@moldau/base';
import { LEDGER_TOPIC } from '../../world/observe/transaction-ghosts.ts';
import type { World } from '../../world/world.ts';
import { sleep } from '../client-machine.ts';
import { CoordinatorClient } from './coordinator-client.ts';
import type { KafkaCluster } from './kafka-cluster.ts';
import { LinkLost } from './kafka-link.ts';
import { TransactionReader } from './transaction-reader.ts';
import type { TransactionalClient, TransactionalOutcome } from './transactional-client.ts';

const GROUP = 'pipeline';
const INPUT = { topic: LEDGER_TOPIC, partition: 0 };
const REST_MS = 300;
const COMMIT_SHARE = 0.7;
const TRANSACTION_MS = 5_000;

export interface PipelineParts {
  readonly world: World;
  readonly ports: Ports;
  readonly cluster: KafkaCluster;
  /** The connections for the group, whose coordinator may be another broker. */
  readonly coordination: KafkaCluster;
  readonly client: TransactionalClient;
  readonly isOver: () => boolean;
}

/**
 * Copies the records of one partition to another. The offsets of its group are committed in the same transactions, so
 * each record must be copied once.
 */
export async function runPipeline(parts: PipelineParts, outputPartition: number): Promise<void> {
  const { world, ports, cluster, coordination, client, isOver } = parts;
  const random = world.random.fork(`workload pipeline ${ports.clock.nowMs()}`);
  const coordinator = new CoordinatorClient(coordination, cluster, GROUP);
  const reader = new TransactionReader(world, cluster, INPUT, { isCommittedOnly: true, fromAny: false });
  let outcome: TransactionalOutcome = 'lost';
  while (!isOver()) {
    await sleep(ports, random.between(0, REST_MS));
    if (outcome !== 'done') {
      // The offset is read after the last transaction of the previous run has ended.
      outcome = await client.initialize(TRANSACTION_MS, false);
      const position = await committedOffset(coordinator, ports, isOver);
      if (outcome !== 'done' || position === undefined) continue;
      reader.position = position;
    }
    const from = reader.position;
    const records = await reader.poll();
    if (records === undefined) await cluster.refresh([LEDGER_TOPIC]);
    if (records === undefined || records.length === 0) continue;
    const values = records.map(({ offset }) => copyOf(offset));
    const isCommitted = random.chance(COMMIT_SHARE);
    const steps = [
      () => client.begin(LEDGER_TOPIC, [outputPartition]),
      () => client.write({ topic: LEDGER_TOPIC, partition: outputPartition, values }),
      () => client.commitOffset(GROUP, coordinator, { ...INPUT, offset: reader.position }),
      () => world.bucket?.steps.aimCommit(ports.timers).then(() => client.end(isCommitted)) ?? client.end(isCommitted),
    ];
    for (const step of steps) if (outcome === 'done') outcome = await step();
    if (!isCommitted) reader.position = from;
  }
  cluster.close();
  coordinator.close();
}

/** Returns the value of the copy of the input record at this offset. */
function copyOf(offset: number): string {
  return `copy of ${INPUT.partition}@${offset}`;
}

async function committedOffset(
  coordinator: CoordinatorClient,
  ports: Ports,
  isOver: () => boolean,
): Promise<number | undefined> {
  while (!isOver()) {
    try {
      const found = await coordinator.committed([INPUT]);
      if (typeof found !== 'string') return Math.max(0, found[0]?.offset ?? 0);
    } catch (error) {
      if (!(error instanceof LinkLost)) throw error;
    }
    coordinator.forget();
    await sleep(ports, REST_MS);
  }
  return undefined;
}
