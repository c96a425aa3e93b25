import { counted } from '@moldau/base';
import type { Client } from '@moldau/client';
import { drill, failBack, failOver, planFailback, type RecoveryPoint, readLink, type Surplus } from '@moldau/mirror';
import type { MirrorLink } from '@moldau/proto';
import { CliError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { type Column, Table } from '../../output/table.ts';
import { timeText } from '../../output/time-text.ts';
import { openSource, openTarget, type SourceOptions } from './source.ts';

const POINTS: readonly Column<RecoveryPoint>[] = [
  { header: 'TOPIC', value: (each) => each.topic },
  { header: 'PARTITION', value: (each) => each.partition, right: true },
  { header: 'END', value: (each) => each.endOffset, right: true },
  { header: 'MISSING', value: (each) => `${each.missingRecords}${each.isExact ? '' : '+'}`, right: true },
  { header: 'COMPLETE-UNTIL', value: (each) => (each.completeMs === null ? '-' : timeText(each.completeMs)) },
  { header: 'ABORTED', value: (each) => each.abortedTransactions, right: true },
];

const SURPLUS: readonly Column<Surplus>[] = [
  { header: 'TOPIC', value: (each) => each.topic },
  { header: 'PARTITION', value: (each) => each.partition, right: true },
  { header: 'FROM', value: (each) => each.startOffset, right: true },
  { header: 'END', value: (each) => each.endOffset, right: true },
  { header: 'RECORDS', value: (each) => each.endOffset - each.startOffset, right: true },
];

export async function failOverMirror(
  context: Context,
  name: string,
  options: SourceOptions & { readonly force?: boolean },
): Promise<number> {
  const kind = 'RecoveryPointList';
  const target = await openTarget(context);
  const link = await readLink(target, name, context.call);
  const isForced = options.force === true;
  await using source = isForced
    ? await sourceIfAny(context, options, link)
    : (await openSource(context, options, link)).client;
  const what = isForced
    ? `this ends mirror ${name} at once: records that are not copied yet will be missing, and the source stays writable`
    : `this ends mirror ${name}: the topics of the source become read-only, and their copies writable`;
  if (context.options.dryRun === true) {
    context.note(`${what}: --dry-run, nothing was changed; see also moldau mirror drill`);
    return await context.show({ kind, items: [], columns: POINTS });
  }
  await context.confirm(`${what}. This cannot be undone; the way back is a failback and another failover`);
  const startedMs = context.io.nowMs();
  const how =
    isForced || source === undefined ? ({ isForced: true, source } as const) : ({ isForced, source } as const);
  const items = await failOver({ name, target, note: (text) => context.note(text), ...how }, context.call);
  context.note(`failed over in ${Math.round(context.io.nowMs() - startedMs)} ms; ${missingText(items)}`);
  return await context.show({ kind, items, columns: POINTS });
}

export async function drillMirror(context: Context, name: string, options: SourceOptions): Promise<number> {
  const target = await openTarget(context);
  await using source = await sourceIfAny(context, options, await readLink(target, name, context.call));
  const { points, startedMs, recoveryMs } = await drill({ source, target }, name, context.call);
  const oldestMs = points.reduce((oldest, { completeMs }) => Math.min(oldest, completeMs ?? -Infinity), startedMs);
  const age = oldestMs === -Infinity ? '' : `, from the last ${((startedMs - oldestMs) / 1000).toFixed(1)} s at most`;
  context.note(`recovery point: ${missingText(points)}${age}`);
  context.note(
    `recovery time: temporary topics with ${counted(points.length, 'partition')} were writable after ${recoveryMs} ms`,
  );
  const items = points.map((point) => ({ ...point, recoveryMs }));
  return await context.show({
    kind: 'DrillList',
    items,
    columns: [...POINTS, { header: 'RECOVERY-MS', value: () => recoveryMs, right: true }],
  });
}

export async function failBackMirror(context: Context, name: string, options: SourceOptions): Promise<number> {
  const { client, named } = await openSource(context, options);
  await using source = client;
  const clusters = { source, target: await openTarget(context) };
  const plan = await planFailback(clusters, { name, ...named }, context.call);
  const { surplus, topics } = plan;
  const count = surplus.reduce((sum, { startOffset, endOffset }) => sum + endOffset - startOffset, 0);
  const dropped = new Set(surplus.map(({ topic }) => topic));
  const loss = `, and drops ${counted(count, 'record')} that only this cluster has: it deletes ${counted(dropped.size, 'topic')} here to copy all again`;
  const what = `this turns ${counted(topics.length, 'topic')} of this cluster into read-only copies${count > 0 ? loss : ''}`;
  if (context.options.dryRun === true) context.note(`${what}: --dry-run, nothing was changed`);
  else {
    if (count > 0 && context.options.yes !== true)
      context.io.stderr.write(new Table(SURPLUS, { headers: true }).rows(surplus));
    const undo = count > 0 ? 'This cannot be undone: the dropped records are not kept' : 'A failover undoes it';
    await context.confirm(`${what}. ${undo}`, count > 0 ? { text: name, what: 'the name of the mirror' } : undefined);
    await failBack(clusters, plan, context.call);
    context.note(
      `to copy, keep this running: moldau mirror run ${name}; to move the producers back: moldau mirror failover ${name}`,
    );
  }
  return await context.show({ kind: 'DroppedRecordsList', items: surplus, columns: SURPLUS });
}

/** In an emergency, a missing profile or secret must not be in the way. */
async function sourceIfAny(context: Context, options: SourceOptions, link: MirrorLink): Promise<Client | undefined> {
  try {
    return (await openSource(context, options, link)).client;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    context.note(`the source is not asked for its ends: ${error.message}`);
    return undefined;
  }
}

function missingText(points: readonly RecoveryPoint[]): string {
  const missing = counted(
    points.reduce((sum, each) => sum + each.missingRecords, 0),
    'record',
  );
  return points.every(({ isExact }) => isExact)
    ? `${missing} missing`
    : `at least ${missing} missing (the source does not answer)`;
}
