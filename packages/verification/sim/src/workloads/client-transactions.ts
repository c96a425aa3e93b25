import type { Ports } from '@moldau/base';
import { type Client, type ClientErrorCode, string } from '@moldau/client';
import { LEDGER_TOPIC } from '../world/observe/transaction-ghosts.ts';
import type { World } from '../world/world.ts';
import { expectMoldauError, sleep } from './client-machine.ts';
import { drawPause, drawTimeout, drawTransaction, type TransactionPlan } from './transaction-plan.ts';

const DELIVERY_TIMEOUT_MS = 10_000;
const REQUEST_TIMEOUT_MS = 3_000;
/** The topic may not exist yet. The other codes are those of transactions that cannot be committed, or not surely. */
const CODES: readonly ClientErrorCode[] = [
  'UNKNOWN_TOPIC_OR_PARTITION',
  'PRODUCER_FENCED',
  'TRANSACTION_ABORTABLE',
  'OUTCOME_UNKNOWN',
];

/** Ends a transaction on purpose. */
class Abort extends Error {
  override readonly name = 'Abort';
}

interface Run {
  readonly world: World;
  readonly ports: Ports;
  readonly transactionalId: string;
  /** Unique name of this life. */
  readonly name: string;
  readonly isOver: () => boolean;
}

/** Runs one transaction after another with the production client. A fenced producer is replaced by a new one. */
export async function runClientTransactions(client: Client, run: Run): Promise<void> {
  const { world, ports, transactionalId, name, isOver } = run;
  const random = world.random.fork(`workload ${name}`);
  const limits = { deliveryTimeoutMs: DELIVERY_TIMEOUT_MS, requestTimeoutMs: REQUEST_TIMEOUT_MS };
  const open = () =>
    client.producer({ transactionalId, transactionTimeoutMs: drawTimeout(random), value: string(), ...limits });
  let producer = open();
  for (let count = 0; !isOver(); count++) {
    const plan = drawTransaction(random, `${name}.${count}`);
    try {
      await producer.transaction(async (transaction) => {
        const sent = plan.partitions.flatMap(({ partition, batches }) =>
          batches.flat().map((value) => transaction.send(LEDGER_TOPIC, { value, partition })),
        );
        await Promise.all(sent);
        await sleep(ports, plan.idleMs);
        if (world.bucket) await world.bucket.steps.aimCommit(ports.timers);
        if (!plan.isCommitted) throw new Abort();
      });
      world.coverage.transactionsCommitted++;
      world.ghost.transactionSeen({ kind: 'ended', values: valuesOf(plan), outcome: 'commit' });
    } catch (error) {
      // The producer aborts as well as it can. Otherwise the coordinator does it later.
      if (error instanceof Abort) world.coverage.transactionsAborted++;
      else if (expectMoldauError(world, error, CODES).code === 'PRODUCER_FENCED') {
        await producer.close();
        producer = open();
      }
    }
    await sleep(ports, drawPause(random) / world.options.pace);
  }
}

function valuesOf({ partitions }: TransactionPlan): readonly string[] {
  return partitions.flatMap(({ batches }) => batches.flat());
}
