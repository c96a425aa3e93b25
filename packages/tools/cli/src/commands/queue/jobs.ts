import { findQueue, jobRefusal, topicOfQueue } from '@moldau/admin-plans';
import { counted } from '@moldau/base';
import type { JobChange, JobFate, JobName, JobState, ListedJob, QueueDescription } from '@moldau/client';
import { findJob, partsOf } from '@moldau/client/parts';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import { jsonRecord } from '../../output/record-json.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';
import { bytesCell } from './cells.ts';

interface ListOptions {
  readonly topic?: string;
  readonly state?: JobState;
  readonly limit: number;
  readonly after?: string;
  readonly all?: boolean;
}

interface Change {
  readonly verb: 'cancel' | 'run';
  readonly ids: readonly string[];
  readonly topic: string | undefined;
}

/** The most that `admin.listJobs` accepts. */
const PAGE_JOBS_MAX = 1000;

const JOB: readonly Column<ReturnType<typeof rowOf>>[] = [
  { header: 'ID', value: (job) => job.id },
  { header: 'STATE', value: (job) => (job.isHeld ? `${job.state},held` : job.state) },
  { header: 'DUE', value: (job) => timeText(job.dueMs) },
  { header: 'ATTEMPTS', value: (job) => job.attempts, right: true },
  { header: 'KEY', value: (job) => bytesCell(job.record.key) },
  { header: 'VALUE', value: (job) => bytesCell(job.record.value) },
];

const CHANGED: readonly Column<{ readonly id: string; readonly result: string; readonly mayHaveStarted: boolean }>[] = [
  { header: 'ID', value: (job) => job.id },
  { header: 'RESULT', value: (job) => job.result },
  { header: 'MAY-HAVE-STARTED', value: (job) => (job.mayHaveStarted ? 'yes' : 'no') },
];

const FATE: readonly Column<JobFate>[] = [
  { header: 'ID', value: (job) => job.id },
  { header: 'STATE', value: (job) => job.state },
  { header: 'DUE', value: (job) => (job.dueMs === undefined ? '' : timeText(job.dueMs)) },
  { header: 'ATTEMPTS', value: (job) => job.attempts ?? '', right: true },
  { header: 'ERROR', value: (job) => job.error ?? '' },
];

/** Prints the jobs as they are read. */
export async function listJobs(context: Context, group: string, options: ListOptions): Promise<number> {
  context.io.endWithReader?.();
  const admin = await context.admin();
  const topic = topicOfQueue(await findQueue(admin, group, context.call), options.topic);
  const listing = context.listing({ kind: 'JobList', columns: JOB });
  let { after } = options;
  let left = options.all ? Infinity : options.limit;
  do {
    const filter = { group, topic, state: options.state, after, limit: Math.min(left, PAGE_JOBS_MAX) };
    const { jobs, next } = await admin.listJobs(filter, context.call);
    await listing.add(jobs.map((job) => rowOf(job, topic)));
    left -= jobs.length;
    after = next;
  } while (after !== undefined && left > 0);
  const code = await listing.end();
  if (after !== undefined) context.note(`more jobs may follow: add --after ${after}, or use --all`);
  return code;
}

/** Prints the fates of jobs. Each unknown id is an error. */
export async function describeJobs(
  context: Context,
  group: string,
  { ids, topic: chosen }: Omit<Change, 'verb'>,
): Promise<number> {
  const admin = await context.admin();
  const topic = topicOfQueue(await findQueue(admin, group, context.call), chosen);
  const listing = context.listing({ kind: 'JobFateList', columns: FATE });
  const fates: JobFate[] = [];
  for (const id of new Set(ids)) fates.push(await admin.describeJob({ group, topic, id }, context.call));
  await listing.add(fates.filter(({ state }) => state !== 'unknown'));
  const unknown = fates.filter(({ state }) => state === 'unknown');
  const hint = "a job that has ended is known for its queue's fateWindow";
  return await listing.end(
    unknown.map(({ id }) => ({ name: id, ...jobRefusal({ group, topic, id }, 'unknown'), hint })),
  );
}

/** Cancels jobs, or makes them due. Each job that stays as it was is an error. */
export async function changeJobs(
  context: Context,
  group: string,
  { verb, ids, topic: chosen }: Change,
): Promise<number> {
  const admin = await context.admin();
  const queue = await findQueue(admin, group, context.call);
  const topic = topicOfQueue(queue, chosen);
  const expectedTopicId = (await admin.describeTopics([topic], context.call))[0]?.topicId;
  const jobs = [...new Set(ids)].map((id) => ({ group, topic, id, expectedTopicId }));
  const isDry = context.options.dryRun === true;
  if (isDry) context.note('nothing was changed: --dry-run');
  else if (verb === 'cancel')
    await context.confirm(`this cancels ${counted(jobs.length, 'job')} of queue ${group}. This cannot be undone`);
  // If a call fails, the output still has the jobs that were changed before.
  const listing = context.listing({ kind: 'JobChangeList', columns: CHANGED });
  const errors: JsonError[] = [];
  for (const job of jobs) {
    const { outcome, mayHaveStarted } = await (isDry
      ? predict(context, job, verb)
      : admin[`${verb}Job`](job, context.call));
    if (outcome === 'changed')
      await listing.add([{ id: job.id, result: verb === 'run' ? 'due' : 'cancelled', mayHaveStarted }]);
    else errors.push({ name: job.id, ...jobRefusal(job, outcome), hint: `npx moldau queue jobs ${group}` });
  }
  if (verb === 'run' && errors.length < jobs.length) noteStandstill(context, queue);
  return await listing.end(errors);
}

/** Says why a job that is due does not start. */
export function noteStandstill(context: Context, { groupId, isPaused, counts }: QueueDescription): void {
  if (isPaused) context.note(`no job starts while the queue is paused: npx moldau queue resume ${groupId}`);
  else if (counts?.workers === 0) context.note(`no job starts until queue ${groupId} has a worker`);
}

/** Returns what a change would answer now. It cannot tell a finished job from an unknown one. */
async function predict(context: Context, { group, topic, id }: JobName, verb: Change['verb']): Promise<JobChange> {
  const client = await context.client();
  const found: ListedJob[] = [];
  for (const { partition, offset } of await findJob(partsOf(client), { group, topic, id }, context.call)) {
    const { jobs } = await client
      .admin()
      .listJobs({ group, topic, after: `${partition}:${offset}`, limit: 1 }, context.call);
    found.push(...jobs.filter((job) => job.partition === partition && job.offset === offset));
  }
  const mayHaveStarted = found.some(({ attempts }) => attempts > 0);
  if (found.some(({ state }) => state === 'running')) return { outcome: 'running', mayHaveStarted };
  if (verb === 'run' && found.some(({ isHeld }) => isHeld)) return { outcome: 'held', mayHaveStarted };
  return { outcome: found.length > 0 ? 'changed' : 'unknown', mayHaveStarted };
}

function rowOf(job: ListedJob, topic: string) {
  const { id, state, dueMs, attempts, isHeld = null, valueBytes } = job;
  return { id, state, dueMs, attempts, isHeld, valueBytes, record: jsonRecord({ ...job, topic }) };
}
