import type { RecordError } from '@moldau/base';
import { type BatchHeader, isTransactional, jobIdProblem } from '@moldau/records';
import type { ProduceRejection } from '../broker-view.ts';
import type { IdWindow, SentJob } from './id-window.ts';
import { walkJobs } from './job-records.ts';

/** Maximum number of ids in a batch, since they are looked up in one turn. librdkafka sends at most as many records. */
const BATCH_IDS_MAX = 10_000;
const IN_TRANSACTION = 'a job with an id cannot be sent in a transaction: send it outside of one, or without its id';

/** Returns the jobs of a checked batch that can be duplicates, or why the batch is rejected. Runs in steps. */
export function* sentJobs(
  records: Uint8Array,
  header: BatchHeader,
  window: IdWindow,
): Generator<void, SentJob[] | ProduceRejection> {
  const jobs: SentJob[] = [];
  const recordErrors: RecordError[] = [];
  let count = 0;
  yield* walkJobs(records, header, (job) => {
    if (job.isUnchecked || ++count > BATCH_IDS_MAX) return;
    const message = isTransactional(header) ? IN_TRANSACTION : jobIdProblem(job.id);
    if (message === undefined) jobs.push(window.digest(job));
    else recordErrors.push({ index: job.offsetDelta, message });
  });
  const [first] = recordErrors;
  if (first !== undefined) return { kind: 'rejected', code: 'INVALID_RECORD', message: first.message, recordErrors };
  if (count <= BATCH_IDS_MAX) return jobs;
  const message = `a batch has ${count} jobs with an id, and the limit is ${BATCH_IDS_MAX}: send smaller batches`;
  return { kind: 'rejected', code: 'MESSAGE_TOO_LARGE', message };
}
