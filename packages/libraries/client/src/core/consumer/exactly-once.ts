import { MoldauError } from '../base/errors.ts';
import { delay, LinkedAbortController } from '../base/waiting.ts';
import type { Producer } from '../producer/producer.ts';
import type { Message } from '../records/record.ts';
import type { OffsetCommitter, Transaction } from '../transactions/transaction.ts';
import type { DeadLetters } from './dead-letters.ts';
import { FailedRecords } from './failed-records.ts';
import { isLoss } from './group/committer.ts';
import { type KeyedMessage, RecordRun, type RunParts } from './record-run.ts';
import { type RunSettings, retryWaitMs } from './run-options.ts';

/** Time between the transactions of a run that waits for its cluster, or for the standby to take over. */
const OUTAGE_RETRY_MS = 500;

interface Participants<K, V, ProducedK, ProducedV> {
  readonly consumer: OffsetCommitter;
  readonly producer: Producer<ProducedK, ProducedV>;
  readonly handler: (message: Message<K, V>, transaction: Transaction<ProducedK, ProducedV>) => unknown;
}

/** Only with a dead-letter topic. */
interface GivingUp {
  readonly letters: DeadLetters;
  readonly failed: FailedRecords;
}

interface Failure {
  readonly error: unknown;
  /** Whether the handlers had succeeded. Only then does the code of the error speak of this transaction. */
  readonly isHandled: boolean;
  /** Whether the cluster has caused it, and the client has a standby. The run then waits for either of them. */
  readonly isOutage: boolean;
}

/**
 * Passes records to the handler in one transaction after the other. Each contains what the handler sends, and the
 * offsets of the records. So a record counts as handled exactly when its results are committed.
 *
 * @throws the error of a handler; MoldauError
 */
export async function runInTransactions<K, V, ProducedK, ProducedV>(
  parts: RunParts<K, V>,
  settings: RunSettings,
  of: Participants<K, V, ProducedK, ProducedV>,
): Promise<void> {
  const { ports, letters } = parts;
  const givingUp = letters && { letters, failed: new FailedRecords(settings.retries) };
  let failures = 0;
  while (await parts.recover()) {
    const failure = await runTransaction(parts, settings, of, givingUp);
    if (failure === undefined) {
      givingUp?.failed.committed();
      failures = 0;
      continue;
    }
    const { error, isHandled } = failure;
    const blamed = givingUp?.failed.aborted(error);
    if (failure.isOutage && !parts.aborter.aborted) {
      ports.logger.warn('consumer.transaction_interrupted', { err: error });
      await pause(parts, settings, OUTAGE_RETRY_MS);
      continue;
    }
    if (isHandled && error instanceof MoldauError && error.code === 'OUTCOME_UNKNOWN') {
      ports.logger.warn('consumer.commit_unanswered', { err: error });
      // Only the commit has this code: an unacknowledged record of a transaction has TIMED_OUT. The next transaction
      // begins when the commit is carried out, and throws otherwise.
      await of.producer.transaction(() => undefined);
      continue;
    }
    // A rebalance is no failure: the records of a partition that moved are handled by its new member.
    if (!(isHandled && isLoss(error)) && blamed === undefined) failures++;
    if (parts.aborter.aborted || failures > settings.retries) throw error;
    // Neither the search for the record nor its letter needs a backoff.
    const isAtOnce = blamed !== undefined && (blamed.attempts === 0 || blamed.attempts > settings.retries);
    const waitMs = isAtOnce ? 0 : retryWaitMs(settings, blamed?.attempts ?? Math.max(failures, 1));
    ports.logger.warn('consumer.transaction_failed', { attempts: failures, ...blamed, waitMs, err: error });
    await pause(parts, settings, waitMs);
  }
}

/** Ends early, and without an error, when the run ends. */
async function pause<K, V>(parts: RunParts<K, V>, settings: RunSettings, waitMs: number): Promise<void> {
  const aborter = new LinkedAbortController(settings.signal, parts.aborter);
  await delay(parts.ports.timers, waitMs, aborter).catch(() => undefined);
  aborter.unlink();
}

async function runTransaction<K, V, ProducedK, ProducedV>(
  parts: RunParts<K, V>,
  settings: RunSettings,
  of: Participants<K, V, ProducedK, ProducedV>,
  givingUp: GivingUp | undefined,
): Promise<Failure | undefined> {
  let run: RecordRun<K, V> | undefined;
  let isHandled = false;
  let begun: Transaction<ProducedK, ProducedV> | undefined;
  try {
    await of.producer.transaction(async (transaction) => {
      begun = transaction;
      run = new RecordRun(parts, settings, (taken) =>
        givingUp === undefined
          ? of.handler(taken.message, transaction)
          : handleOrGiveUp(taken, transaction, of.handler, givingUp),
      );
      const count = await run.runTransaction((message) => givingUp?.failed.isLast(message) === true);
      isHandled = true;
      if (count > 0) await transaction.commitOffsets(of.consumer);
    });
    run?.release(true);
    return undefined;
  } catch (error) {
    run?.release(false);
    // A handler may throw anything, so only the transaction knows whether the cluster has failed it.
    const cause = begun === undefined || isHandled ? error : begun.failure;
    const mayPass = cause instanceof MoldauError && (cause.retriable || cause.code === 'OUTCOME_UNKNOWN');
    return { error, isHandled, isOutage: mayPass && parts.standby !== undefined };
  }
}

async function handleOrGiveUp<K, V, ProducedK, ProducedV>(
  { message, bytes, badError }: KeyedMessage<K, V>,
  transaction: Transaction<ProducedK, ProducedV>,
  handler: Participants<K, V, ProducedK, ProducedV>['handler'],
  { letters, failed }: GivingUp,
): Promise<void> {
  const failures = failed.begin(message, badError);
  if (failures !== undefined) return await letters.send({ message, bytes, ...failures }, transaction);
  try {
    await handler(message, transaction);
  } catch (error) {
    if (transaction.failure === undefined) failed.blame(message, error);
    throw error;
  }
}
