import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { changedSchedule, findSchedules, noSchedule } from '@moldau/admin-plans';
import { MoldauError, type ScheduleDescription } from '@moldau/client';
import { abortable } from '@moldau/client/parts';
import type { Context } from '../../context.ts';
import { jsonBytes } from '../../output/record-json.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';
import { bytesCell, intervalCell } from './cells.ts';
import { noteStandstill } from './jobs.ts';

interface ScheduleName {
  readonly queue: string;
  readonly name: string;
}

const NAME: Column<{ readonly name: string }> = { header: 'SCHEDULE', value: (row) => row.name };
const SCHEDULE: readonly Column<ReturnType<typeof rowOf>>[] = [
  NAME,
  { header: 'NEXT', value: (row) => (row.nextTickMs === undefined ? '' : timeText(row.nextTickMs)) },
  { header: 'LAST', value: (row) => (row.lastTickMs === undefined ? '' : timeText(row.lastTickMs)) },
  { header: 'ZONE', value: (row) => row.timeZone ?? '' },
  {
    header: 'WHEN',
    value: ({ cron = '?', everyMs }) => (everyMs === undefined ? cron : `every ${intervalCell(everyMs)}`),
  },
  { header: 'VALUE', value: (row) => bytesCell(row.value) },
];

export async function listSchedules(context: Context, queue: string): Promise<number> {
  const { all } = await readSchedules(context, queue);
  for (const { name, problem, warnings } of all)
    for (const text of [problem ?? [], warnings].flat()) context.warn(`schedule ${name}: ${text}`);
  return await context.show({ kind: 'ScheduleList', items: all.map(rowOf), columns: SCHEDULE });
}

export async function runSchedule(
  context: Context,
  named: ScheduleName,
  id = `run-${randomBytes(8).toString('hex')}`,
): Promise<number> {
  const { schedules, all, queue } = await readSchedules(context, named.queue);
  const { name, value, problem } = oneOf(all, named);
  if (value === undefined) throw new MoldauError('BAD_RECORD', `schedule ${name}: ${problem}`);
  const isDry = context.options.dryRun === true;
  if (isDry) context.note('nothing was changed: --dry-run');
  // The id is told first, because the command may end without an answer.
  else context.note(`sending the job; a repetition with --id ${id} sends no second one`);
  const sent = isDry ? undefined : await schedules.runNow(name, { id });
  if (sent?.duplicate === true) context.note(`nothing was sent: the queue has had the job ${id}`);
  noteStandstill(context, queue);
  return await context.show({
    kind: 'ScheduleRunList',
    items: [{ name, jobId: sent?.id ?? null }],
    columns: [NAME, { header: 'JOB', value: (row) => row.jobId ?? '' }],
  });
}

export async function removeSchedule(context: Context, named: ScheduleName): Promise<number> {
  const { schedules, all } = await readSchedules(context, named.queue);
  const schedule = oneOf(all, named);
  const what = `this removes schedule ${named.name} of queue ${named.queue}. Its jobs in the queue stay, and it returns when a program sets it again`;
  const isConfirmed = await context.mayChange(what);
  // The question may have been open for long.
  if (isConfirmed && !isSame(schedule, oneOf(await schedules.list(), named))) throw changedSchedule(named.name);
  if (isConfirmed && !(await schedules.remove(named.name)).removed) throw noSchedule(named);
  return await context.show({
    kind: 'RemovedScheduleList',
    items: [rowOf(schedule)],
    columns: [NAME, { header: 'REMOVED', value: () => (isConfirmed ? 'yes' : 'no') }],
  });
}

async function readSchedules(context: Context, queue: string) {
  const found = await findSchedules(await context.client(), queue, context.call);
  return { ...found, all: await abortable(found.schedules.list(), context.call.signal) };
}

function oneOf(all: readonly ScheduleDescription[], named: ScheduleName): ScheduleDescription {
  const schedule = all.find(({ name }) => name === named.name);
  if (schedule === undefined) throw noSchedule(named);
  return schedule;
}

function isSame(left: ScheduleDescription, right: ScheduleDescription): boolean {
  return (['cron', 'timeZone', 'everyMs', 'key', 'value'] as const).every((part) =>
    isDeepStrictEqual(left[part], right[part]),
  );
}

function rowOf({ key = null, value = null, ...schedule }: ScheduleDescription) {
  return { ...schedule, key: jsonBytes(key), value: jsonBytes(value) };
}
