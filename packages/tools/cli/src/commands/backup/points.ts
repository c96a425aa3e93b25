import { bytesText, counted, durationText } from '@moldau/base';
import type { BackupVerification, PointChoice, RestorePoint, StoreDescription } from '@moldau/client';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import type { Column } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';

export const POINT_COLUMNS: readonly Column<RestorePoint>[] = [
  { header: 'POINT', value: (point) => point.id },
  { header: 'TIME', value: (point) => timeText(point.timeMs) },
  { header: 'AGE', value: (point) => durationText(Math.max(0, Date.now() - point.timeMs)), right: true },
  { header: 'TOPICS', value: (point) => point.topicCount, right: true },
  { header: 'LEFT-OUT', value: (point) => point.leftOutCount, right: true },
  { header: 'DAMAGED', value: (point) => point.damaged.length, right: true },
  { header: 'SIZE', value: (point) => bytesText(point.bytes), right: true },
];

export async function listPoints(context: Context, { all = false }: { readonly all?: boolean }): Promise<number> {
  const stores = await (await context.admin()).listBackups({ ...context.call, allStores: all });
  const items = stores.flatMap(({ storeId, isOwn, points }) => points.map((point) => ({ storeId, isOwn, ...point })));
  const newest = items.at(-1);
  if (all) for (const store of stores) noteStore(context, store);
  else if (newest !== undefined) noteLeftOut(context, newest);
  else {
    context.note('this cluster has no restore point; --all shows those of other clusters');
    context.note(
      'backups need brokers with a bucket: remote.log.storage.system.enable=true, remote.log.storage.url and remote.log.storage.secrets',
    );
    context.note('if they have one and backups are off, start them: npx moldau cluster config set backup.enable=true');
  }
  return await context.show<(typeof items)[number]>({
    kind: 'RestorePointList',
    items,
    columns: all ? [{ header: 'STORE', value: (row) => row.storeId }, ...POINT_COLUMNS] : POINT_COLUMNS,
    errors: stores
      .filter(({ problem }) => problem !== '')
      .map((store) => ({ code: 'FAILED', message: unreadableText(store) })),
  });
}

interface PointFlags {
  readonly partial?: true;
}

export async function createPoint(context: Context, flags: PointFlags): Promise<number> {
  const admin = await context.admin();
  const point = context.options.dryRun === true ? undefined : await admin.createBackup(context.call);
  if (point === undefined) context.note('nothing was created: --dry-run');
  else noteLeftOut(context, point);
  const errors = [...omissionErrors(point, flags), ...damageErrors(point, flags)];
  await context.show({ kind: 'RestorePointList', items: point ? [point] : [], columns: POINT_COLUMNS, errors });
  return errors.length > 0 ? EXIT.incomplete : EXIT.done;
}

export async function verifyPoint(context: Context, choice: PointChoice, flags: PointFlags): Promise<number> {
  const admin = await context.admin();
  const progress = context.progress('byte', { isDrawn: true });
  const onProgress = ({ bytes }: BackupVerification): void =>
    progress({ count: bytes, share: undefined, text: `${bytesText(bytes)} read` });
  const { damages, point, ...result } = await admin.verifyBackup(choice, { ...context.call, onProgress });
  if (point !== undefined) noteLeftOut(context, point);
  const damaged = damages.map(({ topic, partition, startOffset, endOffset, reason }) => ({
    code: 'CORRUPT_MESSAGE',
    name: `${topic}/${partition}`,
    message: `offsets ${startOffset} to ${endOffset - 1n} cannot be read: ${reason}`,
  }));
  const omitted = omissionErrors(point, flags);
  const code = await context.show({
    kind: 'VerificationList',
    items: [result],
    columns: [
      { header: 'POINT', value: (row) => row.pointId },
      { header: 'READ', value: (row) => bytesText(row.bytes), right: true },
      {
        header: 'RESULT',
        value: (row) => (row.damageCount === 0 ? 'intact' : counted(row.damageCount, 'damaged range')),
      },
    ],
    errors: [...damaged, ...omitted],
  });
  return damaged.length === 0 && omitted.length > 0 ? EXIT.incomplete : code;
}

/** What the user has excluded is no omission. */
export function hasOmissions({ leftOutCount, isLeftOutByChoice }: RestorePoint): boolean {
  return leftOutCount > 0 && !isLeftOutByChoice;
}

function omissionErrors(point: RestorePoint | undefined, { partial }: PointFlags): JsonError[] {
  if (point === undefined || partial === true || !hasOmissions(point)) return [];
  const names = point.leftOut.map(({ topic }) => topic).join(', ');
  const more = point.leftOutCount > point.leftOut.length ? ', and more' : '';
  return [
    {
      code: 'FAILED',
      message: `point ${point.id} is not complete: it lacks the records of ${names}${more}`,
      hint: 'see npx moldau why, and make another point when the cause is gone; or accept this one with --partial',
    },
  ];
}

function damageErrors(point: RestorePoint | undefined, { partial }: PointFlags): JsonError[] {
  if (point === undefined || partial === true || point.damaged.length === 0) return [];
  return [
    {
      code: 'CORRUPT_MESSAGE',
      message: `point ${point.id} is not complete: it has damaged records of ${point.damaged.map(({ topic }) => topic).join(', ')}`,
      hint: 'see npx moldau why, and make another point when the cause is gone; or accept this one with --partial',
    },
  ];
}

export function noteLeftOut(context: Context, { id, leftOut, leftOutCount, damaged }: RestorePoint): void {
  for (const { topic, reason } of damaged)
    context.warn(`point ${id} ${topic === '' ? 'is damaged' : `has damaged records of ${topic}`}: ${reason}`);
  for (const { topic, reason } of leftOut) context.note(`point ${id} lacks the records of ${topic}: ${reason}`);
  if (leftOutCount > leftOut.length) context.note(`it lacks ${counted(leftOutCount - leftOut.length, 'more topic')}`);
}

export function unreadableText({ storeId, problem, points }: StoreDescription): string {
  return `cluster folder ${storeId} ${points.length === 0 ? 'cannot be read' : 'is damaged'}: ${problem}`;
}

function noteStore(context: Context, store: StoreDescription): void {
  context.note(storeText(store));
  const newest = store.points.at(-1);
  if (newest !== undefined) noteLeftOut(context, newest);
}

function storeText({ storeId, isOwn, isRetired, problem, points, usedBy }: StoreDescription): string {
  const clusterId = points.at(-1)?.clusterId;
  const owner = isOwn ? 'this cluster' : clusterId === undefined ? 'another cluster' : `cluster ${clusterId}`;
  const content = isRetired
    ? 'retired'
    : problem === '' || points.length > 0
      ? counted(points.length, 'restore point')
      : 'unreadable';
  return `folder ${storeId} of ${owner}: ${content}${usedBy.length === 0 ? '' : `; its objects are used by ${usedBy.join(', ')}`}`;
}
