import type { SimRandom } from '@moldau/sim-host';

/** Partitions that the producers write to. One more gets the output of the pipeline. */
export const LEDGER_PARTITIONS = 3;
const COMMIT_SHARE = 0.7;
/** Share of transactions that are left alone until after their timeout. */
const ABANDONED_SHARE = 0.05;
const TRANSACTION_MS_MIN = 1_500;
const TRANSACTION_MS_MAX = 8_000;
const PAUSE_MS_MAX = 1_000;
const BATCHES_MAX = 2;
const RECORDS_MAX = 4;

/** The records of one partition, in batches that are sent one after another. */
interface PartitionPlan {
  readonly partition: number;
  readonly batches: readonly (readonly string[])[];
}

/** What a producer does in one transaction. */
export interface TransactionPlan {
  readonly partitions: readonly PartitionPlan[];
  readonly isCommitted: boolean;
  /** Time for which the producer does nothing before it ends the transaction. */
  readonly idleMs: number;
}

/** @param name starts each value, and is never used twice */
export function drawTransaction(random: SimRandom, name: string): TransactionPlan {
  const first = below(random, LEDGER_PARTITIONS);
  const partitions = Array.from({ length: 1 + below(random, LEDGER_PARTITIONS) }, (_, index) => {
    const partition = (first + index) % LEDGER_PARTITIONS;
    const batches = Array.from({ length: 1 + below(random, BATCHES_MAX) }, (__, batch) =>
      Array.from({ length: 1 + below(random, RECORDS_MAX) }, (___, at) => `${name}/${partition}#${batch}.${at}`),
    );
    return { partition, batches };
  });
  const idleMs = random.chance(ABANDONED_SHARE) ? TRANSACTION_MS_MAX : 0;
  return { partitions, idleMs, isCommitted: random.chance(COMMIT_SHARE) };
}

/** Draws the timeout after which the coordinator aborts a transaction. */
export function drawTimeout(random: SimRandom): number {
  return Math.round(random.between(TRANSACTION_MS_MIN, TRANSACTION_MS_MAX));
}

/** Draws the pause between two transactions. */
export function drawPause(random: SimRandom): number {
  return random.between(0, PAUSE_MS_MAX);
}

function below(random: SimRandom, end: number): number {
  return Math.floor(random.between(0, end));
}
