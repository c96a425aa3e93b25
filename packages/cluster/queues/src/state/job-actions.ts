import { type Offset, RequestError } from '@moldau/base';
import type { UnfinishedRecords } from '../runs/unfinished-records.ts';
import type { JobAction, SharePartition } from './share-partition.ts';

/** The result of cancelling a job, or of making it due. */
export interface JobOutcome {
  /** Only `changed` has had an effect. `held`: the job cannot run now, because an earlier one with its key is unfinished. */
  readonly outcome: 'changed' | 'running' | 'finished' | 'held' | 'unknown';
  /**
   * Whether a worker may have begun the job. Running attempts are not stored, so this is also true for each job that the
   * previous leader could have delivered.
   */
  readonly mayHaveStarted: boolean;
}

interface Alteration {
  readonly offset: Offset;
  readonly action: JobAction;
  /** Unix time until which an earlier leader may have delivered the job, if it was due; -1 if none can have. */
  readonly deliveredUntilMs: number;
}

/** Returns what the state has of a job; undefined if it is done. */
export function jobAt(state: SharePartition, offset: Offset): UnfinishedRecords | undefined {
  const [job] = state.unfinished(offset);
  return job?.first === offset ? job : undefined;
}

/** Whether a job that waits may have been delivered before. See {@link Alteration.deliveredUntilMs}. */
export function mayBeDelivered(job: UnfinishedRecords, deliveredUntilMs: number): boolean {
  return job.deliveryCount > 0 || (!job.isHeld && job.dueMs <= deliveredUntilMs);
}

/** Applies an action to a job that was read, if the job waits. @throws RequestError */
export function alterJob(state: SharePartition, { offset, action, deliveredUntilMs }: Alteration): JobOutcome {
  if (!state.mayAlter(offset, action)) {
    const message = 'the partition cannot store more changes of single jobs; let workers finish some, and try again';
    throw new RequestError('POLICY_VIOLATION', message);
  }
  const job = jobAt(state, offset);
  if (job === undefined || job.kind === 'dead') return { outcome: 'finished', mayHaveStarted: true };
  if (job.kind === 'running') return { outcome: 'running', mayHaveStarted: true };
  const mayHaveStarted = mayBeDelivered(job, deliveredUntilMs);
  if (action === 'run' && job.isHeld) return { outcome: 'held', mayHaveStarted };
  state.alter(offset, action);
  return { outcome: 'changed', mayHaveStarted };
}
