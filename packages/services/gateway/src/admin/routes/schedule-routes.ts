import { hash } from 'node:crypto';
import { changedSchedule, findSchedules, noSchedule } from '@moldau/admin-plans';
import { present } from '@moldau/base';
import type { ScheduleDescription } from '@moldau/client';
import { stringifyJson } from '@moldau/http';
import type { Route } from '../../app/route.ts';
import type { RecordDecoder } from '../../decode/record-decoder.ts';
import { type DecodedRecord, PREVIEW } from '../../decode/shapes.ts';
import { type AdminScope, adminRoute } from '../admin-route.ts';
import { RunScheduleRequest, type Schedule, ScheduledJob, ScheduleList, ScheduleRequest } from '../shapes/job.ts';

const SCHEDULES = '/queues/{queue_id}/schedules';

export function scheduleRoutes(): Route[] {
  return [
    adminRoute(
      {
        method: 'get',
        path: SCHEDULES,
        id: 'listSchedules',
        summary: 'List the schedules of a declared queue',
        response: ScheduleList,
      },
      async (request) => ({ data: await listSchedules(request) }),
    ),
    adminRoute(
      {
        method: 'post',
        path: `${SCHEDULES}:run`,
        id: 'runSchedule',
        summary: 'Send the job of a schedule once, besides its ticks',
        body: RunScheduleRequest,
        response: ScheduledJob,
        subject: ({ body }) => body,
      },
      async (request) => {
        const { client, call, path, body } = request;
        await checkVersion(request, body);
        const { schedules } = await findSchedules(client, path.queue_id, call);
        const { id, duplicate } = await schedules.runNow(body.schedule_name, { id: body.job_id });
        return { job_id: id, is_duplicate: duplicate === true };
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: `${SCHEDULES}:remove`,
        id: 'removeSchedule',
        summary: 'Remove a schedule; its jobs in the queue stay',
        body: ScheduleRequest,
        subject: ({ body }) => body,
      },
      async (request) => {
        const { client, call, path, body } = request;
        const [queue, name] = [path.queue_id, body.schedule_name];
        await checkVersion(request, body);
        const { schedules } = await findSchedules(client, queue, call);
        if (!(await schedules.remove(name)).removed) throw noSchedule({ queue, name });
      },
    ),
  ];
}

type QueueRequest = AdminScope & { readonly decoder: RecordDecoder; readonly path: { readonly queue_id: string } };

/** @param only the name of the only schedule that is wanted @throws MoldauError */
async function listSchedules({ client, call, decoder, path }: QueueRequest, only?: string): Promise<Schedule[]> {
  const { schedules, topic } = await findSchedules(client, path.queue_id, call);
  const all = (await schedules.list()).filter(({ name }) => name === (only ?? name));
  // As records of the queue's topic, key and value get the masks of the jobs.
  const place = { topic, partition: 0, offset: 0n, timestamp: -1, headers: [] };
  const jobs = await decoder.decode(
    all.map(({ key = null, value = null }) => ({ ...place, key, value })),
    PREVIEW,
  );
  return all.map((schedule, at) => scheduleData(schedule, present(jobs[at], 'its job')));
}

/** @throws MoldauError CONFLICT */
async function checkVersion(
  request: QueueRequest,
  { schedule_name: name, expected_version }: ScheduleRequest,
): Promise<void> {
  if (expected_version === undefined) return;
  const [found] = await listSchedules(request, name);
  if (found !== undefined && found.version !== expected_version) throw changedSchedule(name);
}

function scheduleData(schedule: ScheduleDescription, { key, value }: DecodedRecord): Schedule {
  // A hash of the job's bytes would let a viewer guess what a mask hides.
  const shown = stringifyJson(
    [schedule.cron, schedule.timeZone, schedule.everyMs, key, value].map((each) => each ?? null),
  );
  return {
    version: hash('sha256', shown, 'base64url'),
    schedule_name: schedule.name,
    cron: schedule.cron ?? null,
    time_zone: schedule.timeZone ?? null,
    every_ms: schedule.everyMs ?? null,
    missed: schedule.missed ?? null,
    next_tick_ms: schedule.nextTickMs ?? null,
    last_tick_ms: schedule.lastTickMs ?? null,
    problem: schedule.problem ?? null,
    warnings: [...schedule.warnings],
    key,
    value,
  };
}
