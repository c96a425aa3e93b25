import { findQueue, jobRefusal, topicOfQueue } from '@moldau/admin-plans';
import { present } from '@moldau/base';
import type { ListedJob } from '@moldau/client';
import { HttpError } from '@moldau/http';
import { JOB_ID } from '@moldau/records';
import type { Route } from '../../app/route.ts';
import type { Masking, TopicMasks } from '../../decode/masking.ts';
import { type DecodedRecord, PREVIEW } from '../../decode/shapes.ts';
import { adminRoute } from '../admin-route.ts';
import { type Job, JobFate, JobFateQuery, JobList, JobQuery, JobRequest, JobResult } from '../shapes/job.ts';
import { queueConfigs } from '../views/queue-summaries.ts';

const JOBS = '/queues/{queue_id}/jobs';

export function jobRoutes(): Route[] {
  return [
    adminRoute(
      {
        method: 'get',
        path: JOBS,
        id: 'listJobs',
        summary: 'List the unfinished jobs of a queue',
        query: JobQuery,
        response: JobList,
      },
      async ({ admin, call, decoder, path: { queue_id: group }, query: { topic_name, state, limit, after } }) => {
        const topic = topicOfQueue(await findQueue(admin, group, call), topic_name);
        const topic_id = present((await admin.describeTopics([topic], call))[0], 'the topic').topicId;
        const { jobs, next = null } = await admin.listJobs({ group, topic, state, limit, after }, call);
        const records = await decoder.decode(
          jobs.map((job) => ({ ...job, topic })),
          PREVIEW,
        );
        return {
          data: jobs.map((job, at) => jobData(job, present(records[at], 'its record'), decoder.masking)),
          topic_id,
          next,
        };
      },
    ),
    fateRoute(),
    changeRoute('cancel', 'Cancel a job that is waiting or delayed'),
    changeRoute('run', 'Make a delayed job due now'),
  ];
}

function fateRoute(): Route {
  return adminRoute(
    {
      method: 'get',
      path: '/queues/{queue_id}/job',
      id: 'getJob',
      summary: 'Say whether a job waits or runs, or how it has ended',
      query: JobFateQuery,
      response: JobFate,
    },
    async (request) => {
      const { admin, call, decoder, path, query } = request;
      const [group, id, { masking }] = [path.queue_id, query.job_id, decoder];
      const topic = topicOfQueue(await findQueue(admin, group, call), query.topic_name);
      checkUnmasked(id, masking.of(topic));
      const fate = await admin.describeJob({ group, topic, id }, call);
      // The error is a part of the dead letter, and may quote the job.
      const [configs] =
        fate.error !== undefined && masking.rules.length > 0 ? await queueConfigs(request, [group]) : [];
      const isMasked = [topic, configs?.letterTopic ?? topic].some((each) => masking.of(each).rules.length > 0);
      return {
        job_id: id,
        state: fate.state,
        topic_name: topic,
        partition_id: fate.partition ?? null,
        offset: fate.offset === undefined ? null : Number(fate.offset),
        attempts: fate.attempts ?? null,
        due_ms: fate.dueMs ?? null,
        reason: isMasked ? null : (fate.error ?? null),
      };
    },
  );
}

/** An answer would tell whether a hidden id exists. A default id can have a hash of hidden content. @throws HttpError */
function checkUnmasked(id: string, masks: TopicMasks): void {
  if (/^@\d+:\d+$/.test(id) || (id.startsWith('@') ? masks.rules : masks.header(JOB_ID)).length === 0) return;
  throw new HttpError(403, 'MASKING', 'the ids of these jobs are masked: name the job as @PARTITION:OFFSET');
}

function changeRoute(verb: 'cancel' | 'run', summary: string): Route {
  return adminRoute(
    {
      method: 'post',
      path: `${JOBS}:${verb}`,
      id: `${verb}Job`,
      summary,
      body: JobRequest,
      response: JobResult,
      subject: ({ body }) => body,
    },
    async ({
      admin,
      call,
      decoder,
      path: { queue_id: group },
      body: { job_id: id, topic_name, expected_topic_id: expectedTopicId },
    }) => {
      const topic = topicOfQueue(await findQueue(admin, group, call), topic_name);
      checkUnmasked(id, decoder.masking.of(topic));
      const { outcome, mayHaveStarted } = await admin[`${verb}Job`]({ group, topic, id, expectedTopicId }, call);
      if (outcome === 'changed') return { may_have_started: mayHaveStarted };
      const { code, message } = jobRefusal({ group, topic, id }, outcome);
      throw new HttpError(outcome === 'unknown' ? 404 : 409, code, message);
    },
  );
}

function jobData(job: ListedJob, record: DecodedRecord, masking: Masking): Job {
  const { topic_name, partition_id, offset, timestamp, key, value } = record;
  const masks = masking.of(topic_name, job.headers);
  // A default id can have a hash of the key and the value.
  const isIdMasked = (job.id.startsWith('@') ? masks.rules : masks.header(JOB_ID)).length > 0;
  return {
    job_id: isIdMasked ? `@${partition_id}:${offset}` : job.id,
    state: job.state,
    due_ms: job.dueMs,
    attempts: job.attempts,
    is_held: job.isHeld ?? null,
    topic_name,
    partition_id,
    offset,
    timestamp,
    key,
    // The broker sends only the start of a large value.
    value: value === null || value.size === null ? value : { ...value, size: job.valueBytes },
  };
}
