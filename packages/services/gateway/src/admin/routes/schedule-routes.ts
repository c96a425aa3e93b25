import { findSchedules, noSchedule } from '@moldau/admin-plans';
import { present } from '@moldau/base';
import type { ScheduleDescription } from '@moldau/client';
import type { Route } from '../../app/route.ts';
import { type DecodedRecord, PREVIEW } from '../../decode/shapes.ts';
import { adminRoute } from '../admin-route.ts';
import { type Schedule, ScheduledJob, ScheduleList, ScheduleRequest } from '../shapes/job.ts';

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
      async ({ client, call, decoder, path }) => {
        const { schedules, topic } = await findSchedules(client, path.queue_id, call);
        const all = await schedules.list();
        // As records of the queue's topic, key and value get the masks of the jobs.
        const place = { topic, partition: 0, offset: 0n, timestamp: -1, headers: [] };
        const jobs = await decoder.decode(
          all.map(({ key = null, value = null }) => ({ ...place, key, value })),
          PREVIEW,
        );
        return { data: all.map((schedule, at) => scheduleData(schedule, present(jobs[at], 'its job'))) };
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: `${SCHEDULES}:run`,
        id: 'runSchedule',
        summary: 'Send the job of a schedule once, besides its ticks',
        body: ScheduleRequest,
        response: ScheduledJob,
        subject: ({ body }) => body,
      },
      async ({ client, call, path, body }) => {
        const { schedules } = await findSchedules(client, path.queue_id, call);
        return { job_id: (await schedules.runNow(body.schedule_name)).id };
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
      async ({ client, call, path: { queue_id: queue }, body: { schedule_name: name } }) => {
        const { schedules } = await findSchedules(client, queue, call);
        if (!(await schedules.remove(name)).removed) throw noSchedule({ queue, name });
      },
    ),
  ];
}

function scheduleData(schedule: ScheduleDescription, { key, value }: DecodedRecord): Schedule {
  return {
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
