import { type ClientErrorCode, MoldauError } from '../base/errors.ts';
import { partitionKey } from '../base/partition-name.ts';
import type { Message } from '../records/record.ts';

type AnyMessage = Message<unknown, unknown>;

/** Errors with which a transaction fails because of a record that a handler has sent. */
const SENT_RECORD_ERRORS: ReadonlySet<ClientErrorCode> = new Set([
  'BAD_RECORD',
  'INVALID_ARGUMENT',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'MESSAGE_TOO_LARGE',
]);
/** Records whose failures are remembered. It is far above the concurrency; only records of lost partitions add up. */
const FAILED_RECORDS_MAX = 100_000;

/** How often the handler of a record has failed, and its last error. */
export interface RecordFailures {
  readonly attempts: number;
  readonly error: unknown;
}

/** A record that has made a transaction fail, and how often it has failed. */
interface Culprit {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly attempts: number;
}

/**
 * Finds the records that make the transactions of `consumer.run` fail. What their handlers have sent must be aborted,
 * so a record gets its dead letter in a later transaction, in place of another attempt.
 *
 * A handler that throws is to blame, unless its transaction had failed before: then all handlers get the same error. If
 * that is the rejection of a sent record, the records are repeated each in its own transaction, until the failing one
 * is found.
 */
export class FailedRecords {
  readonly #retries: number;
  readonly #failures = new Map<string, RecordFailures>();
  /** Number of the next transactions that get only one record. */
  #singles = 0;
  /** The records of the open transaction that were passed to the handler. */
  #handled: AnyMessage[] = [];
  #letters: AnyMessage[] = [];
  /** Of the records that are to blame for the open transaction, the one with the most attempts. */
  #culprit: Culprit | undefined;

  constructor(retries: number) {
    this.#retries = retries;
  }

  /** Whether the transaction ends with this record, so that the failure of a later one does not undo the progress. */
  isLast(message: AnyMessage): boolean {
    return this.#singles > 0 || (this.#failures.size > 0 && this.#failures.has(keyOf(message)));
  }

  /** Notes a record of the open transaction. Returns its failures if it has no attempts left, or cannot be decoded. */
  begin(message: AnyMessage, badError: MoldauError | undefined): RecordFailures | undefined {
    if (badError !== undefined) {
      this.#letters.push(message);
      return { attempts: 1, error: badError };
    }
    const failures = this.#failures.size > 0 ? this.#failures.get(keyOf(message)) : undefined;
    const isGivenUp = failures !== undefined && failures.attempts > this.#retries;
    (isGivenUp ? this.#letters : this.#handled).push(message);
    return isGivenUp ? failures : undefined;
  }

  blame(message: AnyMessage, error: unknown): void {
    const attempts = (this.#failures.get(keyOf(message))?.attempts ?? 0) + 1;
    if (this.#failures.size >= FAILED_RECORDS_MAX) this.#failures.clear();
    this.#failures.set(keyOf(message), { attempts, error });
    const { topic, partition, offset } = message;
    if (attempts > (this.#culprit?.attempts ?? 0))
      this.#culprit = { topic, partition, offset: Number(offset), attempts };
  }

  committed(): void {
    if (this.#failures.size > 0)
      for (const each of [...this.#handled, ...this.#letters]) this.#failures.delete(keyOf(each));
    this.#singles = Math.max(this.#singles - 1, 0);
    this.#reset();
  }

  /**
   * Returns the record that is to blame, or no attempts while it is not known which one is; undefined if the transaction
   * has failed for another reason than its records.
   */
  aborted(error: unknown): Culprit | { readonly attempts: 0 } | undefined {
    const isRejection = error instanceof MoldauError && SENT_RECORD_ERRORS.has(error.code);
    const [only] = this.#handled;
    const count = this.#handled.length + this.#letters.length;
    const isSuspected = this.#culprit === undefined && isRejection && only !== undefined;
    if (isSuspected && count === 1) this.blame(only, error);
    else if (isSuspected) this.#singles = count;
    const culprit = this.#culprit;
    this.#reset();
    return culprit ?? (isSuspected ? { attempts: 0 } : undefined);
  }

  #reset(): void {
    this.#handled = [];
    this.#letters = [];
    this.#culprit = undefined;
  }
}

function keyOf(message: AnyMessage): string {
  return `${partitionKey(message)} ${message.offset}`;
}
