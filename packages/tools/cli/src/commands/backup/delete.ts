import { counted } from '@moldau/base';
import type { RestorePoint } from '@moldau/client';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { parseTime } from '../../input/time.ts';
import { timeText } from '../../output/time-text.ts';
import { POINT_COLUMNS } from './points.ts';

/** Deletes restore points of this cluster, and shows them. */
export async function deletePoints(
  context: Context,
  pointIds: readonly string[],
  { before }: { readonly before?: string },
): Promise<number> {
  if (pointIds.length === 0 && before === undefined)
    throw usageError('name the restore points to delete, or give --before', 'npx moldau backup list');
  const beforeMs = before === undefined ? undefined : pastTime(before);
  const admin = await context.admin();
  const all = (await admin.listBackups(context.call)).flatMap(({ points }) => points);
  const unknown = pointIds.find((id) => !all.some((point) => point.id === id));
  if (unknown !== undefined) throw usageError(`this cluster has no restore point ${unknown}`, 'npx moldau backup list');
  const chosen = all.filter(({ id, timeMs }) => pointIds.includes(id) || timeMs < (beforeMs ?? 0));
  const show = (items: readonly RestorePoint[]): Promise<number> =>
    context.show({ kind: 'RestorePointList', items, columns: POINT_COLUMNS });
  if (chosen.length === 0) {
    context.note('this cluster has no restore point from before that time');
    return await show([]);
  }
  const oldestLeft = all.find((point) => !chosen.includes(point));
  const left =
    oldestLeft === undefined
      ? 'None is left, so the cluster cannot be restored until it makes the next'
      : `The oldest one left is from ${timeText(oldestLeft.timeMs)}`;
  const what = `this deletes ${counted(chosen.length, 'restore point')}, and cannot be undone. ${left}`;
  if (context.options.dryRun === true) context.note(what);
  if (!(await context.mayChange(what))) return await show(chosen);
  const deleted = await admin.deleteBackups({ pointIds, beforeMs }, context.call);
  context.note('what only they kept leaves the bucket within two garbage collections: 12 hours by default');
  return await show(deleted);
}

/** A time in the future would also delete the points that are made while the user reads the question. */
function pastTime(text: string): number {
  const nowMs = Date.now();
  const timeMs = parseTime(text, nowMs);
  if (timeMs > nowMs)
    throw usageError(`--before ${text} is ${timeText(timeMs)}, which is in the future`, 'write -0s for now');
  return timeMs;
}
