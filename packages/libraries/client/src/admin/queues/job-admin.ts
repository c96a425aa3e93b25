/** The admin's calls for single jobs. The leaders of their partitions answer. */

import { type KnownOptions, present, randomUuid, stringifiable, type UnaryMethod } from '@moldau/base';
import {
  type AlterJobResponse,
  type ListJobsResponse,
  type PurgeJobsResponse,
  ShareApiService,
  type ListedJob as WireJob,
} from '@moldau/proto';
import { type JobQueue, jobIdOf } from '@moldau/records';
import { checkNumber, checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import type { CallOptions } from '../../core/cluster/broker-calls.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { formOfJobId, searchJobs } from '../../core/cluster/job-ids.ts';
import { askLeaders } from '../../core/cluster/leader-calls.ts';
import { LATEST, listOffsets } from '../../core/cluster/list-offsets.ts';
import { recordBytesMax } from '../../core/records/record.ts';
import { checkTopics } from '../calls/expected-state.ts';
import type { JobChange, JobFate, JobFilter, JobName, JobPage, ListedJob, PurgedJobs } from './job-types.ts';

export const JOB_FILTER_OPTIONS: KnownOptions<keyof JobFilter> = {
  names: { group: true, topic: true, state: true, limit: true, after: true },
};

const PAGE_JOBS = 100;
/** A page ends at one of these limits. The last response may add half a second, and 1 MiB and a job. */
const PAGE_JOBS_MAX = 1000;
const PAGE_BYTES_MAX = 4 * 1024 * 1024;
const PAGE_MS_MAX = 2000;

/** If several jobs have the id, the first of these outcomes is that of the call. */
const OUTCOMES = ['running', 'held', 'changed', 'finished'] as const;

export async function listJobs(source: ClientParts, filter: JobFilter, options: CallOptions): Promise<JobPage> {
  checkFilter(filter);
  const { group: groupId, topic, state = 'unspecified', limit = PAGE_JOBS, after = '0:0' } = filter;
  const { clock } = source.ports;
  const endMs = clock.nowMs() + Math.min(PAGE_MS_MAX, options.timeoutMs / 2);
  const remaining = countDown(source, options);
  const { topicId, partitionCount } = await source.metadata.awaitTopic(topic, options);
  let [partition = 0, fromOffset = 0] = after.split(':').map(Number);
  const jobs: ListedJob[] = [];
  let bytes = 0;
  do {
    const request = { groupId, topicId, partition, fromOffset, state, limit: limit - jobs.length } as const;
    const response = await askLeader(source, topic, ShareApiService.listJobs, request, remaining());
    for (const job of response.jobs.map((each) => jobOf(filter, each, request.partition))) {
      jobs.push(job);
      bytes += recordBytesMax(job);
    }
    fromOffset = response.nextOffset ?? 0;
    if (response.nextOffset === undefined && ++partition >= partitionCount) return { jobs, next: undefined };
  } while (jobs.length < limit && bytes < PAGE_BYTES_MAX && clock.nowMs() < endMs);
  return { jobs, next: `${partition}:${fromOffset}` };
}

/** Changes all jobs that have the id. */
export async function alterJob(
  source: ClientParts,
  { group, topic, id, expectedTopicId }: JobName,
  change: 'cancel' | 'run',
  options: CallOptions,
): Promise<JobChange> {
  for (const [name, given] of Object.entries({ group, topic, id })) checkText(name, given);
  const remaining = countDown(source, options);
  await checkTopics(source, [{ topic, expectedTopicId }], options);
  const topicId = expectedTopicId || (await source.metadata.awaitTopic(topic, options)).topicId;
  const requestId = randomUuid(source.ports.random);
  const responses: AlterJobResponse[] = [];
  for (const { partition, offset } of await findJob(source, { topic, group, id }, remaining())) {
    const request = {
      groupId: group,
      topicId,
      partition,
      offset: Number(offset),
      furtherOffsets: [],
      change,
      requestId,
    };
    responses.push(await askLeader(source, topic, ShareApiService.alterJob, request, remaining()));
  }
  const outcome = OUTCOMES.find((each) => responses.some((response) => response.outcome === each)) ?? 'unknown';
  if (
    change === 'cancel' &&
    !id.startsWith('@') &&
    responses.some((each) => each.outcome === 'changed' && !each.freesIds)
  ) {
    const reason =
      'a new job with a cancelled id may be dropped within idWindow, so check duplicate in the result of send: the partition has too many scattered cancellations';
    source.ports.logger.warn('queue.id_not_freed', { group, id, reason });
  }
  return { outcome, mayHaveStarted: responses.some((each) => each.outcome === outcome && each.mayHaveStarted) };
}

/** Ends the jobs of one partition whose time has passed. Returns for each whether it is certain not to have run. */
export async function expireJobs(
  source: ClientParts,
  { group: groupId, topic, partition }: Pick<JobName, 'group' | 'topic'> & { readonly partition: number },
  offsets: readonly number[],
  options: CallOptions,
): Promise<boolean[]> {
  const remaining = countDown(source, options);
  const { topicId } = await source.metadata.awaitTopic(topic, options);
  const jobs = { offset: present(offsets[0], 'a job'), furtherOffsets: offsets.slice(1) };
  const request = {
    groupId,
    topicId,
    partition,
    ...jobs,
    change: 'expire',
    requestId: randomUuid(source.ports.random),
  } as const;
  const response = await askLeader(source, topic, ShareApiService.alterJob, request, remaining());
  return [response, ...response.further].map(({ outcome, mayHaveStarted }) => outcome === 'changed' && !mayHaveStarted);
}

/** Describes the newest job with the id. One that is unfinished counts before one that has ended. */
export async function describeJob(
  source: ClientParts,
  { group, topic, id }: JobName,
  options: CallOptions,
): Promise<JobFate> {
  for (const [name, given] of Object.entries({ group, topic, id })) checkText(name, given);
  const jobs = await searchJobs(source, { group, topic, id, withFates: true }, options);
  const job = jobs.find(({ dueMs }) => dueMs !== undefined) ?? jobs[0];
  if (job === undefined) return { id, state: 'unknown' };
  const { fate, partition, offset, deliveryCount: attempts, dueMs, error } = job;
  return stringifiable({
    id,
    state: knownState(fate),
    partition,
    offset: BigInt(offset),
    ...(attempts !== undefined && { attempts }),
    ...(dueMs !== undefined && { dueMs }),
    ...(error !== undefined && { error }),
  });
}

/**
 * Returns where the jobs with this id are, newest first. `@PARTITION:OFFSET` is returned as it is, whether or not a job is
 * there.
 *
 * @throws MoldauError like {@link searchJobs}
 */
export async function findJob(
  source: ClientParts,
  job: JobName,
  options: CallOptions,
): Promise<Pick<ListedJob, 'partition' | 'offset'>[]> {
  const form = formOfJobId(job.id);
  const found = form.kind === 'position' ? [form] : await searchJobs(source, { ...job, withFates: false }, options);
  return found.map(({ partition, offset }) => ({ partition, offset: BigInt(offset) }));
}

function knownState<State extends string>(state: State | 'unspecified'): State {
  if (state !== 'unspecified') return state;
  throw new MoldauError('UNSUPPORTED_VERSION', 'a job has a state that this client does not know: upgrade the client');
}

/** Cancels the jobs that the topic has now, and that no worker has. */
export async function purgeQueue(
  source: ClientParts,
  { group, topic, expectedTopicId, before }: PurgedJobs,
  options: CallOptions,
): Promise<void> {
  for (const [name, given] of Object.entries({ group, topic })) checkText(name, given);
  const remaining = countDown(source, options);
  await checkTopics(source, [{ topic, expectedTopicId }], options);
  const { topicId: presentId, partitionCount: length } = await source.metadata.awaitTopic(topic, options);
  const topicId = expectedTopicId || presentId;
  const queries = Array.from({ length }, (_, partition) => ({ topic, partition, timestamp: LATEST }));
  const ends = before?.map(Number) ?? (await listOffsets(source, queries, remaining())).map(({ offset }) => offset);
  const purges = ends.map(async (endOffset, partition) => {
    let fromOffset = 0;
    do {
      const request = { groupId: group, topicId, partition, fromOffset, endOffset };
      fromOffset = (await askLeader(source, topic, ShareApiService.purgeJobs, request, remaining())).nextOffset;
    } while (fromOffset < endOffset);
  });
  await Promise.all(purges);
}

/** Returns a function that gives the options with the time that is left. */
function countDown({ ports: { clock } }: ClientParts, { timeoutMs, signal }: CallOptions): () => CallOptions {
  const deadlineMs = clock.nowMs() + timeoutMs;
  return () => ({ timeoutMs: Math.max(1, Math.ceil(deadlineMs - clock.nowMs())), signal });
}

async function askLeader<
  Request extends { readonly partition: number },
  Response extends ListJobsResponse | PurgeJobsResponse | AlterJobResponse,
>(
  source: ClientParts,
  topic: string,
  method: UnaryMethod<Request, Response>,
  request: NoInfer<Request>,
  options: CallOptions,
): Promise<Response> {
  const query = { topic, partition: request.partition };
  const responses = await askLeaders<typeof query, Response>(source, [query], {
    ...options,
    what: 'answers about jobs',
    call: async (channel, _, timeoutMs) => [await channel.call(method, request, { timeoutMs })],
  });
  return present(responses.get(query), 'a response to each query');
}

function jobOf(queue: JobQueue, job: WireJob, partition: number): ListedJob {
  const {
    state,
    timestampMs: timestamp,
    deliveryCount: attempts,
    dueMs,
    isHeld,
    valueBytes,
    key = null,
    value = null,
  } = job;
  const headers = job.headers.map((header) => ({ name: header.name, value: header.value ?? null }));
  const record = { partition, offset: BigInt(job.offset), timestamp, key, value, headers };
  return { id: jobIdOf(queue, record), state: knownState(state), dueMs, attempts, isHeld, ...record, valueBytes };
}

function checkFilter({ group, topic, state, limit, after }: JobFilter): void {
  const invalid = (message: string): MoldauError => new MoldauError('INVALID_ARGUMENT', message);
  checkText('group', group);
  checkText('topic', topic);
  checkNumber('limit', limit);
  if (limit !== undefined && (limit < 1 || limit > PAGE_JOBS_MAX))
    throw invalid(`limit must be from 1 to ${PAGE_JOBS_MAX}, not ${limit}`);
  if (state !== undefined && !['waiting', 'delayed', 'running'].includes(state))
    throw invalid(`state must be waiting, delayed or running, not ${String(state)}`);
  if (after !== undefined && !/^\d{1,9}:\d{1,15}$/.test(after))
    throw invalid('after must be the field next of an earlier page');
}
