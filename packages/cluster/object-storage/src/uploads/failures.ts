import { DiskError, type Logger, LogThrottle, type Ports, RequestError, RpcError } from '@moldau/base';
import { isStorageError } from '../formats/storage-error.ts';

type Activity = 'manifests' | 'uploads' | 'reads';

interface Failure {
  /** The latest error. */
  readonly error: Error;
  /** Monotonic times of the first and the latest error. */
  readonly sinceMs: number;
  readonly lastMs: number;
}

/**
 * Returns the error if it is one that the bucket, the storage coordinator, the controller or a disk can cause. Any
 * other error is a bug, and is thrown.
 */
export function expected(error: unknown): Error {
  if (isStorageError(error)) return error;
  for (const kind of [RequestError, RpcError, DiskError]) if (error instanceof kind) return error;
  throw error;
}

/** Logs the failures of tiering, and remembers each for the list of problems until that activity succeeds again. */
export class Failures {
  readonly current: Map<Activity, Failure> = new Map();
  readonly #ports: Pick<Ports, 'clock'>;
  readonly #logger: Logger;
  readonly #throttle: LogThrottle;

  constructor(ports: Pick<Ports, 'clock' | 'timers'>, logger: Logger) {
    this.#ports = ports;
    this.#logger = logger;
    this.#throttle = new LogThrottle(ports.timers);
  }

  note(activity: Activity, cause: unknown): void {
    const [error, lastMs] = [expected(cause), this.#ports.clock.nowMs()];
    this.current.set(activity, { error, lastMs, sinceMs: this.current.get(activity)?.sinceMs ?? lastMs });
    this.#throttle.note(activity, (count) =>
      this.#logger.warn('object storage is not available', { activity, reason: error.message, count }),
    );
  }

  /**
   * Logs a warning about a partition, and throttles repetitions.
   *
   * @param message a constant text, by which repetitions are recognized
   */
  log(message: string, { topic, partition }: { topic: string; partition: number }, reason: string): void {
    this.#throttle.note(message, (count) => this.#logger.warn(message, { topic, partition, reason, count }));
  }

  close(): void {
    this.#throttle.close();
  }
}
