import { type DeclaredQueue, defineQueue, string } from '@moldau/client';

/** The queue of a workload, as its sender and its workers declare it. Its topic exists already. */
export function declaredQueue(name: string, partitions: number): DeclaredQueue<string, string, string, string> {
  return defineQueue(name, {
    partitions,
    key: string(),
    value: string(),
    orderBy: 'key',
    retries: 4,
    backoff: { firstMs: 100, maxMs: 400 },
    idWindow: '1m',
  });
}

/** What a worker tells the run about one attempt, as a line of JSON. */
export interface AttemptReport {
  readonly key: string;
  readonly sequence: number;
  readonly value: string;
  readonly partition: number;
  /** By the monotonic clock of the machine, which all workers share. */
  readonly startedMs: number;
  /** Time since the job was sent. */
  readonly waitedMs: number;
  readonly isDone: boolean;
}
